// node broker.mjs PORT DIR
import http from 'node:http'; import fs from 'node:fs';
const [port,dir]=process.argv.slice(2), BUG=process.env.BUG, file=dir+'/jobs.json';
const log=m=>console.log(`${new Date().toISOString()} INFO [broker] ${m}`);
fs.mkdirSync(dir,{recursive:true});
const jobs=fs.existsSync(file)?JSON.parse(fs.readFileSync(file,'utf8')):{};
const save=()=>{fs.writeFileSync(file+'.tmp',JSON.stringify(jobs),{flush:true});fs.renameSync(file+'.tmp',file);};
if(BUG==='lost-lease-timer') for(const j of Object.values(jobs)) if(j.state==='leased') j.until=9e15;
http.createServer((req,res)=>{
  const [,op,id,token]=req.url.split('/');
  if(op==='submit'){
    log(`received job ${id}`);
    if(!jobs[id]){jobs[id]={state:'ready',token:0};save();}
    log(`accepted job ${id}`); return res.writeHead(202).end();
  }
  if(op==='lease'){
    const e=Object.entries(jobs).find(([,j])=>j.state==='ready'||j.state==='leased'&&j.until<Date.now());
    if(!e) return res.writeHead(204).end();
    const [k,j]=e; if(j.state==='leased') log(`lease on job ${k} expired`);
    j.state='leased';j.token++;j.until=Date.now()+1000;save();
    log(`leased job ${k} to ${id} with token ${j.token}`); return res.end(JSON.stringify({id:k,token:j.token}));
  }
  if(op==='complete'&&jobs[id]){
    const j=jobs[id]; log(`result for job ${id} with token ${token}`);
    if(j.state==='done'&&j.by===+token) return res.end();
    if(+token!==j.token&&BUG!=='no-fencing'){log(`rejected stale result for job ${id}`);return res.writeHead(409).end();}
    j.state='done';j.by=+token;save();log(`published job ${id}`);return res.end();
  }
  res.writeHead(404).end();
}).listen(+port,'127.0.0.1',()=>log(`listening on ${port}`));
