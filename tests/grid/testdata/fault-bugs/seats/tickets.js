const {log,store,serve}=require('./lib');
const db=store('tickets.json',{});
serve((m,u,b)=>{if(m=='POST'&&u=='/tickets'){
  if(!db.data[b.id]){db.data[b.id]={ticket:'T'+(Object.keys(db.data).length+1),seat:b.seat};db.save();log(`issued ticket for ${b.id}, seat ${b.seat}`);}
  return [200,db.data[b.id]];}});
