const {log,store,serve}=require('./lib');const db=store('jobs.json',{});
serve((m,u,b)=>{let x;
  if(m=='POST'&&u=='/jobs'){if(!db.data[b.id]){db.data[b.id]={state:'queued',until:0};db.save();log(`queued ${b.id}`);}return [202,{id:b.id}];}
  if(m=='POST'&&u=='/lease'){const e=Object.entries(db.data).find(([,j])=>j.state!='done'&&j.until<Date.now());if(!e)return [204];
    e[1].state='leased';e[1].until=Date.now()+2000;db.save();log(`leased ${e[0]}`);return [200,{id:e[0]}];}
  if(m=='POST'&&(x=u.match(/^\/jobs\/([^/]+)\/done$/))&&db.data[x[1]]){db.data[x[1]].state='done';db.save();log(`done ${x[1]}`);return [200,{id:x[1]}];}
  if(m=='GET'&&(x=u.match(/^\/jobs\/([^/]+)$/))&&db.data[x[1]])return [200,{id:x[1],state:db.data[x[1]].state}];});
