/** What a trace shows about the texts of a diagram. */
import { append } from '../../../base/collections/index.ts';
import type { Contract } from '../../../contract/index.ts';
import type { TraceEvent } from '../../../trace/index.ts';
import type { DrawnText } from '../../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';

/** Whether a text is checked, and a phrase that says how or why not. */
export type Reading = Pick<DrawnText, 'isChecked' | 'how'>;

export const checked = (how: string): Reading => ({ isChecked: true, how });
export const unchecked = (how: string): Reading => ({ isChecked: false, how });

/** The trace for which texts are read. With `none`, a text counts as checked if a trace with enough detail checks it. */
export type Evidence =
  | { readonly kind: 'none' }
  /** `comparesValues` is false for separate logs, in which placeholders may have any value. */
  | { readonly kind: 'events'; readonly matched: readonly MatchedEvent[]; readonly comparesValues: boolean }
  /** `quoted`: the arrows whose quoted arguments the source of a call had. */
  | { readonly kind: 'calls'; readonly quoted: ReadonlySet<number> };

/** A contract and its trace. */
export interface Subject {
  readonly contract: Contract;
  readonly evidence: Evidence;
  /** The events that match a message or one of its entry copies. A large trace has one example of each kind. */
  readonly eventsOf: (message: number) => readonly TraceEvent[];
}

export function subjectOf(contract: Contract, evidence: Evidence): Subject {
  let byMessage: ReadonlyMap<number, readonly TraceEvent[]> | undefined;
  const matched = evidence.kind === 'events' ? evidence.matched : [];
  return {
    contract,
    evidence,
    eventsOf: (message) => (byMessage ??= groupEvents(contract, matched)).get(message) ?? [],
  };
}

function groupEvents({ messages }: Contract, matched: readonly MatchedEvent[]): Map<number, TraceEvent[]> {
  const byMessage = new Map<number, TraceEvent[]>();
  for (const one of matched)
    for (const message of candidatesOfEvent(one))
      append(byMessage, messages[message]?.entry?.of ?? message, one.sourced.event);
  return byMessage;
}
