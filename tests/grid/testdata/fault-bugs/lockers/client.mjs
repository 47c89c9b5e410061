import {call,sleep} from './lib.mjs';
const [addr,id]=process.argv.slice(2);
for(let i=0;i<8;i++){
  try{const r=await call(addr,'DROP '+id,8000);if(r.startsWith('OK')){console.log(id,r);process.exit(0);}}catch(e){console.error('retrying',id,e.message);}
  await sleep(400);
}
process.exit(1);
