/** Nodes that serve several scenarios may log a message of one while a later one is played, or none. */
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { hasNote } from '../../../core/verdict/index.ts';
import type { LogText } from '../types.ts';
import { failsWhateverFollows, isFailure, quickCheck } from '../verdicts.ts';

/** Each node's earlier text, and then its later one. */
export const joinedLogs = (earlier: readonly LogText[], later: readonly LogText[]): readonly LogText[] =>
  later.map(({ source, text }, at) => ({ source, text: (earlier[at]?.text ?? '') + text }));

/** Whether the trace has a message too many: one that violates the diagram, or that belongs to no run. */
export function hasStray(contract: Contract, trace: Trace): boolean {
  const verdict = quickCheck(contract, { trace, stuck: null });
  return hasNote(verdict, 'unknown-value') || (isFailure(verdict) && failsWhateverFollows(contract, trace));
}

/** Whether nothing in the trace speaks against the diagram. */
export const isClean = (contract: Contract, trace: Trace): boolean =>
  !isFailure(quickCheck(contract, { trace, stuck: null })) && !hasStray(contract, trace);
