/**
 * Ties fragments to the reply above them, by the statuses in their labels or by guards that test that reply. The reply gets
 * an entry copy for each way through these fragments, and the checker follows the way of the copy that an event matches.
 */
import { namesRead } from '../expressions/expression-names.ts';
import type { Findings } from '../findings.ts';
import { isErrorRule, mentionsError, overlaps, readBranchStatus, rulesIn } from '../patterns/branch-labels.ts';
import { quoted } from '../patterns/names.ts';
import type { ContractMessage, Guard, Node } from '../types.ts';
import { flatItems, mapChildren, messagesIn, nodesOf } from '../walk-term.ts';
import { branchCondition, isProse, mayHaveStatus, type Drawn } from './branch-replies.ts';

type Choice = Extract<Node, { kind: 'alt' | 'opt' | 'break' }>;
type Compiled = Drawn & { readonly term: Node; readonly guards: readonly Guard[] };

/** A reply gets at most this many copies. Further fragments are not tied to it. */
const WAYS_MAX = 64;

/** The guards that each reply must satisfy on each way through the fragments that it decides. */
export interface Decisions {
  readonly term: Node;
  readonly guards: readonly Guard[];
  readonly ways: ReadonlyMap<number, readonly (readonly number[])[]>;
}

/** Finds the fragments that a reply decides. Their guards move from the term to the ways of that reply. */
export function findDecisions(contract: Compiled, findings: Findings): Decisions {
  const guards = [...contract.guards];
  const ways = new Map<number, readonly (readonly number[])[]>();
  const isBreak = (guard: number): boolean => {
    const { fragment = -1, operand } = guards[guard] ?? {};
    return operand === 0 && contract.fragments?.[fragment]?.kind === 'break';
  };
  const decided = new Set<Node>();
  const visited = new Set<Node>();
  for (const node of nodesOf(contract.term)) {
    if (node.kind !== 'seq' || node.late !== undefined || visited.has(node)) continue;
    const items = flatItems(node, visited);
    items.forEach((choice, at) => {
      if (choice.kind !== 'alt' && choice.kind !== 'opt' && choice.kind !== 'break') return;
      const cases = casesOf(contract, choice, () => messagesAbove(contract, items.slice(0, at), decided));
      const reply = cases[0]?.reply;
      const known = ways.get(reply ?? -1) ?? [[]];
      if (reply === undefined || known.length * cases.length > WAYS_MAX) return;
      const indexes = cases.map((guard) => {
        const bound = guards.findIndex(
          ({ fragment, operand, when }) =>
            fragment === guard.fragment && operand === guard.operand && when === guard.when,
        );
        const index = bound < 0 ? guards.length : bound;
        guards[index] = guard;
        return index;
      });
      ways.set(
        reply,
        known.flatMap((way) => (way.some(isBreak) ? [way] : indexes.map((guard) => [...way, guard]))),
      );
      decided.add(choice);
    });
  }
  for (const { text, reply } of guards)
    if (reply === UNRESOLVED)
      findings.atKey(['guards'], {
        code: 'BND160',
        message: `the guard of ${quoted(text)} tests a reply, but none is drawn above its alt, opt or break`,
        hint: 'draw the reply directly above the fragment, or write the condition without `reply` to test the first event of the branch',
      });
  const unguarded = (node: Node): Node =>
    node.kind === 'guarded' && guards[node.guard]?.reply !== undefined
      ? unguarded(node.body)
      : mapChildren(node, unguarded);
  return { term: ways.size === 0 ? contract.term : unguarded(contract.term), guards, ways };
}

/** The `reply` of a guard from the binding, until that reply is found. */
export const UNRESOLVED = -1;

/** The entry copies of the deciding replies, numbered after `messages`. */
export function withDecidingCopies(
  messages: readonly ContractMessage[],
  { ways }: Decisions,
): readonly ContractMessage[] {
  const all = [...messages];
  for (const [of, itsWays] of ways)
    for (const guards of itsWays) {
      const message = messages[of];
      if (message !== undefined)
        all.push({ ...message, index: all.length, entry: { of, outermost: 'guard', guards, criticals: [] } });
    }
  return all;
}

/** The calls and replies above a fragment, the nearest first, up to a fragment that no reply decides. */
function messagesAbove({ messages }: Compiled, items: readonly Node[], decided: ReadonlySet<Node>): ContractMessage[] {
  const start = items.findLastIndex((item) => item.kind !== 'message' && !decided.has(item));
  return items
    .slice(start + 1)
    .flatMap((item) => (item.kind === 'message' ? (messages[item.message] ?? []) : []))
    .filter(({ from, to, oneWay }) => from !== to && oneWay !== true)
    .reverse();
}

