import { callsOfReply, type Contract, type Node } from '../../contract/index.ts';
import { describeException, exceptionsOf, excusedBy, withFinding, type InstanceVerdict } from '../../verdict/index.ts';
import { rewrite } from '../algebra/overlapping-loops.ts';
import { LimitExceeded, TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinLimits } from '../automaton/compile.ts';
import type { Machine } from '../automaton/step.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { withoutLateTriggers } from '../matching/triggers.ts';
import { hasAnyKeyValue, hasFullKey, type Slice } from '../slicing/slices.ts';
import {
  allTriggered,
  callOf,
  findExcusedEvents,
  findRepeatsOfOmitted,
  isReply,
  triggeredBy,
  type Excuses,
} from './excused-events.ts';
import { checkInstance, undecidedRun } from './instance.ts';
import { trialFacts, type TraceFacts } from './trace-facts.ts';

/** Checks one instance. If it does not conform as it is, the exceptions that its events trigger apply (docs/reference/exceptions.md). */
export function checkWithExceptions(machine: Machine, given: Slice, facts: TraceFacts): InstanceVerdict[] {
  const { contract } = machine;
  if (contract.exceptions === undefined) return checkInstance(machine, given, facts);
  const slice = { ...given, events: withoutLateTriggers(given.events) };
  const plain = { ...slice, events: slice.events.filter((event) => !isOnlyTrigger(event)) };
  if (allTriggered(contract, slice.events).length === 0) return checkInstance(machine, plain, facts);
  const excuses = findExcusedEvents(machine, slice.events, []);
  if (conforms(machine, plain, facts, excuses.excused)) return checkInstance(machine, plain, facts);
  return applyExceptions(machine, slice, facts, chooseExcuses(machine, slice, facts, excuses));
}

/** An omitted arrow that occurs after a `repeat` trigger may be the drawn one or a repetition. The first is preferred. */
function chooseExcuses(machine: Machine, slice: Slice, facts: TraceFacts, usual: Excuses): Excuses {
  const repeated = findRepeatsOfOmitted(machine, slice.events);
  if (repeated === undefined) return usual;
  const fits = (excuses: Excuses): boolean =>
    applyExceptions(machine, slice, trialFacts(facts), excuses).every(({ outcome }) => outcome !== 'violates');
  return [usual, repeated].find(fits) ?? usual;
}

/** Checks the instance without its excused events, and with the omissions and the early end that its triggers allow. */
function applyExceptions(
  machine: Machine,
  slice: Slice,
  facts: TraceFacts,
  { excused, used }: Excuses,
): InstanceVerdict[] {
  const { contract } = machine;
  const reduced = {
    ...slice,
    events: slice.events.filter((event) => !isOnlyTrigger(event) && !excused.has(event.index)),
  };
  for (const index of excused) facts.accounted?.add(index);
  // An exception may allow a message to be omitted, but a call that did happen still needs its reply.
  const unanswered = unansweredCalls(contract, reduced);
  const omitting = allTriggered(contract, slice.events).filter(({ omit }) => omit.length > 0);
  const relaxed = withOptionalMessages(
    machine,
    omitting.flatMap(({ omit }) => omit).filter((message) => !unanswered.has(message)),
  );
  if (relaxed instanceof LimitExceeded) return [undecidedRun(slice, relaxed.finding)];

  // Only an event with the full key can stop a run. With the key [deployment, pod], for example, scaling the deployment
  // to zero must not excuse each of its pods.
  const stopping = slice.events
    .filter((event) => hasFullKey(slice, event))
    .flatMap((event) => triggeredBy(contract, event))
    .filter(({ stop }) => stop);
  const stops = stopping.length > 0 && unanswered.size === 0 && isCleanPrefix(relaxed, reduced, facts);
  const applied = new Set([...used, ...omitting, ...(stops ? stopping : [])]);
  const finding = excusedBy([...applied].map(({ reason }) => reason));
  return checkInstance(relaxed, reduced, stops ? asPrefix(facts) : facts).map((verdict) => {
    const isAllowed = verdict.outcome === 'conforms' || (stops && verdict.outcome === 'incomplete');
    return isAllowed ? { ...withFinding(verdict, finding), expected: [], excerpt: [] } : verdict;
  });
}

