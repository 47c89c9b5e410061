/** Keeps a prose reply from matching a status that belongs to another branch. */
import { describesError, mentionsError } from '../../base/words/index.ts';
import { append } from '../../base/collections/index.ts';
import { enclosingOperands, type PlacedOperand } from '../drawn-operands.ts';
import { covers, isErrorRule, overlaps, readBranchStatus, rulesIn } from '../patterns/branch-labels.ts';
import type {
  BranchCondition,
  Contract,
  ContractMessage,
  DrawnOperand,
  SingleStatusRule,
  StatusRule,
} from '../types.ts';

export type Drawn = Pick<Contract, 'messages' | 'drawn' | 'fragments'>;

/** A reply, with the statuses named by its label or by the label of its branch. */
interface Reply {
  readonly message: ContractMessage;
  /** The innermost enclosing operand that a run may skip, or undefined at the top level. */
  readonly operand: DrawnOperand | undefined;
  readonly text: string;
  /** The statuses that the reply's label names, or else those that the label of its branch names. */
  readonly named: readonly SingleStatusRule[];
  /**
   * Those of the `named` statuses that belong to this reply, so that the replies in other branches must not accept
   * them.
   */
  readonly claimed: readonly SingleStatusRule[];
  readonly only: StatusRule | undefined;
}

/** At most this many replies to one call are compared with each other. */
const SIBLINGS_MAX = 50;
const SUCCESS_WORD = /\b(?:accepted|approved|authori[sz]ed|succe\w+|ok|valid|created|granted|confirmed|paid|found)\b/iu;
/** Words that suggest something other than success, without naming an error. */
export const SETBACK =
  /\b(?:no|not|non|out|or|else|otherwise|expired|locked|blocked|insufficient|limit\w*|throttl\w*|too|busy|unknown|duplicate|already|exists?|retry|wrong|miss|empty|pending|challenge|required?|down|unreachable)\b|[/|]/iu;
const ANY_OUTCOME = /^\W*(?:(?:the|an?|http|returns?)\s+)*(?:response|reply|result|answer|status|outcome)?\W*$/iu;
/** Words for a lookup that found nothing. */
export const NOT_FOUND = /\b(?:not ?found|no such|missing)\b/iu;

/** Adds a `branch` condition to each prose reply (see `isProse`) whose call has another reply in a different branch. */
export function withBranchConditions(contract: Drawn): readonly ContractMessage[] {
  const { messages, fragments } = contract;
  if (fragments === undefined) return messages;
  const operands = enclosingOperands(fragments);
  const byCall = new Map<string, Reply[]>();
  for (const message of messages) {
    const call = messages[message.replyOf ?? -1];
    if (call === undefined) continue;
    // Group replies by what their calls match. Equal calls in different branches, or in a poll loop and after it,
    // cannot be distinguished in a trace, so their replies are alternatives.
    const { inside, ...match } = call.match;
    const key = JSON.stringify([call.from, call.to, match, inside.kind]);
    if ((byCall.get(key)?.length ?? 0) < SIBLINGS_MAX)
      append(byCall, key, replyOf(contract, message, operands(message.drawn)));
  }
  const conditions = new Map(
    [...byCall.values()].flatMap((replies) =>
      replies.filter(({ message }) => isProse(message)).map((reply) => [reply.message, conditionOf(reply, replies)]),
    ),
  );
  return messages.map((message) => {
    const branch = conditions.get(message);
    return branch === undefined ? message : { ...message, match: { ...message.match, branch } };
  });
}

/**
 * Whether this is a prose reply, such as `order details`: neither its label nor the binding restricts its status or
 * content.
 */
export const isProse = ({ match }: ContractMessage): boolean =>
  (match.status ?? match.httpStatus ?? match.when ?? match.label ?? match.words ?? match.template) === undefined;

const CONDITIONAL: ReadonlySet<string> = new Set(['alt', 'opt', 'break', 'loop', 'critical']);

