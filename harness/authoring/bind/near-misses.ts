import { mistypedFrom, type Contract, type ContractMessage } from '../../core/contract/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../core/trace/index.ts';
import { compare } from '../../core/checker/matching/compare.ts';
import { testOf } from '../../core/checker/matching/matcher.ts';
import { arrowsOfEvents } from '../../checking/driver/index.ts';

/** The single way in which an event differs from a message. */
type Difference = 'label' | 'kind' | 'sender' | 'receiver' | 'serves';

/** The first unmatched event that differs from an arrow in just one way. */
export interface NearMiss {
  /** Index of the drawn arrow. */
  readonly arrow: number;
  readonly sourced: SourcedEvent;
  readonly differs: Difference;
  /** The arrow that the event should have been nested in or caused by. */
  readonly serves?: number;
}

/** The limit on distinct labels that are compared with one message by edit distance. */
const LABELS_MAX = 10_000;

/** For each of these arrows, the first near miss of each kind. */
export function nearMisses(contract: Contract, trace: Trace, arrows: ReadonlySet<number>): readonly NearMiss[] {
  const only = testOf(contract.only);
  const comparers = contract.messages
    .filter(({ kind, drawn, entry, match }) => {
      return arrows.has(drawn) && kind !== 'reply' && entry === undefined && match.via === undefined;
    })
    .map((message) => ({
      arrow: message.drawn,
      differenceOf: differenceFrom(contract, message),
      serves: contract.messages[servedBy(message) ?? -1]?.drawn,
    }));
  if (comparers.length === 0) return [];
  const found = new Map<string, NearMiss>();
  for (const [index, taken] of arrowsOfEvents(contract, trace).entries()) {
    const sourced = trace.events[index];
    if (sourced === undefined || taken.length > 0 || sourced.event.kind === 'reply') continue;
    if (only !== null && !only(sourced.event)) continue;
    for (const { arrow, differenceOf, serves } of comparers) {
      const differs = differenceOf(sourced.event);
      if (differs === null || found.has(`${arrow} ${differs}`)) continue;
      const own = differs === 'serves' && serves !== undefined ? { serves } : {};
      found.set(`${arrow} ${differs}`, { arrow, sourced, differs, ...own });
    }
  }
  return [...found.values()];
}

/** The message that must enclose or cause this one. */
function servedBy({ match: { inside } }: ContractMessage): number | null {
  if (inside.kind === 'caller') return inside.call;
  return inside.kind === 'message' ? inside.message : null;
}

/** Returns a test for the single difference from this message. It gives null for none or several. */
function differenceFrom(contract: Contract, message: ContractMessage): (event: TraceEvent) => Difference | null {
  const { match } = message;
  // A message without a label or condition would be a near miss for every event.
  const isTelling = (match.template ?? match.label ?? match.when) !== undefined;
  const isNear = nearLabels(match.label);
  return (event) => {
    if (!isTelling) return null;
    const [part, another] = compare(contract, message, event);
    if (another !== undefined || part === 'status' || part === 'condition') return null;
    // If everything matches, the event must be unmatched because it has the wrong parent.
    if (part === undefined) return servedBy(message) === null ? null : 'serves';
    return part !== 'label' || isNear(event.label) ? part : null;
  };
}

/** Returns a test of whether a label is a typo of the arrow's label `drawn`. */
function nearLabels(drawn: string | undefined): (label: string) => boolean {
  const known = new Map<string, boolean>();
  return (label) => {
    if (drawn === undefined) return false;
    let isNear = known.get(label);
    if (isNear === undefined) {
      isNear = known.size < LABELS_MAX && mistypedFrom(drawn, [label]) !== undefined;
      if (known.size < LABELS_MAX) known.set(label, isNear);
    }
    return isNear;
  };
}
