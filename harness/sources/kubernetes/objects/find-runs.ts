/** Finds the runs of a diagram that the Kubernetes vocabulary has read. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { callsOfReply, type Contract, type ContractException, type Flow } from '../../../core/contract/index.ts';
import type { MatchedEvent } from '../../../core/checker/matching/matcher.ts';
import { withoutLateTriggers } from '../../../core/checker/matching/triggers.ts';
import type { RunInput } from '../../../core/source.ts';
import type { SourceRun } from '../../../core/checker/monitor/source-run.ts';
import { amountsOf } from './amounts.ts';
import { insteadOf } from './instead.ts';
import { excusesOf } from './excuses.ts';
import { KINDS, type Episode } from './family.ts';
import { historyOf } from './history.ts';
import { eventsOfRun, type OtherEvents, type TriggeredRun } from './run-events.ts';
import { originOf, runsStartingAt, type EventsOf, type ObjectEvent, type RunObjects } from './run-objects.ts';
import { fitsSituations, isDrawnRefusal, standingOf } from './run-situations.ts';

/** Starts a run at each event of the first arrow, and gives it the events of its objects. */
export function findObjectRuns(flow: Flow, { contract, events, matched, isComplete }: RunInput): readonly SourceRun[] {
  const history = historyOf(events);
  const all = matched.flatMap((one): ObjectEvent[] => {
    const fact = history[one.index];
    return fact === undefined ? [] : [{ matched: one, fact }];
  });
  const others = otherEventsOf(matched);
  const byMessage = flow.steps.map((_, message) => candidatesOf(contract, flow, { message, all, others }));
  const byFamily = byMessage.map((own) => Map.groupBy(own, ({ fact }) => fact.family));
  const triggers = Map.groupBy(
    all.filter(({ matched, fact }) => matched.rules?.exceptions !== undefined && !fact.isFailed),
    ({ fact }) => fact.episode,
  );
  const runs: SourceRun[] = [];
  const claimed = new Set<number>();
  for (const first of startsAmong(byMessage.find((_, message) => message === flow.start))) {
    // The restart in "start, crash, start" does not begin a run of its own.
    if (claimed.has(first.matched.index)) continue;
    const eventsOf: EventsOf = (message) => byFamily[message]?.get(first.fact.family) ?? [];
    const isInSituation = (run: RunObjects): boolean =>
      flow.steps.every((step, message) => message !== flow.start || standingOf(run, step) === 'checked');
    for (const objects of runsStartingAt(first, flow, eventsOf).filter(isInSituation)) {
      const run = withExceptions(contract, flow, objects, triggers);
      const own = eventsOfRun(contract, flow, run, others);
      for (const { index, doubt } of own) if (doubt === undefined) claimed.add(index);
      runs.push({
        key: keyOf(run),
        events: own,
        excuses: excusesOf(contract, flow, run, own),
        amounts: amountsOf(flow, run, eventsOf),
        insteadOf: (message) => insteadOf(contract, message, first.fact, { events, history }),
        isComplete,
      });
    }
  }
  return runs;
}

const matches = ({ messages, wrongStatus }: MatchedEvent, message: number): boolean =>
  messages.includes(message) || wrongStatus.includes(message);

const mayScale = ({ change, keepsCount }: ObjectEvent['fact']): boolean => change !== 'image' && !keepsCount;

/** A failed request counts only if the diagram draws its status. A lost message matches only a crossed arrow. */
function candidatesOf(
  { messages }: Contract,
  { steps, start }: Flow,
  { message, all, others }: { readonly message: number; readonly all: readonly ObjectEvent[]; others: OtherEvents },
): readonly ObjectEvent[] {
  const step = steps[message];
  if (step === undefined || step.isStanding === true) return [];
  const { action, change, isUnready, refusal } = step;
  const isOrigin = message === start || step.isInput === true;
  const replies = messages.filter((one) => callsOfReply(one).includes(message) && one.match.status !== undefined);
  const isDrawnFailure = (call: MatchedEvent): boolean =>
    replies.some(({ index }) => others.repliesTo(call, index).some((reply) => reply.messages.includes(index)));
  const isAsDrawn = ({ matched, fact }: ObjectEvent): boolean =>
    !fact.isFailed || matched.sourced.event.kind === 'lost' || isDrawnFailure(matched);
  const matching = all.filter(
    ({ matched, fact }) => matches(matched, message) && (!isOrigin || fitsSituations(step, fact)),
  );
  if (refusal !== undefined) return matching.filter(({ fact }) => isDrawnRefusal(step, fact));
  return matching
    .filter(({ fact }) => (change ?? fact.change) === fact.change)
    .filter(({ fact }) => action !== 'scale' || mayScale(fact))
    .filter(({ fact }) => isUnready !== true || fact.isUnready)
    .filter(isAsDrawn);
}

