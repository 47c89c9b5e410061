/** Says which nodes a diagram's participants stood for, and which numbered nodes or counts it did not check. */
import type { TraceEvent } from '../../trace/index.ts';
import {
  exampleCandidates,
  examplesEntry,
  foldName,
  isPlural,
  neededAnswers,
  nounOf,
  operandPlace,
  stemOf,
  unreadAdvice,
  unrecordedFieldNotes,
  type Contract,
  type FanOut,
} from '../../contract/index.ts';
import { type Finding, type GroupVerdict, asNotes, subjectOf, type Note } from '../../verdict/index.ts';
import { firstOf, NAMED_MAX } from './arrow-names.ts';
import type { Findings } from './findings.ts';
import { participantNames } from './trace-names.ts';
import { loopsOverMembers } from '../monitor/members/one-of-many.ts';
import { GAP_IN_NUMBERS, idleMemberNotes, namedIn } from './idle-members.ts';
import { emptyGroups } from './empty-groups.ts';
import { drawnNames, unknownMembers } from './unknown-members.ts';
import { assumedRoleNotes, doubtOfRoles } from './assumed-roles.ts';

/** The most members that a verdict lists. */
const LISTED_MAX = 20;

/** The participants that have members. */
const groupsIn = ({ lifelines }: Contract): GroupVerdict[] =>
  lifelines.flatMap(({ label, members, group }) =>
    members === undefined
      ? []
      : { participant: label, size: group?.size ?? members.length, members: members.slice(0, LISTED_MAX) },
  );

/** The verdict's field `groups`, which only a diagram with members has. */
export const listGroups = (contract: Contract): { readonly groups?: GroupVerdict[] } =>
  contract.hasMembers ? { groups: groupsIn(contract) } : {};

/** One note for each group, with the arithmetic of its majorities. */
export const groupNotes = (contract: Contract): string[] =>
  groupsIn(contract).map(({ participant, size, members }) => {
    const own = (contract.fanOuts ?? []).filter(({ lifeline }) => contract.lifelines[lifeline]?.label === participant);
    const names =
      members.length === 0
        ? ''
        : ` (${members.slice(0, NAMED_MAX).join(', ')}${size > Math.min(NAMED_MAX, members.length) ? ', …' : ''})`;
    return [
      `${participant} has ${size} member${size === 1 ? '' : 's'}${names}`,
      ...own.flatMap((fanOut) => majorityTexts(contract, fanOut, size)),
    ].join('; ');
  });

function majorityTexts(contract: Contract, fanOut: FanOut, size: number): string[] {
  const [lifeline, hub] = [fanOut.lifeline, fanOut.hub].map((index) => contract.lifelines[index ?? -1]);
  if (lifeline?.members === undefined || hub === undefined || lifeline.group?.isPerRun === true) return [];
  const hubNames = new Set(hub.traced.map(({ name }) => foldName(name)));
  const isInGroup = lifeline.members.some((member) => hubNames.has(foldName(member)));
  const asked = size - Number(isInGroup);
  return fanOut.counts
    .filter(({ needed }) => needed === 'majority')
    .map((count) => {
      const { needed, own } = neededAnswers(count, asked, isInGroup);
      return `the majority in ${operandPlace(contract, count.branch ?? fanOut)} is ${needed + own} of ${asked + own}${own === 0 ? '' : `, counting ${hub.label}`}`;
    });
}

/** Why a trace cannot pass although its runs do: some members were not recognized, or none was recorded. */
export function doubtOfGroups(findings: Findings): Finding | undefined {
  const ofRoles = doubtOfRoles(findings.contract);
  if (ofRoles !== undefined) return ofRoles;
  const unknown = unknownMembers(findings).find(({ isLikely }) => isLikely);
  if (unknown !== undefined) return { kind: 'unused-evidence', text: unknown.text };
  const empty = emptyGroups(findings).find(({ kind }) => kind === 'unanswered');
  return empty && { kind: 'missing-evidence', text: empty.text };
}

/** The notes on the nodes that were assumed, and on the members and counts that were not checked. */
export const uncheckedMemberNotes = (findings: Findings): Note[] => [
  ...asNotes('assumed', assumedRoleNotes(findings.contract)),
  ...undrawnNodes(findings),
  ...idleMemberNotes(findings.contract, findings.trace.events, [
    GAP_IN_NUMBERS,
    namedIn('the text of another event', () => new Set(findings.trace.events.map(({ event }) => event.label))),
  ]),
  ...unknownMembers(findings).flatMap(({ text, isLikely, looped }) =>
    isLikely ? [] : uncounted(text, looped.lifeline.label),
  ),
  ...emptyGroups(findings).flatMap(({ kind, text, label }) => (kind === 'unanswered' ? [] : uncounted(text, label))),
  ...asNotes('unrecorded', unrecordedFieldNotes(findings.contract)),
  ...unreadLoops(findings.contract),
  ...pluralsWithoutFanOut(findings.contract),
  ...unreadNotes(findings.contract, ['fan-out', 'count', 'answer']),
];

/** Function calls have no members, so their loops are ordinary ones, and only a count gets a note. */
export const uncountedCallNotes = (findings: Findings): Note[] =>
  emptyGroups(findings).flatMap(({ kind, text }) => (kind === 'no-events' ? [] : asNotes('unrecorded', [text])));

