// A store that keeps its writes only in memory.
import { createServer } from 'node:http';

const keys = new Set();

createServer(({ method, url }, response) => {
  if (method === 'PUT') keys.add(url);
  response.end(keys.has(url) ? url : '');
}).listen(Number(process.argv[2]), '127.0.0.1');
