// node worker.mjs PORT DIR BROKER_ADDR
import http from 'node:http';
const [port,,broker]=process.argv.slice(2), me='w'+port;
const log=m=>console.log(`${new Date().toISOString()} INFO [${me}] ${m}`);
const sleep=ms=>new Promise(r=>setTimeout(r,ms));
const post=p=>fetch(`http://${broker}/${p}`,{method:'POST',signal:AbortSignal.timeout(800)});
http.createServer((q,r)=>r.end('healthy')).listen(+port,'127.0.0.1',()=>log(`listening on ${port}`));
for(;;){
  let job; try{const r=await post('lease/'+me);if(r.status===200)job=await r.json();}catch{}
  if(!job){await sleep(100);continue;}
  log(`got job ${job.id} with token ${job.token}`);
  await sleep(80); log(`rendered job ${job.id}`);
  for(;;){
    log(`sending result for job ${job.id}`);
    try{const r=await post(`complete/${job.id}/${job.token}`);await r.text();log(r.ok?`finished job ${job.id}`:`dropped job ${job.id}: lease lost`);break;}
    catch(e){log(`could not report job ${job.id}: ${e.name}`);await sleep(250);}
  }
}
