import {
  allowForEqualBranches,
  allowForFurtherAnswers,
  allowForUnreadCounts,
  allowForUnreadFanOuts,
} from './unread-diagram.ts';
import { listRules, unreadConditionNotes, unreadRuleNotes } from './unread-rules.ts';
import { pick } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { Trace } from '../../trace/index.ts';
import {
  asNotes,
  countCalls,
  decide,
  withNotes,
  withoutViolations,
  worstOf,
  type ArrowVerdict,
  type Finding,
  type InstanceVerdict,
  type Note,
  type Outcome,
  type SpecVerdict,
  type UndrawnWrite,
  type UnmatchedTraffic,
} from '../../verdict/index.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { withJoiningValue } from './joined-runs.ts';
import { arrowsForCoverage, withCallStatuses } from './call-statuses.ts';
import { countedNote } from './counted.ts';
import { coverageOf } from './coverage.ts';
import { crossInstanceNotes } from './correlation-warnings.ts';
import { secondSendNotes } from './second-sends.ts';
import { contradictionNotes, untiedStepNotes, outdatedReason, withDifferences } from './differences.ts';
import { doubtOfReplies } from './doubtful-replies.ts';
import { listUncheckedTexts } from './drawn-texts/texts.ts';
import { failedConditionsDoubt } from './expression-errors.ts';
import type { Findings } from './findings.ts';
import { identicalBranchesOf } from './identical-branches.ts';
import { clockWarnings, latenciesOf, percentilesOf, type Latencies } from './latencies.ts';
import { groupNotes, doubtOfGroups, listGroups, uncheckedMemberNotes, uncountedCallNotes } from './members.ts';
import { mistypedRuleNotes } from './mistyped-rules.ts';
import { repeatedIdNotes } from './repeated-ids.ts';
import { unseenArrowNotes } from './unseen-arrows.ts';
import { relaysOf } from './relay-hops.ts';
import { excusedEverywhereNotes, withEventsInNoRun } from './unchecked-arrows.ts';
import { undrawnChangeNotes } from './undrawn-changes.ts';
import { listUndrawnWrites, undrawnWritesIn } from './undrawn-writes.ts';
import { unknownMembersDoubt } from './unknown-members.ts';
import { unknownNameWarnings } from './unknown-names.ts';
import { UNMATCHED_ROWS } from './unmatched.ts';
import { unsuppliedNotes } from './unsupplied-fields.ts';
import { untestedNotes } from './untested-arrows.ts';
import { hasUnsettledEntry, unreadNotes, unsettledNotes } from './unsettled.ts';
import { adviceOn, neverSeenNotes, uncheckedIn } from './warnings.ts';
import { allowForGenericKey } from './generic-key.ts';
import { isNoise, lostSpansDoubt } from './across-runs.ts';
import { otherRolesDoubt } from './assumed-roles.ts';
import { namesUsedBy } from '../../contract/index.ts';

interface AssembleOptions {
  /** False omits advice that affects no outcome or count. */
  readonly hints?: boolean;
  /** A verdict on recorded calls reports its unsettled arrows and the status of each call itself. */
  readonly isOfCalls?: boolean;
  /** Attributes whose absence the caller reports. */
  readonly knownMissing?: readonly string[];
}

/** Each gives the finding that may explain the violations of a run. The first one counts. */
const DOUBTS = [unknownMembersDoubt, otherRolesDoubt, failedConditionsDoubt, lostSpansDoubt];

/** The runs, without the violations that rest on a guess. */
function doubtedRuns(monitored: Findings): readonly InstanceVerdict[] {
  const { contract, instances } = monitored;
  if (instances.every(({ violations }) => violations.length === 0)) return instances;
  const doubts = DOUBTS.map((doubtOf) => doubtOf(monitored));
  const doubted = instances.map((run) => {
    const [finding] = run.violations.length === 0 ? [] : doubts.flatMap((doubt) => doubt(run) ?? []);
    return finding === undefined ? run : withoutViolations(run, finding);
  });
  return [
    allowForUnreadCounts,
    allowForUnreadFanOuts,
    allowForFurtherAnswers,
    allowForEqualBranches,
    allowForGenericKey,
  ].reduce((runs: readonly InstanceVerdict[], allow) => allow(contract, runs), doubted);
}

function unreadTextNotes(
  findings: Findings,
  verdict: SpecVerdict,
  { isVacuous, isOfCalls }: { readonly isVacuous: boolean; readonly isOfCalls: boolean },
): readonly Note[] {
  const unsupplied = isOfCalls ? [] : unsuppliedNotes(findings, verdict);
  if (isVacuous) return unsupplied;
  return [...unreadRuleNotes(findings, verdict, isOfCalls), ...unreadConditionNotes(findings, verdict), ...unsupplied];
}

/** The lock of recorded calls has their writes. */
const changeNotes = (findings: Findings, isOfCalls: boolean): readonly Note[] =>
  isOfCalls ? [] : undrawnChangeNotes(findings.contract, () => undrawnWrites(findings));

