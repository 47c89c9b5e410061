const {ask,sleep}=require('./lib');const [addr,id]=process.argv.slice(2);
(async()=>{for(let n=0;n<6;n++){try{return console.log(await ask(addr,`APPEND ${id}`,3000));}catch(e){console.error('append failed:',e.message);await sleep(400);}}process.exitCode=1;})();
