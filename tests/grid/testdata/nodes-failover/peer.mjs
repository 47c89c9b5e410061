// node peer.mjs PORT NAME LEASE_FILE PEER_URL...: the member that holds the lease takes writes, and copies them to a majority.
import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [port, name, lease, ...urls] = process.argv.slice(2);
const LEASE_MS = 1500;
const peers = urls.filter((_, at) => `peer-${at + 1}` !== name);

const ageMs = () => Date.now() - (statSync(lease, { throwIfNoEntry: false })?.mtimeMs ?? 0);
const leads = () => ageMs() < LEASE_MS && readFileSync(lease, 'utf8') === name;

function renew() {
  if (ageMs() < LEASE_MS && !leads()) return;
  writeFileSync(`${lease}.${name}`, name);
  renameSync(`${lease}.${name}`, lease);
}

async function put(key) {
  const copy = (url) => fetch(`${url}/append/${key}`, { method: 'POST', signal: AbortSignal.timeout(1000) });
  const isCopied = await Promise.any(peers.map(copy)).then(Boolean, () => false);
  return isCopied || process.env.BUG === 'alone' ? 200 : 503;
}

renew();
setInterval(renew, 100);
createServer(async ({ url }, response) => {
  const [, action, key] = url.split('/');
  if (action === 'put') response.statusCode = leads() ? await put(key) : 503;
  response.end();
}).listen(Number(port), '127.0.0.1');
