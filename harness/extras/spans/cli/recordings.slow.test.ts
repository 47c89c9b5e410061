// Recordings of real systems with planted bugs. `technical` is checked without a binding, and `prose` with the unedited
// output of `bind`. expected.tsv has the exit code and the lines at which a violation may be reported (model-labelled).
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { verdictIo } from '../../../testing/index.ts';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { runProgram } from '../../../cli/index.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-recordings-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

describe.each(['tickets', 'rentals', 'claims', 'lending'])('%s', (system) => {
  const path = (file: string): string => join(import.meta.dirname, '../testdata', system, file);
  const binding = join(scratch, `${system}.bindings.yaml`);
  const rows = readFileSync(path('expected.tsv'), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.split('\t'))
    .map(([spec = '', trace = '', exit, lines = '']) => ({ spec, trace, exit: Number(exit), lines }));

  beforeAll(async () => {
    const { spec } = rows.find((row) => row.spec.startsWith('prose'))!;
    await runProgram(verdictIo(), ['bind', path(spec), '--trace', path('good.jsonl.gz'), '--out', binding], '0');
  });

  test.each(rows)('$spec with $trace exits with $exit', async ({ spec, trace, exit, lines }) => {
    const io = verdictIo();
    const bound = spec.startsWith('prose') ? ['--binding', binding] : [];
    expect(await runProgram(io, ['check', path(spec), '--trace', path(trace), '--json', ...bound], '0')).toBe(exit);
    const { instances, arrows } = (JSON.parse(io.printed()) as RunVerdict).specs[0]!;
    for (const { arrow } of instances.flatMap(({ violations }) => violations.slice(0, 1)))
      expect(lines.split('|')).toContain(String(arrows[arrow!]?.line));
  });
});
