import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { captureIo } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const spec = join(folder, 'd.mmd');
writeFileSync(spec, 'sequenceDiagram\nA->>B: first\n');
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), text: io.printed() + io.complained() };
}

function fuzzModule(name: string, fields: string, ...flags: string[]) {
  const module = join(folder, `${name}.mjs`);
  writeFileSync(module, `export default { name: '${name}', scenarios: (fc) => fc.constant({ size: 7 }), ${fields} };`);
  return cli('fuzz', spec, '--system', module, '--out', folder, ...flags);
}

test('an error in play() has its location, its scenario and a command that replays it', async () => {
  const result = await fuzzModule('throws', 'play: ({ items }) => items.length');
  expect(result).toEqual({ code: 2, text: expect.stringMatching(/throws\.mjs:1:\d+\)\nscenario: \{"size":7\}/) });
  const replayed = await cli(.../^replay: asdrawn (.*)$/m.exec(result.text)![1]!.split(' '));
  expect(replayed).toEqual({ code: 2, text: expect.stringContaining("reading 'length'") });
});

test('an error in a saved failure names the file', async () => {
  mkdirSync(join(folder, 'failures/stale'), { recursive: true });
  writeFileSync(join(folder, 'failures/stale/old.json'), '{}');
  expect((await fuzzModule('stale', 'play: ({ size }) => size.toFixed()')).text).toContain('old.json is out of date');
});

test('a system without events gets a hint about its instrumentation', async () => {
  expect(await fuzzModule('silent', 'play: () => ({ trace: [] })')).toEqual({
    code: 4,
    text: expect.stringContaining('no events were received'),
  });
});

test('a fixed receiver port is rejected with several jobs', async () => {
  expect((await fuzzModule('port', 'play() {}, otlpPort: 1', '--jobs', '2')).text).toContain('cannot share');
});

test('the report of a pass draws the diagram, with the instances of all runs', async () => {
  const page = join(folder, 'pass.html');
  const play = `play: () => ({ trace: [{ seq: 1, from: 'A', to: 'B', kind: 'async', label: 'first' }] })`;
  expect((await fuzzModule('passes', play, '--runs', '3', '--html', page)).code).toBe(0);
  expect(readFileSync(page, 'utf8')).toMatch(/<svg[^]*>✓ 3<[^]*>first<\/tspan>/);
});

test('the report of a failure draws every message of the run, and the one that was renamed', async () => {
  const labels = Array.from({ length: 23 }, (_, at) => `step${at}`);
  const sent = labels.with(20, 'renamed');
  const events = JSON.stringify(sent.map((message) => ({ from: 'A', to: 'B', message })));
  const [diagram, module] = [join(folder, 'long.mmd'), join(folder, 'long.mjs')];
  writeFileSync(diagram, ['sequenceDiagram', ...labels.map((label) => `A-)B: ${label}`)].join('\n'));
  writeFileSync(module, `export default { name: 'long', scenarios: (fc) => fc.constant(1), play: () => ${events} };`);
  expect((await cli('fuzz', diagram, '--system', module, '--out', folder)).code).toBe(1);
  const [picture] = /data-slot="actual"[^]*?<\/figure>/.exec(readFileSync(join(folder, 'index.html'), 'utf8'))!;
  expect(sent.filter((label) => !picture.includes(`>${label}<`))).toEqual([]);
});

test('workflow commands in a scenario stay text, and JSON keeps their value', async () => {
  const note = '##[error]x ##vso[task.complete]';
  const trace = `[{ seq: 1, from: 'A', to: 'B', kind: 'async', label: 'first' }]`;
  const fields = `scenarios: (fc) => fc.constant({ note: '${note}' }), play: () => ({ trace: ${trace} })`;
  const twoSteps = join(folder, 'two.mmd');
  writeFileSync(twoSteps, 'sequenceDiagram\nA->>B: first\nA->>B: second\n');
  const [plain, json] = [
    await fuzzModule('workflow', fields, twoSteps),
    await fuzzModule('workflow', fields, twoSteps, '--json'),
  ];

  expect(plain).toEqual({ code: 1, text: expect.stringContaining('## [error]x ## vso[task.complete]') });
  expect(plain.text + json.text).not.toMatch(/##(?:vso)?\[/);
  expect(JSON.parse(json.text.slice(0, json.text.lastIndexOf('}') + 1))).toMatchObject({
    failure: { scenario: { note } },
  });
});
