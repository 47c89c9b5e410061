/** Writes OpenTelemetry spans as call records, for the languages whose calls arrive as spans. */
import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import type { Span } from '../../../sources/span-files/index.ts';
import type { CallRecord, CallsRecord, CodeRecord, TestRecord } from './protocol.ts';

/** A callee and its call site. */
export type SpanCode = Omit<CodeRecord, 'kind' | 'id'>;

/** What is kept of a span until the recording ends. With neither `code` nor `http`, only its children are calls. */
export interface SpanCall extends Pick<Span, 'spanId' | 'parentSpanId' | 'startMs' | 'endMs'> {
  readonly code?: SpanCode | undefined;
  readonly http?: CallRecord['http'] | undefined;
  readonly statement?: string | undefined;
  readonly error?: string | undefined;
  /** For the outermost span of a trace. */
  readonly test?: Omit<TestRecord, 'kind' | 'id'> | undefined;
  readonly isOpen?: boolean;
  readonly isCut?: boolean;
  /** Why calls are missing from this span's trace. */
  readonly gap?: string | undefined;
  /** Nothing used the call's result, which is a future or else lazy work. */
  readonly dropped?: 'future' | 'lazy' | undefined;
  /** It is no call: its children were handed off when it started. `unfollowed` has the calls that it never made. */
  readonly isHandOff?: boolean;
  readonly unfollowed?: readonly { readonly name: string; readonly reason: string }[] | undefined;
}

/** A span that became a call. `same` are the inner spans of that call. */
interface Placed {
  readonly id: number;
  readonly span: SpanCall;
  readonly same: SpanCall[];
  readonly parent: Placed | undefined;
  readonly root: number;
  readonly test: SpanCall['test'];
  readonly handedOffMs: number | undefined;
}

/** The first of these attributes that a span has. */
export function textOf({ attributes }: Pick<Span, 'attributes'>, ...names: readonly string[]): string | undefined {
  const value = names.map((name) => attributes[name]).find((one) => one !== undefined && one !== '');
  return value === undefined ? undefined : String(value);
}

/** Reads a span's request or statement, and its error. Its callee depends on the language. */
export function callOf(span: Span): SpanCall {
  const { spanId, parentSpanId, startMs, endMs } = span;
  const http = requestOf(span);
  const hasFailed = span.status === 'error' && http?.status === undefined;
  const error = hasFailed ? (textOf(span, 'exception.type', 'error.type') ?? 'Error').split('.').at(-1) : undefined;
  const library = textOf(span, 'db.system.name', 'db.system');
  const statement = textOf(span, 'db.query.text', 'db.statement');
  const call = { spanId, parentSpanId, startMs, endMs, http, error };
  return library === undefined || statement === undefined || http !== undefined
    ? call
    : { ...call, statement, code: { name: 'execute', library } };
}

