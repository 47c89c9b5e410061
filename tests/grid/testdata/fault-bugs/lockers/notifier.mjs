// node notifier.mjs PORT DIR
import fs from 'node:fs'; import {log,serve} from './lib.mjs';
const [port,dir]=process.argv.slice(2); fs.mkdirSync(dir,{recursive:true});
serve(port,async(cmd,parcel,locker)=>{
  if(cmd!=='NOTIFY') return 'ERR';
  log('notify_received',{parcel});
  fs.writeFileSync(`${dir}/${encodeURIComponent(parcel)}.msg`,locker,{flush:true});
  log('notice_queued',{parcel,locker}); return 'OK';
});
