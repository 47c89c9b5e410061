/** A loop is not empty, and a group is not whole, while nodes exchange its messages under names that no participant has. */
import {
  foldName,
  isNamePattern,
  messagesIn,
  nodesOf,
  stemOf,
  type Contract,
  type Lifeline,
} from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import type { Finding, InstanceVerdict, Violation } from '../../verdict/index.ts';
import { testOf } from '../matching/selectors.ts';
import { messageAt, messagesOfOperand } from '../monitor/members/layout.ts';
import { firstOf, messageText, NAMED_MAX } from './arrow-names.ts';
import type { Findings } from './findings.ts';
import { missingParticipants, participantNames } from './trace-names.ts';
import { entryLines, messagesWithText, roleEntry } from '../matching/roles/index.ts';
import { lifelinesNamed } from '../matching/named-lifelines.ts';

/** Nodes that may be members of a participant. Unless they are `isLikely`, they get only a note. */
export interface UnknownMembers {
  readonly text: string;
  readonly isLikely: boolean;
  readonly looped: Looped;
}

/** A participant, with its messages in loops or in its own fan-outs. */
interface Looped {
  readonly index: number;
  readonly lifeline: Lifeline;
  readonly messages: readonly number[];
  readonly isFannedOut: boolean;
  readonly isAbsent: boolean;
}

/** One entry for each participant whose messages such nodes have. */
export const unknownMembers = (findings: Findings): UnknownMembers[] =>
  loopedParticipants(findings).flatMap((looped) => {
    const found = nodesWithMessages(findings, looped);
    const names = [...found.keys()];
    const [message] = found.values();
    const isLikely = looped.isFannedOut ? isGroupOpen(looped) : names.some((name) => stemOf(name) !== undefined);
    if (message === undefined || !(isLikely || looped.isFannedOut || names.length > 1)) return [];
    return { text: describe(findings, looped, names, message), isLikely, looped };
  });

/** Unknown members may explain a count that is short, or an arrow that only they have. */
export function unknownMembersDoubt(findings: Findings): (run: InstanceVerdict) => Finding | undefined {
  const open = unknownMembers(findings).filter(({ isLikely, looped }) => isLikely && looped.isFannedOut);
  return ({ violations: [first] }) => {
    const cause = first && open.find(({ looped }) => mayExplain(findings.contract, looped, first));
    return cause && { kind: 'unused-evidence', text: cause.text };
  };
}

function mayExplain(contract: Contract, { index, messages, isAbsent }: Looped, violation: Violation): boolean {
  const { kind, arrow, mustFollow, count } = violation;
  const arrowsOf = (all: readonly number[]): (number | null)[] => all.map((one) => messageAt(contract, one).drawn);
  if (count !== undefined) return arrowsOf(messages).includes(mustFollow ?? arrow);
  const own = messagesIn(contract.term).filter((message) => endsOf(contract, message).includes(index));
  return isAbsent && kind === 'missing' && arrowsOf(own).includes(arrow);
}

/** A participant under its own name is one node, and a pattern or a list of members has left the others out. */
const isGroupOpen = ({ lifeline: { members, group, traced, isMapped }, isAbsent }: Looped): boolean =>
  isAbsent ||
  ((members ?? isMapped) !== undefined &&
    group?.listed === undefined &&
    !traced.some(({ name }) => isNamePattern(name)));

function loopedParticipants({ contract, trace }: Findings): Looped[] {
  const { fanOuts = [], lifelines, term } = contract;
  const inLoops = nodesOf(term).flatMap((node) => (node.kind === 'loop' ? messagesIn(node) : []));
  return lifelines.flatMap((lifeline, index) => {
    const own = fanOuts
      .filter((fanOut) => fanOut.lifeline === index)
      .flatMap((fanOut) => messagesOfOperand(contract, fanOut));
    const messages = [...own, ...inLoops].filter((message) => endsOf(contract, message).includes(index));
    if (messages.length === 0) return [];
    const isAbsent = isAbsentFrom(trace.events, lifeline);
    const isFannedOut = own.length > 0;
    return isAbsent || isFannedOut ? { index, lifeline, messages, isFannedOut, isAbsent } : [];
  });
}

