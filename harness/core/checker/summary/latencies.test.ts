import { expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { check } from '../../../checking/driver/index.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

test('an event with a receive time before its send time gets a warning and no latency', () => {
  const [diagram] = readDocument('sequenceDiagram\nloop\nA->>B: ask\nB->>A: tell\nend\n', 'drawing.mmd').value;
  if (diagram === undefined) throw new Error('the diagram was not read');
  const contract = compileContract(diagram, []).value;
  const event = (seq: number, took: number): SourcedEvent => ({
    event: {
      seq,
      from: seq % 2 === 1 ? 'A' : 'B',
      to: seq % 2 === 1 ? 'B' : 'A',
      kind: 'async',
      label: seq % 2 === 1 ? 'ask' : 'tell',
      time: 1_000,
      receivedTime: 1_000 + took,
    },
    source: 'trace.ndjson',
    line: seq,
  });
  const reported = (...latencies: readonly number[]): unknown => {
    const events = latencies.map((took, index) => event(index + 1, took));
    const { arrows, remarks } = withRemarks(check(contract, { events, begun: true, ended: true }));
    return [arrows.map(({ latencyMs }) => latencyMs?.max), remarks];
  };
  expect(reported(5, 7)).toEqual([[5, 7], []]);
  expect(reported(5, -7)).toEqual([
    [5, undefined],
    [
      'some events have a receive time before their send time: "tell" (drawing.mmd:4); their latency is not reported, so check the clocks',
    ],
  ]);
  expect(reported(-5, -7, 4, 2)).toEqual([
    [4, 2],
    [
      'some events have a receive time before their send time: "ask" (drawing.mmd:3), "tell" (drawing.mmd:4); their latency is not reported, so check the clocks',
    ],
  ]);
});
