import type { SourcedEvent } from '../../trace/index.ts';
import type { LabelledEvent, Values } from '../matching/matcher.ts';

/** What a trace says of which event led to which, of all its events, drawn or not. */
export interface Family {
  /** By the id of a call: the id of its parent, where it names one. */
  readonly parents: ReadonlyMap<string, string>;
  /** All that may be named. */
  readonly ids: ReadonlySet<string>;
}

/** Further up nobody looks: a real chain of calls is a few events long, a longer one is a loop. */
export const ANCESTORS_MAX = 1_000;

/** Of what hangs together with more instances than this, only what it says itself is known, or what they have in common. */
export const ALTERNATIVES_MAX = 100;

export const NO_FAMILY: Family = { parents: new Map(), ids: new Set() };

export function familyOf(events: readonly SourcedEvent[]): Family {
  const parents = new Map<string, string>();
  const ids = new Set<string>();
  for (const { event } of events) {
    if (event.id === undefined) continue;
    ids.add(event.id);
    if (event.kind === 'call' && event.parent !== undefined) parents.set(event.id, event.parent);
  }
  return { parents, ids };
}

/** The instances that an event is about: all that hold one of these bindings of the key, each as far as it is known. */
export type About = readonly Values[];

export interface Related {
  /** Of each event. */
  readonly about: readonly About[];
  /** Places of the calls that have it from what they led to. */
  readonly adopted: { has(place: number): boolean };
}

/**
 * What each event is about, from what it shows of the key and from its relations: first from where it came from, then calls from what
 * they led to, then again from where it came from.
 */
export function relate(key: readonly string[], events: readonly LabelledEvent[], family: Family): Related {
  const shown = events.map(({ values }): About => [restrict(values, key)]);
  const relations = new Relations(key, events, family);
  const inherited = relations.inherit(shown);
  const adopted = relations.adopt(shown, inherited);
  if (adopted.size === 0) return { about: inherited, adopted };
  return { about: relations.inherit(shown.map((one, place) => adopted.get(place) ?? one)), adopted };
}

export function restrict(values: Values, key: readonly string[]): Values {
  const found = new Map<string, string>();
  for (const name of key) {
    const value = values.get(name);
    if (value !== undefined) found.set(name, value);
  }
  return found;
}

class Relations {
  readonly #key: readonly string[];
  readonly #events: readonly LabelledEvent[];
  readonly #family: Family;
  /** Places of drawn events, by id and by index. */
  readonly #byId: ReadonlyMap<string, number>;
  readonly #byIndex: ReadonlyMap<number, number>;

  constructor(key: readonly string[], events: readonly LabelledEvent[], family: Family) {
    this.#key = key;
    this.#events = events;
    this.#family = family;
    this.#byId = placesById(events);
    this.#byIndex = new Map(events.map(({ index }, place) => [index, place]));
  }

