/** Combines the runs of all tests into one verdict, in which each arrow may have been checked by another test. */
import {
  childrenOf,
  messagesIn,
  lockedCalls,
  lockedName,
  NEEDS_REVIEW,
  type LockEntry,
  NOT_A_CALL,
  type Contract,
  type Node,
} from '../../../diagrams/contract/index.ts';
import { countCalls, lostArrows, unsettledArrows, type ArrowVerdict, type SpecVerdict } from '../../verdict/index.ts';
import { callsAmong, type CallStatus, type InstanceVerdict, type NewStep } from '../../verdict/index.ts';
import { removeMessages } from '../adaptation/scope/remove-messages.ts';
import type { LayerFact, PartitionResult, TakenPath } from '../results/partition-result.ts';
import { verdictOfResult as verdictOfEvents } from '../results/result-verdict.ts';
import { countedText } from '../summary/counted.ts';
import { coverageOf } from '../summary/coverage.ts';
import { layersOf } from './layers.ts';
import { contractForCalls } from './marks.ts';
import { compareWithLock, type Comparison } from './paths/compare-with-lock.ts';

const LISTED_MAX = 5;

/**
 * Turns a merged result into a verdict. Coverage, and whether nothing matched at all (`vacuous`), are decided here,
 * over all partitions.
 */
export function verdictOfResult(compiled: Contract, result: PartitionResult): SpecVerdict {
  if (result.tables.layers === undefined) return verdictOfEvents(compiled, result);
  const contract = contractForCalls(compiled);
  const comparison = compareWithLock(contract, result);
  const verdictWith = (instances: readonly InstanceVerdict[]): SpecVerdict =>
    verdictOfRuns(contract, { ...result, instances: [...result.instances, ...instances] }, comparison);
  const verdict = verdictWith(comparison.violations);
  // A run that stops early cannot make a diagram pass, but it does check the calls of the guard that stopped it.
  const stopped = comparison.otherPaths.flatMap(({ prefix }) =>
    prefix !== undefined && verdict.arrows.some(({ index, events }) => events === 0 && index in prefix.taken)
      ? prefix
      : [],
  );
  const fuller = verdict.outcome === 'conforms' && stopped.length > 0 ? verdictWith(stopped) : verdict;
  return fuller.outcome === verdict.outcome ? fuller : verdict;
}

