/** Finds the objects that each arrow of a run is about, and their events. It leaves out no event for being out of order. */
import type { Flow, FlowStep } from '../../../core/contract/index.ts';
import type { MatchedEvent } from '../../../core/checker/matching/matcher.ts';
import { KINDS, type Names } from './family.ts';
import type { Fact } from './history.ts';
import { handoverOf, leaderAmong, partnerAmong, podsInTurn } from './pod-turns.ts';

/** A matched event that is about an object. */
export interface ObjectEvent {
  readonly matched: MatchedEvent;
  readonly fact: Fact;
}

/** The objects of one run, and what happened to them. */
export interface RunObjects {
  readonly first: ObjectEvent;
  readonly objects: Readonly<Record<FlowStep['objects'], Names>>;
  /** The first pod that the diagram mentions. The others are its siblings. */
  readonly pod?: (Pick<Fact, 'names' | 'uid'> & { readonly side: FlowStep['objects'] }) | undefined;
  /** The first container that it mentions. A pod's other containers go their own ways. */
  readonly container?: Fact['container'];
  /** By message. */
  readonly events: ReadonlyMap<number | undefined, readonly ObjectEvent[]>;
}

/** The events of the first arrow's family that match a message. */
export type EventsOf = (message: number) => readonly ObjectEvent[];

/** The runs that start with this event: one, or one for each pod that it affects. */
export function runsStartingAt(first: ObjectEvent, flow: Flow, eventsOf: EventsOf): readonly RunObjects[] {
  const side = flow.steps.find((_, message) => message === flow.start)?.objects ?? 'old';
  let runs = [withObject({ first, objects: { old: {}, new: {} }, events: new Map() }, side, first.fact)];
  const handovers = eventsOf(handoverOf(flow));
  for (const [message, step] of flow.steps.entries())
    runs = runs
      .flatMap((run) => (flow.isForEachPod ? forEachNewPod(run, step) : run))
      .flatMap((run) => withMessage(run, { message, step, flow, candidates: eventsOf(message), handovers }));
  return runs;
}

/** The request or crash that an arrow follows from, or else the run's first event. Undefined if it did not happen. */
export const originOf = ({ first, events }: RunObjects, { input }: FlowStep): ObjectEvent | undefined =>
  input === undefined ? first : events.get(input)?.[0];

function withObject(run: RunObjects, side: FlowStep['objects'], object: Pick<Fact, 'names' | 'uid'>): RunObjects {
  const objects = { ...run.objects, [side]: { ...run.objects[side], ...object.names } };
  const { names, uid } = object;
  return { ...run, objects, pod: run.pod ?? (names.pod === undefined ? undefined : { names, uid, side }) };
}

/**
 * Whether an arrow about this pod is about the run's first pod. Overlapping changes may create a pod and delete it, but
 * only a further request explains why it is among both the new and the old ones.
 */
export const isOwnPod = ({ pod }: RunObjects, step: FlowStep, name: string | undefined): boolean =>
  pod !== undefined && name === pod.names.pod && (step.objects === pod.side || step.input !== undefined);

/** If the creation of pods is not drawn, each still gets a run. Otherwise a pod without any drawn event would pass. */
function forEachNewPod(run: RunObjects, step: FlowStep): readonly RunObjects[] {
  const { action, resource, objects, isStanding } = step;
  const { pod, replicaset } = run.objects.new;
  if (pod !== undefined || resource !== 'pods' || objects !== 'new' || action === 'create' || isStanding === true)
    return [run];
  const pods = createdSince(originOf(run, step)).filter((names) => [undefined, names.replicaset].includes(replicaset));
  return pods.length === 0 ? [run] : pods.map((names) => withObject(run, 'new', { names, uid: undefined }));
}

/** A pod that was created before an overlapping change is due to the earlier one. */
function createdSince(origin: ObjectEvent | undefined): readonly Names[] {
  if (origin === undefined) return [];
  const { createdPods, decidedAt, isMixed } = origin.fact.episode;
  return createdPods.filter(({ pod }) => isMixed !== true || Number(decidedAt.new.get(pod)) > origin.matched.index);
}

