import type { Arrow } from '../../../core/contract/arrows/drawing.ts';
import type { Action, Change, FlowStep } from '../../../core/contract/flow-types.ts';
import type { Component, Noun } from './names.ts';

/** The situations in which an arrow is checked. */
export type Scope = Pick<FlowStep, 'situations' | 'rivals' | 'hasAlternative' | 'refusal'>;

/** An arrow with what its label says. Without an action, a call or a reason, it is unread. */
export interface Label extends Scope {
  readonly arrow: Arrow;
  readonly from: Component;
  readonly to: Component;
  readonly route: string;
  /** The label. For kubectl's request, the user's command follows in brackets. */
  readonly text: string;
  readonly words: string;
  readonly noun: Noun | undefined;
  /** The plural of a kind that no run follows, if the sender's requests for it would be in the trace. */
  readonly foreignKind?: string | undefined;
  readonly action?: Action | undefined;
  /** All the actions of an arrow to the runtime, in the order of the label. */
  readonly parts?: readonly Action[];
  /** For a reply, its call. */
  readonly call?: Label;
  /** Why no trace can show it. */
  readonly reason?: string | undefined;
  /** The diagram's own binding has an entry for it. */
  readonly isBound: boolean;
}

/** An arrow with everything that its events must have. */
export interface Meaning extends Label {
  readonly change?: Change | undefined;
  readonly phase?: string | undefined;
  readonly watchType?: 'ADDED' | 'DELETED';
  readonly isTerminating?: true;
  readonly isUnready?: true;
  /** The objects that it is about, if its action does not tell. */
  readonly side?: 'new';
  /** The request that it stores or delivers. */
  readonly cause?: Meaning | undefined;
  /** The words because of which it is unread, although its verb is known. */
  readonly unfollowed?: string;
  /** A watch that is drawn from the watcher. */
  readonly isReversed?: boolean;
}

/** A text on a route, with what it says. */
export type Phrase = Omit<Label, 'arrow' | 'call' | 'isBound'>;
