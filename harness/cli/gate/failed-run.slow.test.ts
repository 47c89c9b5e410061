import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../program.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function write(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const spec = write('spec.mmd', 'sequenceDiagram\n  A->>B: ask\n');
const trace = write('trace.ndjson', '{"seq":1,"from":"A","to":"B","kind":"async","label":"ask"}\n');
const junit = join(folder, 'junit.xml');
const isVerdict = new Ajv({ strict: false }).compile(
  JSON.parse(readFileSync('specs/verdict.schema.json', 'utf8')) as object,
);

test.each([
  ['CLI101', 'check', spec, '--trace', join(folder, 'missing')],
  ['MER', 'check', write('broken.mmd', 'sequenceDiagram\n  A->>: ask\n'), '--trace', trace],
  ['CFG102', 'check', '--config', write('broken.yaml', 'version: 1\nspeks: docs')],
  ['CLI102', 'check', spec, '--trace', trace, '--html', folder],
  ['CLI415', 'check', spec, '--quiet-period', '0', '--', 'false'],
  ['no trace was given', 'check', spec],
  ['unknown option', 'check', spec, '--trase', trace],
  ['CLI420', 'merge', trace],
])('a run that ends with %s writes JSON and JUnit', async (text, command, ...args) => {
  const io = captureIo();
  expect(await runProgram(io, [command, '--json', '--junit', junit, ...args], '0')).toBe(2);
  const verdict: unknown = JSON.parse(io.printed());
  expect(verdict).toMatchObject({ exitCode: 2, outcome: 'inconclusive', specs: [] });
  expect(isVerdict(verdict) || isVerdict.errors).toBe(true);
  expect(io.printed()).toContain(text);
  expect(readFileSync(junit, 'utf8')).toMatch(new RegExp(`<error [^>]*${text}`));
});

test('the JUnit path of the config is used, and its errors are printed once', async () => {
  const io = captureIo();
  await runProgram(io, ['check', '--config', write('c.yaml', 'version: 1\nspeks: a\nreports: {junit: c.xml}')], '0');
  expect(readFileSync(join(folder, 'c.xml'), 'utf8')).toContain('tests="1" failures="0" errors="1"');
  expect(io.complained().match(/CFG102/g)).toHaveLength(1);
});

test('a failed run replaces no file that is not a report', async () => {
  const notes = write('notes.txt', 'mine');
  expect(await runProgram(captureIo(), ['check', spec, '--junit', notes], '0')).toBe(2);
  expect(readFileSync(notes, 'utf8')).toBe('mine');
});

test.each([
  ['CLI418: unknown option', '--trase', trace],
  ['missing:1 CLI101', '--trace', join(folder, 'missing')],
  ['CLI415: the command failed with exit code 1', '--quiet-period', '0', '--', 'false'],
])('a shard that ends with %s replaces its earlier pass, and merge gives the reason', async (text, ...args) => {
  const result = join(folder, 'shard.json');
  expect(await runProgram(captureIo(), ['check', spec, '--save-result', result, '--trace', trace], '0')).toBe(0);
  expect(await runProgram(captureIo(), ['check', spec, '--save-result', result, ...args], '0')).toBe(2);
  const io = captureIo();
  expect(await runProgram(io, ['merge', result], '0')).toBe(2);
  expect(io.complained()).toContain(text);
});

test('a listener with a mistyped flag keeps the earlier result, and the error is masked in it', async () => {
  const result = join(folder, 'listener.json');
  await runProgram(captureIo(), ['check', spec, '--save-result', result, '--trace', trace], '0');
  await runProgram(captureIo(), ['listen', spec, '--save-result', result, '--url=https://me:hunter2@host'], '0');
  expect(readFileSync(result, 'utf8')).not.toContain('hunter2');
  const io = captureIo();
  expect(await runProgram(io, ['merge', result], '0')).toBe(2);
  expect(io.printed()).toContain('1 instance');
});