/** Whether no event has any name of a participant. */
export function isAbsentFrom(events: readonly SourcedEvent[], { traced }: Lifeline): boolean {
  const names = new Set(traced.map(({ name }) => foldName(name)));
  return missingParticipants(events, names).size === names.size;
}

const endsOf = (contract: Contract, message: number): (number | null)[] => [
  messageAt(contract, message).from,
  messageAt(contract, message).to,
];

/** By name: the first message that an undrawn node would have if it were the participant. */
function nodesWithMessages({ contract, trace }: Findings, { index, messages }: Looped): Map<string, number> {
  const find = standInFinder(contract, index, messages);
  const found = new Map<string, number>();
  for (const { event } of trace.events)
    for (const { name, message } of find(event)) found.getOrInsertComputed(name, () => message);
  return found;
}

/** Tests whether an undrawn node has a message of a fan-out. A large trace keeps such events as examples. */
export function unknownMemberTest(contract: Contract): (event: TraceEvent) => boolean {
  const finders = (contract.fanOuts ?? []).map((fanOut) =>
    standInFinder(contract, fanOut.lifeline, messagesOfOperand(contract, fanOut)),
  );
  return (event) => finders.some((find) => find(event).length > 0);
}

type StandInFinder = (event: TraceEvent) => { readonly name: string; readonly message: number }[];

/** Finds the undrawn ends of an event that would make it one of these messages. An undrawn request may get a drawn reply. */
function standInFinder(contract: Contract, lifeline: number, messages: readonly number[]): StandInFinder {
  const isInScope = testOf(contract.only);
  const fits = (drawn: number | null, name: string): boolean => {
    const named = lifelinesNamed(contract, name);
    return drawn === null || named.includes(drawn) || (drawn === lifeline && named.length === 0);
  };
  return (event) =>
    ENDS.filter((end) => lifelinesNamed(contract, event[end]).length === 0 && isInScope?.(event) !== false).flatMap(
      (end) =>
        messagesWithText(contract, event)
          .filter((one) => one[end] === lifeline && one.kind !== 'reply' && messages.includes(one.index))
          .filter((one) => fits(one.from, event.from) && fits(one.to, event.to))
          .map(({ index }) => ({ name: event[end], message: index })),
    );
}

const ENDS = ['to', 'from'] as const;

/** The folded names of all participants in the trace. */
export const drawnNames = ({ lifelines }: Contract): ReadonlySet<string> =>
  new Set(lifelines.flatMap(({ traced }) => traced.map(({ name }) => foldName(name))));

function describe(
  findings: Findings,
  { lifeline, isAbsent }: Looped,
  names: readonly string[],
  message: number,
): string {
  const { label, members = [], isMapped, traced } = lifeline;
  const single = isMapped ? traced.map(({ name }) => name) : [label];
  const [have, are, them] = names.length === 1 ? ['has', 'is', 'it'] : ['have', 'are', 'them'];
  const problem = isAbsent ? `${label} does not occur in this trace` : `${are} not among the members of ${label}`;
  const known = isAbsent || members.length > 0 ? members : single;
  const fix = findings.isSingleTrace
    ? `to check ${them}, add \`${bindingLine(findings, label, [...known, ...names])}\` to the binding`
    : 'separate logs have no members, so check these files with --trace';
  return `${firstOf(names, NAMED_MAX)} ${have} the message of ${messageText(findings.contract, message)}, but ${problem}; ${fix}`;
}

const bindingLine = ({ trace }: Findings, label: string, nodes: readonly string[]): string =>
  entryLines([roleEntry(label, { nodes, isGroup: true }, participantNames(trace.events))]).join();
