// Starts the provider and the app on free ports. Run as a script, it prints their URLs and keeps them running.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { fileURLToPath } from 'node:url';

/** @returns {Promise<{ urls: { APP_URL: string, PROVIDER_URL: string }, stop: () => void }>} */
export async function startServices() {
  const [appPort, providerPort] = await freePorts(2);
  // Browsers share cookies between the ports of one host, so the two have different host names.
  const urls = { APP_URL: `http://localhost:${appPort}`, PROVIDER_URL: `http://127.0.0.1:${providerPort}` };
  const children = [];
  const stop = () => children.forEach((child) => child.kill());
  process.on('exit', stop);
  for (const script of ['provider.mjs', 'app.mjs']) {
    const child = fork(fileURLToPath(new URL(script, import.meta.url)), { env: { ...process.env, ...urls } });
    children.push(child);
    const [message] = await Promise.race([once(child, 'message'), once(child, 'exit')]);
    if (message !== 'ready') throw new Error(`${script} did not start`);
  }
  return { urls, stop };
}

/** @type {(count: number) => Promise<number[]>} */
async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { urls, stop } = await startServices();
  process.on('SIGTERM', stop);
  for (const [name, url] of Object.entries(urls)) console.log(`${name}=${url}`);
}
