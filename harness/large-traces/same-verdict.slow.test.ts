import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, readShorthand } from '../testing/index.ts';
import {
  byteSourceOf,
  ndjsonOf,
  outcomesOf,
  transcriptCases,
  transcriptFiles,
  tryCompile,
  withSortedInstances,
  type TranscriptCase,
} from '../testing/generators/stream-cases.ts';
import { readTraceText, sourceOfTrace, type SourcedEvent, type Trace, type TraceEvent } from '../core/trace/index.ts';
import type { SpecVerdict } from '../core/verdict/index.ts';
import { check, checkStream } from '../checking/driver/index.ts';
import { projectionOf } from './partition/projection.ts';

const SEED = Number(process.env['STREAM_SEED'] ?? 20_261_225);
const RUNS = Number(process.env['STREAM_CASES'] ?? caseCount(2, 60));

const sourced = (events: readonly TraceEvent[]): SourcedEvent[] =>
  events.map((event, at) => ({ event, source: 'trace.ndjson', line: at + 1 }));

/** Spreads the positions out, so that other events fit in between. */
const moved = (event: TraceEvent, offset: number): TraceEvent => ({
  ...event,
  seq: 10 * event.seq + offset,
  ...(event.receivedSeq !== undefined && { receivedSeq: 10 * event.receivedSeq + offset }),
});

/** A copy of a case with its own IDs and key values. */
function renamed({ contract, trace }: TranscriptCase, copy: number, offset: number): TraceEvent[] {
  const keys = contract.parameters.filter(({ name }) => contract.key.includes(name)).map(({ from }) => from);
  const rename = (fields: object, names: readonly unknown[]) =>
    Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, names.includes(name) ? `${String(value)}-${copy}` : value]),
    );
  return trace.events.map(({ event }) => ({
    ...(rename(moved(event, offset), ['id', 'replyTo', 'parent', 'traceId']) as unknown as TraceEvent),
    ...(event.causes && { causes: event.causes.map((id) => `${id}-${copy}`) }),
    attributes: rename(event.attributes ?? {}, keys),
  }));
}

