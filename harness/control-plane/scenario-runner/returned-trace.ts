import type { Read } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { pollTrace, type PollTraceOptions } from '../../sources/endpoint/index.ts';
import { namesEventFields, readTraceText, type Trace } from '../../core/trace/index.ts';
import type { StatedGroups } from './types.ts';
import { fieldAt } from './field-at.ts';

const SOURCE = '<trace returned by play()>';
const NO_EVENTS = 'TRC111';

/** Reads the `{ endpoint }` or `{ trace }`, or the bare trace, that `play` returned. Returns undefined for any other result. */
export async function readReturnedTrace(
  result: unknown,
  options: PollTraceOptions,
  contracts: readonly Contract[],
): Promise<Read<Trace> | undefined> {
  const [endpoint, trace] = [
    fieldAt(result, 'endpoint'),
    isTrace(result) || isEventList(result) ? result : fieldAt(result, 'trace'),
  ];
  if (endpoint === undefined) return trace === undefined ? undefined : allowEmpty(readTraceValue(trace, contracts));
  const url = fieldAt(endpoint, 'href') ?? endpoint;
  if (typeof url !== 'string') throw new Error('`endpoint` must be a URL');
  return allowEmpty(await pollTrace(url, options));
}

/** Reads a result that is text with events. Returns undefined for any other. */
export function readReturnedText(result: unknown, contracts: readonly Contract[]): Read<Trace> | undefined {
  const read = typeof result === 'string' ? readTraceValue(result, contracts) : undefined;
  return read?.value.events.length === 0 ? undefined : read;
}

/** Reads the `groups` that `play` returned. A list is left alone, since it may be part of a response. */
export function readReturnedGroups(result: unknown): { readonly groups?: StatedGroups } {
  const groups = fieldAt(result, 'groups');
  if (typeof groups !== 'object' || groups === null || Array.isArray(groups)) return {};
  const wrong = Object.entries(groups).find(([, stated]) => !isGroup(stated));
  if (wrong !== undefined) throw new Error(`the group "${wrong[0]}" must be a list of names, or their number`);
  // Copied, because the module may change its lists in the next scenario.
  return { groups: structuredClone(groups) as StatedGroups };
}

const isGroup = (stated: unknown): boolean =>
  Array.isArray(stated)
    ? stated.every((name) => typeof name === 'string')
    : Number.isInteger(stated) && Number(stated) >= 0;

function readTraceValue(trace: unknown, contracts: readonly Contract[]): Read<Trace> {
  if (isTrace(trace)) return { value: trace, diagnostics: [] };
  if (typeof trace === 'string') return asWhole(readTraceText(trace, SOURCE, { contracts }));
  if (!Array.isArray(trace))
    throw new Error("`trace` must be an array of events, the text of a log, or the result of a recorder's trace()");
  const { value, diagnostics } = readTraceText(trace.map((event) => JSON.stringify(event)).join('\n'), SOURCE);
  return { value: { ...value, begun: true, ended: true }, diagnostics };
}

/** A log has all events of its scenario, unless it begins with a marker and lacks the one for its end. */
const asWhole = ({ value, diagnostics }: Read<Trace>): Read<Trace> => ({
  value: value.begun ? value : { ...value, begun: true, ended: true },
  diagnostics,
});

/** A `play` may also return other lists, such as the responses of `Promise.all`. */
const isEventList = (value: unknown): boolean => Array.isArray(value) && value.some(isEventRecord);

const isEventRecord = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  namesEventFields(
    Object.keys(value)
      .map((name) => `"${name}":`)
      .join(''),
  );

function isTrace(value: unknown): value is Trace {
  const events = fieldAt(value, 'events');
  return (
    typeof fieldAt(value, 'ended') === 'boolean' &&
    Array.isArray(events) &&
    events.every((item) => typeof fieldAt(item, 'event', 'kind') === 'string')
  );
}

/** A scenario may send nothing, for example an empty list of requests. Shrinking tries such scenarios first. */
const allowEmpty = ({ value, diagnostics }: Read<Trace>): Read<Trace> => ({
  value,
  diagnostics: diagnostics.filter(({ code }) => code !== NO_EVENTS),
});
