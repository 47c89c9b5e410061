/** Combines the runs of all tests into one verdict, in which each arrow may have been checked by another test. */
import type { Contract } from '../../../../core/contract/index.ts';
import {
  countCalls,
  type ArrowVerdict,
  type InstanceVerdict,
  type SpecVerdict,
  type Note,
} from '../../../../core/verdict/index.ts';
import { removeMessages } from '../../../../core/checker/planning/remove-messages.ts';
import type { PartitionResult } from '../../../../core/checker/results/partition-result.ts';
import { verdictOfPlanned } from '../../../../core/checker/results/result-verdict.ts';
import { countedNote } from '../../../../core/checker/summary/counted.ts';
import { coverageOf } from '../../../../core/checker/summary/coverage.ts';
import { arrowsAboveExits, listUncheckedTexts } from '../../../../core/checker/summary/drawn-texts/texts.ts';
import { excusedEverywhereNotes } from '../../../../core/checker/summary/unchecked-arrows.ts';
import { unreadRuleNotes } from '../../../../core/checker/summary/unread-rules.ts';
import { contractForCalls } from '../diagram/marks.ts';
import { compareWithLock, type Comparison } from '../lock/compare.ts';
import { withAcceptedPaths } from '../lock/paths.ts';
import { policyOf } from '../policy.ts';
import { notesOf } from './notes.ts';
import { outcomeOf } from './outcome.ts';
import { partialRunOf, withPartialRunReason } from './partial-run.ts';
import { lockLines, stagesOf } from './stages.ts';
import { Facts, withStatuses } from './statuses.ts';

/** Turns the merged result of a recording of calls into a verdict. */
export function verdictOfCalls(compiled: Contract, merged: PartitionResult): SpecVerdict {
  const contract = contractForCalls(compiled);
  const result = policyOf(contract).acceptsChanges ? withAcceptedPaths(merged) : merged;
  const comparison = compareWithLock(contract, result);
  const verdictWith = (instances: readonly InstanceVerdict[]): SpecVerdict =>
    verdictOfRuns(contract, { ...result, instances: withRuns(result.instances, instances) }, comparison);
  const verdict = verdictWith(comparison.violations);
  // A run that stops early cannot make a diagram pass, but it does check the calls of the guard that stopped it.
  const unseen = verdict.arrows.filter(({ events }) => events === 0);
  const stopped = comparison.otherPaths
    .flatMap(({ prefix }) => prefix ?? [])
    .filter(({ taken }) => unseen.some(({ index }) => index in taken));
  const fuller =
    ['conforms', 'violates'].includes(verdict.outcome) && stopped.length > 0
      ? verdictWith([...comparison.violations, ...stopped])
      : verdict;
  return fuller.outcome === verdict.outcome ? fuller : verdict;
}

/** A run that follows the diagram and differs from the lock is one run, which violates. */
function withRuns(runs: readonly InstanceVerdict[], added: readonly InstanceVerdict[]): InstanceVerdict[] {
  const nameOf = ({ key, run }: InstanceVerdict): string => `${run} ${key['test']}`;
  const changed = new Map(
    added.filter(({ violations }) => violations[0]?.change !== undefined).map((one) => [nameOf(one), one]),
  );
  const left = new Set(added);
  const merged = runs.map((run) => {
    const change = run.outcome === 'conforms' ? changed.get(nameOf(run)) : undefined;
    return change !== undefined && left.delete(change)
      ? { ...run, ...change, events: run.events, taken: run.taken }
      : run;
  });
  return [...merged, ...left];
}

function verdictOfRuns(contract: Contract, result: PartitionResult, comparison: Comparison): SpecVerdict {
  const base = verdictOfPlanned(contract, result);
  const policy = policyOf(contract);
  const facts = new Facts(result);
  const arrows = withStatuses(contract, facts, base.arrows);
  const partialRun = partialRunOf(comparison.tests, facts, arrows);
  const suite = { contract, facts, arrows, comparison, partialRun };
  const outcome = outcomeOf(suite, base);
  const warnings = (result.tables.warnings ?? []).map(({ first }) => countedNote(first));
  const excused =
    outcome.outcome === 'conforms' && partialRun === undefined ? excusedEverywhereNotes(contract, arrows, []) : [];
  const notes = [
    ...notesOf(suite, base.outcome === 'conforms'),
    // The lock or the list of checked arrows has accepted that no test reaches them.
    ...excused.map((note): Note => ({ ...note, kind: 'untried' })),
    ...warnings,
    ...unreadRuleNotes({ contract }, base, true),
  ];
  const taken = arrows.reduce((sum, { events }) => sum + events, 0);
  const { v, spec, binding, order, instances, unlisted, omitted, counts, used } = base;
  const { entry, newSteps, earlyExits } = comparison;
  const quoted = new Set(facts.of('quoted').map(({ arrow }) => arrow));
  return {
    ...{ v, spec, binding, order, used },
    ...outcome,
    ...(outcome.finding?.kind === 'tests-not-run' && { waiver: { kind: 'unexercised', reason: outcome.finding.text } }),
    ...(partialRun && { partialRun }),
    arrows: arrows.map((arrow) => withPartialRunReason(comparison.tests, arrow)),
    coverage: coverageOfCalls(contract, arrows, base, result),
    instances,
    ...(unlisted !== undefined && { unlisted }),
    ...(omitted && { omitted }),
    key: ['test'],
    isOfCalls: true,
    policy: policy.name,
    counts: { events: counts.events, taken, outside: Math.max(0, counts.events - taken) },
    unmatched: [],
    notes,
    stages: stagesOf(result, arrows, lockLines(policy, comparison)),
    ...(taken > 0 && countCalls(arrows)),
    ...listUncheckedTexts(contract, { outcome: outcome.outcome, arrows }, { kind: 'calls', quoted }),
    arrowsAboveExits: arrowsAboveExits(contract),
    ...(policy.name === 'lock' && { paths: { entry, newSteps, earlyExits } }),
  };
}

/** A branch in which no arrow can be seen is no path that a test could cover. */
function coverageOfCalls(
  contract: Contract,
  arrows: readonly ArrowVerdict[],
  base: SpecVerdict,
  { tables }: PartitionResult,
): SpecVerdict['coverage'] {
  const hidden = contract.messages.filter(
    ({ drawn }) => arrows[drawn]?.status === 'unobservable' && base.arrows[drawn]?.status === 'unseen',
  );
  const shown = removeMessages(contract, new Map(hidden.map(({ index }) => [index, { reason: '' }])));
  return coverageOf(
    shown,
    arrows,
    base.instances,
    tables.unlisted?.map(({ first, count }) => ({ instance: first, count })),
  );
}
