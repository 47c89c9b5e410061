import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { checkRuns } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { caseCount } from '../../../testing/index.ts';
import { createResource, type Span } from '../../../sources/span-files/span.ts';
import { spansToEvents } from '../../../sources/span-files/index.ts';

const DIAGRAM = `sequenceDiagram
User->>Api: order
Api->>Redis: lock
loop each item
  Api->>Redis: read
  Redis-->>Api: value
  alt miss
    Api->>Stock: count
    Stock-->>Api: number
    Api->>Redis: write
  else hit
    Api->>Redis: touch
  end
  opt sampled
    Api->>Redis: log
  end
end
Api->>Redis: unlock
Api-->>User: done
`;

/** Runs the calls one after another, and records them like the JavaScript SDK: start times are cut to whole milliseconds. */
function record(calls: readonly string[], durations: readonly number[]): Span[] {
  const span = (service: string, name: string, [start, end]: readonly [number, number], rest: Partial<Span>): Span => ({
    traceId: 't',
    spanId: 'root',
    name,
    kind: 'server',
    startMs: Math.floor(start),
    endMs: Math.floor(start) + end - start,
    status: 'unset',
    attributes: {},
    links: [],
    resource: createResource({ 'service.name': service }),
    scope: '',
    source: 'spans',
    line: 1,
    ...rest,
  });
  let now = 0.5;
  const spans = calls.flatMap((name, index) => {
    const times = [now, (now += durations[index % durations.length] ?? 0)] as const;
    const ids = { spanId: `c${index}`, parentSpanId: 'root' };
    const client = span('api', name, times, { ...ids, kind: 'client', attributes: { 'peer.service': 'redis' } });
    return name === 'count'
      ? [client, span('stock', name, times, { spanId: `s${index}`, parentSpanId: ids.spanId })]
      : [client];
  });
  return [span('api', 'order', [0.5, now], {}), ...spans];
}

test('a correct run conforms even if its calls are faster than the resolution of the clock', async () => {
  const [diagram] = readDocument(DIAGRAM, 'flow.mmd').value;
  if (diagram === undefined) throw new Error('the diagram is valid');
  const contract = compileContract(diagram, []).value;
  const item = fc.tuple(fc.constantFrom(['count', 'write'], ['touch']), fc.constantFrom([], ['log']));
  const durations = fc.array(fc.constantFrom(0.11, 0.17, 0.23, 0.41, 0.73, 1.31, 3.3), { minLength: 1 });
  await fc.assert(
    fc.property(fc.array(item, { maxLength: 5 }), durations, (items, times) => {
      const calls = ['lock', ...items.flatMap((steps) => ['read', ...steps.flat()]), 'unlock'];
      expect(
        checkRuns(contract, { events: spansToEvents(record(calls, times)), begun: true, ended: true }).outcome,
      ).toBe('conforms');
    }),
    { numRuns: caseCount(200, 5000), seed: 1 },
  );
});