/** One note for each exception that was applied, so that a pass never hides it. */
export function exceptionNotes({ exceptions = [], flow }: Contract, instances: readonly InstanceVerdict[]): string[] {
  const applied = new Set(instances.flatMap(exceptionsOf));
  if (flow !== undefined)
    return [...applied].map((reason) => `some runs conform under the ${describeException(reason)}`);
  return exceptions
    .filter(({ reason }) => applied.has(reason))
    .map(({ reason }) => `some instances conform under the binding's ${describeException(reason)}`);
}

function isOnlyTrigger({ messages, wrongStatus, rules }: MatchedEvent): boolean {
  if (rules?.exceptions === undefined || rules.ends || rules.second !== null) return false;
  return messages.length + wrongStatus.length + rules.forbidden.length + rules.failed.length === 0;
}

/**
 * Whether the instance conforms without any exception. The monitor may leave a repeated event with a partial key, such
 * as the second creation of a deployment, to another instance that may not exist. If an exception excuses such an
 * event, this returns false, so that the verdict names the exception.
 */
function conforms(machine: Machine, slice: Slice, facts: TraceFacts, excused: ReadonlySet<number>): boolean {
  const accounted = new Set<number>();
  const verdicts = checkInstance(machine, slice, { ...trialFacts(facts), outcomeOnly: true, accounted });
  const shared = slice.events.filter((event) => !hasFullKey(slice, event) && hasAnyKeyValue(slice, event));
  const leavesSome =
    shared.some(({ index }) => excused.has(index)) && shared.some(({ index }) => !accounted.has(index));
  return !leavesSome && verdicts.every(({ outcome }) => outcome === 'conforms');
}

/** The messages of the calls that lack a reply which the diagram requires. */
function unansweredCalls(contract: Contract, { events }: Slice): ReadonlySet<number> {
  const answered = new Set(events.filter(isReply).map(callOf));
  const needReply = new Set(contract.messages.flatMap(callsOfReply));
  return new Set(
    events.flatMap(({ index, messages }) =>
      answered.has(index) ? [] : messages.filter((message) => needReply.has(message)),
    ),
  );
}

/**
 * The facts with which an unfinished run is allowed. `hasEnded` remembers that the trace is complete, so that a skipped
 * message is not assumed to be still in flight.
 */
const asPrefix = (facts: TraceFacts): TraceFacts => ({ ...facts, complete: false, hasEnded: facts.complete });

/** Whether the instance is unfinished but correct so far. */
function isCleanPrefix(machine: Machine, slice: Slice, facts: TraceFacts): boolean {
  return checkInstance(machine, slice, asPrefix(trialFacts(facts))).at(-1)?.outcome === 'incomplete';
}

/** The compiled contract in which these messages and their replies are optional, or the limit that compiling exceeded. */
function withOptionalMessages(machine: Machine, messages: readonly number[]): Machine | LimitExceeded {
  if (messages.length === 0) return machine;
  const { contract, originals } = machine;
  const isListed = (message: number): boolean => messages.includes(originals?.get(message) ?? message);
  const optional = contract.messages
    .filter((message) => [message.index, ...callsOfReply(message)].some(isListed))
    .map(({ index }) => index);
  const compile = (): Machine =>
    machineOf({ ...contract, term: makeOptional(contract.term, optional) }, TERMS_MAX, originals);
  return withinLimits(() => cachedMachine(contract, `omit ${optional.join()}`, compile));
}

/** The term in which each of these messages may be absent. */
export const makeOptional = (term: Node, messages: readonly number[]): Node =>
  rewrite(term, (node) =>
    node.kind === 'message' && messages.includes(node.message)
      ? { kind: 'loop', body: node, min: 0, max: 1, fragment: null, keyed: false }
      : undefined,
  );
