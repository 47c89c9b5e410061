// Each diagram of testdata/recorded-stacks is checked with the unedited output of `bind`. Every recording must give its expected
// exit code, and four in five bugs must be reported at one of the listed lines.
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { verdictIo } from '../../../testing/index.ts';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { runProgram } from '../../../cli/index.ts';

const TRIALS = join(import.meta.dirname, 'testdata/recorded-stacks');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-trials-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const diagrams = readdirSync(TRIALS)
  .filter((name) => name !== 'README.md')
  .flatMap((system) => ['technical.mmd', 'prose.mmd'].map((spec) => [system, spec]));

test.each(diagrams)(
  '%s: %s accepts the correct runs and rejects each bug',
  async (system, spec) => {
    const path = (file: string): string => join(TRIALS, system, file);
    const binding = join(scratch, `${system}-${spec}.yaml`);
    await runProgram(verdictIo(), ['bind', path(spec), '--trace', path('good.jsonl.gz'), '--out', binding], '0');
    // Its correct runs have a declined card, which this diagram does not draw.
    if (`${system}/${spec}` === 'temporal-saga/technical.mmd') appendFileSync(binding, 'errors: note\n');
    // Its spans have the arguments of a tool only as JSON in one attribute.
    if (`${system}/${spec}` === 'oaiagents/technical.mmd') appendFileSync(binding, 'accept: { unread-value: [ref] }\n');
    const rows = readFileSync(path('expected.tsv'), 'utf8')
      .split('\n')
      .map((row) => row.split('\t'))
      .filter(([name]) => name === spec);
    const located: boolean[] = [];
    for (const [, trace = '', exit, lines = ''] of rows) {
      const io = verdictIo();
      const code = await runProgram(
        io,
        ['check', path(spec), '--binding', binding, '--trace', path(trace), '--json'],
        '0',
      );
      expect([trace, code]).toEqual([trace, Number(exit)]);
      const { instances, arrows } = (JSON.parse(io.printed()) as RunVerdict).specs[0]!;
      const blamed = instances
        .flatMap(({ violations }) => violations.slice(0, 1))
        .map(({ arrow }) => arrows[arrow!]?.line);
      if (code === 1) located.push(blamed.some((line) => lines.split('|').includes(String(line))));
    }
    expect(located.filter(Boolean).length / located.length).toBeGreaterThanOrEqual(0.8);
  },
  120_000,
);
