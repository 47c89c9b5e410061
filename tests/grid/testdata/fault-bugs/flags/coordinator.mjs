// node coordinator.mjs PORT DIR REPLICA_ADDR...
import http from 'node:http';
const [port,,...replicas]=process.argv.slice(2), BUG=process.env.BUG;
const log=(msg,o={})=>console.log(JSON.stringify({time:new Date().toISOString(),level:'info',msg,...o}));
const sleep=ms=>new Promise(r=>setTimeout(r,ms));
const quorum=Math.floor(replicas.length/2)+1;
http.createServer(async(req,res)=>{
  const id=req.url.split('/')[2]; if(req.method!=='PUT'||!id) return res.writeHead(404).end();
  log('put received',{id});
  const acked=new Set(), deadline=Date.now()+6000; let answered=false;
  await Promise.all(replicas.map(async peer=>{
    while(Date.now()<deadline){
      log('replicating',{id,peer});
      try{
        const r=await fetch(`http://${peer}/store/${id}`,{method:'PUT',signal:AbortSignal.timeout(800)});
        await r.text(); if(!r.ok) throw new Error('status '+r.status);
        log('replica acked',{id,peer}); acked.add(peer);
      }catch(e){
        log('replicate failed',{level:'warn',id,peer,err:e.name});
        if(BUG==='timeout-is-ack'&&e.name==='TimeoutError') acked.add(peer); else {await sleep(200);continue;}
      }
      if(!answered&&acked.size>=quorum){answered=true;log('put committed',{id,acks:acked.size});res.end('ok');}
      return;
    }
  }));
  if(!answered){log('no quorum',{level:'error',id});res.writeHead(503).end();}
}).listen(+port,'127.0.0.1',()=>log('listening',{port:+port,quorum}));
