import { someOf } from '../../core/base/text/index.ts';
import { compare, EventMatcher, wordsInCommon, type Part } from '../../core/checker/index.ts';
import { matchEvents } from '../driver/index.ts';
import {
  foldName,
  placeName,
  shownLabel,
  type Contract,
  type Matcher,
  type Selector,
} from '../../core/contract/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../core/trace/index.ts';
import {
  attributesNeeded,
  describeEvent,
  labelOf,
  participantName,
  requiredEvents,
  type RequiredEvent,
} from './required-events.ts';

/** A message that no event of the trace shows, and why not. */
export interface MissingEvent {
  readonly required: RequiredEvent;
  readonly problem: string;
  /** The attributes that the closest events lack. */
  readonly attributes: readonly string[];
  readonly closest: SourcedEvent | undefined;
}

/** What a trace lacks for one diagram. */
export interface SpecGaps {
  readonly required: number;
  readonly present: number;
  /** Leaves out the replies and child events of a missing message, which cannot match without it. */
  readonly missing: readonly MissingEvent[];
}

/** One requirement on an event. `explain` gets the events that met all earlier requirements. */
interface Test {
  readonly passes: (event: TraceEvent) => boolean;
  readonly explain: (candidates: readonly SourcedEvent[]) => Pick<MissingEvent, 'problem'> & Partial<MissingEvent>;
}

const EXAMPLES_MAX = 3;
const ANCESTORS_MAX = 100;

/** Finds the messages of a contract that no event matches. Order and counts are not checked. */
export function findMissing(contract: Contract, trace: Trace): SpecGaps {
  const matches = matchEvents(contract, trace);
  const eventsOf = ({ message }: RequiredEvent): readonly SourcedEvent[] =>
    trace.events.filter((_, index) => matches[index]?.messages.includes(message.index));
  const omitted = omittedByExceptions(contract, trace);
  const all = requiredEvents(contract).filter(
    (one) => !omitted.includes(one.message.index) || eventsOf(one).length > 0,
  );
  const [seen, unseen] = [
    all.filter((one) => eventsOf(one).length > 0),
    all.filter((one) => eventsOf(one).length === 0),
  ];
  const keys = keyTest(contract, trace, matches);
  const recordsParents = trace.events.some(hasParent);
  const uncorrelated = seen.flatMap((required) => {
    const matched = eventsOf(required);
    // The checker infers parents only if the trace has none. Otherwise an event without one fits inside any call.
    const lacksParent =
      recordsParents && required.cause !== null && required.message.kind !== 'reply' && !matched.some(hasParent);
    return lacksParent
      ? [{ required, problem: parentProblem(contract, required), attributes: [], closest: matched[0] }]
      : keys(required, matched);
  });
  const explained = unseen
    .filter(({ cause }) => !unseen.some(({ message }) => message.index === cause))
    .map((required) => explainMissing(contract, required, trace));
  return {
    required: all.length,
    present: seen.length - uncorrelated.length,
    missing: [...explained, ...uncorrelated].sort((a, b) => a.required.message.index - b.required.message.index),
  };
}

/** The messages that an exception allows to be missing, if the trace has its cause. */
const omittedByExceptions = ({ exceptions = [] }: Contract, { events }: Trace): readonly number[] =>
  exceptions.flatMap(({ after, omit }) => {
    const causes = omit.length === 0 ? [] : after.map((pattern) => new EventMatcher(pattern));
    return causes.some((cause) => events.some(({ event }) => cause.match(event) !== null)) ? omit : [];
  });

const hasParent = ({ event }: SourcedEvent): boolean => event.parent !== undefined;

const causeName = (contract: Contract, { cause }: RequiredEvent): string =>
  placeName(contract, contract.drawn[contract.messages[cause ?? -1]?.drawn ?? -1]);

const parentProblem = (contract: Contract, required: RequiredEvent): string =>
  `no such event has the id of an event of ${causeName(contract, required)} as its parent`;

/** Narrows the events down one requirement at a time. The first requirement that none of them meets is the reason. */
function explainMissing(contract: Contract, required: RequiredEvent, { events }: Trace): MissingEvent {
  const { match } = required.message;
  const link = match.via?.isOptional ? undefined : match.via?.link;
  const isStanding = contract.standing.some(({ message }) => message === required.message.index);
  const fits =
    (...parts: Part[]): Test['passes'] =>
    (event) =>
      !compare(contract, required.message, event).some((part) => parts.includes(part));
  const tests: readonly Test[] = [
    { passes: fits('sender', 'receiver'), explain: explainParticipants(required) },
    { passes: fits('kind'), explain: explainKind },
    { passes: fits('label'), explain: explainLabel(match) },
    ...conditionTests([isStanding ? undefined : contract.only, match.when, link && `has(${link})`]),
  ];
  let candidates = events;
  for (const { passes, explain } of tests) {
    const left = candidates.filter(({ event }) => passes(event));
    if (left.length === 0) return { required, attributes: [], closest: candidates[0], ...explain(candidates) };
    candidates = left;
  }
  return { required, attributes: [], closest: candidates[0], problem: contextProblem(contract, required) };
}

