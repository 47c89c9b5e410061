const {log,journal,serve,ask,sleep}=require('./lib');const {BUG}=process.env;
const {values:o}=require('node:util').parseArgs({options:{port:{type:'string'},data:{type:'string'},backups:{type:'string'}}});
const j=journal(o.data),backups=o.backups.split(',');
async function replicate(b,id){for(let n=1;;n++){try{return await ask(b,`REPLICATE ${id} ${j.m.get(id)}`,800);}
  catch(e){log(`replicating ${id} to ${b} failed: ${e.message}`);if(n==2){if(BUG=='skip-slow')return;throw e;}await sleep(200);}}}
serve(o.port,async(cmd,id)=>{if(cmd!='APPEND')return 'ERR unknown command';
  if(!j.m.has(id))j.put(id,j.m.size+1);else if(BUG=='dup-shortcut')return `COMMITTED ${id} ${j.m.get(id)}`;
  await Promise.all(backups.map(b=>replicate(b,id)));
  log(`committed ${id} at ${j.m.get(id)}`);return `COMMITTED ${id} ${j.m.get(id)}`;});
