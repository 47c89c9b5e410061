/** Finds the fewest choices that a fault allows, with which the monitor accepts a run. */
import { pick } from '../../base/collections/index.ts';
import { callsOfReply, waitsOf, type Contract, type ContractMessage } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import {
  EMPTY_RUN,
  limitExceeded,
  withoutViolations,
  type InstanceVerdict,
  type Violation,
} from '../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { drawnFieldsOf } from '../matching/value-marks.ts';
import { makeOptional } from '../monitor/exceptions.ts';
import { isCounted, messageAt, scopeOf } from '../monitor/members/layout.ts';
import type { Findings } from '../summary/findings.ts';
import { isQuoted } from '../violations/excerpt.ts';

/** Checks some events of one run against a diagram. */
export type Monitor = (contract: Contract, events: readonly SourcedEvent[]) => Findings;

/** The choices so far. `contract` allows the arrows that are `absent` or `early`. */
interface Choices {
  readonly contract: Contract;
  readonly events: readonly MatchedEvent[];
  readonly absent: readonly Violation[];
  readonly early: readonly Violation[];
  /** Those that an attempt had, which the run then began anew. */
  readonly abandoned: readonly Violation[];
}

/** What the record of a scenario says about an event. */
export interface Circumstances {
  /** Whether its receiver may have stopped waiting for it. */
  readonly mayBeUnread: (event: MatchedEvent) => boolean;
  readonly isSuccess: (event: MatchedEvent) => boolean;
}

/** A run with its choices. It still violates if no choice explains it. */
export interface Explained extends Choices, Pick<Findings, 'counted'> {
  readonly verdict: InstanceVerdict;
}

/** The most times that the monitor is asked about one run. */
const CHECKS_MAX = 400;
const TOO_MANY = limitExceeded(`${CHECKS_MAX} ways to read the resends of a run`);

/** Each row gives the ways to go on after a violation. */
const CHOICES: readonly ((violation: Violation, choices: Choices, known: Circumstances) => readonly Choices[])[] = [
  withoutError,
  withoutResend,
  withoutLateReply,
  withoutAbandonedStep,
  withAbsentArrow,
  withEarlyArrow,
];

/** `events` are all those of one run. */
export function explainRun(
  contract: Contract,
  events: readonly MatchedEvent[],
  monitor: Monitor,
  known: Circumstances,
): Explained {
  let checksLeft = CHECKS_MAX;
  const explain = (choices: Choices): Explained => {
    const own = { ...choices, ...check(choices, monitor) };
    const [violation] = own.verdict.violations;
    if (violation === undefined) return own;
    if (--checksLeft < 0) return { ...own, verdict: withoutViolations(own.verdict, TOO_MANY) };
    return (
      cheapestOf(
        CHOICES.flatMap((choose) => choose(violation, choices, known)),
        explain,
      ) ?? own
    );
  };
  return explain({ contract: { ...contract, runs: 'once' }, events, absent: [], early: [], abandoned: [] });
}

function check({ contract, events }: Choices, monitor: Monitor): Pick<Explained, 'verdict' | 'counted'> {
  const { instances, counted = [] } = monitor(
    contract,
    events.map(({ sourced }) => sourced),
  );
  return { verdict: instances.find(({ outcome }) => outcome !== 'conforms') ?? instances[0] ?? EMPTY_RUN, counted };
}

const gapCountOf = ({ absent, early, abandoned }: Choices): number => absent.length + early.length + abandoned.length;

/** A violation costs more than any number of choices, and a note on a value costs as much as one. */
const costOf = ({ verdict, counted = [], ...choices }: Explained): number =>
  (verdict.outcome === 'conforms' ? 0 : CHECKS_MAX) +
  gapCountOf(choices) +
  counted.filter(({ kind }) => kind === 'changed-value').length;

/** Nothing is cheaper than a way that needs only resends, so the search ends there. */
function cheapestOf(ways: readonly Choices[], explain: (way: Choices) => Explained): Explained | undefined {
  let best: Explained | undefined;
  for (const way of ways) {
    const one = explain(way);
    if (best === undefined || costOf(one) < costOf(best)) best = one;
    if (costOf(best) === gapCountOf(way) && way === ways[0]) break;
  }
  return best;
}

const without = (choices: Choices, event: MatchedEvent): Choices => ({
  ...choices,
  events: choices.events.filter((one) => one !== event),
});

const eventOf = ({ event }: Violation, { events }: Choices): MatchedEvent | undefined =>
  events.find(({ sourced }) => isQuoted(sourced, event));

function withoutError(violation: Violation, choices: Choices): readonly Choices[] {
  const event = eventOf(violation, choices);
  const isError = violation.kind === 'wrong-status' && event !== undefined && isUnsuccessful(event.sourced.event);
  return isError ? [without(choices, event)] : [];
}

/** If a resend has other values, such as a new token, the run may go on from either. */
function withoutResend(violation: Violation, choices: Choices): readonly Choices[] {
  const event = eventOf(violation, choices);
  if (event === undefined || violation.kind === 'forbidden') return [];
  const earlier = choices.events.slice(0, choices.events.indexOf(event)).findLast((one) => isSameArrow(one, event));
  if (earlier === undefined) return [];
  const unneeded = valuesOf(earlier) === valuesOf(event) ? [event] : [event, earlier];
  return unneeded.map((one) => without(choices, one));
}

