import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeEach, describe, expect, jest, test } from '@jest/globals';
import type * as crossSpawn from 'cross-spawn';
import { BUILT_CLI } from '../../../../testing/cli/built-cli.ts';
import { captureIo } from '../../../../testing/index.ts';
import { recordedSpans, recordingPath, toOtlpJson } from '../../testing/otlp.ts';
import { Interrupted } from '../../../../cli/lifecycle/interrupt.ts';
import { runProgram } from '../../../../cli/program.ts';
import { windowsWord, shellCommand } from '../../../../processes/shell.ts';
import { startGroup } from '../../../../processes/process-group.ts';
import { runCommand } from './run-command.ts';

const root = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(root, 'case-'));
});
afterAll(() => {
  rmSync(root, { recursive: true });
});

const SPEC = recordingPath('quotes/technical.mmd');
async function fileAppears(name: string): Promise<void> {
  while (!existsSync(join(folder, name))) await delay(10);
}

/** A shell that waits for a second shell, as `npm run` does. The inner one has the given traps. */
function nested(traps: string): string[] {
  writeFileSync(join(folder, 'inner.sh'), `${traps}\ntouch ready\nwhile :; do sleep 0.05; done 2>/dev/null`);
  return ['sh', '-c', `cd '${folder}'; sh inner.sh; true`];
}

describe('in this process', () => {
  function start(command: string[], name: NodeJS.Signals, killAfterMs: number) {
    const controller = new AbortController();
    const interruption = { signal: controller.signal, code: () => null, name: () => name };
    const options = { env: process.env, interruption, killAfterMs, err: () => undefined };
    return { controller, result: runCommand(command, { ...options, afterExit: () => Promise.resolve() }) };
  }

  test.each([
    ['SIGTERM', 60_000],
    ['SIGINT', 60_000],
  ] as const)('%s reaches the children of the command, and their clean-up finishes', async (name, killAfterMs) => {
    const { controller, result } = start(
      nested(`trap 'sleep 0.1; touch clean; exit' ${name.slice(3)}`),
      name,
      killAfterMs,
    );
    await fileAppears('ready');
    controller.abort();
    await expect(result).rejects.toThrow(Interrupted);
    expect(existsSync(join(folder, 'clean'))).toBe(true);
  });

  test.each(['SIGINT', 'SIGTERM'] as const)('a child that ignores %s is killed', async (name) => {
    const { controller, result } = start(nested("trap '' INT TERM"), name, 1);
    await fileAppears('ready');
    controller.abort();
    await expect(result).rejects.toThrow(Interrupted);
  });

  async function check(...args: string[]) {
    const io = captureIo();
    const code = await runProgram(io, ['check', SPEC, '--quiet-period', '0', ...args], '0');
    return { code, text: io.printed() + io.complained() };
  }

  test('--timeout stops the command and fails the run', async () => {
    const { code, text } = await check('--timeout', '50ms', '--', ...nested(''));
    expect([code, text]).toEqual([2, expect.stringContaining('CLI415 the command did not finish within 0.05s')]);
    expect(text).not.toContain('CLI417');
  });

  test('--timeout ends a recording with --listen', async () => {
    expect((await check('--timeout', '1ms', '--listen', '0')).text).toContain('CLI414');
  });

  /** A script in which a process sends the spans, as `place` says. */
  function sending(place: (send: string) => string): string[] {
    writeFileSync(join(folder, 'spans.json'), toOtlpJson(recordedSpans('quotes/good')));
    const send = `require('http').request(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/traces', { method: 'POST', headers: { 'content-type': 'application/json' } }, (reply) => reply.resume()).end(require('fs').readFileSync('spans.json'))`;
    return ['sh', '-c', `cd '${folder}'; ${place(`'${process.execPath}' -e "${send}"`)}`];
  }

  test('the spans of a process that outlives the command are checked', async () => {
    const result = await check('--', ...sending((send) => `${send} &`));
    expect(result).toEqual({ code: 0, text: expect.not.stringContaining('CLI417') });
  });

  test('a process that is still running after --max-wait blocks a pass, until that is accepted', async () => {
    const command = sending((send) => `sleep 60 & echo $! >pid; ${send}`);
    const checkWith = async (...flags: string[]) => {
      const result = await check('--max-wait', '200ms', ...flags, '--', ...command);
      process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')));
      return result;
    };
    const line = 'accept: { running-process: all }';
    expect(await checkWith()).toEqual({ code: 3, text: expect.stringContaining(line) });
    writeFileSync(join(folder, 'asdrawn.config.yaml'), `version: 1\n${line}`);
    expect(await checkWith('--config', join(folder, 'asdrawn.config.yaml'))).toMatchObject({ code: 0 });
  });
});

