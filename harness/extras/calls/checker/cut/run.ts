/** The result of the second stage. */
import type { CallNode } from '../call-tree.ts';
import type { Match, ResolvedCall } from '../resolve/resolution.ts';
import type { Entry } from './entries.ts';

/** Why a call begins a run. docs/reference/call-rules.md lists these. */
export const START_RULES = {
  'drawn entry': 'Each call of a drawn function or route is a run.',
  'no drawn entry': 'If no arrow calls a sender, the call of its own code that encloses its drawn calls is a run.',
  helper:
    'A function of a participant that one run mocks is a run in the tests that call it, for the stretch of arrows that it makes.',
  job: 'If a call returns without making the calls drawn inside it, and another function of that participant makes them in the same test, those are a run.',
} as const;

/** One call of a test, with what happened inside it as far as the diagram draws it. */
export interface Run {
  readonly entry: Entry;
  readonly rule: keyof typeof START_RULES;
  /** The first call, which may be undrawn, and the outermost call of the test around it. */
  readonly first: DrawnCall;
  readonly root: CallNode;
  /** They begin with `first`. */
  readonly calls: readonly DrawnCall[];
  readonly steps: readonly Step[];
  readonly undrawn: readonly UndrawnCall[];
  /** The calls that failed, drawn or not, in the order of their ends. */
  readonly failures: readonly CallNode[];
}

/** A call that fits at least one arrow of the run. */
export interface DrawnCall {
  readonly resolved: ResolvedCall;
  readonly node: CallNode;
  readonly matches: readonly Match[];
  /** The messages of those arrows. */
  readonly messages: readonly number[];
  /** It may also be an undrawn call, because only its participants fit or because its arrow may repeat. */
  isOptional: boolean;
  /** The drawn call that its sender was handling. */
  readonly sender: DrawnCall | undefined;
  /** The drawn calls whose continuation made it, as `next()` or a callback does. The innermost is first. */
  readonly continues: readonly DrawnCall[];
  /** Set if its inside is a run of its own. */
  readonly separate?: 'recursion' | 'background' | undefined;
  /** Other code made it for a request, outside the functions of the request's receiver. */
  readonly isOfMiddleware?: boolean;
  /** It has called its continuation. */
  hasHandedOn?: true;
}

/** A call that fits no arrow of the run. */
export interface UndrawnCall {
  readonly resolved: ResolvedCall;
  /** The participant that was executing, and the drawn call that it was handling, if any. */
  readonly from: number | null;
  readonly sender: DrawnCall | undefined;
  /** It calls a function again that the run is inside of. */
  readonly isRecursion: boolean;
}

/** The start or the end of a drawn call. */
export interface Step {
  readonly call: DrawnCall;
  readonly isEnd: boolean;
  readonly position: number;
  /** The end is the call of its continuation, and not its return. */
  readonly isHandOn?: true;
}

/** Whether a call was made, at any depth, while `outer` was handled. */
export const isInside = ({ sender }: DrawnCall, outer: DrawnCall): boolean =>
  sender !== undefined && (sender === outer || isInside(sender, outer));

/** The calls of a run that may be this message. For no message, that is the first call. */
export const callsFor = ({ entry, first, calls }: Run, message: number | undefined): readonly DrawnCall[] =>
  message === undefined || message === entry.within
    ? [first]
    : calls.filter(({ messages }) => messages.includes(message));

/** The calls of a run to a function that it is already inside of. */
export const recursionsOf = ({ calls, undrawn }: Run): Pick<DrawnCall, 'resolved' | 'sender'>[] => [
  ...undrawn.filter(({ isRecursion }) => isRecursion),
  ...calls.filter(({ separate }) => separate === 'recursion'),
];
