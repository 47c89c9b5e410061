import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { caseCount } from '../../../testing/index.ts';
import { remarksOf, type SpecVerdict } from '../../../core/verdict/index.ts';
import { decodeOtlpJson } from '../../../sources/span-files/formats/otlp-json.ts';
import type { Span } from '../../../sources/span-files/span.ts';
import { spansToEvents } from '../../../sources/span-files/index.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

const read = (file: string): Buffer => readFileSync(join(import.meta.dirname, '../testdata', file));

const spansOf = (source: string): Span[] =>
  gunzipSync(read(source))
    .toString()
    .trim()
    .split('\n')
    .flatMap((text, index) => decodeOtlpJson(JSON.parse(text), { source, line: index + 1 }).spans);

function checkSpans(spec: string, spans: readonly Span[]): SpecVerdict {
  const [diagram] = readDocument(read(spec).toString(), spec).value;
  if (diagram === undefined) throw new Error(`${spec} has no diagram`);
  return check(compileContract(diagram, []).value, { events: spansToEvents(spans), begun: true, ended: true });
}

/** The diagrams with prose labels need a binding, and are tested with `bind`. */
const cases = ['shop', 'quotes'].flatMap((system) =>
  read(`${system}/expected.tsv`)
    .toString()
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.split('\t'))
    .filter(([spec]) => spec !== 'prose.mmd')
    .map(([spec = '', trace = '', exit, lines = '']) => ({
      spec: `${system}/${spec}`,
      trace: `${system}/${trace}`,
      outcome: exit === '0' ? 'conforms' : 'violates',
      lines,
    })),
);

test.each(cases)('$trace $outcome with $spec and no binding', ({ spec, trace, outcome, lines }) => {
  const verdict = checkSpans(spec, spansOf(trace));
  expect(verdict.outcome).toBe(outcome);
  for (const { arrow } of verdict.instances.flatMap(({ violations }) => violations.slice(0, 1)))
    expect(lines.split('|')).toContain(String(verdict.arrows[arrow ?? -1]?.line));
});

test('a missing await blocks a pass when the reply of the database is not in the diagram', () => {
  const verdict = checkSpans('shop/no-db-reply.mmd', spansOf('shop/bug-missing-await.jsonl.gz'));
  expect(verdict).toMatchObject({
    outcome: 'inconclusive',
    settlement: { lines: [expect.stringContaining('unawaited')] },
  });
  expect(remarksOf(verdict).join('\n')).toContain('"UPDATE orders" was still open');
  expect(withRemarks(checkSpans('shop/no-db-reply.mmd', spansOf('shop/good.jsonl.gz'))).unchecked).toBeUndefined();
});

test.each(['gateway', 'orders', 'payments', 'inventory'])(
  'without the spans of %s, it is named and nothing violates',
  (service) => {
    const verdict = checkSpans(
      'shop/technical.mmd',
      spansOf('shop/good.jsonl.gz').filter(({ resource }) => resource.service !== service),
    );
    expect(verdict.outcome).toBe(service === 'payments' ? 'conforms' : 'inconclusive');
    expect(withRemarks(verdict).unchecked).toBeGreaterThan(0);
    expect(remarksOf(verdict).join('\n').toLowerCase()).toContain(`${service} sent no spans`);
  },
);

const resultOf = (verdict: SpecVerdict): unknown => {
  const { instances, unchecked } = withRemarks(verdict);
  return {
    unchecked,
    instances: instances
      .map(({ key, outcome, violations }) =>
        JSON.stringify([key, outcome, violations.map(({ kind, arrow }) => [kind, arrow])]),
      )
      .sort(),
  };
};

test("shuffling or duplicating spans, or shifting one service's clock, changes no verdict", async () => {
  const recording = fc.constantFrom(...cases.filter(({ trace }) => !trace.includes('300')));
  const shiftMicros = fc.oneof(fc.integer({ min: -300_000, max: 300_000 }), fc.integer());
  await fc.assert(
    fc.property(recording, fc.nat(), shiftMicros, async ({ spec, trace }, seed, micros) => {
      const spans = spansOf(trace);
      const service = spans[seed % spans.length]?.resource.service;
      const ranks = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 2 * spans.length });
      const changed = spans
        .map((span) =>
          span.resource.service === service
            ? { ...span, startMs: span.startMs + micros / 1000, endMs: span.endMs + micros / 1000 }
            : span,
        )
        .flatMap((span, index) => ((ranks[index] ?? 0) % 4 === 0 ? [span, { ...span }] : [span]))
        .map((span, index) => ({ span, rank: ranks[index] ?? 0 }))
        .sort((one, other) => one.rank - other.rank);
      expect(
        resultOf(
          checkSpans(
            spec,
            changed.map(({ span }) => span),
          ),
        ),
      ).toEqual(resultOf(checkSpans(spec, spans)));
    }),
    { numRuns: caseCount(8, 200), seed: 1, endOnFailure: true },
  );
});
