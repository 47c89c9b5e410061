// node wall.mjs PORT DIR
import fs from 'node:fs'; import {log,serve,sleep} from './lib.mjs';
const [port,dir]=process.argv.slice(2); fs.mkdirSync(dir,{recursive:true});
const fd=fs.openSync(dir+'/lockers','a+');
const taken=new Map(fs.readFileSync(dir+'/lockers','utf8').split('\n').filter(Boolean).map(l=>l.split(' ')));
serve(port,async(cmd,parcel,key)=>{
  if(cmd!=='ALLOC') return 'ERR';
  log('allocate_received',{parcel});
  if(!taken.has(key)){const locker='L'+(taken.size+1);fs.writeSync(fd,`${key} ${locker}\n`);fs.fsyncSync(fd);taken.set(key,locker);log('locker_assigned',{parcel,locker});}
  await sleep(30); log('allocate_reply',{parcel,locker:taken.get(key)}); return 'OK '+taken.get(key);
});
