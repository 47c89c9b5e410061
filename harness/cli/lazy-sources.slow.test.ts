import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../testing/built-cli.ts';
import { recordingPath } from '../extras/spans/testing/otlp.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-lazy-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

interface Coverage {
  result: { functions: { functionName: string; ranges: { count: number }[] }[] }[];
}

/** The sources that a passing check loads. The bundle initializes each module in a function named after its file. */
function sourcesLoadedBy(diagram: string, trace: string): string[] {
  const coverage = mkdtempSync(join(folder, 'coverage-'));
  const env = { ...process.env, NODE_V8_COVERAGE: coverage, NODE_DISABLE_COMPILE_CACHE: '1' };
  const { status } = spawnSync(process.execPath, [BUILT_CLI, 'check', diagram, '--trace', trace], { cwd: folder, env });
  expect(status).toBe(0);
  const { result } = JSON.parse(readFileSync(join(coverage, readdirSync(coverage)[0]!), 'utf8')) as Coverage;
  const names = result
    .flatMap(({ functions }) => functions)
    .filter(({ ranges }) => ranges[0]!.count > 0)
    .flatMap(
      ({ functionName }) =>
        /^harness\/(?:sources(?!\/files)|extras(?=\/\w+\/(?:adaptation|checker)))\/([\w-]+)\//.exec(
          functionName,
        )?.[1] ?? [],
    );
  return [...new Set(names)];
}

test('a check of three arrows against plain events loads no source', () => {
  const events = ['order', 'charge', 'ship'].map((message) => ({ from: 'Web', to: 'Shop', message }));
  const arrows = events.map(({ message }) => `Web->>Shop: ${message}\n`);
  writeFileSync(join(folder, 'flow.mmd'), `sequenceDiagram\n${arrows.join('')}`);
  writeFileSync(join(folder, 'trace.json'), JSON.stringify(events));
  expect(sourcesLoadedBy('flow.mmd', 'trace.json')).toEqual([]);
});

test('a check of spans loads their source', () => {
  expect(sourcesLoadedBy(recordingPath('shop/technical.mmd'), recordingPath('shop/good.jsonl.gz'))).toContain('spans');
});
