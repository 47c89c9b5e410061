import net from 'node:net'; import readline from 'node:readline';
export const sleep=ms=>new Promise(r=>setTimeout(r,ms));
export const log=(event,o={})=>console.log(`ts=${new Date().toISOString()} event=${event} `+Object.entries(o).map(([k,v])=>`${k}=${v}`).join(' '));
export const call=(addr,line,ms)=>new Promise((ok,no)=>{
  const [h,p]=addr.split(':'), s=net.connect(+p,h); let b='';
  const t=setTimeout(()=>{no(new Error('timeout'));s.destroy();},ms);
  s.write(line+'\n'); s.on('data',d=>{b+=d;if(b.includes('\n')){ok(b.trim());s.end();}});
  s.on('error',e=>no(new Error(e.code))); s.on('close',()=>{clearTimeout(t);no(new Error('closed'));});
});
export const serve=(port,fn)=>net.createServer(s=>{s.on('error',()=>{});
  readline.createInterface({input:s}).on('error',()=>{}).on('line',async l=>s.write(await fn(...l.split(' '))+'\n'));
}).listen(+port,'127.0.0.1',()=>log('listening',{port}));