interface Arrow {
  readonly message: number;
  readonly step: FlowStep;
  readonly flow: Flow;
  readonly candidates: readonly ObjectEvent[];
  /** The events of the last arrow about one pod, above the first arrow about another. */
  readonly handovers: readonly ObjectEvent[];
}

function withMessage(run: RunObjects, arrow: Arrow): readonly RunObjects[] {
  const { message, step } = arrow;
  const withEvents = (one: RunObjects, events: readonly ObjectEvent[]): RunObjects => ({
    ...one,
    container: one.container ?? events[0]?.fact.container,
    events: new Map(one.events).set(message, events),
  });
  const own = ownEvents(run, arrow);
  const added = own.filter(({ fact }) => !isKnown(fact, run.objects[step.objects]));
  if (added.length === 0 || step.isOfAnother === true) return [withEvents(run, own)];
  return followedAmong(added, run, arrow)
    .map(({ fact }) => withObject(run, step.objects, fact))
    .map((one) => withEvents(one, ownEvents(one, arrow)));
}

/** Of the events about objects that the run does not have yet: one for each run that goes on from here. */
function followedAmong(added: readonly ObjectEvent[], run: RunObjects, arrow: Arrow): readonly ObjectEvent[] {
  const pods = [...Map.groupBy(added, ({ fact }) => fact.names.pod)].flatMap(([pod, events]) =>
    pod === undefined ? [] : events.slice(0, 1),
  );
  if (pods.length === 0) return likeliest(added);
  const turns = podsInTurn(arrow.handovers, run.first);
  if (run.pod !== undefined) return partnerAmong(pods, turns, run.pod.names.pod);
  return arrow.flow.isForEachPod ? pods : likeliest([...leaderAmong(pods, turns), ...added]);
}

/** The first event, or that of a ReplicaSet whose pods were affected. */
const likeliest = (events: readonly ObjectEvent[]): readonly ObjectEvent[] =>
  [...events.filter(({ fact }) => fact.episode.active.has(fact.names.replicaset)), ...events].slice(0, 1);

const isKnown = ({ names }: Fact, known: Names): boolean => KINDS.every((kind) => !(kind in names) || kind in known);

function ownEvents(run: RunObjects, { message, step, flow, candidates }: Arrow): readonly ObjectEvent[] {
  const origin = originOf(run, step);
  if (origin === undefined) return [];
  const known = step.isOfAnother === true ? {} : run.objects[step.objects];
  const related = candidates.filter(({ fact }) => isAbout(fact, known, run));
  if (step.isInput === true && message !== flow.start) return inputAfter(origin, related, step);
  // What came before a request or a crash has another cause.
  const isOfInput = flow.steps[step.input ?? flow.start ?? -1]?.isInput === true || step.isReaction === true;
  return related.filter(({ matched, fact }) =>
    fact.episode === origin.fact.episode
      ? !isOfInput || matched.index >= origin.matched.index
      : step.changesPod !== true && matched.index > origin.matched.index && isKnown(fact, known),
  );
}

/** A name may be used again, for a pod with another UID. */
function isAbout({ names, uid }: Fact, known: Names, { pod }: RunObjects): boolean {
  const isNamesake = names.pod === pod?.names.pod && (uid ?? pod?.uid) !== (pod?.uid ?? uid);
  return !isNamesake && KINDS.every((kind) => (names[kind] ?? known[kind]) === (known[kind] ?? names[kind]));
}

/** The next such request or crash. An object is created only once, so an earlier creation is the drawn one too. */
function inputAfter(origin: ObjectEvent, events: readonly ObjectEvent[], { action }: FlowStep): readonly ObjectEvent[] {
  const later = events.filter(({ matched }) => matched.index > origin.matched.index);
  const creations = events.filter(({ fact }) => action === 'create' && fact.episode === origin.fact.episode);
  return [...later, ...creations].filter((one) => one !== origin).slice(0, 1);
}
