/* eslint-disable @typescript-eslint/no-unused-expressions -- it stands for the code of a user */
const net=require('node:net'),fs=require('node:fs'),path=require('node:path'),rl=require('node:readline');
exports.log=(...a)=>console.log(new Date().toISOString(),...a);
exports.sleep=ms=>new Promise(r=>setTimeout(r,ms));
exports.journal=dir=>{fs.mkdirSync(dir,{recursive:true});const f=path.join(dir,'journal');
  const m=new Map(fs.existsSync(f)?fs.readFileSync(f,'utf8').split('\n').filter(Boolean).map(l=>JSON.parse(l)):[]);
  return {m,put(id,v){fs.appendFileSync(f,JSON.stringify([id,v])+'\n',{flush:true});m.set(id,v);}};};
exports.serve=(port,h)=>net.createServer(s=>{s.on('error',()=>{});rl.createInterface({input:s}).on('error',()=>{}).on('line',async l=>{
  let r;try{r=await h(...l.split(' '));}catch(e){r='ERR '+e.message;}s.write(r+'\n');});}).listen(+port,'127.0.0.1',()=>exports.log('listening on',port));
exports.ask=(addr,line,ms)=>new Promise((ok,no)=>{const [h,p]=addr.split(':');const s=net.connect(+p,h);let b='';
  const t=setTimeout(()=>s.destroy(new Error('timeout')),ms);s.on('error',no).on('close',()=>{clearTimeout(t);no(new Error('closed'));});
  s.on('data',d=>{b+=d;if(b.includes('\n')){s.end();b.startsWith('ERR')?no(new Error(b.trim())):ok(b.trim());}});s.write(line+'\n');});
