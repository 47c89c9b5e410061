/** Finds the statuses that belong to branches with prose labels, such as `cleared` and `not cleared` below `200 or 403`. */
import { describesError, describesRefusal, mentionsError } from '../../base/words/index.ts';
import { isErrorRule, isServerError, rulesIn, type BranchStatus } from '../patterns/branch-labels.ts';
import { readStatusRule } from '../patterns/status-rule.ts';
import type { ContractMessage, SingleStatusRule } from '../types.ts';
import { isProse, NOT_FOUND, NOT_FOUND_RULES, SETBACK, type Drawn } from './branch-replies.ts';

/** An operand of a fragment, or the case in which the fragment is skipped. */
export interface Branch {
  readonly text: string;
  readonly messages: readonly ContractMessage[];
}

/** The fragment that follows a reply in the diagram. */
export interface Below {
  readonly branches: readonly Branch[];
  /** It is an `alt` with two branches, of which one must be taken. */
  readonly isEitherOr: boolean;
  /** The messages of the fragments that follow directly, which the reply may decide too. */
  readonly later: readonly ContractMessage[];
}

/**
 * Whether the reply's drawn label lists several statuses, as in `200 or 403`. A list in the binding does not count,
 * since it does not imply that the statuses lead to different branches.
 */
export const listsStatuses = ({ drawn }: Drawn, { drawn: arrow, match }: ContractMessage): boolean =>
  match.status?.kind === 'anyOf' && readStatusRule(drawn[arrow]?.text ?? '')?.kind === 'anyOf';

/** For each branch, the error statuses of the reply that lead to it. */
export function impliedStatuses(contract: Drawn, reply: ContractMessage, below: Below): (BranchStatus | undefined)[] {
  if (listsStatuses(contract, reply)) return byListedErrors(reply, below);
  return isProse(reply) && below.isEitherOr ? byErrorWords(below.branches) : [];
}

/**
 * Assigns error statuses to the branch whose label describes an error. A successful status may lead there too, since
 * the response body may report an error.
 */
function byErrorWords(branches: readonly Branch[]): (BranchStatus | undefined)[] {
  if (!branches.some(({ text }) => !mentionsError(text) && !SETBACK.test(text.replace(/^(?:else|otherwise)$/iu, ''))))
    return [];
  return branches.map(({ text }) => {
    const rules: SingleStatusRule[] = [{ kind: 'error' }, ...(NOT_FOUND.test(text) ? NOT_FOUND_RULES : [])];
    return describesError(text)
      ? { rule: { kind: 'anyOf', rules }, isNecessary: false, isSufficient: true }
      : undefined;
  });
}

/**
 * Assigns each error that the reply lists to the only branch that replies with that error. Failing that, if there are
 * two branches, it goes to the branch whose label describes it.
 */
function byListedErrors(reply: ContractMessage, { branches, isEitherOr, later }: Below): (BranchStatus | undefined)[] {
  const statusesIn = (messages: readonly ContractMessage[]): SingleStatusRule[] =>
    messages.flatMap(({ kind, from, match }) => (kind === 'reply' && from === reply.to ? rulesIn(match.status) : []));
  const errorsOf = ({ messages }: Branch): readonly SingleStatusRule[] =>
    statusesIn(messages).every(isErrorRule) ? statusesIn(messages) : [];
  const listed = rulesIn(reply.match.status);
  const errors = listed.filter(isErrorRule);
  const owners = errors.map((error) => {
    const isSame = (rule: SingleStatusRule): boolean => JSON.stringify(rule) === JSON.stringify(error);
    if (statusesIn(later).some(isSame)) return undefined;
    const repeating = branches.filter((branch) => errorsOf(branch).some(isSame));
    const [owner, other] =
      repeating.length > 0 || !isEitherOr
        ? repeating
        : branches.filter((branch) => standsFor(error, branch.text, errorsOf(branch)));
    return other === undefined ? owner : undefined;
  });
  const hasSuccessBranch = errors.length < listed.length && branches.some((one) => !owners.includes(one));
  return branches.map((branch) => {
    const rules = errors.filter((_, at) => owners[at] === branch);
    if (rules.length === 0) return undefined;
    const isNecessary = hasSuccessBranch && !/\bor\b|[|/]/iu.test(branch.text);
    const also = errors.filter((_, at) => owners[at] === undefined);
    return { rule: { kind: 'anyOf', rules }, isNecessary, isSufficient: true, also };
  });
}

/**
 * Whether a branch handles this error. A 404 needs a label such as `not found`: after `200 or 404`, the branch `name
 * taken` replies with an error but handles the 200.
 */
function standsFor(error: SingleStatusRule, text: string, replies: readonly SingleStatusRule[]): boolean {
  if (error.kind === 'exact' && [404, 5].includes(error.status)) return NOT_FOUND.test(text) && describesError(text);
  if (isServerError(error)) return replies.some(isServerError) || (describesError(text) && !describesRefusal(text));
  return describesError(text) || replies.length > 0;
}
