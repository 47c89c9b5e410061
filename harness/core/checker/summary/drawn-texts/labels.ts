/** Says of each condition and loop label whether it is checked. */
import {
  describeRule,
  messagesIn,
  nodesOf,
  printStatusRule,
  readStatusRule,
  unreadAdvice,
  type Contract,
  type DrawnFragment,
  type DrawnOperand,
  type FanOut,
  type Guard,
  type Node,
} from '../../../contract/index.ts';
import { effectOf } from '../../../operations/index.ts';
import type { DrawnText } from '../../../verdict/index.ts';
import { perContract } from '../../matching/per-contract.ts';
import { retryLoopsOf } from '../../matching/retry-loops.ts';
import { readStatus } from '../../matching/status.ts';
import { checked, unchecked, type Reading, type Subject } from './evidence.ts';

/** The label of one operand. `fragment` and `operand` are its indexes. */
interface Label extends Subject {
  readonly fragment: number;
  readonly operand: number;
  readonly drawn: DrawnOperand;
  readonly around: DrawnFragment;
}

/** The label of a `critical` fragment is listed like a note. */
type Kind = 'condition' | 'loop' | 'note';

/** A rule gives a reading if it applies, and the first that does decides. */
type Rule = (label: Label) => Reading | undefined;

const RULES: Readonly<Record<Kind, readonly Rule[]>> = {
  note: [bySentence],
  condition: [byContract, bySentence, byUnreadCount, byCount, byGuard, byOtherGuards, byOwnReply],
  loop: [byContract, byUnreadCount, byFanOut, byGuard, byBounds, bySentence, byRetry],
};

/** The conditions and loop labels of a contract. */
export function readLabels(subject: Subject): DrawnText[] {
  const labels = (subject.contract.fragments ?? []).flatMap((around, fragment) =>
    around.operands.map((drawn, operand): Label => ({ ...subject, fragment, operand, drawn, around })),
  );
  return labels.flatMap((label) => {
    const { text, line, column } = label.drawn;
    const kind = text.trim() === '' ? undefined : kindOf(label);
    if (kind === undefined) return [];
    const [{ isChecked, how } = asProse(label, kind)] = RULES[kind].flatMap((rule) => rule(label) ?? []);
    return { kind, text: text.trim(), file: label.around.file, line, column, isChecked, how };
  });
}

/** The label of a `par` or a group is only a title, unless it speaks of replicas. */
function kindOf(label: Label): Kind | undefined {
  const { kind } = label.around;
  if (kind === 'alt' || kind === 'opt' || kind === 'break') return 'condition';
  if (kind === 'critical') return label.operand > 0 ? 'condition' : 'note';
  return kind === 'loop' || (byContract(label) ?? fanOutOf(label) ?? unreadOf(label)) !== undefined
    ? 'loop'
    : undefined;
}

function asProse({ evidence }: Label, kind: Kind): Reading {
  if (kind === 'note') return unchecked('other runs may be inside at once; to forbid that, write "one at a time"');
  if (kind === 'loop')
    return unchecked(
      'any number of iterations passes; to check a count, write it in the label or set `loops` in the binding',
    );
  const advice =
    evidence.kind === 'calls' ? 'recorded calls have no values' : 'to check it, set `guards` in the binding';
  return unchecked(`the branch may be taken whether or not this is true; ${advice}`);
}

const isAt = (label: Label, place: Pick<FanOut, 'fragment' | 'operand'> | undefined): boolean =>
  place?.fragment === label.fragment && place.operand === label.operand;

function bySentence({ contract, drawn, around }: Label): Reading | undefined {
  const rule = contract.rules?.find(({ file, line }) => file === around.file && line === drawn.line);
  const isExclusive =
    around.kind === 'critical' &&
    contract.rules?.some(({ file, kind }) => file === contract.binding && kind === 'one-at-a-time');
  if (rule !== undefined) return checked(describeRule(contract, rule));
  return isExclusive === true ? checked('the binding makes it exclusive') : undefined;
}

function byContract(label: Label): Reading | undefined {
  const { textReadings = [] } = label.contract;
  if (label.evidence.kind === 'calls') return undefined;
  return textReadings.find((one) => one.kind !== 'argument' && isAt(label, one));
}

const fanOutOf = (label: Label): FanOut | undefined => label.contract.fanOuts?.find((one) => isAt(label, one));

const unreadOf = ({ contract: { unreadTexts = [] }, drawn }: Label) =>
  unreadTexts.find(({ kind, line, text }) => kind !== 'prose' && line === drawn.line && text === drawn.text);

/** A label that only seems to be a fan-out may still be an ordinary loop with a count. */
function byUnreadCount(label: Label): Reading | undefined {
  const { contract } = label;
  const unread = unreadOf(label);
  if (unread === undefined || unread.kind === 'fan-out' || guardsOf(label).length > 0) return undefined;
  const [fanOut = contract.fanOuts?.[0]] = [fanOutOf(label)];
  return unchecked(unreadAdvice(contract, unread, contract.lifelines[fanOut?.lifeline ?? -1]));
}

