/** The names and targets of an event's operation, prepared for the rule for labels. */
import { foldLabel, partsOfName } from '../../../diagrams/contract/index.ts';
import { conventionOf, effectOf, type Convention, type Effect } from '../../../traces/conventions/index.ts';
import type { TraceEvent } from '../../../traces/trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';

/** All texts but `label` and the values of `labels` are in lower case. */
export interface NamedOperation {
  readonly convention: Convention;
  /** The event was not made from a span, so nothing says which of its words is a name. */
  readonly isNative: boolean;
  readonly label: string;
  readonly effect: Effect;
  /** Every label, with its recorded spelling. */
  readonly labels: ReadonlyMap<string, string>;
  /** Every label without its separators. */
  readonly names: ReadonlySet<string>;
  /** The parts of the identifiers in the labels. */
  readonly parts: ReadonlySet<string>;
  /** The words of the labels, and of the peer's names. */
  readonly words: ReadonlySet<string>;
  /** The spellings of its table, key, path, topic or tool. Undefined if operations of this kind have only a name. */
  readonly targets: readonly string[] | undefined;
  readonly isTargetHidden: boolean;
}

/** A name without the separators between its words. Those between digits stay, because `1.2` is not `12`. */
export const foldSeparators = (name: string): string =>
  foldLabel(name).replace(/(?<=\p{L})[\s._:/#-]+(?=[\p{L}\p{N}])|(?<=\p{N})[\s._:/#-]+(?=\p{L})/gu, '');

const CACHED_MAX = 2_000;
const operations = new BoundedMap<NamedOperation>(CACHED_MAX);
/** One event is compared with several arrows in a row. */
let latest: readonly [TraceEvent, NamedOperation] | undefined;

/** Events with equal labels share the result. */
export function operationOf(event: TraceEvent): NamedOperation {
  if (latest?.[0] === event) return latest[1];
  const { label, span } = event;
  const peers = [...(span?.sender.aliases ?? []), ...(span?.receiver.aliases ?? [])];
  const key = span ? [conventionOf(span).name, effectOf(event), label, ...span.labels, '', ...peers].join('\0') : label;
  let operation = operations.get(key);
  if (operation === undefined) operations.set(key, (operation = describe(event, peers)));
  latest = [event, operation];
  return operation;
}

function describe(event: TraceEvent, peers: readonly string[]): NamedOperation {
  const { label, span } = event;
  const convention = conventionOf(span);
  const all = [label, ...(span?.labels ?? [])];
  const labels = new Map(all.map((one) => [foldLabel(one), one]));
  const recorded = convention.targetIn?.(label);
  const target = recorded && foldLabel(recorded);
  if (recorded && target) labels.set(target, recorded);
  const short = target?.slice(target.lastIndexOf('.') + 1) ?? '';
  return {
    convention,
    isNative: span === undefined,
    label,
    effect: effectOf(event),
    labels,
    names: new Set(all.map(foldSeparators)),
    parts: new Set(all.flatMap(partsOfName)),
    words: new Set([...all, ...peers].flatMap((one) => foldLabel(one).split(' '))),
    targets: target === undefined ? undefined : [target, ...(labels.has(short) ? [short] : [])].filter(Boolean),
    isTargetHidden: span?.isTargetHidden === true,
  };
}
