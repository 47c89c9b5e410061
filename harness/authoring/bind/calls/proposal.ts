/** Searches for the operations that the arrows of a diagram most likely mean. */
import { Resolution, drawnInside, type CallArrow } from '../../../extras/calls/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { CallsFacts, Trace } from '../../../core/trace/index.ts';
import { bestPaths, decisionsOf } from '../search/beam.ts';
import { isSure, type Draft } from './draft.ts';
import { CallMoves, type Choice } from './moves.ts';
import { Operations } from './operations.ts';
import { proposeOwnStart } from './own-start.ts';

export type Recording = Trace & { readonly calls: CallsFacts };

/** The best mapping of a diagram, with the two sides that it relates. */
export interface Proposal {
  readonly calls: Resolution;
  readonly operations: Operations;
  readonly draft: Draft;
}

/** A rival that loses less than this is named in the binding. */
const CLOSE_MARGIN = 1;
const BEAM_WIDTH = 60;

const operationsOf = new WeakMap<Trace['events'], Operations>();

/** The operations of a recording, which all its diagrams share. */
export function operationsIn(trace: Recording): Operations {
  const operations = operationsOf.get(trace.events) ?? new Operations(trace, trace.calls);
  operationsOf.set(trace.events, operations);
  return operations;
}

/** The arrows that `contract` binds keep their meaning, and so help to place the others. */
export function proposalFor(diagram: Diagram, contract: Contract, trace: Recording): Proposal {
  const operations = operationsIn(trace);
  const calls = new Resolution(contract, trace.calls);
  // The first sender may be a client, whose arrows are separate entries, or code that makes these calls itself.
  const asClient = propose(calls, operations);
  const asCode = proposeOwnStart(diagram, calls, (one) => propose(one, operations));
  const sureCount = (draft: Draft): number => [...draft.values()].filter(isSure).length;
  return { calls, operations, draft: sureCount(asCode) > sureCount(asClient) ? asCode : asClient };
}

/** The mapping with the most evidence. */
function propose(calls: Resolution, operations: Operations): Draft {
  const moves = new CallMoves(calls, operations);
  const [best] = bestPaths(moves, BEAM_WIDTH);
  const isRival = (other: Choice, chosen: Choice): boolean =>
    other !== undefined && chosen !== undefined && other.operation.pattern !== chosen.operation.pattern;
  const decisions = best === undefined ? [] : decisionsOf(moves, best, isRival);
  return new Map(
    moves.arrows.flatMap((arrow, step) => {
      const { choice, rival } = decisions[step] ?? {};
      // An outer call is recognized by the calls inside it.
      const inside = drawnInside(calls.contract, arrow.message.drawn);
      const isMapped = (one: CallArrow, at: number): boolean =>
        inside.includes(one.message.drawn) && decisions[at]?.choice !== undefined;
      if (choice === undefined || (choice.isEntry && !choice.isNamed && !moves.arrows.some(isMapped))) return [];
      const close = rival !== undefined && rival.margin < CLOSE_MARGIN ? rival.choice : undefined;
      return [[arrow, { ...choice, rival: close }] as const];
    }),
  );
}
