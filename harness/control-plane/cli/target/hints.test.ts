import { expect, test } from '@jest/globals';
import type { Trace } from '../../../core/trace/index.ts';
import { endpointHints, requestHint } from './hints.ts';

test.each([
  ['PATCH /scale returned 403: {}', 'must let this user'],
  ['PATCH /scale returned 404: {}', 'implementers.md'],
  ['PATCH /scale failed: socket hang up', 'still running'],
])('the hint for "%s" says "%s"', (message, hint) => {
  expect(requestHint(message)).toContain(hint);
});

const traceWith = (attributes: Record<string, string>): Trace => ({
  events: [{ source: 't', line: 1, event: { seq: 1, from: 'A', to: 'B', kind: 'async', label: 'x', attributes } }],
  begun: true,
  ended: true,
});

test('a stuck run names the request that was polled, and nothing about the trace', () => {
  expect(endpointHints('asdrawn', [], { trace: traceWith({}), stuck: 'no pods' })).toEqual([
    expect.stringContaining('--wait-timeout'),
    expect.stringContaining('labelSelector'),
  ]);
});

test.each([
  [300, /only slow/],
  [20_000, /^(?!.*--wait-timeout).*wrong result/],
])('a target that was unchanged for %i ms gets the hint %s', (unchangedMs, hint) => {
  const played = { trace: traceWith({}), stuck: 'two pods', stall: { step: 0, unchangedMs } };
  expect(endpointHints('asdrawn', [], played).join()).toMatch(hint);
});

test('a trace without namespaces may hold earlier runs', () => {
  const hints = (trace: Trace) => endpointHints('asdrawn', [], { trace, stuck: null });
  expect(hints(traceWith({}))).toEqual([expect.stringContaining('k8s.namespace.name')]);
  expect(hints(traceWith({ 'k8s.namespace.name': 'shop' }))).toEqual([]);
});

test.each(['cannot create a namespace (POST /api/v1/namespaces returned 404)', 'GET /pods returned 404: {}'])(
  'a server that lacks a route is sent to the grid: %s',
  (message) => {
    expect(requestHint(message)).toContain('--grid');
  },
);