  /**
   * What an event does not show of the key it has from its call, if it is a reply, and else from its parent: the nearest ancestor that
   * is drawn, which has it from its own; only calls may stand between. What shows a part of the key has the rest from calls alone:
   * a notification about one pod may set off what is about its whole set.
   */
  inherit(own: readonly About[]): readonly About[] {
    const found: (About | undefined)[] = own.map((about) => (this.#isWhole(about) ? about : undefined));
    const begun = new Set<number>();
    own.forEach((_, place) => {
      if (found[place] !== undefined) return;
      const pending = [place];
      for (let at = pending.at(-1); at !== undefined; at = pending.at(-1)) {
        const mine = own[at] ?? [];
        const origins = this.#originsOf(at, mine);
        // An event that is its own ancestor has nothing from itself.
        const unknown = begun.has(at) ? [] : origins.filter((one) => found[one] === undefined && !begun.has(one));
        begun.add(at);
        if (unknown.length > 0) {
          pending.push(...unknown);
          continue;
        }
        pending.pop();
        found[at] ??= origins.reduce((about, one) => joinAll(about, found[one] ?? own[one] ?? []), mine);
      }
    });
    return own.map((about, place) => found[place] ?? about);
  }

  /**
   * What a call is about that does not show it, and has it from nothing that it came from, it has from what it led to: from the drawn
   * events that name it as their parent, or a call that does. (The request that creates an order has no number yet; what serves it
   * has.) Where these are about several instances, it is about each of them. A call that shows a part has the rest from calls and replies.
   */
  adopt(shown: readonly About[], inherited: readonly About[]): ReadonlyMap<number, About> {
    const isLacking = (place: number): boolean =>
      this.#events[place]?.sourced.event.kind === 'call' && !this.#isWhole(inherited[place] ?? []);
    /** Bindings that each was told, by their names; null: too many. */
    const told = new Map<number, Map<string, Values> | null>();
    if (!this.#events.some((_, place) => isLacking(place))) return new Map();
    this.#events.forEach(({ sourced: { event } }, place) => {
      const said = shown[place]?.[0] ?? NOTHING;
      const isNotice = event.kind !== 'call' && event.kind !== 'reply';
      let at = said.size === 0 ? undefined : event.parent;
      for (let up = 0; at !== undefined && up < ANCESTORS_MAX; up++, at = this.#family.parents.get(at)) {
        const ancestor = this.#byId.get(at);
        if (ancestor === undefined) continue;
        const known = inherited[ancestor]?.[0] ?? NOTHING;
        // It tells those before it the same.
        if (!isLacking(ancestor) && join(known, said) !== null) break;
        if (!isLacking(ancestor) || (isNotice && known.size > 0) || join(known, said) === null) continue;
        this.#tell(told, ancestor, said);
      }
    });
    const adopted = new Map<number, About>();
    for (const [place, bindings] of told) {
      const known = inherited[place]?.[0] ?? NOTHING;
      const about = bindings === null ? [known] : alternatives(known, [...bindings.values()]);
      if (about.length > 1 || (about[0]?.size ?? 0) > known.size) adopted.set(place, about);
    }
    return adopted;
  }

  #tell(told: Map<number, Map<string, Values> | null>, place: number, said: Values): void {
    const known = told.get(place);
    if (known === null) return;
    const name = JSON.stringify(this.#key.map((one) => said.get(one) ?? null));
    if (known === undefined) told.set(place, new Map([[name, said]]));
    else if (known.size < ALTERNATIVES_MAX) known.set(name, said);
    else if (!known.has(name)) told.set(place, null);
  }

  #originsOf(place: number, own: About): readonly number[] {
    const labelled = this.#events[place];
    if (labelled === undefined || this.#isWhole(own)) return [];
    const { replyTo, parent } = labelled.sourced.event;
    const [answered, ...others] = labelled.answers ?? [];
    const call = answered === undefined || others.length > 0 ? undefined : this.#byIndex.get(answered);
    const origins = [call, this.#nearest(replyTo), this.#nearest(parent)].flatMap((one) => one ?? []);
    const showsNothing = own.every(({ size }) => size === 0);
    return showsNothing ? origins : origins.filter((origin) => this.#events[origin]?.sourced.event.kind === 'call');
  }

  #nearest(id: string | undefined): number | undefined {
    return nearestKnown(id, this.#byId, this.#family);
  }

  #isWhole(about: About): boolean {
    return about.every(({ size }) => size === this.#key.length);
  }
}

const NOTHING: Values = new Map();

/** What is said once of a name holds beside all that is said of others. */
function alternatives(known: Values, said: readonly Values[]): About {
  const values = new Map<string, Set<string>>();
  for (const binding of said)
    for (const [name, value] of binding) values.set(name, (values.get(name) ?? new Set<string>()).add(value));
  const common = new Map(known);
  for (const [name, [value, ...others]] of values)
    if (value !== undefined && others.length === 0) common.set(name, value);
  const all = said.map((binding) => new Map([...common, ...binding]));
  const most = Math.max(0, ...all.map(({ size }) => size));
  // What says less than another says nothing more.
  return unlike(most > common.size ? all.filter(({ size }) => size > common.size) : [common]);
}

/** Each of these with each of those from which it has what it lacks; as it is where it contradicts all of them. */
function joinAll(mine: About, from: About): About {
  if (mine.length === 1 && mine[0]?.size === 0 && from.length > 0) return from;
  if (mine.length * from.length > ALTERNATIVES_MAX) return mine;
  const joined = mine.flatMap((one) => from.flatMap((other) => join(one, other) ?? []));
  return joined.length === 0 ? mine : joined.length === 1 ? joined : unlike(joined);
}

function unlike(all: About): About {
  const known = new Map(all.map((one) => [JSON.stringify([...one].sort()), one]));
  return known.size === all.length ? all : [...known.values()];
}

/** null: they contradict each other. What `a` says comes first. */
export function join(a: Values, b: Values): Values | null {
  for (const [name, value] of b) if (a.has(name) && a.get(name) !== value) return null;
  return new Map([...a, ...b]);
}

function placesById(events: readonly LabelledEvent[]): ReadonlyMap<string, number> {
  return new Map(
    events.flatMap(({ sourced: { event } }, place) => (event.id === undefined ? [] : [[event.id, place] as const])),
  );
}

/** Of an event and its ancestors, the first that the trace does not hold. */
export function firstMissing(id: string | undefined, { ids, parents }: Family): string | undefined {
  let at = id;
  for (let up = 0; at !== undefined && up < ANCESTORS_MAX; up++, at = parents.get(at)) if (!ids.has(at)) return at;
  return undefined;
}

/** Of an event and its ancestors, the nearest of which something is known. */
export function nearestKnown<Known>(
  id: string | undefined,
  known: ReadonlyMap<string, Known>,
  { parents }: Family,
): Known | undefined {
  let at = id;
  for (let up = 0; at !== undefined && up < ANCESTORS_MAX; up++, at = parents.get(at)) {
    const found = known.get(at);
    if (found !== undefined) return found;
  }
  return undefined;
}
