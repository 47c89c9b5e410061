/** Lists the arrows that each call of a run fits. `update` finds the author's words for a call in this way. */
import type { Contract } from '../../../core/contract/index.ts';
import type { CallNode } from './call-tree.ts';
import type { CheckedRun } from './monitor/checked-run.ts';

/** A recorded call that fits some arrows. */
export interface FittingCall {
  readonly node: CallNode;
  readonly arrows: readonly number[];
  /** The arrow that consumed it, if its run follows the diagram. */
  readonly taken: number | undefined;
  /** It begins a run, so it need not be the drawn sender's. */
  readonly isFirst: boolean;
  /** For a call that begins a run although no arrow shows it: the lifeline whose code it entered. */
  readonly opens: number | null;
}

/** A function that may have taken the place of a stale name is another call, and so fits nothing. */
export function fittingCallsOf({ messages }: Contract, { run, taken, kind }: CheckedRun): FittingCall[] {
  const arrowOf = (message: number): number => messages[message]?.drawn ?? message;
  const certain = run.calls.filter((call) => !call.isOptional || taken.has(call));
  return certain.map((call) => {
    const message = kind === 'follows' ? taken.get(call) : undefined;
    return {
      node: call.node,
      arrows: call.matches.filter(({ fit }) => fit !== 'replacement').map(({ arrow }) => arrow.drawn.index),
      taken: message === undefined ? undefined : arrowOf(message),
      isFirst: call === run.first,
      opens: call === run.first && run.rule === 'no drawn entry' ? run.entry.lifeline : null,
    };
  });
}
