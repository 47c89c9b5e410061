/**
 * Makes a reply decide the fragment below it, as when a 404 must lead to the branch `not found`. Branch labels, or
 * guards that test the reply, say which result leads where. The reply gets one entry copy (see `ContractMessage.entry`)
 * for each path through the fragments, and the checker follows the path of the copy that an event matches.
 */
import { mentionsError } from '../../base/words/index.ts';
import { namesRead } from '../expressions/expression-names.ts';
import type { Findings } from '../findings.ts';
import { isErrorRule, overlaps, readBranchStatus, rulesIn, type BranchStatus } from '../patterns/branch-labels.ts';
import { quoted } from '../patterns/names.ts';
import type { ContractMessage, Guard, Node, SingleStatusRule, StatusRule, UntiedFragment } from '../types.ts';
import { flatItems, mapChildren, messagesIn, nodesOf } from '../walk-term.ts';
import { branchCondition, isProse, mayHaveStatus, type Drawn } from './branch-replies.ts';
import { impliedStatuses, listsStatuses, type Branch } from './implied-statuses.ts';

type Choice = Extract<Node, { kind: 'alt' | 'opt' | 'break' }>;
type Compiled = Drawn & { readonly term: Node; readonly guards: readonly Guard[] };

/** A reply gets at most this many copies, one per path. It does not decide fragments that would need more. */
const WAYS_MAX = 64;

/** The guards that each reply must satisfy on each path through the fragments that it decides. */
export interface Decisions {
  readonly term: Node;
  readonly guards: readonly Guard[];
  readonly ways: ReadonlyMap<number, readonly (readonly number[])[]>;
  readonly untied: readonly UntiedFragment[];
}

