import { describe, expect, test } from '@jest/globals';
import { checkTrace, nativeSource } from '../../../harness/core/check.ts';
import type { Source } from '../../../harness/core/source.ts';
import { readTraceText, type SourcedEvent } from '../../../harness/index.ts';
import { mismatchesOf } from './compare.ts';
import { contractOf } from './diagram.ts';
import { AS_DRAWN, messagesOf, nativeEvents, nativeText } from './forms/events.ts';
import { FORMS } from './forms/index.ts';
import { resultOf } from './forms/result.ts';
import { stepsOf } from './run.ts';
import { TABLE } from './table/index.ts';
import type { FaultyRun, Form } from './types.ts';

const nameOf = ({ construct, run }: { construct: string; run: string }) => `${construct}: ${run}`;

test.each(FORMS)('the table has the verdicts for $name', async (form) => {
  expect(await mismatchesOf(TABLE, form)).toEqual([]);
});

describe('the comparison fails', () => {
  const only = (...constructs: string[]) => TABLE.filter(({ construct }) => constructs.includes(construct));

  /** Shows the monitor only the events that fit the diagram at their place. */
  const lenientSource: Source = {
    plan: nativeSource.plan,
    findRuns(plan, all) {
      const events: SourcedEvent[] = [];
      for (const event of all) {
        const prefix = { events: [...events, event], begun: true, ended: false };
        if (checkTrace(plan.contract, prefix, nativeSource, {}).outcome !== 'violates') events.push(event);
      }
      return nativeSource.findRuns(plan, events);
    },
  };

  const lenient: Form = {
    name: 'native events',
    checkerOf: (meaning) => (run) => {
      const trace = readTraceText(nativeText(messagesOf(stepsOf(meaning, run))), 'trace.ndjson').value;
      return resultOf(checkTrace(contractOf(meaning, AS_DRAWN), trace, lenientSource, { complete: true }));
    },
  };

  test('for a source that drops each out-of-order event', async () => {
    const mismatches = await mismatchesOf(only('opt', 'break', 'loop up to'), lenient);
    expect(mismatches.filter(({ found }) => found === 'conforms').map(nameOf)).toEqual(
      expect.arrayContaining([
        'opt: ship reserve pack',
        'break: reserve pack ship',
        'loop up to: reserve pack pack pack ship',
      ]),
    );
  });

  test('for a violation at another arrow', async () => {
    const row: FaultyRun = { fault: 'missing', run: 'reserve ship', at: 'ship' };
    expect(await mismatchesOf([{ ...only('call')[0]!, violates: [row] }], nativeEvents)).toEqual([
      { construct: 'call', run: row.run, expected: 'violates at ship', found: 'violates at pack' },
    ]);
  });

  test('for an intended difference that does not occur', async () => {
    const row: FaultyRun = { fault: 'missing', run: 'reserve ship', at: 'pack', differences: ['no internal span'] };
    const spans = FORMS.find(({ name }) => name === 'spans')!;
    expect(await mismatchesOf([{ ...only('call')[0]!, violates: [row] }], spans)).toEqual([
      { construct: 'call', run: row.run, expected: 'conforms', found: 'violates at pack' },
    ]);
  });
});
