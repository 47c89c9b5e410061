const {log,serve,call,retry}=require('./lib');const {BUG,INVENTORY_URL,TICKETS_URL}=process.env;
serve(async(m,u,{id})=>{if(m=='POST'&&u=='/bookings'){
  const {seat}=await retry(2,`reserve ${id}`,n=>call('POST',INVENTORY_URL+'/reservations',{ref:BUG=='fresh-ref'&&n>1?`${id}-retry${n}`:id}));
  let t={};
  try{t=await retry(2,`ticket ${id}`,()=>call('POST',TICKETS_URL+'/tickets',{id,seat}));}catch(e){if(BUG!='confirm-anyway')throw e;}
  log(`booking ${id} confirmed`);return [200,{id,seat,ticket:t.ticket}];}});
