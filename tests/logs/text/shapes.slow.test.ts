/** The plans for the shapes of lines, and those for the kinds of events, give what the rules give. */
import { expect, jest, test } from '@jest/globals';
import * as fc from 'fast-check';
import { checkLog } from '../../../harness/checking/driver/check-indexed.ts';
import { indexOptions } from '../../../harness/checking/driver/stream-options.ts';
import { readByValues } from '../../../harness/core/checker/values/read-by-values.ts';
import { readLog, traceOfLog, withLimits, type LogOptions } from '../../../harness/core/trace/index.ts';
import { check, compileContract, readBinding, readDocument, readTraceText } from '../../../harness/index.ts';
import { indexLog, type TraceIndex } from '../../../harness/large-traces/indexing/index.ts';
import { indexOfReading, traceOfIndex } from '../../../harness/large-traces/values.ts';
import { caseCount } from '../../../harness/testing/jest/case-count.ts';
import { shapedLogs } from './shaped-logs.ts';

function contractOf({ diagram, binding }: { diagram: string; binding: string }) {
  const drawn = readDocument(diagram, 'flow.mmd').value[0]!;
  const { value, diagnostics } = compileContract(drawn, binding ? readBinding(binding, 'flow.yaml').value : []);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return value;
}

const WITHOUT_FIXES = { complete: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };

type Contract = ReturnType<typeof contractOf>;

const logOf = (text: string, contract: Contract, shapeCache?: LogOptions['shapeCache']) =>
  readLog([{ source: 'app.log', text }], { ...withLimits({ contracts: [contract] }), keepsAll: false, shapeCache });

const indexOf = (log: ReturnType<typeof logOf>, contract: Contract) =>
  indexLog(log, contract, indexOptions([contract], {})).index;

const eventsIn = (index: TraceIndex) => Array.from({ length: index.size }, (_, at) => index.eventAt(at));

function readingOf(text: string, contract: Contract, shapeCache: LogOptions['shapeCache']): string {
  const log = logOf(text, contract, shapeCache);
  const { value, diagnostics } = traceOfLog(log, [contract]);
  const { messages, doubts, failures, untaken } = value.lines!;
  const read = [value.events, diagnostics, messages, doubts, failures, untaken, eventsIn(indexOf(log, contract))];
  return JSON.stringify([checkLog(contract, log, WITHOUT_FIXES).verdicts, ...read], undefined, 1);
}

test('a log has the same events and verdict with and without the cache, also if the hashes of its shapes are equal', async () => {
  const outcomes = new Set<string>();
  await fc.assert(
    fc.property(shapedLogs, fc.constantFrom(undefined, 'equal-hashes' as const), (input, shapeCache) => {
      const contract = contractOf(input);
      const expected = readingOf(input.log, contract, 'off');
      expect(readingOf(input.log, contract, shapeCache)).toBe(expected);
      outcomes.add(String(/"outcome": "(\w+)"/.exec(expected)?.[1]));
    }),
    { numRuns: caseCount(40, 2000), endOnFailure: true },
  );
  expect([...outcomes]).toEqual(expect.arrayContaining(['conforms', 'violates', 'inconclusive']));
});

test('values give an index the same runs and marks, whether or not its shapes are used', async () => {
  await fc.assert(
    fc.property(shapedLogs, (input) => {
      const contract = contractOf(input);
      const index = indexOf(logOf(input.log, contract), contract);
      const [quick, searched] = [traceOfIndex(index), { ...traceOfIndex(index), shapes: undefined }].map((trace) => {
        const reading = readByValues(contract, () => trace);
        return reading && [reading.plan, eventsIn(indexOfReading(index, reading)), reading.leftOut()];
      });
      expect(quick).toEqual(searched);
    }),
    { numRuns: caseCount(60, 2000), endOnFailure: true },
  );
});

const PLAIN = { diagram: 'sequenceDiagram\nShop-)Bank: open (jobId)\nShop-)Mail: close (jobId)\n', binding: '' };

const linesOf = (count: number, textOf: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => `${new Date(1.79e12 + at).toISOString()} INFO ${textOf(at)}\n`).join('');

function shapeCountOf(text: string): number {
  const { store } = logOf(text, contractOf(PLAIN));
  return new Set(Array.from({ length: store.size }, (_, number) => store.shapeAt(number))).size;
}

test('lines that differ only in their numbers and IDs have few shapes', () => {
  const idOf = (at: number) => (0x10000000 + at * 0x9e37).toString(16);
  expect(shapeCountOf(linesOf(2000, (at) => `open jobId=${idOf(at)} ms=${at % 90}`))).toBeLessThan(40);
});

test('a shape that occurs once is not kept', () => {
  const wordOf = (at: number) => String(at).replace(/\d/g, (digit) => 'ghijklmnop'.charAt(Number(digit)));
  expect(shapeCountOf(linesOf(2000, (at) => `open jobId=${wordOf(at)}`))).toBe(1);
});

test("the library checks a large log without making its events, lists every run, and finds the one that's wrong", () => {
  const contract = contractOf(PLAIN);
  const textOf = (at: number) => `calling ${at % 2 === 0 || at === 30_001 ? 'open' : 'close'} jobId=${at >> 1}`;
  const trace = readTraceText(linesOf(40_000, textOf), 'app.log', { contracts: [contract] }).value;
  const events = jest.spyOn(trace, 'events', 'get');
  const { outcome, instances } = check(contract, trace, { complete: true });
  expect(events).not.toHaveBeenCalled();
  expect(outcome).toBe('violates');
  expect(instances.filter((one) => one.outcome === 'conforms')).toHaveLength(19_999);
  expect(trace.events).toHaveLength(40_000);
});
