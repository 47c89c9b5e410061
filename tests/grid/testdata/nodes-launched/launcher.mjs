// Like a database server, it gives its worker a session of its own, and none of its environment.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';

const worker = spawn(process.execPath, process.argv.slice(2), { detached: true, env: {}, stdio: 'inherit' });
writeFileSync(`${worker.pid}.pid`, '');
process.on('SIGTERM', () => worker.kill());
