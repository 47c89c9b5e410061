// A test and three services without OpenTelemetry. Orders calls Payments with fetch, which calls Bank with node:http.
import { once } from 'node:events';
import { createServer, get } from 'node:http';

async function serve(handle) {
  const server = createServer(async (_, response) => response.writeHead(await handle().catch(() => 502)).end());
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

const bank = await serve(async () => 200);
const payments = await serve(async () => (await once(get(`${bank}/debit`), 'response'))[0].resume().statusCode);
const orders = await serve(async () => (await fetch(`${payments}/charge`)).status);
for (let count = 0; count < 4; count++) console.log((await fetch(`${orders}/checkout`)).status);
