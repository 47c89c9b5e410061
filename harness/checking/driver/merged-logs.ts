/** Keeps a verdict from relying on more than the merge of several logs has shown. */
import { someAndMore } from '../../core/base/text/index.ts';
import { TraceMatcher } from '../../core/checker/matching/matcher.ts';
import { withMembers } from '../../core/checker/matching/members.ts';
import { withUsedTexts } from '../../core/checker/matching/used-texts.ts';
import { ordersOnlyLifelines } from '../../core/checker/monitor/search/clocks.ts';
import { foldName, plainLabel, type Contract } from '../../core/contract/index.ts';
import {
  eventPlace,
  withLogDomains,
  type MergeDoubt,
  type MergeFacts,
  type SourcedEvent,
  type Trace,
  type TraceEvent,
} from '../../core/trace/index.ts';
import {
  asNotes,
  hasSelfEvidentViolation,
  specWithMissingEvidence,
  withNotes,
  type Note,
  type SpecVerdict,
} from '../../core/verdict/index.ts';
import { verdictOfResult } from '../../sources/index.ts';
import { emptyResult } from '../../core/checker/index.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { clockOf, doubtOfOrder } from './unproven-order.ts';

const NAMES_SHOWN = 5;

/** Whether some rule compares the events of different nodes, so that two merges of the same logs may get two verdicts. */
export function needsOneClock(contract: Contract): boolean {
  const { standing, ends, lifelines } = contract;
  const hasSeveralNodes = lifelines.some(({ isMapped, traced, group }) => isMapped && !group && traced.length > 1);
  const hasRule = standing.length > 0 || ends !== undefined;
  return !ordersOnlyLifelines(contract) || hasRule || hasSeveralNodes;
}

/** The trace as this contract may see it. One that needs one clock must hold in every order that the logs allow. */
export const withProvenOrder = (contract: Contract, trace: Trace): Trace =>
  trace.merge !== undefined && needsOneClock(contract) ? withLogDomains(trace) : trace;

/** Adds what the merge assumed, and withdraws a verdict that it cannot support. `events` has each kind of event. */
export function reviewMerge(
  verdict: SpecVerdict,
  contract: Contract,
  { merge, events, hasWholeSeconds }: Pick<Trace, 'merge' | 'events' | 'hasWholeSeconds'>,
  { skew }: CheckOptions,
): SpecVerdict {
  if (merge === undefined) return verdict;
  const [concerns, skewMs] = [concerning(contract, events), contract.skewMs ?? skew];
  const reason = merge.doubts.find(concerns)?.reason ?? doubtOfOrder(verdict, merge, skewMs);
  const reviewed = reason === undefined ? verdict : withDoubt(verdict, contract, reason);
  // With clocks that agree, fine times are equal only by chance. Whole seconds are equal in nearly every run.
  const areTiesRare = skewMs === 0 && hasWholeSeconds !== true;
  const ties = areTiesRare ? [] : tieNotes(contract, merge, (event) => concerns({ reason: '', event }));
  return reviewed.outcome === 'vacuous' ? reviewed : withNotes(reviewed, [...notesOf(merge), ...ties]);
}

/** Equal times order nothing, so two arrows of one run that have them in two logs may be in the wrong order. */
function tieNotes(contract: Contract, merge: MergeFacts, isDrawn: (event: SourcedEvent) => boolean): Note[] {
  const mayShareRun = ({ traceId, attributes = {} }: TraceEvent, other: TraceEvent): boolean =>
    traceId === other.traceId &&
    Object.entries(attributes).every(
      ([name, value]) => (other.attributes?.[name] ?? value) === value || !drawsField(contract, name),
    );
  const [one, other] =
    merge.ties?.find(
      ([first, second]) =>
        clockOf(first.source, first.event.seq, merge) !== clockOf(second.source, second.event.seq, merge) &&
        mayShareRun(first.event, second.event) &&
        [first, second].every(isDrawn),
    ) ?? [];
  if (one === undefined || other === undefined) return [];
  const text = `${eventPlace(one)} and ${eventPlace(other)} have the same time, so their order is not checked; record finer times, or receipts too`;
  return [{ kind: 'unchecked-order', subjects: ['equal times'], text }];
}

function concerning(contract: Contract, events: Trace['events']): (doubt: MergeDoubt) => boolean {
  const types = new Set(contract.drawn.filter(({ text }) => text.includes('(')).map(({ text }) => typeOfText(text)));
  let matcher: TraceMatcher | undefined;
  return ({ event: sourced, field }) => {
    if (sourced === undefined) return true;
    if (field !== undefined && !drawsField(contract, field)) return false;
    const own = (matcher ??= new TraceMatcher(withUsedTexts(withMembers(contract, events), events), NO_PARENTS));
    // The matcher alone does not know that the arguments of `Write(key)` are fields.
    if (types.has(typeOfText(sourced.event.label))) return true;
    return KINDS.some((kind) => own.candidates({ ...sourced.event, kind }).length > 0);
  };
}

const typeOfText = (text: string): string => foldName(plainLabel(text).replace(/\(.*/su, ''));

const NO_PARENTS = { hasParents: false };
/** A plain event gets its kind only when it is checked. */
const KINDS = ['call', 'reply'] as const;

/** Whether a field is a key of the contract, or among the arguments or placeholders of an arrow. */
function drawsField({ drawn, parameters }: Contract, field: string): boolean {
  const words = drawn.flatMap(({ text }) => text.replace(/^[^({]*/, '').split(/[^\p{L}\p{N}_]+/u));
  const name = foldName(field.slice(field.lastIndexOf('.') + 1));
  return [...words, ...parameters.map((parameter) => parameter.name)].some((word) => foldName(word) === name);
}

function withDoubt(verdict: SpecVerdict, contract: Contract, reason: string): SpecVerdict {
  if (verdict.outcome !== 'violates' || verdict.instances.some(hasSelfEvidentViolation))
    return specWithMissingEvidence(verdict, reason);
  const found = verdict.instances.flatMap(({ violations }) => violations).slice(0, 1);
  const withdrawn = specWithMissingEvidence(verdictOfResult(contract, emptyResult()), reason);
  return withNotes(
    withdrawn,
    asNotes(
      'advice',
      found.map(({ text }) => `in the merged logs, ${text}`),
    ),
  );
}

function notesOf({ orderedByTime, tiedTimes, unlogged }: MergeFacts): readonly Note[] {
  const clocks = `this verdict trusts the clocks: only their times order the events of ${someAndMore(orderedByTime, NAMES_SHOWN)}`;
  const ties = 'some events of different files have the same time, so their order was guessed';
  const ends = `there is no log of ${someAndMore(unlogged, NAMES_SHOWN)}, so only the other ends of those messages were checked`;
  return [
    ...asNotes('advice', orderedByTime.length > 0 ? [clocks] : []),
    ...asNotes('assumed', tiedTimes.size > 0 ? [ties] : []),
    ...asNotes('advice', unlogged.length > 0 ? [ends] : []),
  ];
}
