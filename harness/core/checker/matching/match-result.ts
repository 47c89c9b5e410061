import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import type { RuleMatch } from './rule-match.ts';
import type { Values } from './value-sets.ts';

/** The result of matching one event, before order is considered. */
export interface MatchResult {
  /** The messages that the event matches. The monitor chooses among them. Equal lists are the same object. */
  readonly messages: readonly number[];
  /** Messages that match except for the status, or that were received although they must be lost. */
  readonly wrongStatus: readonly number[];
  readonly values: Values;
  /** The binding rules that apply to the event (see `Rules`). */
  readonly rules?: RuleMatch;
  /** For a reply without `replyTo`, the event indexes of its possible calls. */
  readonly answers?: readonly number[];
  /** For such a reply that lacks `answers`, as in a contract without a key: the index of its likeliest call. A guess. */
  readonly closes?: number;
  /** The event index of the enclosing call, or of the call named by `replyTo`, if known. */
  readonly call?: number;
  /** The enclosing call had already been replied to. */
  readonly isLate?: true;
}

/** An event with the marks that adapting it to a contract may add. */
export interface ScopedEvent extends TraceEvent {
  /** The event is part of a request that the diagram does not describe. */
  readonly isOutOfScope?: boolean;
  /** The spans show that this write was rolled back, or that repeating it is harmless. */
  readonly write?: 'undone' | 'repeatable';
  /** The participants as the span recorded them, if they were renamed or left out. */
  readonly recorded?: { readonly from: string; readonly to: string };
}

/** An event with its index in the trace and its match result. */
export interface MatchedEvent extends MatchResult {
  readonly index: number;
  readonly sourced: SourcedEvent;
  /** An error reply whose arrow names no status, after which the caller did what the diagram draws for an error. */
  readonly isHandled?: true;
}

/** The messages that may consume an event. Those with a wrong status count only if nothing else matches. */
export const candidatesOfEvent = ({ messages, wrongStatus }: MatchResult): readonly number[] =>
  messages.length > 0 ? messages : wrongStatus;

/** Every message that an alignment may use for an event, including those with a wrong status or a false guard. */
export const alignmentCandidates = ({ messages, wrongStatus, rules }: MatchResult): readonly number[] => [
  ...messages,
  ...wrongStatus,
  ...(rules?.denied ?? []),
];