/** Builds a spec's verdict from the findings. */
export function assemble(
  monitored: Findings,
  { hints = true, isOfCalls = false, knownMissing = [] }: AssembleOptions = {},
): SpecVerdict {
  const findings = { ...monitored, instances: doubtedRuns(monitored) };
  const { contract, trace, instances, tally } = findings;
  const unlisted = tally?.unlisted ?? [];
  const left = unlisted.reduce((sum, { count }) => sum + count, 0);
  const events = tally?.events ?? trace.events.length + (findings.repeats?.events ?? 0);
  const inside = tally?.inside ?? findings.inside.length;
  const latencies = tally?.latencies ?? latenciesOf(contract, findings.inside);
  const plain = withDifferences(findings, arrowVerdicts(findings, latencies));
  const arrows = isOfCalls ? plain : withCallStatuses(contract, withEventsInNoRun(findings, plain));
  const isVacuous = !instances.some(
    ({ events, violations, outcome }) => events > 0 || violations.length > 0 || outcome === 'inconclusive',
  );
  const unsettled = isOfCalls ? [] : unsettledNotes(contract);
  const doubt = doubtOf(findings, isOfCalls) ?? (isVacuous ? unsettledEntry(contract, unsettled) : undefined);
  const isSingleTrace = findings.isSingleTrace === true;
  const unseen =
    hints && (unsettled.length === 0 || doubt === undefined)
      ? unknownNameWarnings(contract, trace.events, { isVacuous, isSingleTrace, count: events, knownMissing })
      : { causes: [], others: [] };
  const finding = doubt ?? (isVacuous ? nothingMatched(trace, unseen.causes) : undefined);
  const { outcome } = decide(finding ? [finding] : [], worstOf(instances.map((instance) => instance.outcome)));
  const taken = inside - (findings.ignored ?? []).length - (findings.surplusCount ?? 0);
  const verdict: SpecVerdict = {
    v: 1,
    spec: contract.spec,
    binding: contract.binding,
    order: contract.order,
    outcome,
    // A verdict that violates names the finding too, because it may hide further violations.
    ...(finding && { reason: finding.text, finding }),
    arrows,
    coverage: coverageOf(contract, arrowsForCoverage(arrows), instances, unlisted),
    instances: instances.map(withJoiningValue),
    ...(left === 0 ? {} : { unlisted: left }),
    key: contract.key,
    ...listGroups(contract),
    ...kindOfRuns(contract),
    ...listRules(findings),
    counts: { events, taken, outside: events - inside },
    unmatched: hints ? traffic(findings) : [],
    ...(hints && !isVacuous && listUndrawnWrites(undrawnWrites(findings))),
    notes: [],
    used: namesUsedBy(contract),
    ...(!isVacuous && countCalls(arrows)),
    ...listUncheckedTexts(
      contract,
      { outcome, arrows },
      { kind: 'events', matched: findings.inside, comparesValues: isSingleTrace },
    ),
  };
  return withNotes(verdict, [
    // The reason of a vacuous verdict repeats its likeliest cause.
    ...asNotes('advice', unseen.causes.slice(0, 1), { isBackground: outcome === 'vacuous' }),
    ...asNotes('advice', [...unseen.causes.slice(1), ...unseen.others]),
    ...notesOnRuns(findings, verdict, { hints, isOfCalls }),
    ...contradictionNotes(contract, arrows),
    ...unseenArrowNotes(findings, verdict),
    ...mistypedRuleNotes(findings),
    ...unreadTextNotes(findings, verdict, { isVacuous, isOfCalls }),
    ...changeNotes(findings, isOfCalls),
    ...repeatedIdNotes(contract, instances),
    ...secondSendNotes(findings, verdict),
    ...crossInstanceNotes(findings),
    ...untiedStepNotes(contract),
    ...(findings.counted ?? []).filter((warning) => !isNoise(warning, findings)).map(countedNote),
    ...asNotes('advice', clockWarnings(contract, latencies)),
  ]);
}

function notesOnRuns(
  findings: Findings,
  { outcome, arrows }: SpecVerdict,
  { hints, isOfCalls }: Required<Pick<AssembleOptions, 'hints' | 'isOfCalls'>>,
): Note[] {
  return [
    ...(isOfCalls ? [] : unreadNotes(findings.contract)),
    // The statuses of the arrows say the same.
    ...asNotes('never-seen', hints ? neverSeenNotes(findings, arrows) : [], { isBackground: true }),
    ...(untestedNotes(findings, outcome, arrows) ?? excusedNotes(findings, outcome, arrows)),
    ...uncheckedIn(findings),
    ...(isOfCalls ? uncountedCallNotes(findings) : uncheckedMemberNotes(findings)),
    ...asNotes('advice', hints ? adviceOn(findings) : []),
    ...asNotes('group-size', hints ? groupNotes(findings.contract) : []),
  ];
}

const kindOfRuns = ({ flow }: Contract): Pick<SpecVerdict, 'isOfObjects' | 'isOfAnyKind'> =>
  flow ? { isOfObjects: true, ...pick(flow, ['isOfAnyKind']) } : {};

