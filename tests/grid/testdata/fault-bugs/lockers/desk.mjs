// node desk.mjs PORT DIR WALL_ADDR NOTIFIER_ADDR
import {log,call,serve,sleep} from './lib.mjs';
const [port,,wall,notifier]=process.argv.slice(2), BUG=process.env.BUG;
serve(port,async(cmd,parcel)=>{
  if(cmd!=='DROP') return 'ERR unknown';
  log('dropoff',{parcel}); let locker;
  for(let n=1;n<=6&&!locker;n++){
    const key=BUG==='fresh-key'?`${parcel}.${n}`:parcel;
    log('allocate_request',{parcel,attempt:n});
    try{locker=(await call(wall,`ALLOC ${parcel} ${key}`,1000)).split(' ')[1];}
    catch(e){log('allocate_error',{parcel,err:e.message});await sleep(250);}
  }
  if(!locker){log('dropoff_failed',{parcel});return 'ERR busy';}
  log('allocate_ok',{parcel,locker}); let sent=false;
  for(let n=1;n<=6&&!sent;n++){
    log('notify_request',{parcel,attempt:n});
    try{await call(notifier,`NOTIFY ${parcel} ${locker}`,1000);sent=true;log('notify_ok',{parcel});}
    catch(e){log('notify_error',{parcel,err:e.message});if(BUG==='swallow-error')sent=true;else await sleep(250);}
  }
  if(!sent){log('dropoff_failed',{parcel});return 'ERR busy';}
  log('dropoff_done',{parcel,locker}); return 'OK '+locker;
});
