import type { Contract } from '../../../diagrams/contract/index.ts';
import type { ProvenOrder, SourcedEvent } from '../../../traces/trace/index.ts';
import { positionsOf } from '../automaton/letters.ts';
import { TraceMatcher, type MatchResult, type MatchedEvent, type MatcherOptions } from '../matching/matcher.ts';
import { rulesOf } from '../matching/rules.ts';

/** The events of a partition, sorted by what they match. */
export interface Matches {
  readonly matched: MatchedEvent[];
  /** Events between participants of the diagram that match no arrow. */
  readonly unmatched: SourcedEvent[];
  /** Events between participants that the topology does not connect. */
  readonly unconnected: SourcedEvent[];
  /** By message: the positions of the events that satisfy a precondition. */
  readonly preconditions: Map<number, number[]>;
  /** The match of every event. Collected only with several clock domains. */
  readonly labels: MatchResult[];
}

/** Matches events against the arrows and rules of a contract. */
export function matchEvents(
  contract: Contract,
  events: readonly SourcedEvent[],
  options: MatcherOptions,
  order: ProvenOrder | null,
): Matches {
  const matcher = new TraceMatcher(contract, options);
  const rules = rulesOf(contract);
  const isPrecondition = (message: number): boolean => contract.standing.some((one) => one.message === message);
  const found: Matches = { matched: [], unmatched: [], unconnected: [], preconditions: new Map(), labels: [] };
  events.forEach((sourced, index) => {
    const byArrows = matcher.label(sourced.event);
    const label = rules === null ? byArrows : rules.extend(byArrows, sourced.event);
    if (matcher.isUnconnected(sourced.event)) found.unconnected.push(sourced);
    if (order !== null) found.labels.push(byArrows);
    const messages = label.messages.some(isPrecondition)
      ? label.messages.filter((one) => !isPrecondition(one))
      : label.messages;
    if (messages !== label.messages)
      for (const message of label.messages.filter(isPrecondition)) {
        const positions = found.preconditions.get(message) ?? [];
        positions.push(positionsOf({ ...label, index, sourced }, order).position);
        found.preconditions.set(message, positions);
      }
    if (messages.length + label.wrongStatus.length > 0 || label.rules !== undefined)
      found.matched.push({ index, sourced, ...label, messages });
    else if (label.messages.length === 0 && matcher.isBetweenDrawn(sourced.event)) found.unmatched.push(sourced);
  });
  return found;
}
