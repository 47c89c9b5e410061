import { foldName, mistypedFrom, type Contract, type ContractMessage } from '../../contract/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../trace/index.ts';
import { compileSelector, contentOf, matchesAny, testOf } from '../matching/matcher.ts';
import { arrowsOfEvents } from './event-arrows.ts';

/** The single way in which an event differs from a message. */
export type Difference = 'label' | 'kind' | 'sender' | 'receiver' | 'serves';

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
function differenceFrom({ lifelines }: Contract, message: ContractMessage): (event: TraceEvent) => Difference | null {
  const { from, to, kind, match } = message;
  const [senders, receivers] = [from, to].map((end) =>
    end === null ? null : (lifelines[end]?.traced ?? []).map(compileSelector),
  );
  const isAt = (selectors: typeof senders, name: string, event: TraceEvent): boolean =>
    selectors === null || selectors === undefined || matchesAny(selectors, foldName(name), event);
  const content = contentOf(match);
  // A message without a label or condition would be a near miss for every event, so its other differences are not
  // reported.
  const isTelling = (match.template ?? match.label ?? match.when) !== undefined;
  const isNear = nearLabels(match.label);
  return (event) => {
    const [isSent, isReceived] = [isAt(senders, event.from, event), isAt(receivers, event.to, event)];
    if (!isSent && !isReceived) return null;
    const isKind = kind === 'call' ? event.kind === 'call' : event.kind !== 'lost';
    const isAsDrawn = content(event) !== null;
    if (isSent && isReceived && isKind && !isAsDrawn && isNear(event.label)) return 'label';
    if (!isTelling || !isAsDrawn) return null;
    if (isSent && isReceived && !isKind) return 'kind';
    // The participants, kind and label all match, so the event must be unmatched because it has the wrong parent.
    if (isSent && isReceived) return servedBy(message) === null ? null : 'serves';
    if (!isKind) return null;
    return isSent ? 'receiver' : 'sender';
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
