// The process behind warm-cli.ts. It reads one request from each line, and replies with the exit code as one byte.
import { writeSync } from 'node:fs';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { delayOptimization } from '../../cli/lifecycle/delay-optimization.ts';
import { runProgram, type Io } from '../../cli/index.ts';
import { controlPlane } from '../../control-plane/cli/index.ts';
import type { CliRequest } from './warm-cli.ts';

const REQUESTS = 3;
const EXIT_CODES = 4;

const io: Omit<Io, 'annotate'> = {
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
  controlPlane,
  openStdin: () => [],
  isColour: false,
  command: 'npx asdrawn',
};

delayOptimization();
for await (const line of createInterface(new Socket({ fd: REQUESTS, writable: false }))) {
  const { args, cwd, env } = JSON.parse(line) as CliRequest;
  for (const name of Object.keys(process.env)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, env);
  process.chdir(cwd);
  writeSync(EXIT_CODES, Uint8Array.of(await runProgram(io, args, '0.0.0')));
}
process.exit();