describe.each(transcriptFiles())('the traces of %s', (file) => {
  // The cases that the oracles found are slow, so most of them are left to the deep run.
  const cases = transcriptCases(file, file.startsWith('oracle-') ? caseCount(5, 1_000) : Infinity);
  const valid = cases.filter(({ trace }) =>
    readTraceText(ndjsonOf(trace), '').diagnostics.every(({ severity }) => severity !== 'error'),
  );

  test('have the same outcomes in memory, streamed and at any batch size', async () => {
    expect(cases).not.toHaveLength(0);
    for (const { contract, trace, complete, line } of valid) {
      const text = ndjsonOf(trace);
      const read = readTraceText(text, 'trace.ndjson').value;
      const expected = [line, outcomesOf(check(contract, read, { complete }))];
      for (const batchEvents of [0, 3, 5_000].slice(0, caseCount(1, 3))) {
        const source = batchEvents === 3 ? sourceOfTrace(read, 'trace.ndjson') : byteSourceOf(text);
        const { verdicts } = await checkStream([contract], source, { complete, batchEvents });
        expect([line, outcomesOf(verdicts[0])]).toEqual(expected);
      }
      // A limit of 0 events rules out the full checker, so only the DFA can accept.
      const [verdict] = (await checkStream([contract], byteSourceOf(text), { complete, partitionEventsMax: 0 }))
        .verdicts;
      if (verdict?.outcome !== 'inconclusive') expect([line, outcomesOf(verdict)]).toEqual(expected);
    }
  });

  test('have the same outcomes when several diagrams share one dispatch', async () => {
    for (const [at, { trace, complete, line }] of valid.slice(0, caseCount(10, Infinity)).entries()) {
      const contracts = [...new Set(valid.slice(at).map(({ contract }) => contract))].slice(0, 3);
      const text = ndjsonOf(trace);
      const read = readTraceText(text, 'trace.ndjson').value;
      const { verdicts } = await checkStream(contracts, byteSourceOf(text), { complete });
      const expected = contracts.map((contract) => outcomesOf(check(contract, read, { complete })));
      expect([line, verdicts.map(outcomesOf)]).toEqual([line, expected]);
    }
  });

  test('keep their outcomes when unrelated events are added', async () => {
    const noise = fc.array(fc.constantFrom(...(['call', 'reply', 'async', null] as const)), {
      minLength: 20,
      maxLength: 40,
    });
    await fc.assert(
      fc.property(fc.nat(valid.length - 1), noise, fc.nat(30), async (pick, kinds, batchEvents) => {
        const { contract, trace, complete } = valid[pick]!;
        const { events } = readTraceText(ndjsonOf(trace), '').value;
        const padded = events.flatMap(({ event }, at): TraceEvent[] => {
          const [own, kind] = [moved(event, 0), kinds[at]];
          return kind
            ? [
                own,
                {
                  seq: own.seq + 1,
                  from: `x${at % 3}`,
                  to: 'x0',
                  kind,
                  label: `ping ${at}`,
                  ...(own.domain !== undefined && { domain: own.domain }),
                },
              ]
            : [own];
        });
        const { verdicts } = await checkStream(
          [contract],
          byteSourceOf(ndjsonOf({ ...trace, events: sourced(padded) })),
          { complete, batchEvents },
        );
        expect(outcomesOf(verdicts[0])).toEqual(outcomesOf(check(contract, { ...trace, events }, { complete })));
      }),
      { seed: SEED, numRuns: RUNS },
    );
  });

  test('have the same outcomes streamed when several of them are mixed, so that variants repeat', async () => {
    await fc.assert(
      fc.property(
        fc.nat(valid.length - 1),
        fc.array(fc.nat(50), { minLength: 2, maxLength: 4 }),
        fc.boolean(),
        async (pick, picks, overlap) => {
          const { contract, trace, complete, line } = valid[pick]!;
          const siblings = valid.filter((other) => other.contract === contract);
          const events = picks.flatMap((at, copy) =>
            renamed(siblings[at % siblings.length]!, copy, copy * (overlap ? 1 : 100_000)),
          );
          const text = ndjsonOf({ ...trace, events: sourced(events.sort((a, b) => a.seq - b.seq)) });
          const { value, diagnostics } = readTraceText(text, 'trace.ndjson');
          const { verdicts, summary } = await checkStream([contract], byteSourceOf(text), { complete });
          expect(summary.diagnostics).toEqual(diagnostics);
          if (verdicts.length > 0)
            expect([line, outcomesOf(verdicts[0])]).toEqual([line, outcomesOf(check(contract, value, { complete }))]);
        },
      ),
      { seed: SEED, numRuns: RUNS },
    );
  });

  test('are checked without reading an attribute that the index drops', () => {
    for (const { contract, trace } of cases) {
      const { isMatched, identifiers } = projectionOf([contract]);
      const read = new Set<string>();
      // The index calls `alarmsOf` for each reply, and `outcomesOf`, before it drops the fields, and keeps their results.
      const isDerived = ({ kind }: TraceEvent) =>
        (kind === 'reply' ? /alarmsOf|outcomesOf/ : /outcomesOf/).test(new Error().stack!);
      const spyOn = (event: TraceEvent): ProxyHandler<NonNullable<TraceEvent['attributes']>> => ({
        get(target, name: string) {
          if (!read.has(name) && !isDerived(event)) read.add(name);
          return target[name];
        },
      });
      const spied: Trace = {
        ...trace,
        events: sourced(
          trace.events.map(({ event }) => ({ ...event, attributes: new Proxy(event.attributes ?? {}, spyOn(event)) })),
        ),
      };
      const findings = check(contract, spied).instances.map(({ finding }) => finding?.text ?? '');
      // The advice for overlapping runs names any field that separates them. It changes no outcome.
      const isAdvised = (name: string) => findings.some((text) => text.includes(`"${name}" separates them`));
      expect([...read].filter((name) => !isMatched(name) && !identifiers.includes(name) && !isAdvised(name))).toEqual(
        [],
      );
    }
  });
});

