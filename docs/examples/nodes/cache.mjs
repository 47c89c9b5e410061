// node cache.mjs PORT NAME: drops its copy of a value when the store asks it to.
import { createServer } from 'node:http';

const [port, node] = process.argv.slice(2);

createServer((request, response) => {
  const write = String(request.url).slice(1);
  console.log(JSON.stringify({ node, event: 'recv', peer: 'store', msg: 'Invalidate', write }));
  console.log(JSON.stringify({ node, event: 'send', peer: 'store', msg: 'Invalidated', write }));
  response.end();
}).listen(Number(port), '127.0.0.1');
