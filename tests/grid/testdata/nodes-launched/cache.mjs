import { createServer } from 'node:http';

const [port, node] = process.argv.slice(2);

createServer((request, response) => {
  const write = request.url.split('/')[1];
  console.log(JSON.stringify({ node, event: 'recv', peer: 'store', msg: 'Invalidate', write }));
  console.log(JSON.stringify({ node, event: 'send', peer: 'store', msg: 'Invalidated', write }));
  response.end();
}).listen(Number(port), '127.0.0.1');
