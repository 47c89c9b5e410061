const {log,store,serve}=require('./lib');const db=store('tray.json',[]);
serve((m,u,b)=>{if(m=='POST'&&u=='/print'){
  if(process.env.BUG=='print-twice'||!db.data.includes(b.id)){db.data.push(b.id);db.save();log(`printed ${b.id}`);}
  return [200,{id:b.id,printed:true}];}});
