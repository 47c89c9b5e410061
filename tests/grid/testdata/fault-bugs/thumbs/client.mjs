const [addr,id]=process.argv.slice(2);
for(let i=0;i<10;i++){
  try{const r=await fetch(`http://${addr}/submit/${id}`,{method:'POST',signal:AbortSignal.timeout(1500)});
    if(r.status===202){console.log('submitted',id);process.exit(0);}}catch(e){console.error('retrying',id,e.name);}
  await new Promise(r=>setTimeout(r,300));
}
process.exit(1);
