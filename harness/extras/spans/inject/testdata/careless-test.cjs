// A test that starts two servers, one of them detached, and never stops them. It lists every process and port in a file.
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const { renameSync, writeFileSync } = require('node:fs');

const [file, ending] = process.argv.slice(2);
const SERVER = `const s = net.createServer().listen(0, '127.0.0.1', () => console.log(s.address().port))`;

async function startServer(detached) {
  const child = spawn(process.execPath, ['-e', SERVER], { detached, stdio: ['ignore', 'pipe', 'ignore'] });
  return { pid: child.pid, port: parseInt(await once(child.stdout, 'data')) };
}

// Only on Linux can a process be found after it has left its group.
Promise.all([false, process.platform === 'linux'].map(startServer)).then((servers) => {
  const { OTEL_EXPORTER_OTLP_ENDPOINT, API_URL, REDIS_URL } = process.env;
  const own = [OTEL_EXPORTER_OTLP_ENDPOINT, API_URL, REDIS_URL].map((url) => Number(new URL(url).port));
  const pids = [process.pid, ...servers.map(({ pid }) => pid)];
  writeFileSync(`${file}.tmp`, JSON.stringify({ pids, ports: [...own, ...servers.map(({ port }) => port)] }));
  renameSync(`${file}.tmp`, file);
  if (ending === 'crash') process.kill(process.pid, 'SIGKILL');
});
