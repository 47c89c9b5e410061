const {call,retry,sleep}=require('./lib');const id=process.argv[2],S=process.env.SPOOLER_URL;
(async()=>{await retry(8,'submit',()=>call('POST',S+'/jobs',{id}));
  for(const end=Date.now()+12000;Date.now()<end;await sleep(250)){const j=await call('GET',`${S}/jobs/${id}`).catch(()=>null);if(j?.state=='done')return console.log(`job ${id} printed`);}
  throw new Error('timed out');})().catch(e=>{console.error(e.message);process.exitCode=1;});
