import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { traceOfSpans } from '../../../sources/span-files/index.ts';
import { caseCount } from '../../../testing/index.ts';
import { recordedSpans, recordingPath } from '../testing/otlp.ts';
import { outcomesOf, tryCompile } from '../../../testing/generators/stream-cases.ts';
import { sourceOfTrace, type EventSource, type Trace } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { check, checkStream } from '../../../checking/driver/index.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

const oneTraceAtATime = (trace: Trace): EventSource => ({
  ...sourceOfTrace(trace, 'spans'),
  isBatchedByTrace: true,
  async *read() {
    yield* await Promise.resolve(Map.groupBy(trace.events, ({ event }) => event.traceId).values());
  },
});

const essenceOf = (verdict: SpecVerdict) => [
  outcomesOf(verdict),
  verdict.arrows,
  verdict.coverage,
  verdict.counts,
  withRemarks(verdict).unchecked,
];
const diagramOf = (name: string) =>
  readFileSync(recordingPath(name), 'utf8').replace(/^[^]*?sequenceDiagram/, 'sequenceDiagram');
const filesOf = (system: string, ending: RegExp) =>
  readdirSync(recordingPath(system))
    .filter((file) => ending.test(file))
    .map((file) => `${system}/${file}`);

const recordings = ['shop', 'quotes'].flatMap((system) =>
  filesOf(system, caseCount(0, 1) ? /\.gz$/ : /await\.jsonl\.gz$/).map(
    (file) => [file.replace('.jsonl.gz', ''), system] as const,
  ),
);

test.each(recordings)('the spans of %s get the same verdicts at any batch size', async (name, system) => {
  const trace = traceOfSpans(recordedSpans(name));
  const contracts = filesOf(system, /\.mmd$/).map((file) => tryCompile(diagramOf(file), '')!);
  const expected = contracts.map((contract) => essenceOf(check(contract, trace)));
  for (const batchEvents of [0, 100])
    expect((await checkStream(contracts, oneTraceAtATime(trace), { batchEvents })).verdicts.map(essenceOf)).toEqual(
      expected,
    );
});

test('spans with a declared key are grouped by its values, so they need not fit into one partition', async () => {
  const { events, ...facts } = traceOfSpans(recordedSpans('shop/good'));
  const trace = {
    ...facts,
    events: events.map((one) => ({
      ...one,
      event: { ...one.event, attributes: { ...one.event.attributes, cart: one.event.traceId! } },
    })),
  };
  const contract = tryCompile(diagramOf('shop/technical.mmd'), 'parameters: {cart: cart}\ninstance: cart')!;
  const run = async (partitionEventsMax: number) =>
    (await checkStream([contract], oneTraceAtATime(trace), { batchEvents: 0, partitionEventsMax })).verdicts[0]!;
  expect(outcomesOf(await run(100))).toEqual(outcomesOf(check(contract, trace)));
  expect([(await run(100)).outcome, (await run(5)).outcome]).toEqual(['conforms', 'inconclusive']);
});

test('a deadline whose message never came is measured to the end of the recording, not of its batch', async () => {
  const trace = traceOfSpans(recordedSpans('shop/good'));
  const diagram = `sequenceDiagram
    Client->>Gateway: POST /checkout
    Gateway-->>Client: 201 or 402
    Gateway-)Mail: POST /receipts`;
  const contract = tryCompile(diagram, 'within: {POST /checkout .. POST /receipts: 200ms}')!;
  const expected = check(contract, trace, { complete: false });
  const { verdicts } = await checkStream([contract], oneTraceAtATime(trace), { batchEvents: 0, complete: false });
  expect(expected.outcome).toBe('violates');
  expect(essenceOf(verdicts[0]!)).toEqual(essenceOf(expected));
});
