// A finding is never lost, and shrinking says truly why it stopped.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../../cli/index.ts';
import { BUILT_CLI } from '../../../testing/cli/built-cli.ts';
import { captureIo } from '../../../testing/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const spec = join(folder, 'd.mmd');
writeFileSync(spec, 'sequenceDiagram\nA-)B: first\nA-)B: second\n');
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), text: io.printed() + io.complained() };
}

/** The arguments that fuzz a system whose sizes from 42 on fail. `onPlay` runs first, and may set `isBad`. */
function fuzzArgs(name: string, onPlay: string): string[] {
  const module = join(folder, `${name}.mjs`);
  writeFileSync(
    module,
    `let plays = 0;
    export default { name: '${name}', scenarios: (fc) => fc.noBias(fc.nat(1e6)), async play(size, { signal }) {
      let isBad = size >= 42;
      plays++;
      ${onPlay};
      return (isBad ? ['second', 'first'] : ['first', 'second']).map((message) => ({ from: 'A', to: 'B', message }));
    } };`,
  );
  return ['fuzz', spec, '--system', module, '--out', folder];
}

const savedOf = (name: string): unknown[] =>
  readdirSync(join(folder, 'failures', name)).map((file): unknown =>
    JSON.parse(readFileSync(join(folder, 'failures', name, file), 'utf8')),
  );

test('a search that is killed while it shrinks leaves a scenario that replays', async () => {
  const args = fuzzArgs('killed', `if (plays === 3 && process.env.DIES) process.kill(process.pid, 'SIGKILL')`);
  const env = { ...process.env, DIES: '1' };
  const { status, stdout, stderr } = spawnSync(process.execPath, [BUILT_CLI, ...args], { env, encoding: 'utf8' });
  expect([status === 0, stdout.includes('violates')]).toEqual([false, false]);
  const [, file] = /saved as (\S+\.json)/.exec(stderr) ?? [];
  expect(await cli(...args, '--replay', file!)).toMatchObject({ code: 1 });
  expect(await cli(...args, '--runs', '0')).toMatchObject({ code: 1 });
}, 60_000);

test('the shrunk scenario replaces the one that was found', async () => {
  expect((await cli(...fuzzArgs('shrunk', ''))).code).toBe(1);
  expect(savedOf('shrunk')).toEqual([42]);
});

test('--time ends the shrinking, and the scenario that was found stays', async () => {
  const hang = `if (plays === 4) await new Promise((resolve) => signal.addEventListener('abort', resolve))`;
  const { code, text } = await cli(...fuzzArgs('timed', hang), '--time', '1s');
  expect([code, text]).toEqual([1, expect.stringContaining('shrinking ended early: its time was up')]);
  expect(text).not.toContain('--max-shrink-runs');
  expect(savedOf('timed')).toContain(Number(readFileSync(/saved as (\S+\.json)/.exec(text)![1]!, 'utf8')));
}, 60_000);

test('only a search that used all its runs blames --max-shrink-runs', async () => {
  const limited = await cli(...fuzzArgs('limited', ''), '--max-shrink-runs', '2');
  expect(limited.text).toContain('raise --max-shrink-runs');
  const flaky = await cli(...fuzzArgs('flaky', 'if (size === 42) { isBad = !this.seen; this.seen = true; }'));
  expect(flaky.text).toContain('a smaller scenario failed, but not again');
  expect(flaky.text).not.toContain('--max-shrink-runs');
});

test('a log of plain lines is checked, also by worker processes', () => {
  const [diagram, module] = [join(folder, 'log.mmd'), join(folder, 'log.mjs')];
  writeFileSync(diagram, 'sequenceDiagram\nA->>B: reserve seat\nA->>B: charge card\nA->>B: send ticket\n');
  writeFileSync(
    module,
    `const later = (size) => (size < 42 ? ['charge card', 'send ticket'] : ['send ticket', 'charge card']);
    export default { name: 'log', quietMs: 1, scenarios: (fc) => fc.nat(100),
      play: (size) => ['reserve seat', ...later(size)].map((text, at) => \`2030-01-01T00:00:0\${at}Z INFO \${text}\\n\`).join('') };`,
  );
  const args = [BUILT_CLI, 'fuzz', diagram, '--system', module, '--out', folder, '--jobs', '2'];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('"send ticket" (A → B) sent before "charge card"'),
  });
  expect(savedOf('log')).toEqual([42]);
}, 60_000);