/** A guard for each operand, and one for skipping the fragment. Empty if no reply decides it. */
function casesOf(contract: Compiled, choice: Choice, above: () => readonly ContractMessage[]): Guard[] {
  const bodies = choice.kind === 'alt' ? choice.operands : [choice.body];
  const labels = contract.fragments?.[choice.fragment]?.operands ?? [];
  const bound = contract.guards.filter(({ fragment }) => fragment === choice.fragment);
  const maySkip = choice.kind !== 'alt' || choice.optional;
  const cases = [...bodies, ...(maySkip ? [undefined] : [])].map((body, operand) => ({
    guard: { text: labels[operand]?.text ?? '', when: 'true', fragment: choice.fragment, operand },
    messages: body === undefined ? [] : messagesIn(body).flatMap((index) => contract.messages[index] ?? []),
  }));
  return bound.length > 0 ? byGuards(contract, cases, bound, above()) : byLabels(cases, above);
}

interface Case {
  readonly guard: Guard;
  readonly messages: readonly ContractMessage[];
}

/** Only a reply has a status. So if a branch that reads it begins with something else, the guards mean the reply above. */
function byGuards(
  contract: Compiled,
  cases: readonly Case[],
  bound: readonly Guard[],
  above: readonly ContractMessage[],
): Guard[] {
  const reply = above.find(({ kind }) => kind === 'reply')?.index;
  const readsStatus = ({ when }: Guard): boolean => namesRead(when).some(({ name }) => name === 'status');
  const beginsWithRequest = ({ operand }: Guard): boolean => {
    const first = cases[operand]?.messages[0];
    return first === undefined || (contract.drawn[first.drawn]?.style !== 'dashed' && !isReplyLike(first));
  };
  const isImplied = bound.some((guard) => readsStatus(guard) && beginsWithRequest(guard));
  const tests = bound.filter((guard) => guard.reply !== undefined || (isImplied && readsStatus(guard)));
  if (reply === undefined || tests.length === 0) return [];
  return cases.map(({ guard }): Guard => {
    const own = tests.find(({ operand }) => operand === guard.operand);
    if (own !== undefined) return { ...own, reply };
    // A branch may have a guard on its first event as well.
    return { ...guard, reply, unless: tests.map(({ when }) => when) };
  });
}

function byLabels(cases: readonly Case[], above: () => readonly ContractMessage[]): Guard[] {
  const statuses = cases.map(({ guard }) => readBranchStatus(guard.text));
  if (statuses.every((status) => status === undefined)) return [];
  const names = ({ match: { status } }: ContractMessage): boolean =>
    status?.kind === 'anyOf' && statuses.some((one) => one !== undefined && overlaps(status, one.rule));
  const candidates = above();
  const subject = candidates.find(names) ?? candidates[0];
  if (subject === undefined || !(names(subject) || isUndecided(subject, cases))) return [];
  // In `alt 404`, the status may also be the one that the branch itself replies with. Then only errors are followed.
  const isCertain = statuses.map(
    (status, at) =>
      status !== undefined &&
      (names(subject) ||
        (subject.kind === 'reply' &&
          cases[at]?.messages.every((one) => !isReplyLike(one) || !mayHaveStatus(one, status.rule)) === true)),
  );
  const guards = cases.map(({ guard }, at): Guard => {
    const own = statuses[at];
    const claimed = statuses.flatMap((other, index) =>
      index === at || other?.isSufficient !== true
        ? []
        : rulesIn(other.rule).filter(
            (rule) => rule.kind !== 'success' && (isCertain[index] === true || isErrorRule(rule)),
          ),
    );
    const status = branchCondition(
      rulesIn(own?.rule),
      claimed.filter(({ kind }) => kind !== 'error'),
      {
        only: isCertain[at] === true && own?.isNecessary === true ? own.rule : undefined,
        isSuccess:
          claimed.some(({ kind }) => kind === 'error') &&
          !rulesIn(own?.rule).some(isErrorRule) &&
          !mentionsError(guard.text),
      },
    );
    return { ...guard, reply: subject.index, ...(status !== undefined && { status }) };
  });
  return guards.some(({ status }) => status !== undefined) ? guards : [];
}

const isReplyLike = ({ kind, match }: ContractMessage): boolean => kind === 'reply' || match.orReply !== undefined;

/** A prose reply, or a call without a reply arrow, whose span has the status too. Its caller must begin each branch. */
function isUndecided(subject: ContractMessage, cases: readonly Case[]): boolean {
  if (subject.kind === 'call' || (subject.kind === 'reply' && !isProse(subject))) return false;
  const caller = subject.kind === 'reply' ? subject.to : subject.from;
  return cases.every(({ messages: [first] }) => first === undefined || first.from === caller);
}
