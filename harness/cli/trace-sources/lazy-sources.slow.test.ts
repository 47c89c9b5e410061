import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../../testing/cli/built-cli.ts';
import { recordingPath } from '../../extras/spans/testing/otlp.ts';

const OPERATOR = resolve('tests/operators/cases/real-operator');

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-lazy-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

interface Coverage {
  result: { functions: { functionName: string; ranges: { count: number }[] }[] }[];
}

/** A source or an extra, or authoring. `files/` and `event-files/` are no sources: every check reads files. */
const PART = /^harness\/((?:sources|extras)\/(?!(?:event-)?files\/)[\w-]+|authoring)\//;

/** The parts that a passing command loads. The bundle initializes each module in a function named after its file. */
function partsLoadedBy(...args: string[]): string[] {
  const coverage = mkdtempSync(join(folder, 'coverage-'));
  const env = { ...process.env, NODE_V8_COVERAGE: coverage, NODE_DISABLE_COMPILE_CACHE: '1' };
  const { status, stderr } = spawnSync(process.execPath, [BUILT_CLI, ...args], { cwd: folder, env, encoding: 'utf8' });
  expect(status === 0 ? 'passed' : stderr).toBe('passed');
  const { result } = JSON.parse(readFileSync(join(coverage, readdirSync(coverage)[0]!), 'utf8')) as Coverage;
  const names = result
    .flatMap(({ functions }) => functions)
    .filter(({ ranges }) => ranges[0]!.count > 0)
    .flatMap(({ functionName }) => PART.exec(functionName)?.[1] ?? []);
  return [...new Set(names)].sort();
}

const homesLoadedBy = (...args: string[]) => partsLoadedBy(...args).filter((part) => !part.startsWith('sources/'));

const events = ['order', 'charge', 'ship'].map((message) => ({ from: 'Web', to: 'Shop', message }));
const arrows = events.map(({ message }) => `Web->>Shop: ${message}\n`);
writeFileSync(join(folder, 'flow.mmd'), `sequenceDiagram\n${arrows.join('')}`);
writeFileSync(join(folder, 'trace.json'), JSON.stringify(events));

test.each([
  'check flow.mmd --trace trace.json',
  'check flow.mmd --trace trace.json --html report.html --junit junit.xml',
])('%s loads no source, no extra and no authoring', (line) => {
  expect(partsLoadedBy(...line.split(' '))).toEqual([]);
});

test.each([
  ['explain', ['explain', 'flow.mmd']],
  ['a check of key=value lines', ['check', 'flow.mmd', '--trace', 'trace.log']],
  ['a check of an audit log', ['check', join(OPERATOR, 'flow.mmd'), '--trace', join(OPERATOR, 'audit.log.gz')]],
])('%s loads no extra and no authoring', (_, args) => {
  writeFileSync(
    join(folder, 'trace.log'),
    events.map(({ message }) => `from=Web to=Shop message=${message}\n`).join(''),
  );
  expect(homesLoadedBy(...args)).toEqual([]);
});

test('a check of spans loads their extra alone', () => {
  const args = ['check', recordingPath('shop/technical.mmd'), '--trace', recordingPath('shop/good.jsonl.gz')];
  expect(homesLoadedBy(...args)).toEqual(['extras/spans']);
});

test('record loads authoring', () => {
  expect(partsLoadedBy('record', '--trace', 'trace.json')).toContain('authoring');
});