describe('several diagrams, and labels that differ only in names and IDs', () => {
  const DIAGRAMS = [
    ['A->>B: POST /orders/{order};B->>C: PUT /stock/{order};C-->>B: 200;B-->>A: 201', ''],
    ['A->>B: POST /orders/gift-{gift};B-)D: wrap {gift}', ''],
    ['A->>B: POST /orders/{order};B-->>A: 201', 'forbid: {refunds: "B -> E: POST /refunds/{order}"}'],
  ] as const;
  const contracts = DIAGRAMS.map(([arrows, binding]) =>
    tryCompile(`sequenceDiagram\n${arrows.replaceAll(';', '\n')}\n`, binding)!,
  );
  const order = (id: string, stock = `B -> C PUT /stock/${id}`, ...more: string[]): string[] => [
    `A -> B POST /orders/${id} call=o${id}`,
    `${stock} call=s${id}`,
    `${stock.startsWith('B') ? 'C -> B' : 'C -> A'} 200 reply=s${id}`,
    `A -> C GET /products/p${id} call=p${id}`,
    ...more,
    `B -> A 201 reply=o${id}`,
  ];
  const gift = (id: string, wrapped = id): string[] => [...order(`gift-${id}`), `B -> D wrap ${wrapped}`];
  const correct = [...['a17', 'b52', 'alice', '9001'].flatMap((id) => order(id)), ...gift('g55'), ...gift('g66')];

  test.each<[string, string[], string[], string]>([
    ['all runs are correct', [], ['conforms', 'conforms', 'conforms'], ''],
    [
      'a late run has the ID of another',
      order('c33', 'B -> C PUT /stock/a17'),
      ['violates', 'conforms', 'conforms'],
      'PUT /stock/a17',
    ],
    ['only a part of an ID says which diagram fails', gift('g77', 'g55'), ['conforms', 'violates', 'conforms'], 'g77'],
    [
      'a reply with the key answers a call that is not drawn',
      ['A -> B GET /orders/a17 call=g', 'B -> A 201 reply=g', ...order('c33').slice(0, -1)],
      ['violates', 'conforms', 'violates'],
      'c33',
    ],
    [
      'only a forbid rule needs an event',
      order('c33', undefined, 'B -> E POST /refunds/c33 call=r'),
      ['conforms', 'conforms', 'violates'],
      'POST /refunds/c33',
    ],
    [
      'only the explanation needs an event',
      order('c33', 'A -> C PUT /stock/c33'),
      ['violates', 'conforms', 'conforms'],
      'PUT /stock/c33',
    ],
  ])('have the same runs and violations in memory and streamed if %s', async (_, last, outcomes, quoted) => {
    const text = ndjsonOf(readShorthand(['begin', ...correct, ...last, 'end'].join('\n')));
    const trace = readTraceText(text, 'trace.ndjson').value;
    const { verdicts } = await checkStream(contracts, byteSourceOf(text));
    const runsOf = (verdict: SpecVerdict) =>
      withSortedInstances(verdict)?.instances.map(({ key, outcome, violations }) => ({ key, outcome, violations }));
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(outcomes);
    expect(JSON.stringify(verdicts.map(runsOf))).toContain(quoted);
    expect(verdicts.map(runsOf)).toEqual(contracts.map((contract) => runsOf(check(contract, trace))));
  });

  test('have the same outcomes in memory and streamed as plain events', async () => {
    const { events } = readShorthand([...correct, ...gift('g77', 'g55')].join('\n'));
    const text = events
      .map(({ event: { from, to, label } }) => JSON.stringify({ from, to, message: label }))
      .join('\n');
    const trace = readTraceText(text, 'trace.ndjson').value;
    const { verdicts } = await checkStream(contracts, byteSourceOf(text), { complete: true });
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(['conforms', 'violates', 'conforms']);
    expect(verdicts.map(outcomesOf)).toEqual(contracts.map((one) => outcomesOf(check(one, trace, { complete: true }))));
  });
});