function verdictOfRuns(contract: Contract, result: PartitionResult, comparison: Comparison): SpecVerdict {
  const { layers = [], warnings = [], unlisted = [] } = result.tables;
  const base = verdictOfEvents(contract, result);
  const { entry, newSteps, earlyExits, newTests, otherPaths } = comparison;
  const locked = contract.lock?.entry;
  const facts = layers.map(({ first }) => first);
  const factOf = (kind: LayerFact['kind'], index: number): LayerFact | undefined =>
    facts.find((fact) => fact.kind === kind && 'arrow' in fact && fact.arrow === index);
  const explained = withWaiting(
    contract,
    base.arrows.map((arrow) => withReason(arrow, (kind) => factOf(kind, arrow.index))),
  );
  const calls = [...callsAmong(contract, explained), ...explained.filter(isUnsettled)];
  const arrows = explained.map((arrow) =>
    calls.includes(arrow) ? { ...arrow, callStatus: callStatusOf(arrow, base.arrows[arrow.index]) } : arrow,
  );
  const unsettled = unsettledArrows({ arrows });
  // A binding or a lock that lists the checked arrows accepts that no test reaches the others.
  const listed = { checked: [...(contract.checked ?? []), ...lockedCalls(contract, entry)] };
  const required = (contract.checked ?? locked) === undefined ? arrows : lostArrows(listed, arrows);
  const unreached = unreachedIn(
    contract,
    contract.term,
    arrows,
    (arrow) =>
      (factOf('doubtful', arrow.index) ?? (required.includes(arrow) ? factOf('expected', arrow.index) : undefined)) !==
      undefined,
  );
  const listTests = (kind: LayerFact['kind'], text: string): string[] =>
    testsText(
      text,
      facts.flatMap((fact) => (fact.kind === kind && 'test' in fact ? [fact.test] : [])),
    );
  const layered = arrows.filter(({ reason }) => reason === LAYERED);
  const hidden = arrows.filter(
    ({ status, index }) => status === 'unobservable' && base.arrows[index]?.status === 'unseen',
  );
  const unrecorded = hidden.filter(
    (arrow) =>
      factOf('from-code', arrow.index) && !unsettled.includes(arrow) && arrow.reason?.startsWith(WAITS) !== true,
  );
  const notes = warnings.map(({ first }) => first);
  const callsOf = (one: LockEntry | undefined): string[] => one?.paths.flatMap(({ calls }) => calls) ?? [];
  const isUnlocked = (name: string): boolean => callsOf(entry).includes(name) && !callsOf(locked).includes(name);
  const unlocked = locked === undefined ? [] : arrows.filter((arrow) => isUnlocked(lockedName(arrow)));
  const unsure = [
    ...(unsettled.length === 0 ? [] : [`${NEEDS_REVIEW}: ${linesOf(unsettled)}; run "asdrawn review"`]),
    ...unsettled.flatMap((arrow) => (factOf('rebound', arrow.index) ? `${linesOf([arrow])} ${arrow.reason}` : [])),
    ...listTests('other-caller', 'took an undrawn path in a layer that undrawn code had called'),
    ...testsText(
      NO_LOCK,
      contract.lock === undefined
        ? [...new Set(otherPaths.flatMap(({ test, violation }) => (violation === undefined ? [] : test)))]
        : [],
    ),
    ...guessesText(facts, arrows),
    ...(unrecorded.length === 0 ? [] : [`${linesOf(unrecorded)}: ${UNRECORDED}`]),
  ];
  const remarks = [
    ...unsure,
    ...(locked === undefined ? listTests('stopped', 'stopped with an error that the diagram does not draw') : []),
    ...(contract.lock?.acceptsChanges === true
      ? []
      : [
          ...newSteps.map(newStepText),
          ...(unlocked.length === 0 || base.outcome !== 'conforms' ? [] : [`${linesOf(unlocked)}: ${NEW_ARROWS}`]),
          ...testsText(NOT_LOCKED, locked === undefined || base.outcome !== 'conforms' ? [] : newTests),
        ]),
    ...(layered.length === 0 ? [] : [`${linesOf(layered)}: ${LAYERED}`]),
    ...notes.map(countedText),
  ];
  const unchecked = unsure.length + notes.filter(({ isUnchecked }) => isUnchecked).length;
  const removed = new Map(
    contract.messages.flatMap(({ index, drawn }) =>
      hidden.some((arrow) => arrow.index === drawn) ? [[index, { reason: '' }] as const] : [],
    ),
  );
  const counted = unlisted.map(({ first, count }) => ({ instance: first, count }));
  const taken = arrows.reduce((sum, { events }) => sum + events, 0);
  const { v, spec, binding, order, instances, omitted } = base;
  return {
    ...{ v, spec, binding, order },
    ...outcomeOf(
      { ...base, arrows },
      unreached,
      facts,
      locked?.paths.length === 0 ? undefined : whyUnfinished(facts, otherPaths),
    ),
    arrows,
    coverage: coverageOf(removeMessages(contract, removed), arrows, instances, counted),
    instances,
    ...(base.unlisted !== undefined && { unlisted: base.unlisted }),
    ...(omitted && { omitted }),
    key: ['test'],
    isOfCalls: true,
    policy: contract.lock === undefined ? (binding === null ? 'diagram' : 'binding') : 'lock',
    counts: { events: base.counts.events, taken, outside: Math.max(0, base.counts.events - taken) },
    unmatched: [],
    remarks,
    backgroundRemarks: remarks.filter((remark) => BACKGROUND.test(remark)),
    ...(unchecked > 0 && { unchecked }),
    ...(taken > 0 && countCalls(arrows)),
    ...(contract.lock !== undefined && { paths: { entry, newSteps, earlyExits } }),
  };
}

const BACKGROUND =
  /^(?:needs review|guessed|found no source|stopped with an|took an undrawn|the binding leaves|the \d+ calls from)|^lines? [\d, ]+: (?:not )?checked| was taken to begin /u;
const LAYERED = 'checked only layer by layer, by tests that begin inside the diagram';
const UNRECORDED =
  'not checked, because no recorded call fits; if the receiver is a file, class or library, name it under "participants" in the binding';
const NO_LOCK =
  'stopped early, and without a lock it is not known whether they always did ("check --update-lock" writes one)';
const NEW_ARROWS = 'not in the lock yet, so a dropped call may go unnoticed ("check --update-lock" adds it)';
const NOT_LOCKED = 'not in the lock yet, so an early return would go unnoticed ("check --update-lock" adds them)';
const WAITS = 'waits for the review of line';
const MOCKED = 'it is behind a mock';

const isUnsettled = ({ reason }: ArrowVerdict): boolean => reason?.startsWith(NEEDS_REVIEW) === true;

