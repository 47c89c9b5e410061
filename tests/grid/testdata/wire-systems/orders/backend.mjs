import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

createServer(async (req, res) => {
  const body = await text(req);
  res.writeHead(201).end(body);
}).listen(process.argv[2], '127.0.0.1');
