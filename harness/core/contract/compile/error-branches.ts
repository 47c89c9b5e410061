/** Finds the parts of a diagram that handle a failed call: error branches, and loops that try again. */
import { describesError, describesRefusal } from '../../base/words/index.ts';
import { enclosingOperands } from '../drawn-operands.ts';
import {
  endsAtSuccess,
  isErrorRule,
  isRetryLabel,
  isServerError,
  readBranchStatus,
  rulesIn,
} from '../patterns/branch-labels.ts';
import type { Contract, DrawnFragment, DrawnOperand } from '../types.ts';
import { messagesIn, nodesOf } from '../walk-term.ts';

/** What the fragments around each arrow say about errors. */
export interface ErrorBranches {
  /** By arrow: the branches around it, the innermost first. */
  readonly around: ReadonlyMap<number, readonly DrawnOperand[]>;
  /** By arrow: the enclosing branches that handle an error. */
  readonly branches: ReadonlyMap<number, readonly DrawnOperand[]>;
  /** The error branches for a declined request, such as `403` or `not found`, rather than a failed service. */
  readonly refusals: ReadonlySet<DrawnOperand>;
  /** The arrows in loops that retry or poll. */
  readonly retried: ReadonlySet<number>;
}

const CHOICES: ReadonlySet<string> = new Set(['alt', 'opt', 'break']);

/**
 * Finds the error branches and retry loops by their labels. A branch whose guard tests a reply counts too, because the
 * binding then says which replies lead to it.
 */
export function errorBranches({ fragments = [], guards = [] }: Contract): ErrorBranches {
  const tested = new Set(
    guards.flatMap(({ fragment, operand, reply, when, unless }) =>
      reply !== undefined && (when !== 'true' || unless !== undefined)
        ? (fragments[fragment]?.operands[operand] ?? [])
        : [],
    ),
  );
  const branches = new Map<number, DrawnOperand[]>();
  const conditional = new Map<number, readonly DrawnOperand[]>();
  const retried = new Set<number>();
  const enclosing = enclosingOperands(fragments);
  for (const { arrows } of fragments.flatMap(({ operands }) => operands)) {
    const around = enclosing(arrows[0] ?? -1);
    const errors = around.flatMap(({ fragment, operand }) =>
      tested.has(operand) || isErrorBranch(fragment, operand) ? operand : [],
    );
    const isRetried = around.some(({ fragment, operand }) => fragment.kind === 'loop' && isRetryLabel(operand.text));
    const choices = around.flatMap(({ fragment, operand }) => (CHOICES.has(fragment.kind) ? operand : []));
    for (const arrow of arrows) {
      conditional.set(arrow, choices);
      if (errors.length > 0) branches.set(arrow, errors);
      if (isRetried) retried.add(arrow);
    }
  }
  const refusals = new Set([...branches.values()].flat().filter((one) => !tested.has(one) && isRefusalLabel(one.text)));
  return { around: conditional, branches, refusals, retried };
}

function isRefusalLabel(text: string): boolean {
  const rules = rulesIn(readBranchStatus(text)?.rule);
  if (rules.length === 0) return describesRefusal(text);
  return (
    rules.every((rule) => rule.kind === 'class' || (rule.kind === 'exact' && rule.status >= 100)) &&
    !rules.some(isServerError)
  );
}

/** Whether the operand's label names an error, or it is a bare `else` after branches that name successful statuses. */
function isErrorBranch({ kind, operands }: DrawnFragment, operand: DrawnOperand): boolean {
  if (!CHOICES.has(kind) && (kind !== 'critical' || operand === operands[0])) return false;
  const rules = rulesIn(readBranchStatus(operand.text)?.rule);
  if (rules.length > 0) return rules.some(isErrorRule);
  if (!/^\W*(?:else|otherwise)?\W*$/iu.test(operand.text)) return describesError(operand.text);
  return operands.some(({ text }) => rulesIn(readBranchStatus(text)?.rule).some((rule) => !isErrorRule(rule)));
}

/** The retry loop directly around a call. */
export interface RetryLoop {
  /** Its messages. */
  readonly body: ReadonlySet<number>;
  /**
   * False if a call may have a reason to follow a success: it may begin the next iteration of an outer loop, or a
   * `break` such as `lock acquired` may need more than a success.
   */
  readonly isCertain: boolean;
}

/** The calls that a loop repeats until they succeed. */
export function retriedCalls({ term, messages, fragments }: Contract): ReadonlyMap<number, RetryLoop> {
  const loops = nodesOf(term).flatMap((node) =>
    node.kind === 'loop' ? [{ node, body: new Set(messagesIn(node)) }] : [],
  );
  const labelOf = ({ fragment }: { readonly fragment: number | null }): string =>
    fragments?.[fragment ?? -1]?.operands[0]?.text ?? '';
  const found = new Map<number, RetryLoop>();
  for (const { node, body } of loops) {
    if (!endsAtSuccess(labelOf(node)) || (node.each ?? node.parallel) !== undefined) continue;
    const hasProseBreak = nodesOf(node).some((one) => one.kind === 'break' && !namesOutcome(labelOf(one)));
    const requests = [...body]
      .flatMap((index) => messages[index] ?? [])
      .filter(({ kind, from, to, oneWay }) => kind !== 'reply' && from !== to && oneWay !== true);
    for (const { index } of requests.filter(({ from, idempotent }) => from === requests[0]?.from && !idempotent)) {
      const around = loops.filter((one) => one.body.has(index));
      if (around.at(-1)?.node === node) found.set(index, { body, isCertain: around.length === 1 && !hasProseBreak });
    }
  }
  return found;
}

const namesOutcome = (label: string): boolean => readBranchStatus(label)?.isSufficient ?? describesError(label);

/** A call in a loop whose reply is drawn after that loop. */
export interface LoopedCall {
  readonly call: number;
  /** The messages of the outermost loop that holds the call but not the reply. */
  readonly body: ReadonlySet<number>;
  /** An outer loop contains both the call and the reply, so a further call may begin that loop's next iteration. */
  readonly isRepeated: boolean;
}

/**
 * Maps each reply that is drawn after the loop of its call to that call. Such a reply stands for the reply in the last
 * iteration. Entry copies (see `ContractMessage.entry`) are included.
 */
export function repliesAfterLoops({ term, messages }: Contract): ReadonlyMap<number, LoopedCall> {
  const loops = nodesOf(term).flatMap((node) =>
    node.kind === 'loop' ? { body: new Set(messagesIn(node)), isFanOut: node.fanOut !== undefined } : [],
  );
  const found = new Map<number, LoopedCall>();
  for (const { index, replyOf: call, entry } of messages) {
    if (call === undefined) continue;
    // A reply in a later fan-out is that of each member.
    const isOfMember = loops.some(({ body, isFanOut }) => isFanOut && body.has(index));
    const around = loops.flatMap(({ body, isFanOut }) => (body.has(call) && !(isFanOut && isOfMember) ? body : []));
    const body = around.find((one) => !one.has(entry?.of ?? index));
    if (body !== undefined) found.set(index, { call, body, isRepeated: around[0] !== body });
  }
  return found;
}
