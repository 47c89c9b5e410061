const {log,store,serve}=require('./lib');
const db=store('seats.json',{next:1,held:{}});
serve((m,u,b)=>{if(m=='POST'&&u=='/reservations'){
  if(!db.data.held[b.ref]){db.data.held[b.ref]=db.data.next++;db.save();log(`reserved seat ${db.data.held[b.ref]} for ${b.ref}`);}
  return [200,{ref:b.ref,seat:db.data.held[b.ref]}];}});
