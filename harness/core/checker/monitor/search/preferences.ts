/**
 * A slow member may have two equal copies: one that a count waits for, and one in the background. Trying both for each
 * answer would double the readings for each such member. But where one choice is never worse, the other is not needed.
 */
import { nodesOf, outerMessages } from '../../../contract/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import { isUnsuccessful } from '../../matching/outcome.ts';
import { scopeOf } from '../members/layout.ts';
import type { Program } from './compile.ts';
import { endsOf } from './orderings.ts';
import type { Move } from './parts/part.ts';
import { arrivesUnseen, type Step } from './steps.ts';
import { forkOf } from '../../algebra/paths.ts';

/** Which of two equal copies gets an event. */
export type Preference = 'awaited' | 'background' | 'either';

/** What a message does for its copy. A `step` leads to the answer without any choice on the way. */
type Role = 'answer' | 'refusal' | 'step' | 'other';

export class Preferences {
  readonly #program: Program;
  readonly #steps: readonly Step[];
  readonly #roles = new Map<number, Role>();
  #irregular: ReadonlySet<MatchedEvent> | undefined;

  constructor(program: Program, steps: readonly Step[]) {
    this.#program = program;
    this.#steps = steps;
  }

  /** The earliest answer serves the count best. A refusal is best left to the background, since an answer may follow. */
  of({ step, candidate: { message, rivals } }: Move): Preference {
    this.#irregular ??= irregularEvents(this.#steps);
    switch (this.#roles.getOrInsertComputed(message, () => this.#roleOf(message))) {
      case 'answer':
        return this.#irregular.has(step.event) || rivals !== 0n ? 'either' : 'awaited';
      case 'step':
        return this.#irregular.size === 0 ? 'awaited' : 'either';
      case 'refusal':
        return 'background';
      case 'other':
        return 'either';
    }
  }

  #roleOf(message: number): Role {
    const { machine, orderings } = this.#program;
    const [fanOut] = scopeOf(machine.contract, message);
    if (fanOut === undefined || fanOut.loops.size > 0) return 'other';
    const { body } = fanOut.node;
    const kinds = nodesOf(body).map(({ kind }) => kind);
    const last = outerMessages(body, 'last').messages;
    const gates = orderings.gates.filter((gate) => gate.fanOut === fanOut);
    // Each copy ends with one of the counted messages or their alternatives.
    const endsOnce = last.every((one) =>
      last.every((other) => one === other || forkOf(body, one, other)[0][0]?.node.kind === 'alt'),
    );
    if (!last.includes(message) || !endsOnce || gates.some(({ answers }) => (answers & ~endsOf(last)) !== 0n))
      return kinds.every((kind) => kind === 'seq' || kind === 'message') ? 'step' : 'other';
    const counting = gates.filter(({ answers }) => (answers & endsOf([message])) !== 0n);
    if (counting.length === 0) return 'refusal';
    return counting.filter(({ count }) => count.field === undefined).length === gates.length ? 'answer' : 'other';
  }
}

/** The events that a later equal one may serve better: they failed, never arrived, were overtaken or are unordered. */
function irregularEvents(steps: readonly Step[]): Set<MatchedEvent> {
  const irregular = new Set<MatchedEvent>();
  const routeOf = ({ event }: Step): string => `${event.sourced.event.from}\n${event.sourced.event.to}`;
  for (const route of groupsOf(steps, routeOf)) {
    const inFlight = new Set<MatchedEvent>();
    for (const { event, time, isReceipt, letter } of route) {
      if (time.hasRivals || isUnsuccessful(event.sourced.event)) irregular.add(event);
      if (!isReceipt) inFlight.add(event);
      if (isReceipt || arrivesUnseen(letter)) for (const earlier of takeUpTo(inFlight, event)) irregular.add(earlier);
    }
    for (const event of inFlight) irregular.add(event);
  }
  return irregular;
}

/** Removes an event and those before it, and returns the latter. */
function takeUpTo(events: Set<MatchedEvent>, last: MatchedEvent): MatchedEvent[] {
  const earlier: MatchedEvent[] = [];
  for (const event of events.has(last) ? events : []) {
    events.delete(event);
    if (event === last) break;
    earlier.push(event);
  }
  return earlier;
}