/** A span's function, and the class or module before it: `Shop.Orders.Place`, `shop.(*Orders).Place`, `Orders::place`. */
export function functionOf(span: Span): { readonly namespace: string; readonly name: string } | undefined {
  const qualified = textOf(span, 'code.function.name', 'code.function');
  if (qualified === undefined) return undefined;
  const [, before, name = qualified] = /^(.*?)(?:\.|::|#)([^.:#]+)$/.exec(qualified) ?? [];
  return { namespace: before ?? textOf(span, 'code.namespace') ?? '', name };
}

function requestOf(span: Span): CallRecord['http'] {
  const method = textOf(span, 'http.request.method', 'http.method');
  const role = span.kind;
  if (method === undefined || (role !== 'server' && role !== 'client')) return undefined;
  const path = [textOf(span, 'url.path', 'http.target') ?? '/', textOf(span, 'url.query') ?? []].flat().join('?');
  const status = Number(textOf(span, 'http.response.status_code', 'http.status_code'));
  const route = textOf(span, 'http.route');
  return { role, method, route, url: textOf(span, 'url.full', 'http.url') ?? path, ...(status > 0 && { status }) };
}

/** Writes a record file. */
export async function writeRecords(file: string, ...parts: readonly Iterable<CallsRecord>[]): Promise<void> {
  function* lines(): Generator<string> {
    for (const part of parts) for (const record of part) yield `${JSON.stringify(record)}\n`;
  }
  await pipeline(lines, createWriteStream(file));
}

/** The code, test, call and gap records of one process's spans. */
export function* recordsOf(spans: readonly SpanCall[]): Generator<CallsRecord> {
  const { calls, gaps } = placeSpans(spans);
  const times = distinctTimes(calls);
  const ids = new Map<string, number>();
  function* declare(record: CodeRecord | TestRecord): Generator<CallsRecord, number> {
    const key = JSON.stringify(record);
    const id = ids.get(key) ?? ids.size + 1;
    if (!ids.has(key)) yield { ...record, id };
    ids.set(key, id);
    return id;
  }
  for (const [at, call] of calls.entries()) {
    const { id, span, same, parent, root, test, handedOffMs } = call;
    const code = mergedCode(call);
    const { http, statement } = span;
    const error = span.error ?? same.at(-1)?.error;
    yield {
      kind: 'call',
      id,
      ...(parent !== undefined && { parent: parent.id, root }),
      ...(code !== undefined && { code: yield* declare({ kind: 'code', id: 0, ...code }) }),
      ...(parent === undefined && test !== undefined && { test: yield* declare({ kind: 'test', id: 0, ...test }) }),
      start: times[2 * at] ?? 0,
      ...(span.isOpen !== true && { end: times[2 * at + 1] ?? 0 }),
      ...(error !== undefined && { error }),
      ...(http !== undefined && { http }),
      ...(statement !== undefined && { statement }),
      ...(handedOffMs !== undefined && { handedOff: Math.round(handedOffMs * 1000) }),
      ...(span.dropped === 'lazy' && { isUnsent: true }),
    };
    if (span.dropped === 'future') yield { kind: 'await', call: id };
  }
  yield* gaps;
  yield* calls.filter(({ span }) => span.isCut).map(({ id }) => ({ kind: 'cut', call: id }) as const);
}

/** Builds the call trees, parents first. */
function placeSpans(spans: readonly SpanCall[]): { calls: Placed[]; gaps: CallsRecord[] } {
  const known = new Set(spans.map(({ spanId }) => spanId));
  const children = new Map<string | undefined, SpanCall[]>();
  for (const span of spans) {
    const key = known.has(span.parentSpanId ?? '') ? span.parentSpanId : undefined;
    if (children.get(key)?.push(span) === undefined) children.set(key, [span]);
  }
  const calls: Placed[] = [];
  const gaps = new Map<number, string>();
  const handOffs = new Map(spans.filter(({ isHandOff }) => isHandOff).map((span) => [span.spanId, span.startMs]));
  const unfollowed: CallsRecord[] = [];
  const queue = (children.get(undefined) ?? []).map((span): [SpanCall, SpanCall['test'], Placed?] => [span, span.test]);
  for (const [span, test, parent] of queue) {
    let call = parent;
    if (parent !== undefined && isSameCall(parent, span)) parent.same.push(span);
    else if (isCall(span, parent)) {
      const id = calls.length + 1;
      call = {
        id,
        span,
        same: [],
        parent,
        root: parent?.root ?? id,
        test,
        handedOffMs: handOffs.get(span.parentSpanId ?? ''),
      };
      calls.push(call);
    }
    if (span.gap !== undefined && call !== undefined) gaps.set(call.root, span.gap);
    for (const gap of span.unfollowed ?? [])
      if (call !== undefined) unfollowed.push({ kind: 'gap', call: call.id, ...gap });
    for (const child of children.get(span.spanId) ?? [])
      queue.push(call === undefined ? [child, test] : [child, test, call]);
  }
  return {
    calls,
    gaps: [...[...gaps].map(([root, reason]) => ({ kind: 'gap', root, reason }) as const), ...unfollowed],
  };
}

/** As in other languages, a call to a library counts only inside a recorded call. */
const isCall = ({ code, http }: SpanCall, parent: Placed | undefined): boolean =>
  parent === undefined
    ? http?.role === 'server' || (code !== undefined && code.library === undefined)
    : http !== undefined || code !== undefined;

/** A call site may have a second span: that of a Spring Data repository, or of a method that runs on another thread. */
const isSameCall = ({ span: { code: outer } }: Placed, { code: inner, statement }: SpanCall): boolean =>
  outer?.callerLine !== undefined &&
  outer.file === undefined &&
  inner?.name === outer.name &&
  inner.callerLine === undefined &&
  statement === undefined;

const mergedCode = ({ span, same }: Placed): SpanCode | undefined => {
  const body = same.find(({ code }) => code?.file !== undefined)?.code;
  return body === undefined ? span.code : { ...span.code, ...body };
};

/** Each call's start and end in microseconds, moved apart where they are equal. A child's times lie inside its parent's. */
function distinctTimes(calls: readonly Placed[]): number[] {
  const times = calls.flatMap(({ span, same }) => [
    span.startMs,
    same.reduce((endMs, inner) => Math.max(endMs, inner.endMs), span.endMs),
  ]);
  const rank = (at: number): number => (at % 2 === 0 ? at : 2 * times.length - at);
  const order = [...times.keys()].sort((a, b) => (times[a] ?? 0) - (times[b] ?? 0) || rank(a) - rank(b));
  let last = 0;
  for (const at of order) times[at] = last = Math.max(last + 1, Math.round((times[at] ?? 0) * 1000));
  return times;
}
