/** Prints a recording of calls for a person who is reading a failure. */
import { readCall } from '../../../spans/conventions/index.ts';
import type { Span } from '../../../../sources/span-files/index.ts';

/** One indented line for each call. `3-8` means that its start was the third event of the recording, and its end the eighth. */
export function outlineOf(spans: readonly Span[]): string[] {
  const times = spans.flatMap(({ startMs, endMs }) => [startMs, endMs]).sort((a, b) => a - b);
  const sorted = spans.toSorted((a, b) => a.startMs - b.startMs);
  const below = (parent: string | undefined, indent: string): string[] =>
    sorted
      .filter(({ parentSpanId }) => parentSpanId === parent)
      .flatMap((span) => [
        `${indent}${times.indexOf(span.startMs) + 1}-${times.indexOf(span.endMs) + 1} ${describe(span)}`,
        ...below(span.spanId, `${indent}  `),
      ]);
  return below(undefined, '');
}

/** The fields that every call has, or that repeat its name. */
const PLAIN_FIELDS: ReadonlySet<string> = new Set([
  'role',
  'name',
  'owners',
  'file',
  'line',
  'module',
  'receiver',
  'written',
]);

function describe({ attributes, status }: Span): string {
  const call = readCall(attributes);
  const fields = Object.entries(call ?? {})
    .filter(([field, value]) => !PLAIN_FIELDS.has(field) && value !== false && String(value ?? '') !== '')
    .map(([field, value]) => `${field}=${String(value)}`);
  const name = [call?.owners?.[0] ?? call?.receiver?.join('.'), call?.name].filter(Boolean).join('.');
  return [name, ...(status === 'error' ? ['throws'] : []), ...fields].join(' ');
}
