/** Says how many objects a change concerned, for the arrows that name a number of them. */
import type { Flow, FlowStep, ReplicaCounts } from '../../../core/contract/index.ts';
import type { Amounts } from '../../../core/checker/monitor/source-run.ts';
import { POD_ENDED } from '../situations/index.ts';
import type { Episode } from './family.ts';
import type { Fact } from './history.ts';
import type { TriggeredRun } from './run-events.ts';
import { originOf, type EventsOf } from './run-objects.ts';

/** By message. A number is left out if the trace cannot tell it, or if the diagram is about another replica count. */
export function amountsOf(flow: Flow, run: TriggeredRun, eventsOf: EventsOf): ReadonlyMap<number, Amounts> {
  const amounts = new Map<number, Amounts>();
  for (const [message, step] of flow.steps.entries()) {
    const episode = originOf(run, step)?.fact.episode;
    if (episode === undefined || !hasClaim(step)) continue;
    const factsOf = (own: number): readonly Fact[] =>
      eventsOf(own)
        .map(({ fact }) => fact)
        .filter((fact) => fact.episode === episode && !fact.isFailed);
    const facts = factsOf(message);
    const [shortfall = shortfallOf(episode)] = facts.flatMap((fact) => fact.shortfall ?? []);
    const objects = [...new Set(facts.map(({ names }) => names.pod ?? names.replicaset ?? String(names.deployment)))];
    const desired = factsOf(step.cause ?? message).flatMap((fact) => fact.desired ?? []);
    const isComparable = isUndisturbed(episode, run, objects) && isAbout(episode, flow, step);
    amounts.set(message, { shortfall, ...(isComparable && { objects, desired, ...sizesOf(episode) }) });
  }
  return amounts;
}

const hasClaim = ({ count, desired, running, guard }: FlowStep): boolean =>
  [count, desired, running, guard].some((claim) => claim !== undefined);

const sizesOf = (episode: Episode): Amounts => ({
  size: sizeOf(episode),
  total: episode.replicas && Math.max(episode.replicas.before, episode.replicas.desired),
  runningMax: episode.runningMax,
});

/** A rollout has both too few new pods and too many old ones. */
const shortfallOf = ({ replicas, isMixed }: Episode): number | undefined =>
  replicas === undefined || isMixed === true ? undefined : replicas.desired - replicas.before || undefined;

/** Scaling concerns the difference, a rollout every pod, and a request about one pod only that. */
const sizeOf = ({ replicas }: Episode): number | undefined =>
  replicas && (Math.abs(replicas.desired - replicas.before) || replicas.desired);

/** A controller that has lost a reply may create a pod too many. */
const isUndisturbed = (episode: Episode, { exceptions }: TriggeredRun, objects: readonly string[]): boolean =>
  episode.isMixed !== true &&
  episode.isPaused !== true &&
  episode.excuse === undefined &&
  [...episode.podExcuses.values()].every((reason) => reason === POD_ENDED) &&
  !exceptions.some(({ stop }) => stop) &&
  (episode.setbacks.size === 0 || objects.length <= (sizeOf(episode) ?? Infinity));

/** A desired or running count depends on the replicas, which the diagram must name. Only a count of 0 does not. */
function isAbout(episode: Episode, flow: Flow, { running = 0, desired = running, input }: FlowStep): boolean {
  const { difference = sizeOf(episode) } = flow.steps[input ?? flow.start ?? -1] ?? {};
  if (difference !== sizeOf(episode)) return false;
  const named = flow.steps[input ?? -1]?.replicas ?? flow.replicas;
  // A request about one pod leaves the count as it was.
  const unchanged = { before: episode.runningBefore, desired: episode.runningBefore, isDeletion: false };
  return named === undefined ? desired === 0 : fits(episode.replicas ?? unchanged, named);
}

/** A deletion leaves no pod, so its count is the one before it. */
const fits = (actual: NonNullable<Episode['replicas']>, { desired, before = actual.before }: ReplicaCounts): boolean =>
  before === actual.before && desired === (actual.isDeletion ? actual.before : actual.desired);