function callStatusOf({ status, reason = '' }: ArrowVerdict, declared: ArrowVerdict | undefined): CallStatus {
  if (reason.endsWith('record them again')) return 'not-recorded';
  if (status === 'unseen') return reason === MOCKED ? 'mocked' : 'not-reached';
  if (status !== 'unobservable') return 'checked';
  if (reason.startsWith(NEEDS_REVIEW) || reason.startsWith(WAITS)) return 'needs-review';
  return declared?.status === 'unobservable' ? 'unobservable' : 'not-recorded';
}

function withReason(arrow: ArrowVerdict, factOf: (kind: LayerFact['kind']) => LayerFact | undefined): ArrowVerdict {
  const rebound = factOf('rebound');
  if (rebound?.kind === 'rebound' && arrow.status !== 'violates')
    return { ...arrow, status: 'unobservable', reason: rebound.reason };
  if (arrow.status === 'conforms' && arrow.events > 0 && arrow.reason === undefined)
    return factOf('whole') === undefined ? { ...arrow, reason: LAYERED } : arrow;
  if (arrow.status === 'violates' && arrow.events === 0 && factOf('mocked') !== undefined)
    return { ...arrow, reason: MOCKED };
  if (arrow.status !== 'unseen') return arrow;
  const fact = factOf('unsettled') ?? factOf('doubtful') ?? factOf('unobservable');
  if (fact?.kind === 'unobservable' || fact?.kind === 'unsettled')
    return { ...arrow, status: 'unobservable', reason: fact.reason };
  if (fact?.kind === 'doubtful') return { ...arrow, reason: fact.reason };
  if (factOf('mocked') !== undefined) return { ...arrow, reason: MOCKED };
  const guess = factOf('uncalled');
  return guess?.kind === 'uncalled' ? { ...arrow, reason: guess.reason } : arrow;
}

/** No run can show the calls and replies that are drawn directly inside an arrow which needs review. */
function withWaiting(contract: Contract, arrows: readonly ArrowVerdict[]): ArrowVerdict[] {
  const all = [...arrows];
  const waitsFor = new Map(arrows.filter(isUnsettled).map(({ index, line }) => [index, line]));
  for (const [message, { kind, parent }] of layersOf(contract)) {
    const [arrow, outer] = [message, parent].map((one) => all[contract.messages[one ?? -1]?.drawn ?? -1]);
    const line = waitsFor.get(outer?.index ?? -1);
    // A known call begins runs of its own, so only its reply waits with it.
    if (line === undefined || (kind === 'call' && outer?.reason?.startsWith(WAITS) === true)) continue;
    if (arrow === undefined || waitsFor.has(arrow.index) || arrow.events > 0) continue;
    if (arrow.status === 'violates' || arrow.reason === NOT_A_CALL) continue;
    all[arrow.index] = { ...arrow, status: 'unobservable', reason: `${WAITS} ${line}`, waitsFor: line };
    waitsFor.set(arrow.index, line);
  }
  return all;
}

/** The fewest arrows that tests would still have to reach, so that together they go through the whole diagram. */
function unreachedIn(
  contract: Contract,
  node: Node,
  arrows: readonly ArrowVerdict[],
  isNeeded: (arrow: ArrowVerdict) => boolean,
): readonly ArrowVerdict[] {
  const arrowsOf = (message: number): ArrowVerdict[] => [arrows[contract.messages[message]?.drawn ?? -1] ?? []].flat();
  const isSeen = (message: number): boolean =>
    arrowsOf(message).some(({ events, style }) => events > 0 && style !== 'dashed');
  if (node.kind === 'message')
    return arrowsOf(node.message).filter((arrow) => arrow.status === 'unseen' && isNeeded(arrow));
  const isSkippable = node.kind === 'opt' || node.kind === 'break' || (node.kind === 'loop' && node.min === 0);
  if (isSkippable || (node.kind === 'alt' && node.optional)) return [];
  const children = node.kind === 'critical' ? [node.body] : childrenOf(node);
  // A branch with nothing to check does not stand in for one that the tests begin.
  const begun = node.kind === 'alt' ? children.filter((one) => messagesIn(one).some(isSeen)) : [];
  const parts = (begun.length > 0 ? begun : children).map((one) => unreachedIn(contract, one, arrows, isNeeded));
  return node.kind === 'alt' ? (parts.sort((one, other) => one.length - other.length)[0] ?? []) : parts.flat();
}

