const [addr,id]=process.argv.slice(2);
for(let i=0;i<8;i++){
  try{const r=await fetch(`http://${addr}/flags/${id}`,{method:'PUT',signal:AbortSignal.timeout(7000)});
    if(r.ok){console.log('saved',id);process.exit(0);}}catch(e){console.error('retrying',id,e.name);}
  await new Promise(r=>setTimeout(r,400));
}
process.exit(1);
