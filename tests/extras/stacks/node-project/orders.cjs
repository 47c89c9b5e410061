const server = require('node:http').createServer(async (request, response) => {
  const charge = await fetch(`${process.env.PAYMENTS_URL}/charges`, { method: 'POST' });
  response.writeHead(charge.status).end();
});
server.listen(0, '127.0.0.1', () => process.send(server.address().port));
process.on('disconnect', () => server.close().closeAllConnections());