function replyOf({ messages, drawn }: Drawn, message: ContractMessage, enclosing: readonly PlacedOperand[]): Reply {
  const around = enclosing.find(({ fragment }) => CONDITIONAL.has(fragment.kind));
  const { status, httpStatus } = message.match;
  const own = rulesIn(httpStatus === undefined ? status : { kind: 'exact', status: httpStatus });
  const operand = around?.operand;
  // A branch label applies only to a reply that begins the branch.
  const label = around?.fragment.kind !== 'loop' && operand?.arrows[0] === message.drawn ? operand.text : '';
  const text = `${drawn[message.drawn]?.text ?? ''}\n${label}`;
  const read = own.length === 0 ? readBranchStatus(label) : undefined;
  if (read === undefined) return { message, operand, text, named: own, claimed: own, only: undefined };
  const isAlone = !messages.some(
    (other) =>
      other.kind === 'reply' &&
      other !== message &&
      // The status in the branch's label may instead refer to a later reply in the branch, or to a reply that the
      // sender received earlier.
      (operand?.arrows.includes(other.drawn) === true || (other.drawn < message.drawn && other.to === message.from)) &&
      mayHaveStatus(other, read.rule),
  );
  const named = rulesIn(read.rule);
  const claimed = read.isSufficient ? named.filter((rule) => isAlone || isErrorRule(rule)) : [];
  return { message, operand, text, named, claimed, only: isAlone && read.isNecessary ? read.rule : undefined };
}

/** Whether the reply's arrow allows a status of this rule. */
export const mayHaveStatus = ({ match: { status } }: ContractMessage, rule: StatusRule): boolean =>
  status === undefined || overlaps(status, rule);

function conditionOf(reply: Reply, replies: readonly Reply[]): BranchCondition | undefined {
  const siblings = replies.filter(
    ({ operand, message }) =>
      operand !== reply.operand && (operand !== undefined || message.replyOf === reply.message.replyOf),
  );
  const isError = mentionsError(reply.text);
  const codes = siblings.flatMap(({ claimed, message }) =>
    claimed.filter((rule) => {
      if (rule.kind === 'success' || rule.kind === 'error') return false;
      if (message.replyOf !== reply.message.replyOf) return isErrorRule(rule) && !isError;
      if (isErrorRule(rule)) return rule.kind === 'exact' || !isError;
      // Another branch's 200 is excluded only if this reply describes an error: `empty list` may have status 200 too,
      // but `declined` may not.
      return describesError(reply.text) || (rule.kind === 'exact' && rule.status !== 200);
    }),
  );
  const failures = siblings.filter(({ named, text }) =>
    named.length === 0 ? describesError(text) : named.every(({ kind }) => kind === 'error'),
  );
  const isSuccess = failures.length > 0 && standsForSuccess(reply, siblings);
  const isFound = isSuccess && failures.some(({ text }) => NOT_FOUND.test(text));
  return branchCondition(reply.named, [...codes, ...(isFound ? NOT_FOUND_RULES : [])], { only: reply.only, isSuccess });
}

/** `NOT_FOUND`, which HTTP 404 satisfies too. */
export const NOT_FOUND_RULES: readonly SingleStatusRule[] = [{ kind: 'exact', status: 5 }];

/** Whether a prose reply means success: its words say so, or every other reply to its call is an error. */
function standsForSuccess({ text, named }: Reply, siblings: readonly Reply[]): boolean {
  if (named.length > 0) return !named.some(isErrorRule);
  if (mentionsError(text) || SETBACK.test(text)) return false;
  if (SUCCESS_WORD.test(text)) return true;
  const isError = (other: Reply): boolean =>
    other.named.length === 0 ? describesError(other.text) : other.named.every(isErrorRule);
  return !ANY_OUTCOME.test(text.split('\n')[0] ?? '') && siblings.every(isError);
}

/**
 * Builds a condition that excludes the statuses of `others`, except any that would also exclude one of `own`, as `4xx`
 * would exclude `404`. Undefined if the condition would restrict nothing.
 */
export function branchCondition(
  own: readonly SingleStatusRule[],
  others: readonly SingleStatusRule[],
  { only, isSuccess }: { readonly only: StatusRule | undefined; readonly isSuccess: boolean },
): BranchCondition | undefined {
  const distinct = [...new Map(others.map((rule) => [JSON.stringify(rule), rule])).values()];
  const rules = distinct.filter((rule) => !own.some((one) => covers(rule, one)));
  if (only === undefined && rules.length === 0 && !isSuccess) return undefined;
  return {
    ...(only !== undefined && { only }),
    ...(rules.length > 0 && { except: { kind: 'anyOf', rules } }),
    ...(isSuccess && { isSuccess }),
  };
}
