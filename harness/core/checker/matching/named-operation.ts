/** The names and targets of an event's operation, prepared for the rule for labels. */
import { partsOfName } from '../../base/words/index.ts';
import { foldLabel } from '../../contract/index.ts';
import { conventionOf, effectOf, type Convention, type Effect } from '../../operations/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';

/**
 * All texts but `label` and the values of `labels` are in lower case. Most comparisons end before they need `names`,
 * `parts` or `words`, so those are computed on first use.
 */
export class NamedOperation {
  readonly convention: Convention;
  /** The event was not made from a span, so nothing says which of its words is a name. */
  readonly isNative: boolean;
  readonly label: string;
  readonly effect: Effect;
  /** Every label, with its recorded spelling. */
  readonly labels: ReadonlyMap<string, string>;
  /** The spellings of its table, key, path, topic or tool. Undefined if operations of this kind have only a name. */
  readonly targets: readonly string[] | undefined;
  readonly isTargetHidden: boolean;
  readonly #recorded: readonly string[];
  readonly #peers: readonly string[];
  #names: ReadonlySet<string> | undefined;
  #parts: ReadonlySet<string> | undefined;
  #words: ReadonlySet<string> | undefined;

  constructor(event: TraceEvent, peers: readonly string[]) {
    const { label, span } = event;
    this.convention = conventionOf(span);
    this.isNative = span === undefined;
    this.label = label;
    this.effect = effectOf(event);
    this.isTargetHidden = span?.isTargetHidden === true;
    this.#recorded = [label, ...(span?.labels ?? [])];
    this.#peers = peers;
    const labels = new Map(this.#recorded.map((one) => [foldLabel(one), one]));
    const recorded = this.convention.targetIn?.(label);
    const target = recorded && foldLabel(recorded);
    if (recorded && target) labels.set(target, recorded);
    const short = target?.slice(target.lastIndexOf('.') + 1) ?? '';
    this.labels = labels;
    this.targets = target === undefined ? undefined : [target, ...(labels.has(short) ? [short] : [])].filter(Boolean);
  }

  /** Every label without its separators. */
  get names(): ReadonlySet<string> {
    return (this.#names ??= new Set(this.#recorded.map(foldSeparators)));
  }

  /** The parts of the identifiers in the labels. */
  get parts(): ReadonlySet<string> {
    return (this.#parts ??= new Set(this.#recorded.flatMap(partsOfName)));
  }

  /** The words of the labels, and of the peer's names. */
  get words(): ReadonlySet<string> {
    return (this.#words ??= new Set([...this.#recorded, ...this.#peers].flatMap((one) => foldLabel(one).split(' '))));
  }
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
  if (operation === undefined) operations.set(key, (operation = new NamedOperation(event, peers)));
  latest = [event, operation];
  return operation;
}