const uncounted = (text: string, subject: string): Note => ({ kind: 'unread-count', text, subjects: [subject] });

/** A note or an arrow may say `majority`. The diagram then still waits for every answer, and accepts any. */
export const majorityHints = (contract: Contract): string[] =>
  (contract.fanOuts ?? []).some(({ counts }) => counts.length > 0)
    ? []
    : unreadNotes(contract, ['prose'])
        .slice(0, 1)
        .map(({ text }) => text);

function unreadNotes(contract: Contract, kinds: readonly string[]): Note[] {
  const { unreadTexts = [], lifelines, fanOuts = [] } = contract;
  const likeliest = [
    lifelines[fanOuts[0]?.lifeline ?? -1],
    ...lifelines.filter(isPlural),
    ...lifelines.toReversed(),
  ].find((one) => one?.members !== undefined);
  return likeliest === undefined
    ? []
    : unreadTexts
        .filter(({ kind }) => kinds.includes(kind))
        .map((text) => uncounted(unreadAdvice(contract, text, likeliest), subjectOf(text)));
}

/** `Followers` outside a fan-out is one follower, which its author may not have meant. */
const pluralsWithoutFanOut = ({ lifelines, fanOuts = [] }: Contract): Note[] =>
  lifelines
    .filter(
      (one, index) =>
        (one.members?.length ?? 0) > 1 && isPlural(one) && fanOuts.every(({ lifeline }) => lifeline !== index),
    )
    .map((one) =>
      uncounted(
        `${one.label} is checked as one ${nounOf(one)} in each run; to require all, put its arrows in "loop for each ${nounOf(one)}"`,
        one.label,
      ),
    );

/** Each iteration of a loop may choose another member. A label that was not read may ask for all of them. */
function unreadLoops(contract: Contract): Note[] {
  const { fragments = [], unreadTexts = [], written } = contract;
  return loopsOverMembers(contract).flatMap(({ lifeline, fragment }) => {
    // The binding has replaced its label.
    const kind = written?.countedLoops.includes(fragment) === true ? 'assumed' : 'unread-count';
    return fragments
      .slice(fragment, fragment + 1)
      .flatMap(({ file, operands }) =>
        operands.map(({ text, line }) => ({ kind: 'fan-out' as const, text, line, file })),
      )
      .filter(({ line }) => unreadTexts.every((known) => known.line !== line))
      .map((text): Note => ({
        ...uncounted(
          `${unreadAdvice(contract, text, lifeline)}, or, if any will do, list them under \`participants\``,
          subjectOf(text),
        ),
        kind,
      }));
  });
}

/**
 * `Node3` in the trace, beside the participants `Node1` and `Node2`, if it exchanges a message with any participant. It
 * blocks if it has a message that is drawn for those.
 */
function undrawnNodes({ contract, trace, inside }: Findings): Note[] {
  const assumed = (contract.roles?.found ?? []).map(({ lifeline }) => lifeline);
  const numbered = contract.lifelines
    .filter(({ members }, index) => members === undefined && !assumed.includes(index))
    .flatMap(({ label, traced }) => traced.map(({ name }) => ({ label, stem: stemOf(name) })));
  if (numbered.every(({ stem }) => stem === undefined)) return [];
  const drawn = drawnNames(contract);
  const isDrawn = (name: string): boolean => drawn.has(foldName(name));
  const others = participantNames(trace.events, ({ from, to }) => isDrawn(from) || isDrawn(to)).filter(
    (name) => !isDrawn(name),
  );
  const drawnShapes = new Set(others.length === 0 ? [] : inside.map(({ sourced }) => shapeOf(sourced.event)));
  const active = participantNames(trace.events, (event) => drawnShapes.has(shapeOf(event)));
  return [...new Set(others.flatMap((name) => stemOf(name) ?? []))].flatMap((stem): Note[] => {
    const like = [...new Set(numbered.filter((one) => one.stem === stem).map(({ label }) => label))];
    if (like.length === 0) return [];
    const names = others.filter((name) => stemOf(name) === stem);
    const text = `the trace also has ${firstOf(names, NAMED_MAX)}, but only ${firstOf(like, NAMED_MAX)} ${like.length === 1 ? 'was' : 'were'} checked; to check any number, ${groupAdvice(contract, like, stem)}`;
    return [{ kind: names.some((name) => active.includes(name)) ? 'undrawn-node' : 'assumed', text, subjects: [stem] }];
  });
}

/** Equal for `prepare(tx=1)` from `Leader` to `Node1`, and `prepare(tx=2)` to `Node3`. */
const shapeOf = ({ from, to, label }: TraceEvent): string =>
  [stemOf(from) ?? from, stemOf(to) ?? to, label.replace(/\(.*|\d+/gsu, '')].join('\n');

/** `examples` needs two or more participants with the same arrows. */
function groupAdvice(contract: Contract, labels: readonly string[], stem: string): string {
  const examples = exampleCandidates(contract).find((alike) => alike.some((label) => labels.includes(label)));
  return examples === undefined
    ? `draw one participant "${stem}" in a loop "for each ${stem}"`
    : `add \`${examplesEntry(examples)}\` to the binding`;
}
