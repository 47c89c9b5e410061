import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { readSpans, traceOfSpans } from '../../../sources/span-files/index.ts';
import { judge, plantFaults } from '../../strength/index.ts';
import { caseCount } from '../../../testing/jest/case-count.ts';
import type { CallsFacts } from '../../../core/trace/index.ts';
import { firstBinding } from '../index.ts';

const DATA = join(import.meta.dirname, '../../../extras/calls/recorders/testdata');
const CALL = /^(\s*\w+->>\w+: ).*$/gmu;

async function recording(project: string, file: string) {
  const name = join(DATA, project, `${file}.jsonl.gz`);
  const { value } = await readSpans({ name, read: () => createReadStream(name) });
  const last = gunzipSync(readFileSync(name)).toString().trimEnd().split('\n').at(-1)!;
  return { ...traceOfSpans(value), calls: (JSON.parse(last) as { asdrawnCalls: CallsFacts }).asdrawnCalls };
}

/** The project's diagram, with nonsense in place of the labels of the chosen lines. */
function diagramOf(project: string, isReplaced: (index: number) => boolean = () => false) {
  let index = 0;
  const text = readFileSync(join(DATA, project, 'diagram.md'), 'utf8').replace(CALL, (line, ends: string) =>
    isReplaced(index++) ? `${ends}бла ${'ж'.repeat(index)}` : line,
  );
  return readDocument(text, 'diagram.md').value[0]!;
}

test.each([
  ['room-booking', 'correct'],
  ['statement-import', 'plain'],
])('a broad recording of %s gets the verdict of a plain one', async (project, plain) => {
  const contract = compileContract(diagramOf(project), []).value;
  const resultOf = async (file: string) => {
    const { outcome, arrows } = check(contract, await recording(project, file));
    return [outcome, arrows.map(({ status, events }) => [status, events])];
  };
  expect(await resultOf('broad')).toEqual(await resultOf(plain));
});

describe.each(['feature-flags', 'room-booking', 'statement-import'])('%s, with nonsense for labels', (project) => {
  test('every mapping is marked for review', async () => {
    const { text } = firstBinding(
      diagramOf(project, () => true),
      await recording(project, 'broad'),
    );
    const entries = text.split('\n').filter((line) => line.startsWith('  бла'));
    expect(entries.length).toBeGreaterThanOrEqual(5);
    expect(entries.filter((line) => !line.includes('REVIEW'))).toEqual([]);
  });

  test('the binding accepts what the labels alone accept, and catches what they catch', async () => {
    const trace = await recording(project, 'broad');
    await fc.assert(
      fc.property(fc.noBias(fc.array(fc.boolean(), { minLength: 20, maxLength: 20 })), (replaced) => {
        const diagram = diagramOf(project, (index) => replaced[index] === true);
        const contractOf = (text: string) =>
          compileContract(diagram, readBinding(text, 'b.yaml').value, { lock: {} }).value;
        const { text } = firstBinding(diagram, trace);
        // One test runs another command of the program, which plain check takes for the same entry.
        const [plain, bound] = [contractOf('tests: { except: ["*test_total"] }'), contractOf(text)];
        expect(check(bound, trace).outcome).not.toBe('violates');
        fc.pre(check(plain, trace).outcome === 'conforms');
        expect(check(bound, trace).outcome).toBe('conforms');
        const planting = plantFaults(diagram, [plain], trace);
        const { caught } = judge(bound, planting);
        const lost = judge(plain, planting).caught.filter((fault) => !caught.includes(fault));
        expect(lost.map(({ kind, sourced }) => `${kind} ${sourced?.event.label}`)).toEqual([]);
      }),
      { numRuns: caseCount(3, 20), seed: 1, endOnFailure: true },
    );
  }, 300_000);
});
