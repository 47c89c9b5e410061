/** Finds the failures that a diagram draws as a branch, as `alt PaymentError` does below a call. */
import { errorBranches, type DrawnFragment, type DrawnOperand } from '../../../../diagrams/contract/index.ts';
import { perContract } from '../../matching/per-contract.ts';
import { hasFailed, type CallNode } from '../call-tree.ts';
import type { CallDiagram } from '../diagram.ts';
import type { DrawnCall, Run, Step } from '../steps.ts';

/** What follows from the failures of a run that lead into an error branch. */
export interface DrawnFailures {
  /** Those failures, and the position of the first. */
  readonly handled: readonly CallNode[];
  readonly firstAt: number;
  /** The messages between a failed call and its branch, which the error passed by. */
  readonly passed: readonly number[];
  /** The calls that began another branch of the same `alt`, which then stands for the body of a `try`. */
  readonly abandoned: readonly DrawnCall[];
}

const CATCHES = /[a-z](?:Error|Exception)\b|\b(?:catch|except|throws?|thrown|raises?|raised)\b/u;

/** By arrow: the branches around it, and the innermost one that handles an error. */
const branchesOf = perContract((contract) => {
  const { around, branches } = errorBranches(contract);
  const isNamed = ({ text }: DrawnOperand): boolean => CATCHES.test(text) && !/\b(?:no|not|without)\s/iu.test(text);
  const handlerOf = (arrow: number): DrawnOperand | undefined =>
    branches.get(arrow)?.[0] ?? around.get(arrow)?.find(isNamed);
  const arrowsIn = (operands: readonly DrawnOperand[]): number[] =>
    [...around].flatMap(([arrow, outer]) => (outer.some((one) => operands.includes(one)) ? arrow : []));
  return { handlerOf, arrowsIn };
});

/** A failure is drawn if the next thing that the run does is in an error branch below the failed call. */
export function drawnFailuresIn(diagram: CallDiagram, run: Run): DrawnFailures | undefined {
  const { contract } = diagram;
  const { handlerOf, arrowsIn } = branchesOf(contract);
  const [handled, passed, abandoned]: [CallNode[], number[], DrawnCall[]] = [[], [], []];
  for (const [at, { call, isEnd }] of run.steps.entries()) {
    if (!isEnd || call.sender === undefined || !hasFailed(call.node)) continue;
    const next = run.steps.slice(at + 1).find((step) => arrowsOf(diagram, step).length > 0);
    const own = diagram.arrowOf(call.messages[0]);
    const handler = (next === undefined ? [] : arrowsOf(diagram, next))
      .flatMap((arrow) => (arrow > own ? (handlerOf(arrow) ?? []) : []))
      .find((operand) => !arrowsIn([operand]).includes(own));
    if (next === undefined || handler === undefined) continue;
    const holds = ({ operands }: DrawnFragment): boolean => operands.includes(handler);
    const others = arrowsIn(contract.fragments?.find(holds)?.operands.filter((one) => one !== handler) ?? []);
    const start = Math.min(...arrowsIn([handler]));
    const endsOnTheWay = ({ end }: CallNode): boolean =>
      end !== undefined && call.node.start.event.seq < end.event.seq && end.event.seq < next.position;
    const isInOtherBranch = ({ node, messages }: DrawnCall): boolean =>
      node.start.event.seq < next.position && messages.every((one) => others.includes(diagram.arrowOf(one)));
    handled.push(...run.failures.filter(endsOnTheWay));
    for (const { index, drawn } of contract.messages)
      if (own < drawn && drawn < start && !others.includes(drawn)) passed.push(index);
    if (isInOtherBranch(call)) abandoned.push(...run.calls.slice(1).filter(isInOtherBranch));
  }
  const firstAt = Math.min(...handled.map(({ end }) => end?.event.seq ?? Infinity));
  return handled.length === 0 ? undefined : { handled, firstAt, passed, abandoned };
}

/** The arrows that a step may be. */
const arrowsOf = (diagram: CallDiagram, { call, isEnd, sourced }: Step): number[] =>
  (isEnd
    ? call.messages
        .flatMap((message) => diagram.returns.get(message) ?? [])
        .flatMap(({ message, allows }) => (allows(sourced.event) ? message : []))
    : call.messages
  ).map((message) => diagram.arrowOf(message));
