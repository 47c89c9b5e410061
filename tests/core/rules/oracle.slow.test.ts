/** Each sentence gives the verdict of a brute-force oracle, however the log is checked. */
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, checkStream } from '../../../harness/checking/driver/index.ts';
import { mergeResults } from '../../../harness/core/checker/index.ts';
import { readTraceText, readTraceTexts } from '../../../harness/core/trace/index.ts';
import { conclude, type SpecVerdict } from '../../../harness/core/verdict/index.ts';
import { verdictOfResult } from '../../../harness/sources/index.ts';
import { contractOf } from '../../../harness/testing/transcripts/log-tables.ts';
import { diagramWith, earlierSteps, logs, logsByNode, oneLog, SENTENCES, type Step } from './logs.ts';

const OPTIONS = { complete: true };
const EARLIER = earlierSteps(1300);

const sourceOf = (name: string, text: string) => ({
  name,
  async *bytes() {
    yield await Promise.resolve(Buffer.from(text));
  },
});

const runsIn = ({ instances, unlisted = 0 }: SpecVerdict): number => instances.length + unlisted;

describe.each(Object.entries(SENTENCES))('%s', (sentence, [, breaks]) => {
  const contract = contractOf(diagramWith(sentence).replace('sequenceDiagram\n', ''));
  const contracts = [contract];
  const expected = (steps: readonly Step[]): string => (breaks(steps) ? 'violates' : 'conforms');
  const streamed = (steps: readonly Step[]) => checkStream(contracts, sourceOf('log', oneLog(steps)), OPTIONS);

  test('some generated logs break it, and some do not', async () => {
    expect(new Set((await fc.sample(logs, { numRuns: 100 })).map(expected)).size).toBe(2);
  });

  test('in memory', async () => {
    await fc.assert(
      fc.property(logs, (steps) => {
        const verdict = check(contract, readTraceText(oneLog(steps), 'log', { contracts }).value, OPTIONS);
        expect([verdict.outcome, runsIn(verdict)]).toEqual([expected(steps), steps.length / 4]);
      }),
      { numRuns: 100 },
    );
  });

  test('above 5,000 events', () =>
    fc.assert(
      fc.property(logs, async (steps) => {
        const verdict = (await streamed([...EARLIER, ...steps])).verdicts[0]!;
        expect([verdict.outcome, runsIn(verdict)]).toEqual([expected(steps), (EARLIER.length + steps.length) / 4]);
      }),
      { numRuns: 8 },
    ));

  test('with one log for each node, and skewed clocks', () =>
    fc.assert(
      fc.property(logs, fc.array(fc.integer({ min: -5000, max: 5000 }), { minLength: 1 }), async (steps, skews) => {
        const texts = [...logsByNode(steps, skews)].map(([source, text]) => ({ source, text }));
        const { value: trace } = readTraceTexts(texts, { contracts });
        const files = texts.map(({ source, text }) => sourceOf(source, text));
        const source = {
          name: 'logs',
          files,
          read: files[0]!.bytes.bind(files[0]) as never,
          summary: () => ({ begun: false, ended: false, diagnostics: [] }),
        };
        const [indexed] = (await checkStream(contracts, source, OPTIONS)).verdicts;
        expect([check(contract, trace, OPTIONS).outcome, indexed?.outcome]).toEqual([expected(steps), expected(steps)]);
      }),
      { numRuns: 40 },
    ));

  test('across two shards, which nothing orders', () =>
    fc.assert(
      fc.property(logs, logs, async (first, own) => {
        const second = own.map((step) => ({ ...step, id: step.id + 10 }));
        const [one, other] = [(await streamed(first)).results[0]!, (await streamed(second)).results[0]!];
        const { outcome } = conclude(verdictOfResult(contract, mergeResults(one, other)), contract, {});
        const shifted = (offsetMs: number): string =>
          expected([...first, ...second.map((step) => ({ ...step, timeMs: step.timeMs + offsetMs }))]);
        const possible = new Set(Array.from({ length: 45 }, (_, at) => shifted(10 * at - 215)));
        // Both orders may break an order's rule, without one pair that does so in each.
        const isCertain =
          possible.size === 1 &&
          (possible.has('conforms') || breaks(first) || breaks(second) || sentence.startsWith('once'));
        expect(isCertain ? [...possible] : ['inconclusive', ...(possible.size === 1 ? possible : [])]).toContain(
          outcome,
        );
      }),
      { numRuns: 40 },
    ));
});
