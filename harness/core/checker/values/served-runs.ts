/** A batch or a cumulative answer serves every run that it fits. For each member, the first that fits counts. */
import type { Contract } from '../../contract/index.ts';
import { append, countWhile } from '../../base/collections/index.ts';
import type { Attribute, TraceEvent } from '../../trace/index.ts';
import type { EventList } from './event-values.ts';
import { COMPARISONS, elementsOf, memberOf, scalarsOf, type FieldValues } from '../matching/field-values.ts';
import { order } from '../matching/numbers.ts';
import { offer, type Delivery } from './first-delivery.ts';
import type { MessageClues, Relation } from './run-clues.ts';
import { hasNodesOf, type Known, type Run, type RunName, type RunTable } from './run-table.ts';

/** An event as one run has it. */
export interface Share extends Delivery {
  readonly run: RunName;
  readonly message: number;
  /** Its values for this run, if its arrow draws a new name. */
  readonly values: FieldValues | undefined;
}

/** The events of one message between two nodes. */
interface Route {
  readonly shares: Map<RunName, Share>;
  /** The runs that wait for a cumulative event, those that are easiest to serve first. */
  waiting: Known[];
  /** How much of the history has entered `waiting`. */
  read: number;
}

interface Offer {
  readonly at: number;
  readonly event: TraceEvent;
  readonly values: FieldValues;
  readonly clues: MessageClues;
}

export class ServedRuns {
  /** By the number of the event that was sent first. */
  readonly shares = new Map<number, Share[]>();
  readonly #contract: Contract;
  readonly #events: EventList;
  readonly #table: RunTable;
  readonly #routes = new Map<string, Route>();

  constructor(contract: Contract, events: EventList, table: RunTable) {
    this.#contract = contract;
    this.#events = events;
    this.#table = table;
  }

  /** Events must come in order, after all runs have their values. Returns whether the event is the first for some run. */
  serve(offered: Offer): boolean {
    const { at, event, values, clues } = offered;
    const relation = clues.relations.find(({ is }) => is === 'has' || is.startsWith('>')) ?? clues.relations[0];
    const value = values[relation?.field ?? -1];
    if (relation === undefined || value === undefined) return false;
    const name = `${clues.message}\n${event.from}\n${event.to}`;
    const route = this.#routes.getOrInsertComputed(name, (): Route => ({ shares: new Map(), waiting: [], read: 0 }));
    if (relation.is === 'has') this.#serveElements(route, offered, relation, value);
    else this.#serveWaiting(route, offered, relation, value);
    return this.shares.has(at);
  }

  /** An element that is an object is found by its member with the variable's name, or else by any. */
  #serveElements(route: Route, offered: Offer, { expression, name }: Relation, list: Attribute): void {
    for (const [position, element] of (elementsOf(list) ?? [list]).entries()) {
      const member = memberOf(element, name);
      const runs = (member === undefined ? scalarsOf(element) : [member]).flatMap((value) =>
        this.#table.find(expression, value, offered.at),
      );
      const run = runs.findLast((one) => this.#isBetweenNodes(one, offered) && fits(one, offered));
      if (run !== undefined)
        this.#share(route, run, offered.clues.shares.length === 0 ? offered : atElement(offered, position));
    }
  }

  /** A run waits from the moment that it has its value, so an earlier answer to something else does not count. */
  #serveWaiting(route: Route, offered: Offer, { expression, is }: Relation, value: Attribute): void {
    const { waiting } = route;
    const history = this.#table.keepHistory(expression);
    const direction = is.startsWith('>') ? 1 : -1;
    const end = countWhile(history, ({ since }) => since < offered.at);
    for (const known of history.slice(route.read, end).filter(({ run }) => this.#isBetweenNodes(run, offered)))
      waiting.splice(
        countWhile(waiting, (other) => direction * order(other.value, known.value) <= 0),
        0,
        known,
      );
    route.read = Math.max(route.read, end);
    const reached = waiting.splice(
      0,
      countWhile(waiting, (known) => COMPARISONS[is](value, known.value)),
    );
    const open = reached.filter(({ run }) => !fits(run, offered) || this.#share(route, run, offered));
    if (open.length > 0) route.waiting = [...open, ...waiting];
  }

  #isBetweenNodes(run: Run, { clues, event }: Offer): boolean {
    return (
      [undefined, event.from, event.to].includes(run.member) && hasNodesOf(this.#contract, run, clues.message, event)
    );
  }

  /** Returns whether a later event could still arrive first. */
  #share({ shares }: Route, run: Run, { at, event, values, clues }: Offer): boolean {
    const first = shares.get(run.name);
    if (first !== undefined) return offer(this.#events, first, at);
    const share = {
      run: run.name,
      message: clues.message,
      sent: at,
      received: at,
      values: clues.shares.length > 0 ? values : undefined,
    };
    const copy = clues.shares.length > 0 ? { ...run, member: event.to, values: [...run.values] } : run;
    for (const { field, expression } of clues.shares) this.#table.define(copy, expression, values[field], at);
    shares.set(run.name, share);
    append(this.shares, at, share);
    return true;
  }
}

/** A field such as `entries.index` is that of the element which fits the run. */
function atElement(offered: Offer, position: number): Offer {
  const values = [...offered.values];
  for (const { field } of offered.clues.shares.filter(({ isOfElement }) => isOfElement))
    values[field] = elementsOf(offered.values[field] ?? '')?.[position] ?? values[field];
  return { ...offered, values };
}

/** The event was found by one relation. It must also have the run's other drawn values. */
function fits(run: Run, { values, clues: { relations, drawn } }: Offer): boolean {
  const holds = ({ field, expression }: MessageClues['drawn'][number], is: Relation['is']): boolean => {
    const [own, other] = [values[field], run.values[expression]];
    return own === undefined || other === undefined || COMPARISONS[is](own, other);
  };
  return (
    drawn.every((clue) => holds(clue, '==')) && (relations.length < 2 || relations.every((one) => holds(one, one.is)))
  );
}