/** Finds the fragments that a reply decides, and moves their guards from the term to that reply's paths. */
export function findDecisions(contract: Compiled, findings: Findings): Decisions {
  const guards = [...contract.guards];
  const ways = new Map<number, readonly (readonly number[])[]>();
  const isBreak = (guard: number): boolean => {
    const { fragment = -1, operand } = guards[guard] ?? {};
    return operand === 0 && contract.fragments?.[fragment]?.kind === 'break';
  };
  const decided = new Set<Node>();
  const visited = new Set<Node>();
  const untied: UntiedFragment[] = [];
  for (const node of nodesOf(contract.term)) {
    if (node.kind !== 'seq' || node.late !== undefined || visited.has(node)) continue;
    const items = flatItems(node, visited);
    items.forEach((choice, at) => {
      if (!isChoice(choice)) return;
      const site = siteOf(contract, choice, items.slice(0, at), decided);
      const bound = contract.guards.filter(({ fragment }) => fragment === choice.fragment);
      const cases = bound.length > 0 ? byGuards(contract, site, bound) : byLabels(contract, site, items.slice(at + 1));
      const reply = cases[0]?.reply;
      const known = ways.get(reply ?? -1) ?? [[]];
      const isTied = reply !== undefined && known.length * cases.length <= WAYS_MAX;
      if (bound.length === 0) untied.push(...untiedAt(contract, site, isTied ? cases : []));
      if (!isTied) return;
      const indexes = cases.map((guard) => {
        const found = guards.findIndex(
          ({ fragment, operand, when }) =>
            fragment === guard.fragment && operand === guard.operand && when === guard.when,
        );
        const index = found < 0 ? guards.length : found;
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
        message: `the guard of ${quoted(text)} tests a reply, but no single reply above its alt, opt or break fits`,
        hint: 'draw the reply directly above the fragment, name the same one of several replies with `of` in each guard, or write the condition without `reply` to test the first event of the branch',
      });
  const unguarded = (node: Node): Node =>
    node.kind === 'guarded' && guards[node.guard]?.reply !== undefined
      ? unguarded(node.body)
      : mapChildren(node, unguarded);
  const term = ways.size === 0 ? contract.term : unguarded(contract.term);
  // Once a reply decides some fragment, it is not reported for failing to decide another.
  const decidesAnother = ({ fragment, reply }: UntiedFragment): boolean =>
    guards.some((guard) => guard.reply === reply && guard.fragment !== fragment);
  return { term, guards, ways, untied: untied.filter((one) => !decidesAnother(one)) };
}

/** The `reply` of a guard from the binding, until that reply is found. */
export const UNRESOLVED = -1;

/** Appends one entry copy (see `ContractMessage.entry`) for each path that a deciding reply can select. */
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

const isChoice = (node: Node): node is Choice => node.kind === 'alt' || node.kind === 'opt' || node.kind === 'break';

/** An operand with its guard, or the case in which the fragment is skipped. */
interface Case extends Branch {
  readonly guard: Guard;
}

/** A fragment and the messages above it. */
interface Site {
  readonly choice: Choice;
  readonly cases: readonly Case[];
  /**
   * The calls and replies above the fragment, the nearest first. The list ends at an earlier fragment that no reply
   * decides. Each item is a group: one message, or the last message of each operand of a `par`.
   */
  readonly above: readonly (readonly ContractMessage[])[];
}

function siteOf(contract: Compiled, choice: Choice, before: readonly Node[], decided: ReadonlySet<Node>): Site {
  const bodies = choice.kind === 'alt' ? choice.operands : [choice.body];
  const labels = contract.fragments?.[choice.fragment]?.operands ?? [];
  const maySkip = choice.kind !== 'alt' || choice.optional;
  const cases = [...bodies, ...(maySkip ? [undefined] : [])].map((body, operand) => {
    const text = labels[operand]?.text ?? '';
    const guard = { text, when: 'true', fragment: choice.fragment, operand };
    return { text, guard, messages: body === undefined ? [] : messagesOf(contract, [body]) };
  });
  const isPlain = (item: Node): boolean =>
    item.kind === 'message' || (item.kind === 'par' && nodesOf(item).every(({ kind }) => kind !== 'break'));
  const start = before.findLastIndex((item) => !isPlain(item) && !decided.has(item));
  const above = before.slice(start + 1).map((item) => messagesOf(contract, lastSteps(contract, item)));
  return { choice, cases, above: above.filter((messages) => messages.length > 0).reverse() };
}

const messagesOf = ({ messages }: Compiled, nodes: readonly Node[]): ContractMessage[] =>
  nodes.flatMap(messagesIn).flatMap((index) => messages[index] ?? []);

/** Whether it is a self-message or an async message, which may lie between a reply and its fragment. */
function isAside({ messages }: Compiled, node: Node): boolean {
  const message = node.kind === 'message' ? messages[node.message] : undefined;
  return message !== undefined && (message.from === message.to || message.oneWay === true);
}

/** The call or reply that ends the node, or one for each operand of a `par`. */
function lastSteps(contract: Compiled, node: Node): Node[] {
  if (node.kind === 'par') return node.operands.flatMap((operand) => lastSteps(contract, operand));
  if (node.kind !== 'seq') return node.kind === 'message' && !isAside(contract, node) ? [node] : [];
  const last = node.late === undefined ? flatItems(node).findLast((item) => !isAside(contract, item)) : undefined;
  return last === undefined ? [] : lastSteps(contract, last);
}

/** The nearest messages above that pass the test. */
const nearest = ({ above }: Site, test: (message: ContractMessage) => boolean): readonly ContractMessage[] =>
  above.find((messages) => messages.some(test))?.filter(test) ?? [];

const single = <Item>(items: readonly Item[]): Item | undefined => (items.length === 1 ? items[0] : undefined);

const isReply = ({ kind }: ContractMessage): boolean => kind === 'reply';

/** Picks the deciding reply in a `par`: the only reply, or else the only one that lists several statuses. */
const decidingReply = (replies: readonly ContractMessage[]): ContractMessage | undefined =>
  single(replies) ?? single(replies.filter(({ match }) => match.status?.kind === 'anyOf'));

/**
 * The guards for a fragment whose binding guards test the reply above it. A guard that reads `status` does so if its
 * branch begins with a request, because only replies have a status.
 */
function byGuards(contract: Compiled, site: Site, bound: readonly Guard[]): Guard[] {
  const { cases } = site;
  const isNamed = (message: ContractMessage): boolean => bound.every(({ of }) => of?.includes(message.drawn) ?? true);
  const reply = decidingReply(nearest(site, (message) => isReply(message) && isNamed(message)))?.index;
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
    // A branch without a test of the reply is taken if no other branch's test holds. It may still have a guard on its
    // first event.
    return { ...guard, reply, unless: tests.map(({ when }) => when) };
  });
}

/**
 * Derives a guard for each case from the branch labels. Empty if no reply decides the fragment. `after` holds the items
 * below the fragment.
 */
function byLabels(contract: Compiled, site: Site, after: readonly Node[]): Guard[] {
  const { cases, above } = site;
  const statuses = cases.map(({ text }) => readBranchStatus(text));
  const hasCodes = statuses.some((one) => rulesIn(one?.rule).some(({ kind }) => kind === 'exact' || kind === 'class'));
  const reply = decidingReply(above[0]?.filter(isReply) ?? []);
  if (!hasCodes && reply !== undefined && beginsEachBranch(reply.to, cases)) {
    const end = after.findIndex((item) => !isChoice(item) && !isAside(contract, item));
    const later = messagesOf(contract, (end < 0 ? after : after.slice(0, end)).filter(isChoice));
    const isEitherOr = site.choice.kind === 'alt' && !site.choice.optional && cases.length === 2;
    const guards = byStatuses(cases, reply, impliedStatuses(contract, reply, { branches: cases, isEitherOr, later }));
    if (guards.length > 0) return guards;
  }
  const listing = nearest(site, (message) => listsAny(message, statuses));
  const subject = single(listing.length > 0 ? listing : (above[0] ?? []));
  return subject !== undefined && (listing.length > 0 || isUndecided(subject, cases))
    ? byStatuses(cases, subject, statuses)
    : [];
}

type Statuses = readonly (BranchStatus | undefined)[];

const listsAny = ({ match: { status } }: ContractMessage, statuses: Statuses): boolean =>
  status?.kind === 'anyOf' && statuses.some((one) => one !== undefined && overlaps(status, one.rule));

function byStatuses(cases: readonly Case[], subject: ContractMessage, statuses: Statuses): Guard[] {
  // In `alt 404`, the label may describe a reply inside the branch instead of the reply above. `isCertain` is false in
  // that case, and then only error statuses select a branch.
  const isCertain = statuses.map(
    (status, at) =>
      status !== undefined &&
      (listsAny(subject, statuses) ||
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
        only: isCertain[at] === true && own?.isNecessary === true ? allowedBy(own) : undefined,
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

const allowedBy = ({ rule, also = [] }: BranchStatus): StatusRule =>
  also.length === 0 ? rule : { kind: 'anyOf', rules: [...rulesIn(rule), ...also] };

const isReplyLike = ({ kind, match }: ContractMessage): boolean => kind === 'reply' || match.orReply !== undefined;

/**
 * Whether a message without a drawn status can decide the branches: it is a prose reply, or a call without a reply
 * arrow (whose span has the status), and its caller begins each branch.
 */
function isUndecided(subject: ContractMessage, cases: readonly Case[]): boolean {
  if (subject.kind === 'call' || (subject.kind === 'reply' && !isProse(subject))) return false;
  return beginsEachBranch(subject.kind === 'reply' ? subject.to : subject.from, cases);
}

const beginsEachBranch = (caller: number | null, cases: readonly Case[]): boolean =>
  cases.every(({ messages: [first] }) => first === undefined || first.from === caller);

/**
 * Finds a reply that appears to decide the fragment but does not, because even with `guards` several of its results may
 * take more than one branch.
 */
function untiedAt(contract: Compiled, site: Site, guards: readonly Guard[]): UntiedFragment[] {
  const { choice, cases, above } = site;
  const replies = nearest(site, (message) => isReply(message) && beginsEachBranch(message.to, cases));
  const listing = replies.find((message) => listsStatuses(contract, message));
  const isOpen = (message: ContractMessage): boolean => isProse(message) || message.match.status?.kind === 'anyOf';
  const isDirect = choice.kind === 'alt' && choice.operands.length > 1;
  const reply = listing ?? replies.find((message) => isDirect && isOpen(message) && above[0]?.includes(message));
  if (reply === undefined) return [];
  const isShared = (rule: SingleStatusRule): boolean =>
    guards.filter(({ status: { only, except, isSuccess } = {} }) => {
      const isExcluded = (except !== undefined && overlaps(except, rule)) || (isSuccess === true && isErrorRule(rule));
      return !isExcluded && (only === undefined || overlaps(only, rule));
    }).length > 1;
  if (
    guards.length > 0 &&
    (guards[0]?.reply !== listing?.index || rulesIn(reply.match.status).filter(isShared).length < 2)
  )
    return [];
  return [{ fragment: choice.fragment, reply: reply.index, listsStatuses: listing !== undefined }];
}
