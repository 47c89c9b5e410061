import { placeName, untiedText } from '../../contract/index.ts';
import { hasOneDomain } from '../../trace/index.ts';
import { asNotes, NEVER_SEEN, neverSeen, unconsumedArrows, type ArrowVerdict, type Note } from '../../verdict/index.ts';
import { arrowText } from './arrow-names.ts';
import { exceptionNotes } from '../monitor/exceptions.ts';
import { danglingIdWarnings } from './dangling-ids.ts';
import type { Findings } from './findings.ts';
import { isolatedClockWarnings } from './isolated-clocks.ts';
import { groupNotes, majorityHints } from './members.ts';
import { correlationWarnings, inheritedKeyNotes, crossInstanceNotes } from './correlation-warnings.ts';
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
  const isRepeated = instances.some(({ violations }) => violations.some(({ kind }) => kind === 'repeated'));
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

/** The other warnings and notes of a verdict. */
export function warningsOf(findings: Findings, { status, prose, unsure, gaps }: Unchecked): Note[] {
  const { contract, trace, instances, tally } = findings;
  const isFromSpans = trace.events[0]?.event.span !== undefined;
  const isConforming = instances.every(({ outcome }) => outcome === 'conforms');
  const key = contract.key.slice(-1);
  const unchecked = { isUnchecked: true };
  return [
    ...asNotes(isFromSpans ? [] : clockDomainWarnings(findings, isConforming)),
    ...asNotes(status, unchecked),
    ...asNotes(isFromSpans ? [] : runBoundaryHints(findings)),
    ...asNotes(key.flatMap((name) => inheritedKeyNotes(findings, name))),
    ...asNotes(unsure, unchecked),
    ...asNotes(key.flatMap((name) => crossInstanceNotes(findings, name))),
    // Without a begin marker, dangling IDs are normal, so they are reported only next to a failure.
    ...asNotes(trace.begun || !isConforming ? danglingIds(findings) : []),
    ...asNotes(errorReplyNotes(findings, false)),
    ...asNotes(prose, unchecked),
    ...asNotes(untiedNotes(findings, false)),
    ...asNotes(staleEntryWarnings(findings)),
    ...asNotes(exceptionNotes(contract, [...instances, ...(tally?.unlisted ?? []).map(({ instance }) => instance)])),
    ...asNotes(gaps, unchecked),
    ...asNotes(majorityHints(contract)),
    ...asNotes(groupNotes(contract)),
  ];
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

/** Warnings that something was not checked, or was guessed. */
export interface Unchecked {
  readonly status: readonly string[];
  readonly prose: readonly string[];
  readonly unsure: readonly string[];
  readonly gaps: readonly string[];
}

export const uncheckedIn = (findings: Findings, memberNotes: readonly string[]): Unchecked => ({
  status: uncheckedStatusWarnings(findings),
  prose: [...errorReplyNotes(findings, true), ...proseReplyWarnings(findings), ...untiedNotes(findings, true)],
  unsure: correlationWarnings(findings),
  gaps: [...unresolvedReferenceWarnings(findings), ...memberNotes],
});

/**
 * Notes the fragments that were reached, but whose branch could not be checked against the status of the reply above
 * them (`UntiedFragment`). `isCounted` selects the notes that make `--sure` fail: those whose reply arrow lists
 * statuses.
 */
const untiedNotes = ({ contract, inside }: Findings, isCounted: boolean): readonly string[] =>
  (contract.untied ?? [])
    .filter(({ fragment }) => contract.values?.fragments.some((decided) => decided.fragment === fragment) !== true)
    .filter(
      ({ reply, listsStatuses }) => listsStatuses === isCounted && inside.some((one) => one.messages.includes(reply)),
    )
    .map((untied) => {
      const replies = inside.filter(({ messages }) => messages.includes(untied.reply));
      return untiedText(contract, untied, {
        hasStatus: replies.some(({ sourced }) => sourced.event.span?.protocol !== 'database'),
      });
    });

const unresolvedReferenceWarnings = ({ contract }: Findings): readonly string[] =>
  (contract.gaps ?? []).map(
    ({ text, ...at }) =>
      `${placeName(contract, at)} refers to${text === '' ? ' another diagram' : ` "${text}"`}, which could not be resolved and was not checked`,
  );
