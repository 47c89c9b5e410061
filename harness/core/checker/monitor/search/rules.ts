/** Applies the rules that do not depend on the term, such as statuses, `forbid` and `ordered`, to a placed run. */
import { messagesIn, type Contract } from '../../../contract/index.ts';
import type { InstanceVerdict } from '../../../verdict/index.ts';
import { receiptOf, sendOf } from '../../algebra/occurrence.ts';
import { baseOf, type Machine } from '../../automaton/step.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import { byMember, namedCast, type Cast } from '../members/nodes.ts';
import { trialFacts, type InstanceContext } from '../trace-facts.ts';
import type { PlacedEvent } from './placed-runs.ts';

/** The monitor of diagrams without fan-outs. */
export type PlainMonitor = (context: InstanceContext) => InstanceVerdict[];

/** What the rules say about the events of one member, and those outside the fan-outs. */
export interface RuleResult {
  readonly cast: Cast;
  readonly verdicts: readonly InstanceVerdict[];
}

/** The plain monitor knows these rules. It gets a term that allows any order, because the search has checked that. */
export function applyRules(
  { machine, facts }: InstanceContext,
  events: readonly PlacedEvent[],
  monitor: PlainMonitor,
): RuleResult[] {
  const { contract } = machine;
  const relatesEvents = machine.constraints !== null || contract.standing.length > 0;
  const concerned = relatesEvents
    ? events
    : events.filter(({ event }) => event.rules !== undefined || event.messages.length === 0);
  if (concerned.length === 0) return [];
  return byMember(concerned, (one) => castOf(contract, one)).map(({ cast, items }) => {
    const verdicts = monitor({
      machine: orderless.getOrInsertComputed(machine, () => withoutOrder(machine)),
      slice: { key: new Map(), events: items.map(narrowed) },
      facts: { ...trialFacts(facts), begun: true, complete: false },
    });
    return { cast, verdicts };
  });
}

const castOf = (contract: Contract, { event, message, cast }: PlacedEvent): Cast =>
  message === undefined ? namedCast(contract, event) : cast;

const orderless = new WeakMap<Machine, Machine>();

function withoutOrder(machine: Machine): Machine {
  const { terms, contract } = machine;
  const messages = messagesIn(contract.term).map((message) =>
    terms.seq('always', terms.occurrence(sendOf(message)), terms.occurrence(receiptOf(baseOf(machine, message)))),
  );
  return { ...machine, contract: { ...contract, runs: 'once' }, initial: terms.loop('never', terms.alt(messages)) };
}

/** The event with only the message that it was placed as. The search has checked its call, and whether it `ends` the run. */
function narrowed({ event, message }: PlacedEvent): MatchedEvent {
  const { index, sourced, values, rules } = event;
  const messages = event.messages.filter((one) => one === message);
  const wrongStatus = event.wrongStatus.filter((one) => one === message);
  return {
    index,
    sourced,
    values,
    messages,
    wrongStatus,
    ...(rules && { rules: { ...rules, ends: false, denied: [] } }),
  };
}
