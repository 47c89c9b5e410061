/** Checks a diagram whose runs follow objects. */
import { groupBy } from '../../../base/collections/index.ts';
import { messagesIn, nodesOf, type Contract, type Flow } from '../../../diagrams/contract/index.ts';
import type { SourcedEvent } from '../../../traces/trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { withOptionalMessages } from '../monitor/exceptions.ts';
import { checkInstance, uncheckedVerdict } from '../monitor/instance.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import type { Slice } from '../slicing/slices.ts';
import { follow, type Candidate, type FlowRun, type Search } from './follow.ts';
import { historyOf, KINDS } from './history.ts';

/** The verdict of each run, and the events that the runs consist of. */
export interface CheckedFlow {
  readonly instances: readonly InstanceVerdict[];
  readonly inside: readonly MatchedEvent[];
}

interface FlowInput {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  readonly matched: readonly MatchedEvent[];
  readonly facts: TraceFacts;
}

/** Starts a run at each event of the first arrow, follows it, and monitors the events that it chose. */
export function checkFlow(flow: Flow, { contract, events, matched, facts }: FlowInput): CheckedFlow {
  const history = historyOf(events);
  const all = matched.map((one): Candidate => ({ matched: one, fact: history[one.index] }));
  const byMessage = flow.steps.map(({ change }, message) =>
    all.filter((one) => matches(one.matched, message) && (change === undefined || one.fact?.change === change)),
  );
  const search = searchOf(contract, flow, all, byMessage);
  const runs = startsOf(byMessage.find((_, message) => message === flow.start)).flatMap((run) =>
    follow(contract.term, run, search),
  );
  const forbidden = matched.filter(({ rules }) => rules !== undefined && rules.forbidden.length > 0);
  const counts = new Map<string, number>();
  const instances = runs.flatMap((run, at) => {
    const slice = sliceOf(contract, run, at === 0 ? forbidden : []);
    const name = [...slice.key].join();
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return monitor(contract, run, slice, facts).map((verdict) => ({ ...verdict, run: count }));
  });
  const chosen = new Set(runs.flatMap((run) => [...run.chosen.values()].map((one) => one.matched)));
  return { instances, inside: matched.filter((one) => chosen.has(one)) };
}

const matches = ({ messages, wrongStatus }: MatchedEvent, message: number): boolean =>
  [...messages, ...wrongStatus].includes(message);

/** One run for each object in each episode, since a repeated event is a retry. */
function startsOf(candidates: readonly Candidate[] = []): readonly FlowRun[] {
  const empty = { objects: { old: {}, new: {} }, chosen: new Map(), excused: new Map(), faults: 0 };
  const runs = candidates.flatMap((first): FlowRun[] =>
    first.fact === undefined ? [] : [{ ...empty, first, episode: first.fact.episode }],
  );
  return [...groupBy(runs, ({ episode }) => episode).values()]
    .flatMap((own) => [...groupBy(own, ({ first }) => JSON.stringify(first.fact?.names)).values()])
    .flatMap((own) => own.slice(0, 1));
}

function searchOf(
  contract: Contract,
  flow: Flow,
  all: readonly Candidate[],
  byMessage: readonly (readonly Candidate[])[],
): Search {
  const { messages, exceptions = [] } = contract;
  const isReply = ({ matched }: Candidate): boolean => matched.sourced.event.kind === 'reply';
  const byFamily = byMessage.map((own) => groupBy(own, ({ fact }) => fact?.family));
  const replies = groupBy(
    all.filter(isReply),
    ({ matched }) => matched.sourced.event.replyTo ?? matched.answers?.at(-1) ?? matched.closes,
  );
  const triggers = groupBy(
    all.filter(({ matched }) => matched.rules !== undefined),
    ({ fact }) => fact?.episode,
  );
  const unordered = new Set([...contract.unordered, ...parallelPairs(contract)].map((pair) => pair.join()));
  const repliesTo = (call: Candidate | undefined): readonly Candidate[] =>
    call === undefined
      ? []
      : [call.matched.sourced.event.id, call.matched.index].flatMap((id) => replies.get(id) ?? []);
  return {
    contract,
    flow,
    isUnordered: (earlier, later) => unordered.has(`${earlier},${later}`),
    candidatesOf: (message, { chosen, first }) => {
      const call = messages[message]?.replyOf;
      if (call !== undefined) return repliesTo(chosen.get(call)).filter(({ matched }) => matches(matched, message));
      if (flow.steps[message]?.isStanding === true) return byMessage[message]?.filter((one) => !isReply(one)) ?? [];
      return byFamily[message]?.get(first.fact?.family) ?? [];
    },
    exceptionsOf: ({ episode }) =>
      exceptions.filter((_, at) =>
        triggers.get(episode)?.some(({ matched }) => matched.rules?.exceptions?.includes(at)),
      ),
  };
}

/** The pairs of messages in different branches of a `par`. */
function parallelPairs({ term }: Contract): readonly (readonly number[])[] {
  return nodesOf(term)
    .filter((node) => node.kind === 'par')
    .flatMap(({ operands }) =>
      operands.flatMap((operand, at) =>
        messagesIn(operand).flatMap((one) =>
          operands.slice(at + 1).flatMap((later) => messagesIn(later).map((other) => [one, other])),
        ),
      ),
    );
}

/** The run's events, each of which matches only the message that it was chosen for. */
function sliceOf({ messages }: Contract, { objects, chosen }: FlowRun, forbidden: readonly MatchedEvent[]): Slice {
  const names = KINDS.map((kind) => [kind, objects.new[kind] ?? objects.old[kind] ?? ''] as const);
  const key = new Map(names.filter(([, name]) => name !== ''));
  const events = [...chosen].map(([message, { matched }]): MatchedEvent => {
    const isChosen = (one: number): boolean => (messages[one]?.entry?.of ?? one) === message;
    return {
      ...matched,
      messages: matched.messages.filter(isChosen),
      wrongStatus: matched.wrongStatus.filter(isChosen),
    };
  });
  const others = forbidden
    .filter(({ index }) => events.every((one) => one.index !== index))
    .map((one) => ({ ...one, messages: [], wrongStatus: [] }));
  return {
    key,
    events: [...events, ...others].map((one) => ({ ...one, values: key })).sort((a, b) => a.index - b.index),
  };
}

function monitor(contract: Contract, { excused }: FlowRun, slice: Slice, facts: TraceFacts): InstanceVerdict[] {
  const machine = withinLimits(() => withOptionalMessages(cachedMachine(contract, 'check'), [...excused.keys()]));
  if (typeof machine === 'string') return [uncheckedVerdict(slice, machine)];
  const reason = [...new Set(excused.values())]
    .filter(Boolean)
    .map((text) => `exception "${text}"`)
    .join(', ');
  // After an event out of order, the monitor may see the rest as a further run.
  const verdicts = checkInstance(machine, slice, { ...facts, begun: true });
  return [...verdicts.filter(({ outcome }) => outcome !== 'conforms'), ...verdicts]
    .slice(0, 1)
    .map((verdict) => (verdict.outcome === 'conforms' && reason !== '' ? { ...verdict, reason } : verdict));
}
