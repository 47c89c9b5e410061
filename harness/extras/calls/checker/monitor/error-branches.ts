/** Finds the failures that a diagram draws as a branch, as `alt PaymentError` does below a call. */
import { EXCEPTION_NAME, hasNegation } from '../../../../core/base/words/index.ts';
import { errorBranches, type Contract, type DrawnOperand } from '../../../../core/contract/index.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { lockedName, partsOfCall } from '../../lock-entries/index.ts';
import { anyInside, endOf, hasFailed, startOf, type CallNode } from '../call-tree.ts';
import type { DrawnCall, Run, Step } from '../cut/run.ts';
import { layersOf } from '../diagram/layers.ts';
import { isErrorStatus, repliesOf } from '../diagram/replies.ts';
import type { Evidence } from '../evidence.ts';
import type { CheckedRun } from './checked-run.ts';
import { messagesOfSteps } from './events.ts';

/** What follows from a failure that leads into an error branch. */
export interface DrawnFailure {
  /** The calls that the error ended on its way. */
  readonly handled: readonly CallNode[];
  /** The messages between the failed call and the branch, which the error passed by. */
  readonly passed: readonly number[];
  /** The calls that began another branch of the same `alt`, which then stands for the body of a `try`. */
  readonly abandoned: readonly DrawnCall[];
}

/** A branch of an `alt`, `opt` or `break`. */
interface Branch {
  readonly operand: DrawnOperand;
  /** Its messages, and those of the other branches of its fragment. */
  readonly messages: readonly number[];
  readonly others: readonly number[];
  /** `error`: its label says so. `success`: the label of another branch does. */
  readonly label: 'error' | 'success' | 'unknown';
}

const CATCHES = new RegExp(String.raw`${EXCEPTION_NAME}|\b(?:catch|except|throws?|thrown|raises?|raised)\b`, 'u');

/** The branches of a diagram, each after those inside it. */
const branchesOf = perContract((contract): Branch[] => {
  const { around, branches } = errorBranches(contract);
  const labelled = new Set([...branches.values()].flat());
  const isError = (one: DrawnOperand): boolean =>
    labelled.has(one) || (CATCHES.test(one.text) && !hasNegation(one.text));
  const messagesIn = (operands: readonly DrawnOperand[]): number[] =>
    contract.messages
      .filter(({ drawn }) => around.get(drawn)?.some((one) => operands.includes(one)))
      .map(({ index }) => index);
  const all = (contract.fragments ?? []).flatMap(({ operands }) =>
    operands.map((operand): Branch => {
      const others = operands.filter((one) => one !== operand);
      const otherwise = others.some(isError) ? 'success' : 'unknown';
      return {
        operand,
        messages: messagesIn([operand]),
        others: messagesIn(others),
        label: isError(operand) ? 'error' : otherwise,
      };
    }),
  );
  return all.sort((one, other) => one.messages.length - other.messages.length);
});

const hasFailureInside = anyInside(hasFailed);

/** Takes note of the branches that a run took although nothing had failed. */
export function observeBranches(
  contract: Contract,
  { run, kind, instance, prefix }: CheckedRun,
  evidence: Evidence,
): void {
  if (hasFailureInside(run.first.node)) return;
  const { taken = {} } = (kind === 'follows' ? instance : prefix) ?? {};
  const own = new Set(contract.messages.filter(({ drawn }) => drawn in taken).map(({ index }) => index));
  for (const { operand, messages } of branchesOf(contract))
    if (messages.some((one) => own.has(one))) evidence.add('succeeds', operand.line, operand.column);
}

/**
 * The branch around `message` that handles a failure of `failed`. A label may say so in English. In any language, so does a
 * branch that the tests take only after a failure.
 */
function handlerOf(contract: Contract, failed: number, message: number, evidence: Evidence): Branch | undefined {
  const below = branchesOf(contract).filter(
    ({ messages }) => message > failed && messages.includes(message) && !messages.includes(failed),
  );
  const isOnlyForErrors = ({ label, operand }: Branch): boolean =>
    label === 'unknown' && !evidence.has('succeeds', operand.line, operand.column);
  return below.find(({ label }) => label === 'error') ?? below.findLast(isOnlyForErrors);
}

/** The replies of the run's failed calls that are drawn in a branch which handles that failure. */
export function errorRepliesIn(contract: Contract, { calls }: Run, evidence: Evidence): number[] {
  const failed = calls.filter(({ node }) => hasFailed(node)).flatMap(({ messages }) => messages);
  return [...new Set(failed)].flatMap((call) =>
    repliesOf(contract, call)
      .map(({ message }) => message.index)
      .filter((reply) => handlerOf(contract, call, reply, evidence) !== undefined),
  );
}

/** A failure is drawn if the next thing that the run does is in an error branch below the failed call. */
export function drawnFailuresIn(contract: Contract, run: Run, evidence: Evidence): DrawnFailure[] {
  const messagesOf = messagesOfSteps(contract, []);
  const possible = (step: Step): readonly number[] =>
    step.isEnd ? step.call.messages.flatMap((call) => messagesOf(step, call)) : step.call.messages;
  return run.steps.flatMap(({ call, isEnd }, at) => {
    if (!isEnd || call === run.first || !hasFailed(call.node)) return [];
    const [failed = 0] = call.messages;
    const next = run.steps.slice(at + 1).find((step) => possible(step).length > 0);
    const [handler] = (next ? possible(next) : []).flatMap((one) => handlerOf(contract, failed, one, evidence) ?? []);
    if (next === undefined || handler === undefined) return [];
    const isInOtherBranch = ({ node, messages }: DrawnCall): boolean =>
      startOf(node) < next.position && messages.every((one) => handler.others.includes(one));
    const start = Math.min(...handler.messages);
    const between = [...layersOf(contract).values()]
      .map(({ message }) => message.index)
      .filter((one) => failed < one && one < start);
    return {
      handled: run.failures.filter((node) => startOf(call.node) < endOf(node) && endOf(node) < next.position),
      passed: between.filter((one) => !handler.others.includes(one)),
      abandoned: isInOtherBranch(call) ? run.calls.slice(1).filter(isInOtherBranch) : [],
    };
  });
}

/** A branch that itself answers with an error status has not swallowed the error. */
const reportsError = (contract: Contract, { operand }: Branch): boolean =>
  [...layersOf(contract).values()].some(
    (layer) => layer.kind === 'reply' && operand.arrows.includes(layer.drawn.index) && isErrorStatus(layer),
  );

/** Lists the failures of `run` whose branch has no error in its label. `opt a gift` after a swallowed error looks the same. */
export function withGuessedHandlers(contract: Contract, run: Run, checked: CheckedRun, evidence: Evidence): CheckedRun {
  const taken = { ...checked.prefix?.taken, ...checked.instance?.taken };
  const made = contract.messages.filter(({ drawn }) => drawn in taken);
  const failed = run.calls.filter((call) => call !== run.first && hasFailed(call.node));
  const layers = failed.flatMap(({ messages }) => layersOf(contract).get(messages[0]) ?? []);
  const guessedHandlers = [...new Set(layers)].flatMap(({ message, drawn }) => {
    const [handler] = made.flatMap(({ index }) => handlerOf(contract, message.index, index, evidence) ?? []);
    const [, , call = drawn.text] = partsOfCall(lockedName(drawn));
    return handler?.label === 'unknown' && !reportsError(contract, handler)
      ? { call, branch: handler.operand.text }
      : [];
  });
  return { ...checked, guessedHandlers };
}