/** One run for each object in each episode, and one for its refused request. Further events belong to those runs. */
const startsAmong = (candidates: readonly ObjectEvent[] = []): readonly ObjectEvent[] =>
  groupsOf(candidates, ({ fact }) => fact.episode)
    .flatMap((own) => groupsOf(own, ({ fact }) => JSON.stringify([fact.names, fact.isFailed])))
    .map(([first]) => first);

function otherEventsOf(matched: readonly MatchedEvent[]): OtherEvents {
  const isReply = ({ sourced }: MatchedEvent): boolean => sourced.event.kind === 'reply';
  const replies = Map.groupBy(
    matched.filter(isReply),
    ({ sourced, answers, closes }) => sourced.event.replyTo ?? answers?.at(-1) ?? closes ?? -1,
  );
  const standing = new Map<number, readonly MatchedEvent[]>();
  return {
    repliesTo: ({ sourced, index }, message) =>
      [sourced.event.id ?? [], index]
        .flat()
        .flatMap((id) => replies.get(id) ?? [])
        .filter((reply) => matches(reply, message)),
    standingOf: (message) =>
      standing.getOrInsertComputed(message, () =>
        matched.filter((one) => !isReply(one) && matches(one, message)).slice(0, 1),
      ),
  };
}

type Triggers = ReadonlyMap<Episode, readonly ObjectEvent[]>;

/** A pod that cannot go on may hold up its siblings. But what one pod skipped says nothing about another. */
function withExceptions(contract: Contract, { steps }: Flow, run: RunObjects, triggers: Triggers): TriggeredRun {
  const { events, objects } = run;
  const facts = [...events.values()].flatMap((own) => own.map(({ fact }) => fact));
  const pods = new Set([objects.old.pod, objects.new.pod, ...facts.map(({ names }) => names.pod)].filter(Boolean));
  const episodes = new Set(steps.flatMap((step) => originOf(run, step)?.fact.episode ?? []));
  const near = [...episodes].flatMap((episode) => triggers.get(episode) ?? []);
  const own = near.filter(({ fact: { names } }) => names.pod === undefined || pods.size === 0 || pods.has(names.pod));
  const triggeredBy = (found: readonly ObjectEvent[]): ReadonlySet<number> =>
    new Set(withoutLateTriggers(found.map(({ matched }) => matched)).flatMap(({ rules }) => rules?.exceptions ?? []));
  const byAnyPod = triggeredBy(near);
  const among = (found: readonly ObjectEvent[]): readonly ContractException[] => {
    const byOwnPod = triggeredBy(found);
    return (contract.exceptions ?? []).filter(({ stop }, at) => (stop ? byAnyPod : byOwnPod).has(at));
  };
  const bySide = { old: among(own.filter(isNotOnly('new', run))), new: among(own.filter(isNotOnly('old', run))) };
  return { ...run, exceptions: among(own), exceptionsOf: (side) => bySide[side] };
}

/** Rejects the events of the pod that a run has on this side alone. */
const isNotOnly =
  (side: 'old' | 'new', { objects }: RunObjects) =>
  ({ fact: { names } }: ObjectEvent): boolean =>
    names.pod === undefined || names.pod !== objects[side].pod || objects.old.pod === objects.new.pod;

function keyOf({ objects }: RunObjects): SourceRun['key'] {
  const names = KINDS.map((kind) => [kind, objects.new[kind] ?? objects.old[kind] ?? ''] as const);
  return new Map(names.filter(([, name]) => name !== ''));
}
