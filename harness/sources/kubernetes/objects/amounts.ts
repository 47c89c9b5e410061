/** Says how many objects a change concerned, for the arrows that name a number of them. */
import type { Flow, FlowStep, ReplicaCounts } from '../../../core/contract/index.ts';
import type { Amounts } from '../../../core/checker/monitor/source-run.ts';
import type { Episode } from './history.ts';
import type { TriggeredRun } from './run-events.ts';
import { originOf, type EventsOf } from './run-objects.ts';

/** By message. A number is left out if the trace cannot tell it, or if the diagram is about another replica count. */
export function amountsOf(flow: Flow, run: TriggeredRun, eventsOf: EventsOf): ReadonlyMap<number, Amounts> {
  const amounts = new Map<number, Amounts>();
  for (const [message, step] of flow.steps.entries()) {
    const episode = originOf(run, step)?.fact.episode;
    if (episode === undefined || (step.count ?? step.desired ?? step.guard) === undefined) continue;
    const facts = eventsOf(message)
      .map(({ fact }) => fact)
      .filter((fact) => fact.episode === episode && !fact.isFailed);
    const [shortfall = shortfallOf(episode)] = facts.flatMap((fact) => fact.shortfall ?? []);
    const objects = [...new Set(facts.map(({ names }) => names.pod ?? names.replicaset ?? String(names.deployment)))];
    const desired = facts.flatMap((fact) => fact.desired ?? []);
    const isComparable = isUndisturbed(episode, run, objects) && isAbout(episode.replicas, flow, step);
    amounts.set(message, { shortfall, ...(isComparable && { objects, desired, size: sizeOf(episode) }) });
  }
  return amounts;
}

/** A rollout has both too few new pods and too many old ones. */
const shortfallOf = ({ replicas, isMixed }: Episode): number | undefined =>
  replicas === undefined || isMixed === true ? undefined : replicas.desired - replicas.before || undefined;

/** Scaling concerns the difference, a rollout every pod, and a request about one pod only that. */
const sizeOf = ({ replicas }: Episode): number | undefined =>
  replicas && (Math.abs(replicas.desired - replicas.before) || replicas.desired);

/** A controller that has lost a reply may create a pod too many. */
const isUndisturbed = (episode: Episode, { exceptions }: TriggeredRun, objects: readonly string[]): boolean =>
  episode.isMixed !== true &&
  episode.excuse === undefined &&
  !exceptions.some(({ stop }) => stop) &&
  (episode.setbacks.size === 0 || objects.length <= (sizeOf(episode) ?? Infinity));

/** The steps of a rollout depend on a count that the diagram must name. Only its last step, to 0, does not. */
function isAbout(actual: Episode['replicas'], { replicas }: Flow, { desired = 0 }: FlowStep): boolean {
  if (replicas === undefined) return desired === 0;
  return actual !== undefined && fits(actual, replicas);
}

/** A deletion leaves no pod, so its count is the one before it. */
const fits = (actual: NonNullable<Episode['replicas']>, { desired, before = actual.before }: ReplicaCounts): boolean =>
  before === actual.before && desired === (actual.isDeletion ? actual.before : actual.desired);
