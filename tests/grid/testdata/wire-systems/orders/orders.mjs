import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [port, stock, payments] = process.argv.slice(2);
const post = (url, body) => fetch(url, { method: 'POST', body }).then((r) => r.text());

createServer(async (req, res) => {
  const order = await text(req);
  const reserved = post(`${stock}/reservations`, order);
  if (process.env.BUG !== '1') await reserved; // The bug: charge before the goods are reserved.
  await post(`${payments}/charges`, order);
  await reserved;
  res.writeHead(201).end(order);
}).listen(port, '127.0.0.1');
