const {log,call,sleep}=require('./lib');const {BUG,SPOOLER_URL:S,PRINTER_URL:P}=process.env;
(async()=>{log('worker started');for(;;){try{
  const job=await call('POST',S+'/lease',{});if(!job){await sleep(200);continue;}
  try{await call('POST',P+'/print',job);}catch(e){log(`print ${job.id} failed: ${e.message}`);if(BUG!='done-anyway')continue;}
  await call('POST',`${S}/jobs/${job.id}/done`,{});
}catch(e){log('spooler unavailable:',e.message);await sleep(300);}}})();
