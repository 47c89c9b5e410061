/** Says who decides an instance: the quick monitor may accept it, and otherwise the search decides. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { withinLimits } from '../automaton/compile.ts';
import type { Machine } from '../automaton/step.ts';
import type { Slice } from '../slicing/slices.ts';
import { draftOf, type Draft } from './draft.ts';
import { searchInstance, type Searched } from './search/index.ts';
import { VIOLATIONS_MAX } from './instance-monitor.ts';
import { hasFanOuts } from './members/layout.ts';
import { checkPlainTerm, monitorInstance, undecidedRun } from './quick-monitor.ts';
import type { InstanceContext, TraceFacts } from './trace-facts.ts';
import { withoutGuessedIterations } from './search/unexpanded.ts';
import { needsSearch } from './search/declined.ts';
import { checkWithShortBursts } from './bursts.ts';

export { undecidedRun };

/** Checks one instance, and returns a verdict for each of its runs through the diagram. */
export function checkInstance(machine: Machine, slice: Slice, facts: TraceFacts): InstanceVerdict[] {
  const context = { machine, slice, facts };
  const verdicts = checkWithShortBursts(context, decideInstance);
  // If the check stopped early, all events are marked as accounted for. Otherwise the unchecked ones would be reported
  // as events that no instance consumed.
  if (verdicts.some(stoppedEarly)) for (const { index } of slice.events) facts.accounted?.add(index);
  return verdicts;
}

const stoppedEarly = ({ reason, violations }: InstanceVerdict): boolean =>
  reason !== undefined || violations.length >= VIOLATIONS_MAX;

function decideInstance(context: InstanceContext): InstanceVerdict[] {
  if (hasFanOuts(context.machine.contract)) return commit(context, search(context));
  // Spans, calls and Kubernetes objects record their links and runs, which leaves only conditions and lists to search.
  if (context.facts.search === undefined && !needsSearch(context.machine.contract)) return monitorInstance(context);
  const quick = draftOf(context, monitorInstance);
  if (isAccepted(context, quick) || dependsOnOrder(context, quick)) return quick.commit();
  const searched = search(context);
  return stands(context, quick, searched) ? quick.commit() : commit(context, searched);
}

const isAccepted = (context: InstanceContext, { verdicts }: Draft): boolean =>
  context.facts.search?.usesQuickMonitor === true && !needsSearch(context.machine.contract) && verdicts.every(fits);

const fits = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms' || outcome === 'incomplete';
const violates = ({ outcome }: InstanceVerdict): boolean => outcome === 'violates';

/** The search follows one order of the events. It has nothing to add if other clocks or unrecorded sends leave that open. */
function dependsOnOrder({ facts, slice }: InstanceContext, { verdicts }: Draft): boolean {
  const isOpen = facts.order !== null || slice.events.some(({ sourced }) => sourced.event.point === 'receive');
  return isOpen && verdicts.some(({ outcome }) => outcome === 'inconclusive');
}

function search(context: InstanceContext): Searched {
  const searched = withinLimits(() => searchInstance(withoutGuessedIterations(context), checkPlainTerm));
  return searched instanceof LimitExceeded ? { kind: 'undecided', finding: searched.finding } : searched;
}

/** Whether the quick monitor's verdicts are reported. They say more: they go on after a fault, and get a smallest fix. */
function stands(context: InstanceContext, { verdicts }: Draft, searched: Searched): boolean {
  switch (searched.kind) {
    case 'declined':
      return verdicts.some(violates) ? !searched.hasChoices : !needsSearch(context.machine.contract);
    case 'undecided':
      return verdicts.some(({ finding }) => finding?.text === searched.finding.text);
    case 'runs':
      return verdicts.some(violates) ? isConfirmed(verdicts, searched) : searched.mayAddFaults();
  }
}

/** If the search made other choices, and has fewer faults with them, its description is the clearer one. */
function isConfirmed(quick: readonly InstanceVerdict[], searched: Extract<Searched, { kind: 'runs' }>): boolean {
  const { verdicts } = searched.draft;
  if (verdicts.every(fits)) return searched.mayMissFaults() && searched.isAsGuessed();
  const isSameReading =
    searched.isAsGuessed() && (firstFault(verdicts) <= firstFault(quick) || searched.mayMissFaults());
  return verdicts.some(violates) && (isSameReading || faultCount(quick) <= faultCount(verdicts));
}

/** A search that gets further has made a choice, such as where a run ends, that the quick monitor did not. */
const firstFault = (verdicts: readonly InstanceVerdict[]): number =>
  verdicts
    .flatMap(({ violations }) => violations)
    .reduce((first, { event }) => Math.min(first, event?.seq ?? first), Infinity);

/** The violations of one event count once. */
const faultCount = (verdicts: readonly InstanceVerdict[]): number =>
  new Set(verdicts.flatMap(({ violations }) => violations).map((one) => one.event?.seq ?? one)).size;

const commit = ({ slice }: InstanceContext, searched: Searched): InstanceVerdict[] =>
  searched.kind === 'runs' ? searched.draft.commit() : [undecidedRun(slice, searched.finding)];
