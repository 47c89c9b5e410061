// node client.mjs sub PORT,PORT   or   node client.mjs pub PORT ID
import net from 'node:net';
const [mode, ports, id] = process.argv.slice(2);
const command = mode === 'sub' ? 'SUB orders.> 1' : `PUB orders.${id} 2\r\nhi`;
await Promise.all(ports.split(',').map((port) => new Promise((done) => {
  const socket = net.connect(port, '127.0.0.1');
  socket.write(`CONNECT {"verbose":false}\r\n${command}\r\nPING\r\n`);
  socket.on('data', (data) => {
    if (data.includes('PING')) socket.write('PONG\r\n');
    if (data.includes('PONG')) done();
  });
})));
if (mode === 'sub') console.log('subscribed'); else process.exit();
