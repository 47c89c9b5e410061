const {call,retry}=require('./lib');const id=process.argv[2];
retry(4,'booking',()=>call('POST',process.env.BOOKING_URL+'/bookings',{id},5000)).then(r=>console.log('booked',JSON.stringify(r)),()=>{process.exitCode=1;});
