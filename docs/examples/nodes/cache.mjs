// node cache.mjs PORT NAME: drops its copy of a value when the store asks it to.
import { createServer } from 'node:http';
import { logMessage } from './log.mjs';

const [port, node = ''] = process.argv.slice(2);

createServer((request, response) => {
  const write = String(request.url).slice(1);
  logMessage(node, 'recv', 'store', 'Invalidate', write);
  logMessage(node, 'send', 'store', 'Invalidated', write);
  response.end();
}).listen(Number(port), '127.0.0.1');
