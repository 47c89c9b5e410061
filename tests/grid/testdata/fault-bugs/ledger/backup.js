const {log,journal,serve}=require('./lib');
const {values:o}=require('node:util').parseArgs({options:{port:{type:'string'},data:{type:'string'}}});
const j=journal(o.data);
serve(o.port,(cmd,id,seq)=>{if(cmd!='REPLICATE')return 'ERR unknown command';
  if(!j.m.has(id)){j.put(id,+seq);log(`stored ${id} at ${seq}`);}return `ACK ${id}`;});