/** A reply that was not received chooses no branch. Its receiver has then taken the branch for a time-out. */
function withoutLateReply(violation: Violation, choices: Choices, { mayBeUnread }: Circumstances): readonly Choices[] {
  const { contract, events } = choices;
  const event = eventOf(violation, choices);
  if (event === undefined || violation.kind !== 'unexpected') return [];
  const { areBeside } = waitsOf(contract);
  const messagesIn = (one: MatchedEvent): readonly ContractMessage[] =>
    candidatesOfEvent(one).map((message) => messageAt(contract, message));
  const isLateFor = (reply: MatchedEvent, other: MatchedEvent): boolean =>
    mayBeUnread(reply) &&
    messagesIn(reply).some(
      (one) => one.kind === 'reply' && messagesIn(other).some((it) => it.from === one.to && areBeside(one, it)),
    );
  const late = events.filter((one) =>
    one === event ? events.some((it) => isLateFor(one, it)) : isLateFor(one, event),
  );
  return late.map((one) => without(choices, one));
}

/** A run that starts over is judged by its last attempt. But an answer of success cannot be taken back. */
function withoutAbandonedStep(
  violation: Violation,
  choices: Choices,
  { isSuccess }: Circumstances,
): readonly Choices[] {
  const { events, abandoned } = choices;
  const event = eventOf(violation, choices);
  if (event === undefined || violation.kind !== 'missing' || isSuccess(event)) return [];
  const isRepeated = events.slice(events.indexOf(event) + 1).some((one) => isSameArrow(one, event));
  return isRepeated ? [{ ...without(choices, event), abandoned: [...abandoned, violation] }] : [];
}

/** Whether two events may be one arrow of one member. */
export const isSameArrow = (one: MatchedEvent, other: MatchedEvent): boolean =>
  one.sourced.event.from === other.sourced.event.from &&
  one.sourced.event.to === other.sourced.event.to &&
  candidatesOfEvent(one).some((message) => candidatesOfEvent(other).includes(message));

/** Equal for two sends with the same label and drawn values. */
export const valuesOf = ({ sourced: { event } }: MatchedEvent): string =>
  JSON.stringify([event.label, drawnFieldsOf(event)]);

const messagesOf = ({ messages }: Contract, arrow: number | null): readonly number[] =>
  messages.filter(({ drawn }) => drawn === arrow).map(({ index }) => index);

/** A call that was not made has no reply either. */
function withAbsentArrow(violation: Violation, choices: Choices): readonly Choices[] {
  const { contract, events, absent } = choices;
  const { kind, arrow, members } = violation;
  if (kind !== 'missing' || absent.some((one) => one.arrow === arrow)) return [];
  const own = messagesOf(contract, arrow);
  const asLost = withLostCopies(own, members ?? [], choices);
  if (asLost !== undefined) return [{ ...choices, events: asLost, absent: [...absent, violation] }];
  const replies = contract.messages.filter((message) => callsOfReply(message).some((call) => own.includes(call)));
  const hasCome = (reply: ContractMessage): boolean =>
    events.some(
      (one) => candidatesOfEvent(one).includes(reply.index) && members?.includes(one.sourced.event.from) !== false,
    );
  const [only, other] = replies;
  const unanswered = only === undefined || other !== undefined || hasCome(only) ? [] : [only];
  const term = makeOptional(contract.term, [...own, ...unanswered.map(({ index }) => index)]);
  const lacking = [violation, ...unanswered.map(({ drawn }) => ({ ...violation, arrow: drawn }))];
  return [{ ...choices, contract: { ...contract, term }, absent: [...absent, ...lacking] }];
}

/** Where answers are counted, the monitor knows a member without its request only as one whose request was lost. */
function withLostCopies(
  messages: readonly number[],
  members: readonly string[],
  { contract, events }: Choices,
): readonly MatchedEvent[] | undefined {
  const isRequest = (message: number): boolean =>
    messages.includes(message) &&
    scopeOf(contract, message).some((one) => isCounted(one) && one.first.includes(message));
  const sent = events.find((one) => candidatesOfEvent(one).some(isRequest));
  if (sent === undefined || members.length === 0) return undefined;
  const { seq, from, label, ...rest } = sent.sourced.event;
  const copies = members.map((to, at): MatchedEvent => {
    const own = { seq: seq + (at + 1) / (members.length + 1), from, to, label, kind: 'lost' } as const;
    return {
      ...sent,
      sourced: { ...sent.sourced, event: { ...pick(rest, ['traceId', 'attributes', 'domain']), ...own } },
    };
  });
  return events.toSpliced(events.indexOf(sent) + 1, 0, ...copies);
}

function withEarlyArrow(violation: Violation, choices: Choices): readonly Choices[] {
  const { contract, early } = choices;
  const { kind, arrow, mustFollow, count } = violation;
  const isKnown = early.some((one) => one.arrow === arrow && one.mustFollow === mustFollow);
  if (kind !== 'out-of-order' || count !== undefined || isKnown) return [];
  const pairs = messagesOf(contract, mustFollow).flatMap((earlier) =>
    messagesOf(contract, arrow).map((later) => [earlier, later] as const),
  );
  return [
    {
      ...choices,
      contract: { ...contract, unordered: [...contract.unordered, ...pairs] },
      early: [...early, violation],
    },
  ];
}
