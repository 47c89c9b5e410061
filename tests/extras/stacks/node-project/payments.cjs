const server = require('node:http').createServer((request, response) => response.writeHead(201).end());
server.listen(0, '127.0.0.1', () => process.send(server.address().port));
process.on('disconnect', () => server.close().closeAllConnections());
