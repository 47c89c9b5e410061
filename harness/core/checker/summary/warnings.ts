import { placeName, untiedText } from '../../contract/index.ts';
import { hasOneDomain } from '../../trace/index.ts';
import {
  asNotes,
  NEVER_SEEN,
  neverSeen,
  unconsumedArrows,
  type ArrowVerdict,
  type Note,
  subjectOf,
  type Violation,
} from '../../verdict/index.ts';
import { arrowText } from './arrow-names.ts';
import { exceptionNotes } from '../monitor/exceptions.ts';
import { danglingIdWarnings } from './dangling-ids.ts';
import type { Findings } from './findings.ts';
import { isolatedClockWarnings } from './isolated-clocks.ts';
import { majorityHints } from './members.ts';
import { correlationWarnings, inheritedKeyNotes } from './correlation-warnings.ts';
import { uncheckedStatusWarnings, errorReplyNotes, proseReplyWarnings } from './reply-warnings.ts';
import { staleEntryWarnings } from './stale-entries.ts';

/** Names the arrows that were never seen, unless that is all of them. */
export function neverSeenNotes({ contract, instances }: Findings, arrows: readonly ArrowVerdict[]): string[] {
  const isAll = neverSeen({ arrows, instances }).length === arrows.length;
  return (isAll ? [] : [...unconsumedArrows({ arrows, instances })]).map(([words, own]) => {
    const names = own.map((arrow) => arrowText(contract, arrow)).join(', ');
    return words === NEVER_SEEN ? `never seen in this trace: ${names}` : `${words}: ${names}`;
  });
}

/** Says what to record if the trace does not show where a run begins. */
function runBoundaryHints({ contract, inside, instances }: Findings): string[] {
  const ofArrows = instances.flatMap(({ violations }) => violations).filter(({ rule }) => rule === undefined);
  const isRepeated = ofArrows.some(({ kind }) => kind === 'repeated');
  const lacksTraceIds = inside.some(({ sourced }) => sourced.event.traceId === undefined);
  return [
    hasNoKey(contract) &&
      isRepeated &&
      lacksTraceIds &&
      'if the repeated message belongs to another run, set `instance` in the binding, or record trace IDs',
    instances.some(({ finding }) => finding?.kind === 'begun-before') &&
      'if nothing happened before this trace, start it with the begin marker {"kind":"begin"} (in CSV, add a column "kind", and a first row with only "begin" in it); a missing first message is then a violation',
  ].filter((hint) => hint !== false);
}

/** Background and advice, which change no outcome. */
export function adviceOn(findings: Findings): string[] {
  const { contract, trace, instances, tally } = findings;
  const isFromSpans = trace.events[0]?.event.span !== undefined;
  const isConforming = instances.every(({ outcome }) => outcome === 'conforms');
  const key = contract.key.slice(-1);
  return [
    ...(isFromSpans ? [] : [...clockDomainWarnings(findings, isConforming), ...runBoundaryHints(findings)]),
    ...key.flatMap((name) => inheritedKeyNotes(findings, name)),
    // Without a begin marker, dangling IDs are normal, so they are reported only next to a failure.
    ...(trace.begun || !isConforming ? danglingIds(findings) : []),
    ...staleEntryWarnings(findings),
    ...exceptionNotes(contract, [...instances, ...(tally?.unlisted ?? []).map(({ instance }) => instance)]),
    ...majorityHints(contract),
    ...racingReplyHints(findings),
  ];
}

/** A caller with two open calls does not control which is answered first, but its lifeline orders their replies. */
function racingReplyHints({ contract, instances }: Findings): string[] {
  const replyAt = (arrow: number | null) =>
    contract.messages.find(({ kind, drawn }) => kind === 'reply' && drawn === arrow);
  const isRace = ({ kind, arrow, mustFollow }: Violation): boolean => {
    const [early, late] = [replyAt(arrow), replyAt(mustFollow)];
    return (
      kind === 'out-of-order' && early !== undefined && early.to === late?.to && Number(early.replyOf) < late.index
    );
  };
  return instances.some(({ violations }) => violations.some(isRace))
    ? ['if either of two open calls may be answered first, draw each call with its reply in a branch of a `par`']
    : [];
}

const UNORDERED_DOMAINS =
  'events in different clock domains are ordered only by replyTo, parent, causes and receivedDomain; record more of these to resolve the inconclusive instances';

function clockDomainWarnings({ trace, instances, isSingleTrace }: Findings, isConforming: boolean): string[] {
  if (hasOneDomain(trace.events)) return [];
  return [
    ...(instances.some(({ outcome }) => outcome === 'inconclusive') ? [UNORDERED_DOMAINS] : []),
    ...(isSingleTrace === true ? isolatedClockWarnings(trace.events, isConforming) : []),
  ];
}

function danglingIds({ isSingleTrace, tally, inside, unmatched, repeats, trace }: Findings): readonly string[] {
  if (isSingleTrace !== true) return [];
  if (tally !== undefined) return tally.dangling;
  const suspects = [
    ...inside.map(({ sourced }) => sourced),
    ...unmatched.filter((one) => repeats?.unmatched.has(one) !== true),
  ];
  return danglingIdWarnings(suspects, trace.events).map(({ text }) => text);
}

const hasNoKey = ({ key, flow }: Findings['contract']): boolean => key.length === 0 && flow === undefined;

/** The notes that something was guessed, was not checked, or may contradict the diagram. */
export const uncheckedIn = (findings: Findings): Note[] => [
  ...asNotes('unrecorded', uncheckedStatusWarnings(findings)),
  ...correlationWarnings(findings),
  ...errorReplyNotes(findings),
  ...proseReplyWarnings(findings),
  ...untiedNotes(findings),
  ...unresolvedReferenceNotes(findings),
];

/**
 * Notes the fragments that were reached, but whose branch could not be checked against the status of the reply above
 * them (`UntiedFragment`). If the reply arrow lists statuses, the author has meant them to choose the branch.
 */
const untiedNotes = ({ contract, inside }: Findings): Note[] =>
  (contract.untied ?? [])
    .filter(({ fragment }) => contract.values?.fragments.some((decided) => decided.fragment === fragment) !== true)
    .filter(({ reply }) => inside.some((one) => one.messages.includes(reply)))
    .map((untied) => {
      const replies = inside.filter(({ messages }) => messages.includes(untied.reply));
      const hasStatus = replies.some(({ sourced }) => sourced.event.span?.protocol !== 'database');
      return { kind: untied.listsStatuses ? 'assumed' : 'advice', text: untiedText(contract, untied, { hasStatus }) };
    });

const unresolvedReferenceNotes = ({ contract }: Findings): Note[] =>
  (contract.gaps ?? []).map((gap) => ({
    kind: 'unread-reference',
    text: `${placeName(contract, gap)} refers to${gap.text === '' ? ' another diagram' : ` "${gap.text}"`}, which could not be resolved and was not checked`,
    subjects: [subjectOf(gap)],
  }));
