// Recordings of real systems with planted bugs. Here each bug counts as an intended change.
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { diffArrays } from 'jsdiff';
import { askMermaid } from '../../../core/mermaid/testing/mermaid.ts';
import { captureIo, isDeepRun } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-update-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const path = (system: string, file = ''): string =>
  join(import.meta.dirname, '../../../extras/spans/testdata', system, file);
const bugsOf = (system: string): string[] =>
  readdirSync(path(system)).flatMap((file) => /^bug-(.*)\.jsonl\.gz$/.exec(file)?.[1] ?? []);

async function run(command: string, spec: string, trace: string, ...flags: string[]) {
  const io = captureIo();
  const code = await runProgram(io, [command, spec, '--trace', trace, ...flags], '0');
  return { code, out: io.printed(), err: io.complained() };
}

/** The added and removed lines of a diff, except those that differ only in their indentation. */
function changedLines(diff: string): number {
  const lines = diff.split('\n').filter((line) => !/^(?:---|\+\+\+) /.test(line));
  const without = (sign: string): string[] =>
    lines.flatMap((line) => (line.startsWith(sign) ? [] : [line.slice(1).trim()]));
  return diffArrays(without('+'), without('-')).reduce(
    (sum, { added, removed, count }) => sum + (added || removed ? count : 0),
    0,
  );
}

/** The other bugs that an edited diagram may accept, because they are in the arrows that it changed. */
const RELATED: Record<string, string[]> = {
  'shop reply-before-write': ['missing-await'],
  'tickets task-not-queued': ['n-plus-one', 'worker-crash'],
};
const CHEAP = ['shop skipped-call', 'tickets wrong-table'];

describe.each(isDeepRun ? ['technical', 'prose'] : ['technical'])('the %s diagrams', (style) => {
  const cases = ['shop', 'tickets']
    .flatMap((system) => bugsOf(system).map((bug) => ({ system, bug, name: `${system} ${bug}` })))
    .filter(({ name }) => isDeepRun || CHEAP.includes(name));
  const results: { text: string; lines: number }[] = [];

  test.each(cases)(
    '$name: the update passes, is stable, and still rejects other bugs',
    async ({ system, bug, name }) => {
      const spec = join(mkdtempSync(join(scratch, 'case-')), 'flow.mmd');
      const trace = (one: string): string => path(system, `bug-${one}.jsonl.gz`);
      copyFileSync(path(system, `${style}.mmd`), spec);
      if (style === 'prose') expect((await run('bind', spec, path(system, 'good.jsonl.gz'))).code).toBe(0);
      const first = await run('update', spec, trace(bug), '--write');
      // The binding has `errors: violate`, which no edit of the diagram can satisfy.
      if (style === 'prose' && bug === 'worker-crash') {
        expect(first).toMatchObject({ code: 1, out: '', err: expect.stringContaining('KeyError in worker') });
        return;
      }
      expect(first.code).toBe(0);
      expect((await run('check', spec, trace(bug))).code).toBe(0);
      const text = readFileSync(spec, 'utf8');
      expect(await run('update', spec, trace(bug), '--write')).toMatchObject({ code: 0, out: '' });
      expect(readFileSync(spec, 'utf8')).toBe(text);
      const others = bugsOf(system).filter((other) => other !== bug && RELATED[name]?.includes(other) !== true);
      for (const other of isDeepRun ? others : others.slice(0, 1))
        expect([other, (await run('check', spec, trace(other))).code]).toEqual([other, 1]);
      results.push({ text, lines: changedLines(first.out) });
    },
  );

  test('the median diff adds and removes at most 4 lines that differ in more than white space', () => {
    expect(results.map(({ lines }) => lines).sort((a, b) => a - b)[Math.floor(results.length / 2)]).toBeLessThanOrEqual(
      4,
    );
  });

  if (isDeepRun)
    test('Mermaid accepts every result', () => {
      expect(askMermaid(results.map(({ text }) => text)).map(({ error }) => error)).toEqual(
        results.map(() => undefined),
      );
    });
});
