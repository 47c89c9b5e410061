import { once } from 'node:events';
import { expect, test } from '@jest/globals';
import { stopProcesses } from '../../../processes/stop.ts';
import { endOf, startServer } from './server-process.ts';

test('a command that is found missing after it has started, as on Windows, is a server that has ended', async () => {
  const server = await startServer([process.execPath, '-e', 'process.exit(1)'], { output: 2, folder: undefined });
  if ('problem' in server) throw new Error(server.problem.message);
  await once(server.leader, 'exit');
  await stopProcesses(server);
  // cross-spawn emits this when cmd.exe exits with 1, and the program is not in PATH.
  expect(() => server.leader.emit('error', new Error('spawn sevrer ENOENT'))).not.toThrow();
  expect(endOf(server)).toBe('ended with exit code 1');
});