/** Separate logs have their own note on the participants that they cannot show. */
const excusedNotes = (
  { contract, isSingleTrace, instances }: Findings,
  outcome: Outcome,
  arrows: readonly ArrowVerdict[],
): Note[] =>
  outcome === 'conforms' && isSingleTrace === true ? excusedEverywhereNotes(contract, arrows, instances) : [];

/** The first finding that prevents a pass of the whole diagram. */
function doubtOf(findings: Findings, isOfCalls: boolean): Finding | undefined {
  const outdated = outdatedReason(findings.contract);
  if (outdated != null) return { kind: 'needs-review', text: outdated };
  if (findings.reason !== null) return findings.reason;
  return isOfCalls ? undefined : (doubtOfGroups(findings) ?? doubtOfReplies(findings));
}

const unsettledEntry = (contract: Contract, [text]: readonly string[]): Finding | undefined =>
  text !== undefined && hasUnsettledEntry(contract) ? { kind: 'needs-review', text } : undefined;

const nothingMatched = (trace: Trace, causes: readonly string[]): Finding => ({
  kind: 'nothing-matched',
  text: vacuousReason(trace, causes),
});

/** Starts with the most likely cause. */
function vacuousReason(trace: Trace, [cause]: readonly string[]): string {
  if (trace.events.length === 0) return 'the trace has no events';
  const fact = 'no event of the trace matched an arrow of this diagram';
  return cause === undefined ? fact : `${cause}${cause.endsWith('?') ? '' : ';'} ${fact}`;
}

/** The notes that take an arrow out of the run. */
const REMOVALS = ['absent', 'unobservable', 'standing'] as const;

function arrowVerdicts({ contract, instances, standing, tally }: Findings, samples: Latencies): ArrowVerdict[] {
  const latencies = percentilesOf(samples);
  const shownCount = (message: number): number =>
    tally === undefined ? (standing.get(message) ?? []).length : (tally.standing.get(message) ?? 0);
  const noteOf = (index: number, ...kinds: string[]): Contract['notes'][number] | undefined =>
    contract.notes.find((entry) => entry.drawn === index && kinds.includes(entry.kind));
  const allViolations = instances.flatMap((instance) => instance.violations);
  const verdicts = contract.drawn.map((drawn): ArrowVerdict => {
    const { index } = drawn;
    const taken = instances.map((instance) => instance.taken[index] ?? 0);
    const others = (tally?.unlisted ?? []).filter(({ instance }) => (instance.taken[index] ?? 0) > 0);
    const shown = contract.standing
      .filter(({ message }) => contract.messages[message]?.drawn === index)
      .reduce((sum, { message }) => sum + shownCount(message), 0);
    const events =
      taken.reduce((sum, count) => sum + count, 0) +
      others.reduce((sum, { instance, count }) => sum + count * (instance.taken[index] ?? 0), 0) +
      shown;
    const violations = allViolations.filter((violation) => violation.arrow === index).length;
    const removed = REMOVALS.find((kind) => kind === noteOf(index, ...REMOVALS)?.kind);
    const reason = noteOf(index, 'erratum', ...REMOVALS)?.reason;
    // An arrow that consumed no event gets no latency. Its samples come from events that were counted for an
    // indistinguishable arrow.
    const latency = events > 0 ? latencies.get(index) : undefined;
    const status = violations > 0 ? 'violates' : (removed ?? (events > 0 ? 'conforms' : 'unseen'));
    return {
      ...drawn,
      events,
      instances: taken.filter((count) => count > 0).length + others.reduce((sum, { count }) => sum + count, 0),
      violations,
      status,
      ...(reason === undefined ? {} : { reason }),
      erratum: noteOf(index, 'erratum')?.reason !== undefined,
      ...relaysOf(contract, index),
      ...(latency === undefined ? {} : { latencyMs: latency }),
    };
  });
  const { twins } = identicalBranchesOf(contract);
  const isSeen = (index: number): boolean => (verdicts[index]?.events ?? 0) > 0;
  return verdicts.map((arrow) =>
    arrow.status === 'unseen' && twins.get(arrow.index)?.some(isSeen) === true
      ? { ...arrow, status: 'conforms' }
      : arrow,
  );
}

const undrawnWrites = (findings: Findings): readonly UndrawnWrite[] =>
  findings.tally?.undrawnWrites ?? undrawnWritesIn(findings);

function traffic({ unmatched, tally }: Findings): UnmatchedTraffic[] {
  const rows = new Map<string, UnmatchedTraffic>();
  for (const sourced of unmatched) {
    const { from, to, label, kind, span } = sourced.event;
    // A successful reply from spans is not listed: every call has one, so it adds nothing to the row of its call.
    if (kind === 'reply' && span !== undefined && !isUnsuccessful(sourced.event)) continue;
    const key = JSON.stringify([from, to, label]);
    const count = tally?.countOf(sourced) ?? 1;
    rows.set(key, { from, to, label, events: (rows.get(key)?.events ?? 0) + count });
  }
  return [...rows.values()].sort((a, b) => b.events - a.events).slice(0, UNMATCHED_ROWS);
}
