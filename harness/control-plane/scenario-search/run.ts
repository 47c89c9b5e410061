import { checkWithoutHints } from '../../checking/driver/index.ts';
import { checkProject, judge, type JudgedSpec } from '../../checking/gate/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { withStatedGroups, attributeCause, specName } from '../scenario-runner/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { clusterTarget } from './cluster-target.ts';
import { customTarget, isCustomSystem } from './custom-target.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { linkCause } from './recorded-links.ts';
import type { Target } from './target.ts';
import type { FuzzFinding, FuzzOptions, FuzzRun } from './types.ts';

const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

/** Creates the target for the kind of system in the options. */
export function createTarget(options: FuzzOptions): Target {
  const { system } = options;
  return isCustomSystem(system) ? customTarget(system, options) : clusterTarget(system, options);
}

/** Plays one scenario and checks every contract. */
export async function runScenario(target: Target, contracts: readonly Contract[], input: unknown): Promise<FuzzRun> {
  const {
    scenario,
    trace,
    diagnostics,
    isComplete,
    broken,
    notChecked = [],
    reached,
    covered,
    skipped,
    unrecorded,
    samples,
    groups,
    hits,
    pairs,
    unmetFaults,
  } = await target.play(input);
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined)
    throw new FuzzError(`${error.file}:${error.line} ${error.code} ${error.message}`, error.hint, scenario);
  // Hints and alignments only explain a failure, and most failing runs are discarded while shrinking.
  const stated = contracts.map((contract) => withStatedGroups(contract, groups));
  const unobserved = new Set(stated.filter(({ spec }) => [...(skipped ?? [])].some((one) => one.spec === spec)));
  const options = { complete: isComplete, alignment: NO_ALIGNMENT, unobserved };
  const verdicts = judgeScenario(stated, checkProject(stated, trace, options, checkWithoutHints));
  if (unrecorded !== undefined) rejectUnrecorded(contracts, verdicts, unrecorded, trace);
  const invariants = broken.map(({ invariant, message, events }): FuzzFinding => ({
    kind: 'invariant',
    name: invariant,
    outcome: 'violates',
    message,
    ...(events && { events }),
  }));
  const findings = allFindings(verdicts, invariants);
  return {
    scenario,
    trace,
    isComplete,
    verdicts,
    findings,
    notChecked,
    samples,
    unmetFaults,
    ...(reached && { reached }),
    ...(covered && { covered }),
    ...(groups && { groups }),
    ...(hits && { hits }),
    ...(pairs && { pairs }),
  };
}

/** Ends the search of a control plane if a violation comes from something that its trace lacks. */
function rejectUnrecorded(
  contracts: readonly Contract[],
  verdicts: readonly SpecVerdict[],
  unrecorded: readonly string[],
  trace: Trace,
): void {
  for (const [at, contract] of contracts.entries()) {
    const verdict = verdicts[at];
    if (verdict?.outcome !== 'violates') continue;
    const cause = attributeCause(contract, unrecorded) ?? linkCause(contract, verdict, trace);
    if (cause !== undefined) throw new FuzzError(`${specName(contract.spec)} cannot be checked: ${cause}`, RECORD_IT);
  }
}

/** The same run with full explanations in its verdicts. */
export function explainRun(run: FuzzRun, contracts: readonly Contract[]): FuzzRun {
  const verdicts = checkAfresh(run, contracts);
  const findings = allFindings(
    verdicts,
    run.findings.filter(({ kind }) => kind === 'invariant'),
  );
  return findings.length === 0 ? run : { ...run, verdicts, findings };
}

/**
 * Checks copies of the contracts, so that the choice among equally good explanations cannot depend on what the checker
 * cached. A diagram that saw no events in the run sees none here.
 */
export function checkAfresh(
  { trace, isComplete, groups, verdicts }: FuzzRun,
  contracts: readonly Contract[],
  { timelines = false } = {},
): readonly JudgedSpec[] {
  const copies = contracts.map((contract) => ({ ...withStatedGroups(contract, groups) }));
  const unobserved = new Set(copies.filter((_, at) => verdicts[at]?.counts.events === 0));
  return judgeScenario(copies, checkProject(copies, trace, { complete: isComplete, timelines, unobserved }));
}

/** One scenario sees only a part of the traffic. */
const judgeScenario = (contracts: readonly Contract[], checked: readonly SpecVerdict[]): readonly JudgedSpec[] =>
  judge({ contracts, partial: true }, checked).run.specs;

/**
 * Orders the findings by time, because the first is the likely cause. A missing message and a wrong final state have no
 * time, and come last. Incomplete instances are dropped if an invariant is broken, since they are only a symptom.
 */
function allFindings(verdicts: readonly SpecVerdict[], invariants: readonly FuzzFinding[]): readonly FuzzFinding[] {
  const ofSpecs = verdicts.flatMap((verdict) =>
    findingsOf(verdict).map((finding) => ({ finding, at: firstViolationSeq(verdict) })),
  );
  const timed = invariants.map((finding) => ({ finding, at: finding.events?.at(-1)?.seq ?? NO_TIME }));
  // If one event breaks both, an invariant says more about the cause than a diagram does.
  return [...timed.filter(({ at }) => at !== NO_TIME), ...ofSpecs, ...timed.filter(({ at }) => at === NO_TIME)]
    .filter(({ finding }) => finding.outcome === 'violates' || invariants.length === 0)
    .sort((a, b) => a.at - b.at)
    .map(({ finding }) => finding);
}

const RECORD_IT = 'record it; docs/kubernetes/implementers.md lists the fields and attributes of each event';
const NO_TIME = Number.MAX_SAFE_INTEGER;

const firstViolationSeq = ({ instances }: SpecVerdict): number =>
  instances.reduce((first, { violations }) => Math.min(first, violations[0]?.event?.seq ?? NO_TIME), NO_TIME);

function findingsOf({ spec, outcome, instances, reason }: SpecVerdict): FuzzFinding[] {
  if (outcome !== 'violates' && outcome !== 'incomplete') return [];
  const violation = instances.find((instance) => instance.outcome === outcome)?.violations[0];
  return [
    {
      kind: 'spec',
      name: specName(spec),
      outcome,
      message: violation?.text ?? reason ?? 'the trace ended before an instance finished',
    },
  ];
}