function conditionTest(when: string): Test['passes'] {
  const matcher = new EventMatcher({ from: null, to: null, isReply: null, match: { when, inside: { kind: 'free' } } });
  return (event) => matcher.match(event) !== null;
}

const explainParticipants =
  (required: RequiredEvent): Test['explain'] =>
  (events) => {
    const names = new Set(events.flatMap(({ event }) => [foldName(event.from), foldName(event.to)]));
    const isAbsent = (end: readonly Selector[] | null): boolean =>
      end !== null && !end.some(({ name }) => names.has(foldName(name)));
    const absent = [required.from, required.to].filter(isAbsent).map(participantName);
    const problem =
      absent.length > 0
        ? `the trace has no participant named ${absent.join(' or ')}`
        : `no event goes from ${participantName(required.from)} to ${participantName(required.to)}`;
    return { problem, closest: undefined };
  };

const explainKind: Test['explain'] = (events) => ({
  problem: `no event between these participants has this kind; found ${examples(events, (event) => event.kind)}`,
});

const explainLabel =
  (match: Matcher): Test['explain'] =>
  (events) => {
    const score = ({ event }: SourcedEvent): number => wordsInCommon(event.label, labelOf(match) ?? '');
    const similarFirst = events.toSorted((one, other) => score(other) - score(one));
    return {
      problem: `no event has the label ${JSON.stringify(labelOf(match) ?? '')}; found ${examples(similarFirst, (event) => shownLabel([], event))}`,
      closest: undefined,
    };
  };

/** The first condition is the binding's `only`. A missing attribute is reported together with those of the later conditions. */
function conditionTests(conditions: readonly (string | undefined)[]): readonly Test[] {
  return conditions.flatMap((when, index): Test[] => {
    if (when === undefined) return [];
    const explain: Test['explain'] = (events) => {
      const isAbsent = (name: string): boolean => events.every(({ event }) => event.attributes?.[name] === undefined);
      const scope = index === 0 ? ', which selects the events of this diagram' : '';
      if (!attributesNeeded(when).some(isAbsent)) return { problem: `no such event satisfies ${when}${scope}` };
      const attributes = attributesNeeded(...conditions.slice(index)).filter(isAbsent);
      return { problem: `no such event has ${attributeList(attributes)}`, attributes };
    };
    return [{ passes: conditionTest(when), explain }];
  });
}

const attributeList = (names: readonly string[]): string =>
  `the attribute${names.length === 1 ? '' : 's'} ${names.join(', ')}`;

/** Explains an event that matches in isolation, but fails on its relation to other events or its status. */
function contextProblem(contract: Contract, required: RequiredEvent): string {
  const { message, cause } = required;
  const { via } = message.match;
  if (via !== undefined) {
    const origin = participantName(contract.lifelines[message.from ?? -1]?.traced ?? null);
    return `no earlier event from ${origin} to ${participantName(via.relays[0] ?? null)} has the same ${via.link}`;
  }
  const { status } = describeEvent(required);
  if (message.kind === 'reply')
    return `no such event has the id of a call of ${causeName(contract, required)} as its replyTo${status === undefined ? '' : `, and the status ${status}`}`;
  if (cause !== null) return parentProblem(contract, required);
  return 'the values in its label differ from those of its attributes';
}

/** Reports a message whose events do not say which instance they belong to, either themselves or through their causes. */
function keyTest(
  { key, parameters, standing }: Contract,
  { events }: Trace,
  matches: ReturnType<typeof matchEvents>,
): (required: RequiredEvent, matched: readonly SourcedEvent[]) => readonly MissingEvent[] {
  const indexes = new Map(events.map(({ event }, index) => [event.id, index]));
  const positions = new Map(events.map((sourced, index) => [sourced, index]));
  const hasKey = (index: number | undefined, names: readonly string[], depth = 0): boolean => {
    const event = events[index ?? -1]?.event;
    if (event === undefined || depth > ANCESTORS_MAX) return false;
    if (names.some((name) => matches[index ?? -1]?.values.has(name) === true)) return true;
    const cause = event.replyTo ?? event.parent;
    return cause !== undefined && hasKey(indexes.get(cause), names, depth + 1);
  };
  return (required, matched) => {
    const names = required.message.keyed ? key.slice(-1) : key;
    const attributes = attributesNeeded(
      ...parameters.map(({ name, from }) => (names.includes(name) ? from : undefined)),
    );
    const needsKey =
      attributes.length > 0 &&
      required.cause === null &&
      !standing.some(({ message }) => message === required.message.index);
    if (!needsKey || matched.some((sourced) => hasKey(positions.get(sourced), names))) return [];
    const problem = `no such event has ${attributeList(attributes)}, or a parent with it, so its instance is unknown`;
    return [{ required, problem, attributes, closest: matched[0] }];
  };
}

function examples(events: readonly SourcedEvent[], read: (event: TraceEvent) => string): string {
  const values = [...new Set(events.map(({ event }) => JSON.stringify(read(event))))];
  return someOf(values, EXAMPLES_MAX);
}