function ifMembers({ contract, evidence }: Label, { lifeline, noun }: FanOut, how: string): Reading {
  if (evidence.kind === 'none') return checked(`${how}, if the trace has members`);
  return contract.lifelines[lifeline]?.members === undefined
    ? unchecked(`no members, such as ${noun}-1, were compared; \`groups\` in the binding can name them`)
    : checked(how);
}

/** Without members, a fan-out is an ordinary loop. */
function byFanOut(label: Label): Reading | undefined {
  const fanOut = fanOutOf(label);
  if (fanOut === undefined) return undefined;
  const reading = ifMembers(label, fanOut, 'it happens once for each member');
  return reading.isChecked ? reading : (byBounds(label) ?? reading);
}

function byCount(label: Label): Reading | undefined {
  const fanOut = label.contract.fanOuts?.find(({ counts }) => counts.some(({ branch }) => isAt(label, branch)));
  return fanOut && ifMembers(label, fanOut, 'the branch waits for that many answers');
}

const guardsByFragment = perContract(({ guards = [] }) => Map.groupBy(guards, ({ fragment }) => fragment));

/** The guards of the label's fragment. Recorded calls are checked without them. */
const guardsOf = ({ contract, evidence, fragment }: Label): readonly Guard[] =>
  evidence.kind === 'calls' ? [] : (guardsByFragment(contract).get(fragment) ?? []);

/** A status checks a branch only if it tells that branch from each of the others. */
function byGuard(label: Label): Reading | undefined {
  const guards = guardsOf(label);
  const own = guards.filter((guard) => isAt(label, guard));
  if (own.some(({ when, status, unless }) => when !== 'true' && (status ?? unless) === undefined))
    return checked("the binding's `guards` tests it");
  const [{ status, reply } = {}] = own;
  if (status === undefined || reply === undefined) return undefined;
  if (guards.filter((other) => JSON.stringify(other.status) === JSON.stringify(status)).length > 1) return undefined;
  return ifStatus(label, reply, 'the status of the reply above must lead to this branch');
}

function ifStatus({ eventsOf }: Label, message: number, how: string): Reading {
  const lacksStatus = eventsOf(message).some((event) => event.kind === 'reply' && readStatus(event) === undefined);
  return lacksStatus
    ? unchecked('a reply in the trace has no status; record it, or set `guards` in the binding')
    : checked(how);
}

/** If the binding's guards test a reply, one other branch is left for the rest. */
function byOtherGuards(label: Label): Reading | undefined {
  const [rest, another] = guardsOf(label).filter(({ unless }) => unless !== undefined);
  return isAt(label, rest) && another === undefined
    ? checked("it is taken only if none of the binding's `guards` is true")
    : undefined;
}

/** `alt 404` above the branch's own reply, which is `404 Not Found` or prose. */
function byOwnReply(label: Label): Reading | undefined {
  const { contract, evidence, drawn } = label;
  // A number in a comparison is no status.
  const named = /\d/u.test(drawn.text) && !/[<>≤≥≠]|!=/u.test(drawn.text) ? readStatusRule(drawn.text) : undefined;
  if (named === undefined || evidence.kind === 'calls') return undefined;
  const reply = contract.messages.find(({ drawn: arrow, match: { status, branch } }) => {
    const required = drawn.arrows.includes(arrow) ? (status ?? branch?.only) : undefined;
    return required !== undefined && printStatusRule(required) === printStatusRule(named);
  });
  return reply && ifStatus(label, reply.index, 'the reply in this branch must have this status');
}

type Loop = Extract<Node, { kind: 'loop' }>;

const loopsOf = perContract(
  ({ term }: Contract): ReadonlyMap<number | null, Loop> =>
    new Map(nodesOf(term).flatMap((node) => (node.kind === 'loop' ? [[node.fragment, node] as const] : []))),
);

function byBounds({ contract, evidence, fragment }: Label): Reading | undefined {
  const { min = 0, max = null, each, required } = loopsOf(contract).get(fragment) ?? {};
  if (min > 0 || max !== null) return checked('the number of iterations is checked');
  if (evidence.kind === 'calls') return undefined;
  if (required === true) return checked('it must handle every instance that the previous loop handled');
  return each === undefined ? undefined : checked(`each ${each} has its own iterations`);
}

function byRetry({ contract, evidence, eventsOf, fragment }: Label): Reading | undefined {
  const loop = evidence.kind === 'calls' ? undefined : loopsOf(contract).get(fragment);
  const isRetriedWrite = (message: number): boolean =>
    retryLoopsOf(contract).has(message) && eventsOf(message).every((event) => effectOf(event) === 'write');
  return loop !== undefined && messagesIn(loop).some(isRetriedWrite)
    ? checked('a write may not be repeated after it succeeded')
    : undefined;
}
