// `conformance -- COMMAND` starts a real server, and leaves no process behind.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect } from '@jest/globals';
import { linuxProcesses } from '../../harness/processes/process-group.ts';
import { SmallPlane } from './testing/small-plane.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const CLI = resolve('dist/asdrawn.js');
const LAUNCHER = resolve('tests/control-plane/testdata/launch-plane.mjs');
const POD = resolve('docs/examples/kubernetes-documents/000_6dc9fe06d0437852.txt');
const ONE_POD = ['--grid', '--replay=pod', '--quiet-period=200ms', '--wait-timeout=2s'];
const root = mkdtempSync(join(tmpdir(), 'server-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function isRunning(pid: number): boolean {
  try {
    return linuxProcesses()?.some((one) => one.pid === pid) ?? process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** A folder and a port for one server. */
async function project(habit: string) {
  const folder = mkdtempSync(join(root, 'p-'));
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const pidFile = join(folder, 'pids');
  const command = [process.execPath, LAUNCHER, habit, String(port), pidFile];
  const pids = () => (existsSync(pidFile) ? readFileSync(pidFile, 'utf8').trim().split('\n').map(Number) : []);
  const start = (...args: string[]) => {
    const child = spawn(process.execPath, [CLI, 'conformance', ...args], { cwd: folder });
    const ended = Promise.all([text(child.stderr), text(child.stdout), once(child, 'exit')]).then(([err, out]) => ({
      code: child.exitCode,
      out: err + out,
      started: pids().length,
      left: pids().filter(isRunning),
    }));
    return { child, ended };
  };
  const run = (...args: string[]) => start(...args).ended;
  const write = (name: string, content: string) => {
    writeFileSync(join(folder, name), content, { mode: 0o755 });
  };
  const serve = (...flags: string[]) => [POD, '--target', url, ...flags, '--', ...command];
  return { folder, url, command, pids, start, run, write, serve };
}

const result = (code: number, out: RegExp, started = 2) => ({
  code,
  out: expect.stringMatching(out),
  started,
  left: [],
});

for (const [claim, habit, flags, code, output] of [
  ['a bug violates, and its replay starts the server too', 'buggy', [], 1, /replay: .* --replay pod -- .*launch-plane/],
  ['a server that starts slowly is waited for', 'slow', [], 0, /16 of 16/],
  ['a server that ignores SIGTERM is killed', 'stubborn', [], 0, /CLI462.*was killed.*docker run --init/s],
  ['a server that dies at once shows its output', 'dies', [], 2, /state\n.*panic: no disk\n.*CLI461.*exit code 7/s],
  ['a server that dies later shows its output', 'crashes', [], 2, /panic: no disk\n.*CLI461.*exit code 7/s],
  [
    'a server that never listens is stopped',
    'deaf',
    ['--timeout=4s'],
    2,
    /state\n.*CLI461.*did not answer within 4 s/s,
  ],
] as const)
  together(claim, async () => {
    const { run, serve } = await project(habit);
    const found = await run(...serve(...ONE_POD, ...flags));
    expect(found).toEqual(result(code, output));
    expect(found.out).not.toMatch(/^\s*::error|\n +at |did not delete|may still be set/m);
  });

together('a port in use starts nothing, and its server gets no request', async () => {
  const { run, command } = await project('plain');
  const plane = new SmallPlane();
  const found = await plane.serve((url) => run(POD, '--grid', '--target', url, '--', ...command));
  expect(found).toEqual(result(2, /CLI460.*127\.0\.0\.1:\d+ is already in use.*hint: /s, 0));
  expect(plane.requests).toEqual([]);
});

for (const [when, habit] of [
  ['while the server starts', 'deaf'],
  ['during the grid', 'stubborn'],
] as const)
  together(`Ctrl-C ${when} stops every process`, async () => {
    const { start, serve, pids, url } = await project(habit);
    const { child, ended } = start(...serve('--grid'));
    const hasEvents = async () => (await (await fetch(`${url}/trace`)).text()).includes('grid-');
    const isUnderWay = async () => (habit === 'deaf' ? pids().length > 0 : hasEvents().catch(() => false));
    while (child.exitCode === null && !(await isUnderWay())) await sleep(50);
    child.kill('SIGINT');
    expect(await ended).toEqual(result(130, /interrupted/));
  });

together('a script is a command, also if it returns before its server, and a diagram is none', async () => {
  const { run, write, url, command } = await project('slow');
  write('start', `#!/bin/sh\n${command.map((word) => `'${word}'`).join(' ')} &\n`);
  expect(await run(...ONE_POD, '--target', url, '--timeout=1s', '--', POD)).toEqual(result(2, /TRC20/, 0));
  expect(await run(POD, ...ONE_POD, '--target', url, '--', './start')).toEqual(result(0, /16 of 16/));
});

together('a file after -- is the command, unless it holds a diagram', async () => {
  const { run, url, folder } = await project('plain');
  writeFileSync(join(folder, 'server.js'), 'console.log(1);\n');
  writeFileSync(join(folder, 'pod.seq'), readFileSync(POD));
  const after = (...words: string[]) => run(...ONE_POD, '--target', url, '--timeout=100ms', ...words);
  expect(await after(POD, '--', './server.js')).toEqual(result(2, /CLI413.*chmod \+x \.\/server\.js.*interpreter/s, 0));
  expect(await after(POD, '--', 'server.js')).toEqual(result(2, /CLI413.*interpreter/s, 0));
  expect(await after('--', 'pod.seq')).toEqual(result(2, /TRC20/, 0));
  expect(await after('--', 'none.mmd')).toEqual(result(2, /CLI101/, 0));
});

together('without --grid, a server that has no namespaces is sent to it', async () => {
  const { run, serve, url } = await project('plain');
  const found = await run(...serve('--endpoint', url));
  expect(found).toEqual(result(2, /cannot create a namespace \(.*404\)\nhint: .*--grid/));
});

together('a server without output has none to see', async () => {
  const { run, url } = await project('plain');
  const found = await run(POD, '--grid', '--target', url, '--', process.execPath, '-e', '');
  expect(found).toEqual(result(2, /^(?!.*output).*CLI461.*exit code 0/s, 0));
});

together('mistakes start nothing', async () => {
  const { run, url, command } = await project('plain');
  const refusal = (out: RegExp) => result(2, out, 0);
  expect(await run(POD, '--grid', '--', ...command)).toEqual(refusal(/needs --target.*\nhint: /));
  expect(await run(POD, '--grid', '--target=nowhere', '--', ...command)).toEqual(refusal(/KUB201/));
  expect(await run('none.mmd', '--grid', '--target', url, '--', ...command)).toEqual(refusal(/CLI101/));
  expect(await run(POD, '--grid', '--target', url, '--', 'no-such-program')).toEqual(refusal(/CLI413/));
});

together('the config holds the server, and the command line replaces it', async () => {
  const { run, write, url, command, folder } = await project('buggy');
  const conformance = { target: url, endpoint: `${url}/trace`, command };
  const config = { version: 1, specs: POD, command: 'exit 9', reports: { junit: 'junit.xml' }, conformance };
  const textOf = (name: string) => readFileSync(join(folder, name), 'utf8');
  write('asdrawn.config.yaml', JSON.stringify(config));
  expect(await run(...ONE_POD, '--no-config')).toEqual(result(2, /no system was given/, 0));
  expect(await run(...ONE_POD, '--target', url, '--timeout=1s')).toEqual(result(2, /TRC20/, 0));
  expect(await run(...ONE_POD, '--junit=replay.xml')).toEqual(result(1, /"write".* is missing/));
  expect(textOf('replay.xml')).toContain('<failure');
  expect(await run(...ONE_POD, '--', ...command.with(2, 'plain'))).toEqual(result(0, /16 of 16/, 4));
  // A replay leaves the config's reports alone.
  expect(existsSync(join(folder, 'junit.xml'))).toBe(false);
  expect(await run('--grid', '--', ...command.with(2, 'dies'))).toEqual(result(2, /CLI461/, 6));
  expect(textOf('junit.xml')).toContain('<error type="CLI461"');
});

together('a config for check alone changes nothing, and a pattern in it must match', async () => {
  const { run, write, serve, url, folder } = await project('plain');
  const config = { version: 1, specs: [POD, '*.puml'], command: 'exit 9', reports: { junit: 'junit.xml' } };
  write('asdrawn.config.yaml', JSON.stringify(config));
  expect(await run(...ONE_POD)).toEqual(result(2, /no system was given/, 0));
  expect(await run(...serve(...ONE_POD))).toEqual(result(0, /16 of 16/));
  expect(existsSync(join(folder, 'junit.xml'))).toBe(false);
  write('asdrawn.config.yaml', JSON.stringify({ ...config, conformance: { target: url } }));
  expect(await run(...ONE_POD)).toEqual(result(2, /CFG107/));
});
