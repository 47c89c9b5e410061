import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, expect } from '@jest/globals';
import { check, checkStream } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding, type Contract } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { datadriven, type Stanza } from '../../../testing/index.ts';
import { sourceOfTrace, type Trace } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { createResource, type Span, type SpanKind } from '../../../sources/span-files/span.ts';
import { spansToEvents } from '../../../sources/span-files/index.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

const checked: [Contract, Trace, SpecVerdict][] = [];

// Every stanza must give the same result when its traces are streamed one at a time.
afterEach(async () => {
  for (const [contract, trace, verdict] of checked.splice(0)) {
    const ids = [...new Set(trace.events.map(({ event }) => event.traceId))];
    const read = () => Readable.from(ids.map((id) => trace.events.filter(({ event }) => event.traceId === id)));
    const { verdicts } = await checkStream(
      [contract],
      { ...sourceOfTrace(trace, 'spans'), read, isBatchedByTrace: true },
      { batchEvents: 1 },
    );
    expect(verdicts.map((one) => print(one).split('\n').sort())).toEqual([print(verdict).split('\n').sort()]);
  }
});

/**
 * `draw` holds a Mermaid diagram and `bind` its binding. `events` converts spans, and `check OUTCOME` checks them.
 * A span is one line, indented under its parent: `service[/replica] kind start-end name [| key=value ...]`.
 * Besides attributes, the keys are `id`, `links`, `scope`, `host`, `js` (from the JavaScript SDK), `error` and `lost` (the span is left out).
 * A name such as `GET /a 200` implies HTTP attributes, and the kinds `sql` and `redis` imply database attributes.
 */
datadriven(join(import.meta.dirname, 'testdata'), () => {
  let [diagram, binding] = ['', ''];
  return ({ command, input, args }: Stanza): string => {
    if (command === 'draw') [diagram, binding] = [input, ''];
    if (command === 'bind') binding = input;
    if (command === 'draw' || command === 'bind') return 'ok';
    const spans = readSpans(input);
    const events = spansToEvents(spans);
    expect(spansToEvents([...spans, ...spans].reverse())).toEqual(events);
    if (command === 'events')
      return events
        .map(({ event }) => `${event.traceId ?? ''} ${event.from} -> ${event.to} ${event.kind}: ${event.label}`)
        .join('\n');
    const [parsed] = readDocument(`sequenceDiagram\n${diagram}\n`, 'flow.mmd').value;
    if (parsed === undefined) throw new Error('the stanza needs a diagram');
    const bindings = binding === '' ? { value: [], diagnostics: [] } : readBinding(binding, 'flow.bindings.yaml');
    const contract = compileContract(parsed, bindings.value);
    expect([...bindings.diagnostics, ...contract.diagnostics]).toEqual([]);
    const losses = args.has('lossy') ? ['1 span was rejected'] : [];
    const trace = { events, begun: true, ended: true, losses };
    const verdict = check(contract.value, trace);
    checked.push([contract.value, trace, verdict]);
    if (!args.has(verdict.outcome)) throw new Error(`unexpected outcome: ${print(verdict)}`);
    return print(verdict);
  };
});

const print = (verdict: SpecVerdict): string => {
  const { outcome, instances, arrows, remarks, unchecked = 0 } = withRemarks(verdict);
  return [
    `${outcome}: ${instances.length} checked, ${unchecked} warnings`,
    ...instances.flatMap(({ violations: [first], reason }) =>
      first === undefined ? (reason ?? []) : `${first.kind} at "${arrows[first.arrow ?? -1]?.text ?? ''}"`,
    ),
    ...arrows.flatMap(({ status, text, reason = '' }) =>
      status === 'unobservable' ? `unobservable "${text}": ${reason}` : [],
    ),
    ...remarks.filter((remark) => !remark.startsWith('never seen')),
  ].join('\n');
};

function readSpans(text: string): Span[] {
  const ancestors: Span[] = [];
  const traceOf = new Map<string, string>();
  let traces = 0;
  return text.split('\n').flatMap((row, index) => {
    const [head = '', ...pairs] = row.split(' | ');
    const [process = '', kind = '', times = '', ...words] = head.trim().split(' ');
    const {
      id = `s${index}`,
      links,
      scope = '',
      error,
      lost,
      host,
      js,
      ...attributes
    } = Object.fromEntries(pairs.map((pair) => [pair.replace(/=.*/u, ''), pair.replace(/^[^=]*=?/u, '')]));
    const depth = row.search(/\S/u) / 2;
    const parent = ancestors[depth - 1];
    const [startMs = 0, endMs = 0] = times.split('-').map(Number);
    const [service = '', replica = '1'] = process.split('/');
    const span: Span = {
      traceId: parent?.traceId ?? `t${++traces}`,
      spanId: id,
      parentSpanId: parent?.spanId,
      name: words.join(' '),
      kind: (kind === 'sql' || kind === 'redis' ? 'client' : kind) as SpanKind,
      startMs,
      endMs,
      status: error === undefined ? 'unset' : 'error',
      attributes: { ...implied(kind, words), ...attributes },
      links: (links?.split(',') ?? []).map((spanId) => ({ spanId, traceId: traceOf.get(spanId) ?? 'unknown' })),
      resource: createResource({
        'service.name': service,
        'process.pid': replica,
        ...(host && { 'host.name': host }),
        ...(js !== undefined && { 'telemetry.sdk.language': 'nodejs' }),
      }),
      scope,
      source: 'spans',
      line: index + 1,
    };
    ancestors[depth] = span;
    traceOf.set(id, span.traceId);
    return lost === undefined ? [span] : [];
  });
}

function implied(kind: string, words: readonly string[]): Span['attributes'] {
  const [first = '', path, status] = words;
  if (kind === 'sql' || kind === 'redis')
    return { 'db.system.name': kind === 'sql' ? 'postgresql' : kind, 'db.query.text': words.join(' ') };
  if (kind === 'producer' || kind === 'consumer')
    return { 'messaging.system': 'kafka', 'messaging.destination.name': first };
  if (path?.startsWith('/') !== true) return {};
  return {
    'http.request.method': first,
    'url.path': path,
    'server.address': '127.0.0.1',
    ...(status === undefined ? {} : { 'http.response.status_code': Number(status) }),
  };
}
