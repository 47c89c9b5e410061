/** Lists the writes between participants of a diagram that no arrow matches. */
import { foldName, shownLabel, type Contract } from '../../contract/index.ts';
import { conventionOf, effectOf, firstText } from '../../operations/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import type { UndrawnWrite } from '../../verdict/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { outcomeOf } from '../matching/outcome.ts';
import { perContract } from '../matching/per-contract.ts';
import { compileSelector, matchesAny } from '../matching/selectors.ts';
import type { Findings } from './findings.ts';

/** The most writes that a verdict lists. */
const LISTED_MAX = 100;
/** A number, a UUID, a hash, or a name with a number such as `ord_7Kq`, as a whole segment of a path or key. */
const IDENTIFIER = /(?<=[/:])(?:\d+|(?=[a-f-]*\d)[\da-f-]{8,}|[a-z][\w.-]{0,60}[-_](?=[a-z]*\d)[a-z\d]+)(?=[/:]|$)/giu;

const selectorsOf = perContract(({ lifelines }) => lifelines.map(({ traced }) => traced.map(compileSelector)));

/** Whether an unmatched event is an undrawn write. A span that starts another request belongs to no instance. */
export const isUndrawnWrite = (event: TraceEvent): boolean =>
  (event.span === undefined || event.parent !== undefined || event.span.gap === 'missing-parent') &&
  effectOf(event) === 'write';

/** A write that its receiver refused has changed nothing, and one in a trace without a run belongs to another flow. */
export type WriteOccurrence = UndrawnWrite & {
  readonly isRefused?: true;
  readonly isOfOtherTrace?: true;
  /** The whole label, for decisions. */
  readonly recorded?: string;
};

/** The undrawn writes among the unmatched events of a trace in memory. */
export function undrawnWritesIn({
  contract,
  inside,
  unmatched,
}: Pick<Findings, 'contract' | 'inside' | 'unmatched'>): WriteOccurrence[] {
  const writes = unmatched.filter(({ event }) => isUndrawnWrite(event));
  if (writes.length === 0) return [];
  const traces = new Set(inside.map(({ sourced }) => sourced.event.traceId));
  return writes.map((sourced) => ({
    ...undrawnWriteOf(contract, sourced),
    ...(!traces.has(sourced.event.traceId) && { isOfOtherTrace: true }),
  }));
}

/** One occurrence of an undrawn write. Writes that differ only in their IDs have the same label. */
export function undrawnWriteOf(contract: Contract, { event, source, line }: SourcedEvent): WriteOccurrence {
  const nameOf = (name: string): string => {
    const folded = foldName(name);
    return contract.lifelines[selectorsOf(contract).findIndex((own) => matchesAny(own, folded, event))]?.label ?? name;
  };
  return {
    from: nameOf(event.from),
    to: nameOf(event.to),
    kind: event.kind === 'call' ? 'call' : 'async',
    label: shownLabelOf(contract, event),
    recorded: labelOf(event),
    events: 1,
    ...(event.span !== undefined && outcomeOf({ ...event, kind: 'reply' }) === 'refusal' && { isRefused: true }),
    first: { source, line, ...(event.traceId !== undefined && { traceId: event.traceId }) },
  };
}

/** An index keeps few fields of a native event, so those do not decide what is shown, and equal labels are masked once. */
function shownLabelOf(contract: Contract, event: TraceEvent): WriteOccurrence['label'] {
  const label = labelOf(event);
  if (event.span !== undefined) return shownLabel(contract, event, label);
  return shownLabelsOf(contract).getOrInsertComputed(`${event.kind} ${label}`, () =>
    shownLabel(contract, { ...event, attributes: {} }, label),
  );
}

const LABELS_CACHED_MAX = 10_000;
const shownLabelsOf = perContract(() => new BoundedMap<WriteOccurrence['label']>(LABELS_CACHED_MAX));

function labelOf({ label, span, attributes = {} }: TraceEvent): string {
  if (span === undefined) return label.replace(/(?<=\/[^\s?]*)\?.*/u, '').replace(IDENTIFIER, '{id}');
  if (conventionOf(span).hasFixedLabel?.(attributes, label) === true) return label;
  const route = firstText(attributes, ['http.route', 'url.template']) ?? '';
  const routed = /[{:<]/u.test(route)
    ? span.labels.find((one) => one.includes(' /') && one.endsWith(route))
    : undefined;
  return routed ?? label.replace(IDENTIFIER, '{id}');
}

/** Equal for the occurrences of one write. */
export const undrawnWriteKey = ({
  from,
  to,
  kind,
  label,
  recorded = label,
  isRefused,
  isOfOtherTrace,
}: WriteOccurrence): string =>
  JSON.stringify([from, to, kind, recorded]) + ((isRefused ?? isOfOtherTrace) ? ' harmless' : '');

/** Adds up the occurrences, and keeps the most frequent writes. */
export function listUndrawnWrites(occurrences: readonly UndrawnWrite[]): {
  readonly undrawnWrites?: readonly UndrawnWrite[];
  readonly undrawnWritesOmitted?: number;
} {
  const rows = new Map<string, UndrawnWrite>();
  for (const { from, to, kind, label, events, first } of occurrences) {
    const write = { from, to, kind, label, events, first };
    const key = undrawnWriteKey(write);
    const known = rows.get(key);
    rows.set(key, known === undefined ? write : { ...known, events: known.events + write.events });
  }
  if (rows.size === 0) return {};
  const sorted = [...rows].sort(
    ([key, one], [otherKey, other]) => other.events - one.events || (key < otherKey ? -1 : 1),
  );
  return {
    undrawnWrites: sorted.slice(0, LISTED_MAX).map(([, write]) => write),
    ...(rows.size > LISTED_MAX && { undrawnWritesOmitted: rows.size - LISTED_MAX }),
  };
}
