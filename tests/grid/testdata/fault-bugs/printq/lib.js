const http=require('node:http'),fs=require('node:fs'),path=require('node:path');
exports.log=(...a)=>console.log(new Date().toISOString(),...a);
exports.sleep=ms=>new Promise(r=>setTimeout(r,ms));
exports.store=(name,init)=>{const dir=process.env.DATA_DIR;fs.mkdirSync(dir,{recursive:true});const f=path.join(dir,name);
  const data=fs.existsSync(f)?JSON.parse(fs.readFileSync(f,'utf8')):init;
  return {data,save(){fs.writeFileSync(f+'.tmp',JSON.stringify(data),{flush:true});fs.renameSync(f+'.tmp',f);}};};
exports.serve=h=>http.createServer(async(req,res)=>{let code,out;
  try{let b='';for await(const c of req)b+=c;[code,out]=await h(req.method,req.url,b?JSON.parse(b):{})??[404,{error:'not found'}];}
  catch(e){exports.log('error',e.message);[code,out]=[503,{error:e.message}];}
  res.writeHead(code,{'content-type':'application/json'});res.end(out?JSON.stringify(out):undefined);
}).listen(+process.env.PORT,'127.0.0.1',()=>exports.log('listening on',process.env.PORT));
exports.call=async(method,url,body,ms=1000)=>{const r=await fetch(url,{method,headers:{'content-type':'application/json'},body:body&&JSON.stringify(body),signal:AbortSignal.timeout(ms)});
  const t=await r.text();if(!r.ok)throw new Error(`HTTP ${r.status}`);return t?JSON.parse(t):null;};
exports.retry=async(n,what,f)=>{for(let i=1;;i++){try{return await f(i);}catch(e){exports.log(`${what} failed (attempt ${i}): ${e.message}`);if(i>=n)throw e;await exports.sleep(300);}}};
