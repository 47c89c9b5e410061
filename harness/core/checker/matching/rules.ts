import type { Contract, ContractMessage, EventPattern, Guard } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { append } from '../../base/collections/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { testOf, type MatchResult, type Test, type Values } from './matcher.ts';
import { EventMatcher } from './pattern.ts';
import { perContract } from './per-contract.ts';
import { NO_RULES } from './rule-match.ts';
import { parameterValues } from './selectors.ts';
import { leadsToBranch } from './status.ts';

/** The matcher for a contract's rules, or null if it has none. */
export function rulesOf(contract: Contract): Rules | null {
  const hasRules =
    contract.forbidden !== undefined ||
    contract.ends !== undefined ||
    contract.exceptions !== undefined ||
    contract.messages.some(({ entry }) => entry !== undefined);
  return hasRules ? compiledRules(contract) : null;
}

const compiledRules = perContract((contract) => new Rules(contract));

function guardTest({ when, unless = [], status }: Guard): (event: TraceEvent) => boolean {
  const [test, others] = [testOf(when), unless.map(testOf)];
  return (event) =>
    test?.(event) === true &&
    !others.some((other) => other?.(event) === true) &&
    (status === undefined || leadsToBranch(status, event));
}

interface Trigger {
  readonly exception: number;
  readonly matcher: EventMatcher;
}

/** The triggers that an event may match. */
type TriggersOf = (event: TraceEvent) => readonly Trigger[];

/** The cache outlives a trace, so it keeps at most this many senders, and as many receivers for each. */
const NAMES_CACHED_MAX = 100;

/** A binding may have dozens of triggers, of which few have the sender and receiver of a given event. */
function triggersByRoute(triggers: readonly Trigger[]): TriggersOf {
  if (triggers.length === 0) return () => triggers;
  const byEnds = new BoundedMap<BoundedMap<readonly Trigger[]>>(NAMES_CACHED_MAX);
  return ({ from, to, span }) => {
    if (span !== undefined) return triggers;
    let byTo = byEnds.get(from);
    if (byTo === undefined) byEnds.set(from, (byTo = new BoundedMap(NAMES_CACHED_MAX)));
    let found = byTo.get(to);
    if (found === undefined) byTo.set(to, (found = triggers.filter(({ matcher }) => matcher.mayPassBetween(from, to))));
    return found;
  };
}

/** The exceptions with a pattern that the event matches. Adds the values that it captures. */
function exceptionsMatching(triggersOf: TriggersOf, event: TraceEvent, captured: (Values | null)[]): number[] {
  const exceptions: number[] = [];
  for (const { exception, matcher } of triggersOf(event)) {
    const values = matcher.match(event);
    if (values === null || exceptions.includes(exception)) continue;
    exceptions.push(exception);
    captured.push(values);
  }
  return exceptions;
}

class Rules {
  readonly #only: Test | null;
  readonly #forbidden: readonly EventMatcher[];
  readonly #ends: EventMatcher | null;
  readonly #triggers: TriggersOf;
  readonly #deadlines: TriggersOf;
  readonly #guards: readonly ReturnType<typeof guardTest>[];
  readonly #entries = new Map<number, ContractMessage[]>();
  readonly #lists = new Map<string, readonly number[]>();
  readonly #contract: Contract;

  constructor(contract: Contract) {
    const matcher = (pattern: EventPattern): EventMatcher => new EventMatcher(pattern);
    this.#contract = contract;
    this.#only = testOf(contract.only);
    this.#forbidden = (contract.forbidden ?? []).map((pattern) => new EventMatcher(pattern, { seesRecorded: true }));
    this.#ends = contract.ends === undefined ? null : matcher(contract.ends);
    const triggersIn = (key: 'after' | 'before'): Trigger[] =>
      (contract.exceptions ?? []).flatMap((one, exception) =>
        (one[key] ?? []).map((pattern) => ({ exception, matcher: matcher(pattern) })),
      );
    this.#triggers = triggersByRoute(triggersIn('after'));
    this.#deadlines = triggersByRoute(triggersIn('before'));
    this.#guards = (contract.guards ?? []).map(guardTest);
    for (const message of contract.messages)
      if (message.entry !== undefined) append(this.#entries, message.entry.of, message);
  }

  extend(label: MatchResult, event: TraceEvent): MatchResult {
    if (this.#only !== null && !this.#only(event)) return label;
    const { messages, denied } = this.#withEntries(label.messages, event);
    const { messages: wrongStatus } = this.#withEntries(label.wrongStatus, event, true);
    const captured = this.#forbiddenCaptures(label, event);
    const ending = this.#ends?.match(event) ?? null;
    const forbidden = captured.flatMap((found, index) => (found === null ? [] : [index]));
    const exceptions = exceptionsMatching(this.#triggers, event, captured);
    const expires = exceptionsMatching(this.#deadlines, event, captured);
    const isOfException = exceptions.length + expires.length > 0;
    const extended = this.#entries.size === 0 ? label : { ...label, messages, wrongStatus };
    if (denied.length === 0 && forbidden.length === 0 && ending === null && !isOfException) return extended;
    const rules = {
      ...NO_RULES,
      denied,
      forbidden,
      ends: ending !== null,
      ...(isOfException && { exceptions, expires }),
    };
    return { ...extended, rules, values: this.#values(label, [...captured, ending], event) };
  }

  /** By entry of `forbid`: the values that it captures, or null if it allows the event. */
  #forbiddenCaptures({ messages, wrongStatus }: MatchResult, event: TraceEvent): (Values | null)[] {
    // A lost request matches no ordinary arrow, however true the label. Its retry shows whether it is drawn.
    const mayBeDrawn = messages.length + wrongStatus.length > 0 || event.kind === 'lost';
    return this.#forbidden.map((matcher, at) =>
      mayBeDrawn && this.#contract.forbidden?.[at]?.unlessDrawn === true ? null : matcher.match(event),
    );
  }

  /** Adds the copies of each message that enter a fragment, and separates those whose guard is false. */
  #withEntries(
    messages: readonly number[],
    event: TraceEvent,
    hasWrongStatus = false,
  ): { readonly messages: readonly number[]; readonly denied: readonly number[] } {
    if (this.#entries.size === 0 || messages.length === 0) return { messages, denied: [] };
    const entries = messages.flatMap((message) => this.#entries.get(message) ?? []);
    const isAllowed = (copy: ContractMessage): boolean =>
      (hasWrongStatus && this.#contract.guards?.[copy.entry?.guards[0] ?? -1]?.reply !== undefined) ||
      copy.entry?.guards.every((guard) => this.#guards[guard]?.(event) === true) === true;
    const allowed = entries.filter(isAllowed).map(({ index }) => index);
    const denied = entries.filter((entry) => !isAllowed(entry)).map(({ index }) => index);
    return { messages: this.#list([...messages, ...allowed]), denied };
  }

  /** Equal lists are one object, as in `MatchResult.messages`. */
  #list(messages: readonly number[]): readonly number[] {
    const key = messages.join();
    let list = this.#lists.get(key);
    if (list === undefined) this.#lists.set(key, (list = messages));
    return list;
  }

  /** An event without an arrow gets its key values from its attributes and from the patterns' captures. */
  #values(label: MatchResult, captured: readonly (Values | null)[], event: TraceEvent): Values {
    const own = parameterValues(this.#contract, event);
    return new Map([...captured.flatMap((values) => [...(values ?? [])]), ...own, ...label.values]);
  }
}