describe('as a process', () => {
  /** Every process of the command holds the error stream open, so its end shows that all of them have ended. */
  async function startCli(traps: string, ...flags: string[]) {
    const child = spawn(process.execPath, [BUILT_CLI, 'check', SPEC, ...flags, '--', ...nested(traps)], {
      stdio: ['ignore', 'ignore', 'pipe'],
      env: { ...process.env, ASDRAWN_GRACE_SECONDS: '600' },
    });
    const [exited, output] = [once(child, 'exit'), text(child.stderr)];
    await fileAppears('ready');
    return { child, exited, output };
  }

  test('a second Ctrl-C kills a command that is still cleaning up', async () => {
    const { child, exited, output } = await startCli("trap 'touch cleaning' INT");
    child.kill('SIGINT');
    await fileAppears('cleaning');
    const again = setInterval(() => child.kill('SIGINT'), 100);
    expect(await exited).toEqual([130, null]);
    clearInterval(again);
    expect(await output).toBe('');
  });

  test('SIGTERM before any span still writes JUnit, and does not blame the SDK', async () => {
    const junit = join(folder, 'junit.xml');
    const { child, exited } = await startCli('', '--quiet-period', '0', '--junit', junit);
    child.kill('SIGTERM');
    expect(await exited).toEqual([143, null]);
    expect(readFileSync(junit, 'utf8')).toMatch(/errors="1"[^]*the command was interrupted/);
  });

  test('the command does not survive SIGKILL of asdrawn', async () => {
    const { child, output } = await startCli("trap 'touch managed' WINCH");
    // A forwarded signal shows that asdrawn has finished starting the command.
    while (!existsSync(join(folder, 'managed'))) await delay(10, child.kill('SIGWINCH'));
    child.kill('SIGKILL');
    expect(await output).toBe('');
  });
});

describe('on Windows, with a mock of spawn', () => {
  function startOnWindows(command: readonly string[]) {
    const leader = { pid: 7, exitCode: null, signalCode: null, kill: jest.fn() } as unknown as ChildProcess;
    const start = jest.fn(() => leader);
    const run = jest.fn();
    const group = startGroup(
      command,
      {},
      {
        platform: 'win32',
        start: start as unknown as typeof crossSpawn.spawn,
        run: run as unknown as typeof crossSpawn.spawnSync,
      },
    );
    group.release();
    return { group, start, run };
  }

  test('a shell line reaches cmd.exe with its quotes unchanged', () => {
    expect(startOnWindows(shellCommand('pytest -k "a or b"', 'win32')).start.mock.calls).toEqual([
      [
        'cmd.exe',
        ['/d', '/s', '/c', '"pytest -k "a or b""'],
        expect.objectContaining({ windowsVerbatimArguments: true }),
      ],
    ]);
  });

  test('the whole tree is ended, but not by the first Ctrl-C', () => {
    const { group, run } = startOnWindows(['npm', 'test']);
    group.signal('SIGINT');
    expect(run).not.toHaveBeenCalled();
    group.signal('SIGTERM');
    expect(run).toHaveBeenCalledWith('taskkill', ['/pid', '7', '/t', '/f'], expect.anything());
  });

  test.each([
    ['docs/a.md', 'docs/a.md'],
    ['', '""'],
    ["my docs\\it's", '"my docs\\it\'s"'],
    ['C:\\my docs\\', '"C:\\my docs\\\\"'],
    ['a "b" & c', '"a ""b"" & c"'],
    ['a%PATH%b', '"a"^%"PATH"^%"b"'],
  ])('%j is pasted as %s', (argument, word) => {
    expect(windowsWord(argument)).toBe(word);
  });
});
