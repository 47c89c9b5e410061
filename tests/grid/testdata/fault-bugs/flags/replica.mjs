// node replica.mjs PORT DIR
import http from 'node:http'; import fs from 'node:fs';
const [port,dir]=process.argv.slice(2), BUG=process.env.BUG;
const log=(msg,o={})=>console.log(JSON.stringify({time:new Date().toISOString(),level:'info',msg,...o}));
fs.mkdirSync(dir,{recursive:true}); const fd=fs.openSync(dir+'/wal','a+');
const flags=new Set(fs.readFileSync(dir+'/wal','utf8').split('\n').filter(Boolean));
if(BUG==='no-wal-replay') flags.clear();
http.createServer((req,res)=>{
  const id=req.url.split('/')[2]; if(req.method!=='PUT'||!id) return res.writeHead(404).end();
  log('store received',{id});
  if(flags.has(id)) log('already stored',{id});
  else{fs.writeSync(fd,id+'\n');fs.fsyncSync(fd);flags.add(id);log('stored',{id,seq:flags.size});}
  setTimeout(()=>{log('acking',{id});res.end('ok');},20);
}).listen(+port,'127.0.0.1',()=>log('listening',{port:+port,flags:flags.size}));
