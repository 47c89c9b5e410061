import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { check } from '../../checking/driver/index.ts';
import { remarksOf, unsettledArrows } from '../../core/verdict/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readSpans, traceOfSpans } from '../../sources/span-files/index.ts';
import { knownBindingFor, sampleOf } from '../bind/index.ts';
import { suggestForSpans, withAnswers } from './index.ts';
import { withRemarks, outcomeWithKinds } from '../../testing/transcripts/verdict-remarks.ts';

const path = (file: string) => join(import.meta.dirname, '../../extras/spans/testdata/shop', file);
async function traceOf(name: string) {
  const file = path(`${name}.jsonl.gz`);
  return traceOfSpans((await readSpans({ name: file, read: () => createReadStream(file) })).value);
}
const [good, doubled] = await Promise.all(['good', 'bug-double-charge'].map(traceOf));
const sample = sampleOf(good!);
const diagramOf = (text: string) => readDocument(text, 'shop.mmd').value[0]!;
const prose = diagramOf(readFileSync(path('prose.mmd'), 'utf8'));
const flow = (...arrows: string[]) => diagramOf(['sequenceDiagram', ...arrows].join('\n'));
const compile = (diagram: Diagram, text: string) => compileContract(diagram, readBinding(text, 'b.yaml').value).value;
const known = (diagram: Diagram, input = sample) => knownBindingFor(diagram, input, { isOneOfSeveral: false });

describe('the first binding', () => {
  test('states no guess, and leaves a prose diagram inconclusive', () => {
    const { text } = known(prose)!;
    expect(text).toContain('Charge card: needs review # guess: POST /charges');
    expect(parse(text)).toEqual({ messages: expect.anything() });
    expect(check(compile(prose, text), doubled!)).toMatchObject({
      outcome: 'inconclusive',
      reason: expect.stringMatching(/^needs review: lines /),
    });
  });

  test('checks the known arrows around and inside an unsettled one', () => {
    const diagram = flow(
      'Shopper->>Edge: POST /checkout',
      'Edge->>Backend: Pass it on',
      'Backend->>Cards: POST /charges',
      'Backend->>Edge: Done',
    );
    const { text } = known(diagram)!;
    const { participants, messages, closed } = parse(text);
    expect(participants).toMatchObject({ Edge: 'gateway', Backend: 'orders', Cards: 'payments' });
    expect([messages['Pass it on'], closed]).toEqual(['needs review', undefined]);
    const verdict = check(compile(diagram, text), good!);
    const { unchecked = 0 } = withRemarks(check(compile(diagram, text.replace('needs review', 'not a call')), good!));
    expect(withRemarks(verdict)).toMatchObject({ outcome: 'inconclusive', unchecked: unchecked + 1 });
    expect(remarksOf(verdict)).toContain('needs review: line 3; run "asdrawn review"');
    expect(check(compile(diagram, text), doubled!).outcome).toBe('violates');
    expect(known(diagram, sampleOf(doubled!))?.sample?.outcome).toBe('violates');
  });

  test('reports a route that a known sender never calls', () => {
    const diagram = flow(
      'Shopper->>gateway: POST /checkout',
      'gateway->>orders: Pass it on',
      'orders->>payments: POST /refunds',
    );
    expect(known(diagram)?.sample).toMatchObject({ outcome: 'violates', lines: [4] });
  });

  test('is not written if the entry route never occurs', () => {
    expect(known(flow('Shopper->>gateway: POST /refunds', 'gateway->>orders: Refund the order'))).toBeNull();
  });
});

test('while the entry needs review, a request that lacks a known call may be another request', () => {
  const diagram = flow(
    'gateway->>orders: Order',
    'orders->>payments: POST /charges',
    'orders->>inventory: DELETE /reservations/{id}',
  );
  const outcomeOf = (entry: string, trace = good!) =>
    check(compile(diagram, `messages: { Order: ${entry} }`), trace).outcome;
  expect([outcomeOf('POST /orders/*'), outcomeOf('needs review')]).toEqual(['violates', 'inconclusive']);
  expect(outcomeOf('needs review', doubled)).toBe('violates');
});

describe('the review', () => {
  test('turns the first candidates into a binding whose runs conform, and that catches a bug', () => {
    const { text } = known(prose)!;
    const { arrows, paths } = suggestForSpans(prose, compile(prose, text), sample);
    const answers = unsettledArrows(check(compile(prose, text), good!)).map(({ index, text: key }) => ({
      ...arrows.get(index)!.candidates[0]!,
      key,
      arrow: index,
    }));
    const contract = compile(prose, withAnswers(text, prose, false, answers)!);
    expect([good!, doubled!].map((trace) => outcomeWithKinds(check(contract, trace)))).toEqual([
      'inconclusive: undrawn-error',
      'violates',
    ]);
    expect(paths.map(({ tree }) => tree.value)).toEqual(['POST /checkout', 'POST /checkout']);
  });

  test('follows an answer that differs from its guess', () => {
    const diagram = flow('A->>B: One', 'B->>C: Two');
    const second = (entry: string) =>
      suggestForSpans(diagram, compile(diagram, `messages: { One: ${entry} }`), sample).arrows.get(1)!.candidates[0];
    expect(second('POST /checkout')).toMatchObject({ participants: { B: ['orders'] } });
    expect(second('PUT /reservations/*')).toMatchObject({ value: 'DECRBY stock:*', participants: { C: ['redis'] } });
  });
});