/**
 * Why the runs that began a diagram do not count, if there are any. It does not apply to a diagram that no test ran when
 * the lock was written: that one is still untested if a new test only begins it.
 */
function whyUnfinished(facts: readonly LayerFact[], otherPaths: readonly TakenPath[]): string | undefined {
  if (otherPaths.some(({ violation }) => violation !== undefined)) return 'no run follows the diagram to its end';
  const hasStopped = facts.some(({ kind }) => kind === 'stopped');
  return hasStopped ? 'every run stopped with an error that the diagram does not draw' : undefined;
}

function outcomeOf(
  { outcome, reason, arrows }: SpecVerdict,
  unreached: readonly ArrowVerdict[],
  facts: readonly LayerFact[],
  unfinished: string | undefined,
): Pick<SpecVerdict, 'outcome' | 'reason'> {
  if (outcome === 'violates' || outcome === 'inconclusive') return { outcome, ...(reason !== undefined && { reason }) };
  const unapplied = facts.flatMap((fact) => (fact.kind === 'unapplied' ? fact.reason : []));
  if (unapplied.length > 0 && outcome !== 'vacuous') return { outcome: 'inconclusive', reason: unapplied.join('; ') };
  const doubts = facts.flatMap((fact) => (fact.kind === 'doubtful' ? [fact] : []));
  const doubt = doubts.find(({ arrow }) => outcome !== 'vacuous' || unreached.some(({ index }) => index === arrow));
  if (doubt !== undefined) return { outcome: 'inconclusive', reason: doubt.reason };
  const lost = facts.find((fact) => fact.kind === 'lost');
  if (lost?.kind === 'lost' && arrows.some(({ status }) => status === 'unseen'))
    return { outcome: 'inconclusive', reason: lost.reason };
  const has = (wanted: LayerFact['kind']): boolean => facts.some(({ kind }) => kind === wanted);
  const unsettled = unsettledArrows({ arrows });
  const isEmpty = outcome === 'vacuous' ? has('ran') || !has('found') : has('inner') && !has('nested');
  if (isEmpty && unsettled.length > 0 && (outcome === 'vacuous' || unreached.length === 0))
    return { outcome: 'inconclusive', reason: `${NEEDS_REVIEW}: ${linesOf(unsettled)}` };
  if (outcome === 'vacuous' && unfinished !== undefined) return { outcome: 'incomplete', reason: unfinished };
  if (outcome === 'vacuous') return { outcome, reason: 'no test made a call that this diagram draws' };
  if (unreached.length === 0 && has('inner') && !has('nested'))
    return {
      outcome: 'inconclusive',
      reason: 'the tests enter the diagram, but no call that is drawn inside was recognized',
    };
  if (unreached.length === 0) return { outcome };
  const guess = unreached.find((arrow) => (arrow.reason ?? MOCKED) !== MOCKED)?.reason;
  const why = unreached.every((arrow) => arrow.reason === MOCKED)
    ? ', because of mocks'
    : guess === undefined
      ? ''
      : `; ${guess}`;
  return { outcome: 'incomplete', reason: `no test reaches ${linesOf(unreached)}${why}` };
}

function linesOf(arrows: readonly Pick<ArrowVerdict, 'line'>[]): string {
  const lines = [...new Set(arrows.map(({ line }) => line))];
  return `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`;
}

/** Names the functions that prose was matched to, since any call between the two participants fits it. */
function guessesText(facts: readonly LayerFact[], arrows: readonly ArrowVerdict[]): string[] {
  const guesses = arrows.flatMap(({ index, line }) => {
    const names = facts.flatMap((fact) => (fact.kind === 'by-ends' && fact.arrow === index ? fact.name : []));
    return names.length === 0 ? [] : `line ${line} to ${names.slice(0, LISTED_MAX).join(' or ')}`;
  });
  return guesses.length === 0
    ? []
    : [
        `matched only by their participants: ${guesses.join(', ')}; to be sure, name each function under "messages" in the binding`,
      ];
}

const newStepText = ({ event: { from, to }, text, location }: NewStep): string =>
  `new step: ${from} -> ${to}: ${text}${location === undefined ? '' : ` at ${location}`} is in neither the diagram nor the lock; "update" draws it, and "check --update-lock" leaves it undrawn`;

function testsText(text: string, tests: readonly string[]): string[] {
  const listed = tests.slice(0, LISTED_MAX).map((test) => `"${test}"`);
  const more = tests.length > listed.length ? ` and ${tests.length - listed.length} more` : '';
  return tests.length === 0 ? [] : [`${text}: ${listed.join(', ')}${more}`];
}
