import { candidatesOfEvent, type LabelledEvent, type Values } from '../matching/matcher.ts';
import { firstMissing, nearestKnown, restrict, type Family, type Related } from './key-propagation.ts';

/** An event and what follows from it, as they are seen, in trace order. */
interface Exchange {
  readonly first: LabelledEvent;
  readonly events: LabelledEvent[];
}

/** By what the first event shows of the key. */
interface Shown {
  readonly names: readonly string[];
  readonly exchanges: Map<string, Exchange[]>;
}

/** `common`: events that all instances have, and that are not among their own. */
export interface Lending extends Related {
  readonly common: readonly LabelledEvent[];
}

/**
 * What an event is about by its relations alone, it may be about for others too: a request that all wait for, of which one was the first
 * to show. By message: these events, with what follows from each.
 */
export class LentEvents {
  readonly #family: Family;
  /** Messages of events that all instances have. */
  readonly #common: ReadonlySet<number>;
  readonly #hasLostAny: boolean;
  readonly #byMessage = new Map<number, Map<string, Shown>>();

  /** `shown`: the events as they are seen. */
  constructor(
    key: readonly string[],
    shown: readonly LabelledEvent[],
    { about, adopted, common }: Lending,
    family: Family,
  ) {
    this.#family = family;
    this.#common = new Set(common.flatMap(candidatesOfEvent));
    this.#hasLostAny = common.some((event) => this.#isOfLostEvent(event));
    const exchanges = new Map<string, Exchange>();
    const others: LabelledEvent[] = [];
    shown.forEach((event, place) => {
      const own = restrict(event.values, key);
      const [first, ...more] = about[place] ?? [];
      if (more.length === 0 && first?.size === own.size) return;
      const { id, kind } = event.sourced.event;
      if (id === undefined || kind === 'reply' || (own.size === 0 && !adopted.has(place))) others.push(event);
      else exchanges.set(id, this.#enter({ first: event, events: [event] }, own));
    });
    for (const event of others) this.#exchangeOf(event, exchanges)?.events.push(event);
  }

  /** What an instance with these events has nothing else for: the latest such event before its own ones, else the first. */
  lentTo(key: Values, own: readonly LabelledEvent[]): readonly LabelledEvent[] {
    if (this.#byMessage.size === 0) return [];
    const had = new Set(own.flatMap(candidatesOfEvent));
    const lacking = [...this.#byMessage].filter(([message]) => !had.has(message) && !this.#common.has(message));
    if (lacking.length === 0 || this.#hasLostAny || own.some((event) => this.#isOfLostEvent(event))) return [];
    const indexes = new Set(own.map(({ index }) => index));
    const begins = own.find(({ values }) => values.size > 0)?.index ?? 0;
    const lent = new Set(
      lacking.flatMap(([, shown]) => [...shown.values()].flatMap((one) => lentOf(one, key, { indexes, begins }))),
    );
    return [...lent].flatMap((exchange) => exchange.events.filter(({ index }) => !indexes.has(index)));
  }

  #enter(exchange: Exchange, own: Values): Exchange {
    const names = [...own.keys()];
    for (const message of candidatesOfEvent(exchange.first)) {
      const byNames = this.#byMessage.get(message) ?? new Map<string, Shown>();
      this.#byMessage.set(message, byNames);
      const shown = byNames.get(names.join()) ?? { names, exchanges: new Map<string, Exchange[]>() };
      byNames.set(names.join(), shown);
      const name = nameOf(names, own);
      shown.exchanges.set(name, [...(shown.exchanges.get(name) ?? []), exchange]);
    }
    return exchange;
  }

  #exchangeOf({ sourced }: LabelledEvent, exchanges: ReadonlyMap<string, Exchange>): Exchange | undefined {
    const { id, replyTo, parent } = sourced.event;
    for (const origin of [id, replyTo, parent]) {
      const found = nearestKnown(origin, exchanges, this.#family);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** What set it off is not in the trace: that was lost, and no other takes its place. */
  #isOfLostEvent({ sourced }: LabelledEvent): boolean {
    return firstMissing(sourced.event.parent, this.#family) !== undefined;
  }
}

function lentOf(
  { names, exchanges }: Shown,
  key: Values,
  { indexes, begins }: { readonly indexes: ReadonlySet<number>; readonly begins: number },
): readonly Exchange[] {
  const all = exchanges.get(nameOf(names, key)) ?? [];
  const found = all.findLast(({ first }) => first.index < begins) ?? all[0];
  // What serves the call of another instance serves none of this one.
  const isOther = found?.first.call !== undefined && !indexes.has(found.first.call);
  return found === undefined || isOther ? [] : [found];
}

const nameOf = (names: readonly string[], values: Values): string =>
  JSON.stringify(names.map((name) => values.get(name) ?? null));
