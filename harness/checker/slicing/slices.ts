import type { Contract } from '../../contract/index.ts';
import { candidatesOfEvent, type LabelledEvent, type Values } from '../matching/matcher.ts';
import { join, NO_FAMILY, relate, restrict, type About, type Family } from './key-propagation.ts';
import { adoptOrphans } from './orphans.ts';
import { LentEvents } from './shared-candidates.ts';

/** Values of the contract's key, as far as known; and the events that belong to it, in trace order. */
export interface Slice {
  readonly key: Values;
  readonly events: readonly LabelledEvent[];
  /** Of others, what it has nothing else for (see `LentEvents`). */
  readonly lent?: readonly LabelledEvent[];
}

/** Of what is of no instance that an event shows: a value that none has. */
export const keyOfNobody = ({ key }: Pick<Contract, 'key'>): Values => new Map(key.map((name) => [name, '']));

/** Does the event show which instance it belongs to, by all values of its key? */
export const hasWholeKey = ({ key }: Pick<Slice, 'key'>, { values }: Pick<LabelledEvent, 'values'>): boolean => {
  for (const name of key.keys()) if (!values.has(name)) return false;
  return true;
};

/** Does it show any of them? */
export const showsAny = ({ key }: Pick<Slice, 'key'>, { values }: Pick<LabelledEvent, 'values'>): boolean => {
  for (const name of key.keys()) if (values.has(name)) return true;
  return false;
};

/** The instance with these events, too. */
export function withEvents(slice: Slice, events: readonly LabelledEvent[]): Slice {
  const known = new Set(slice.events.map(({ index }) => index));
  const more = events.filter(({ index }) => known.size < known.add(index).size);
  return more.length === 0 ? slice : { ...slice, events: [...slice.events, ...more].sort((a, b) => a.index - b.index) };
}

export interface Slicing {
  readonly slices: readonly Slice[];
  /** Events that show nothing of the key and belong to all instances, where these have them not among their own: in trace order. */
  readonly common: readonly LabelledEvent[];
  /** Of instances that nothing names, whose beginning was lost. */
  readonly nameless: readonly Slice[];
  /** Some events may follow from a lost one. */
  readonly hasOrphans: boolean;
  /** Some event has no key value, not even through its links, so it may belong to any instance. */
  readonly isUncorrelated: boolean;
  /** The messages of calls that got their key only from their children. Any instance that lacks such a call may share it. */
  readonly shareable: readonly number[];
  /** A bound that was met: what was not looked at. */
  readonly bound: string | null;
}

export const INSTANCES_MAX = 100_000;

/** Pairs of an instance and an event of all instances: with more of them, the events are kept once. */
export const COMMON_MAX = 100_000;

export interface SlicingOptions {
  readonly instancesMax?: number | undefined;
  /** Default: all instances have the events that belong to all. */
  readonly commonMax?: number | undefined;
  readonly family?: Family;
  /** Events stand in the order in which they came; else which call was open when proves nothing. Default: true. */
  readonly isOrdered?: boolean;
  /** The trace declares its beginning: an event that others name, and that it does not hold, was lost. Default: false. */
  readonly isBegun?: boolean;
  /** What follows from a lost event belongs to no other instance. Default: false. */
  readonly isApart?: boolean;
}

/**
 * Parametric trace slicing (Chen & Roşu, TACAS 2009): the slice of an instance is made of the events whose values it contains,
 * those without any value included; an event has values from its call and its parent, too, and from what it led to. Instances
 * are the maximal bindings: values tied by one event, or by events that share a value, belong together. A partial binding is an
 * instance of its own only if nothing extends it.
 */
export function slice(
  key: readonly string[],
  events: readonly LabelledEvent[],
  {
    instancesMax = INSTANCES_MAX,
    family = NO_FAMILY,
    isOrdered = true,
    isBegun = false,
    isApart = false,
    commonMax = Infinity,
  }: SlicingOptions = {},
): Slicing {
  if (key.length === 0)
    return {
      slices: [{ key: new Map(), events }],
      common: [],
      nameless: [],
      hasOrphans: false,
      isUncorrelated: false,
      shareable: [],
      bound: null,
    };
  const shown = shareInExchanges(events, isOrdered);
  const related = relate(key, shown, family);
  const adopted = isBegun ? adoptOrphans(key, shown, { about: related.about, family }) : null;
  const { about, orphans } = isApart && adopted !== null ? adopted : { about: related.about, orphans: [] };
  const known = shown.map((event, place) => withValues(event, about[place] ?? []));
  const { maximal, bound } = maximalBindings(about.flat(), key, instancesMax);
  const whole = maximal.length > 0 ? maximal : events.length > 0 ? [new Map<string, string>()] : [];
  const bindings = isOrdered ? withAnswered(known, about) : about;
  const ofAll = known.filter((_, place) => isOfAll(bindings[place]));
  const common = ofAll.length * maximal.length > commonMax ? ofAll : [];
  const slices = sliceAll(
    whole,
    known,
    common.length === 0 ? bindings : bindings.map((one) => (isOfAll(one) ? [] : one)),
  );
  const lent = new LentEvents(key, shown, { ...related, common }, family);
  const nameless = orphans.map((places) => ({
    key: keyOfNobody({ key }),
    events: places.flatMap((place) => known[place] ?? []),
  }));
  return {
    slices: slices.map((one) => ({ ...one, lent: lent.lentTo(one.key, one.events) })),
    common,
    nameless,
    hasOrphans: adopted !== null && adopted.about !== related.about,
    isUncorrelated: ofAll.length > 0,
    shareable: shown
      .filter(({ values }, at) => related.adopted.has(at) && !key.some((name) => values.has(name)))
      .flatMap(candidatesOfEvent),
    bound,
  };
}

const isOfAll = (about: About | undefined): boolean => about?.some(({ size }) => size === 0) === true;

/** What all that it is about have in common, it carries. */
function withValues(event: LabelledEvent, about: About): LabelledEvent {
  const [first, ...others] = about;
  if (first === undefined) return event;
  const more = [...first].filter(
    ([name, value]) => !event.values.has(name) && others.every((other) => other.get(name) === value),
  );
  return more.length === 0 ? event : { ...event, values: new Map([...event.values, ...more]) };
}

/** A call and its reply carry the same values: the request that creates a pod has no name yet, its reply has. */
function shareInExchanges(events: readonly LabelledEvent[], isOrdered: boolean): LabelledEvent[] {
  const calls = new Map<string, number>();
  const places = new Map<number, number>();
  const named: [reply: number, call: number][] = [];
  const guessed: [reply: number, call: number][] = [];
  events.forEach((labelled, index) => {
    const { id, replyTo, kind } = labelled.sourced.event;
    if (kind === 'call') {
      if (id !== undefined) calls.set(id, index);
      places.set(labelled.index, index);
    }
    const answers = isOrdered ? (labelled.answers ?? []) : [];
    const known = answers.length === 1 ? answers[0] : undefined;
    const call = replyTo === undefined ? places.get(known ?? -1) : calls.get(replyTo);
    if (call !== undefined) (replyTo === undefined ? guessed : named).push([index, call]);
  });
  const shared = [...events];
  // A reply that names its call says more of it than one that came while it was open.
  for (const [reply, call] of [...named, ...guessed]) {
    const [answer, asked] = [shared[reply], shared[call]];
    if (answer === undefined || asked === undefined) continue;
    shared[call] = { ...asked, values: new Map([...answer.values, ...asked.values]) };
    shared[reply] = { ...answer, values: new Map([...asked.values, ...answer.values]) };
  }
  return shared;
}

/** A reply to one of several calls is about what one of these is about. */
function withAnswered(events: readonly LabelledEvent[], about: readonly About[]): readonly About[] {
  const byIndex = new Map(events.map(({ index }, place) => [index, about[place] ?? []]));
  return events.map(({ answers = [] }, place) => {
    const own = about[place] ?? [];
    if (answers.length < 2) return own;
    const found = answers.flatMap((call) =>
      (byIndex.get(call) ?? own).flatMap((one) => own.flatMap((mine) => join(one, mine) ?? [])),
    );
    return found.length === 0 ? own : found;
  });
}

interface Maximal {
  readonly maximal: readonly Values[];
  readonly bound: string | null;
}

function maximalBindings(bindings: readonly Values[], key: readonly string[], instancesMax: number): Maximal {
  const ties = new Ties(key);
  for (const binding of bindings) {
    ties.add(binding);
    // Joins of partial bindings are new bindings themselves: they count too, or a hostile trace could breed them for ever.
    if (ties.size > 4 * instancesMax) break;
  }
  const maximal = ties.maximal();
  if (maximal.length <= instancesMax && ties.size <= 4 * instancesMax) return { maximal, bound: null };
  return { maximal: maximal.slice(0, instancesMax), bound: `${instancesMax} instances` };
}

/** Every binding seen, and every join of two that agree on a shared value. */
class Ties {
  readonly #key: readonly string[];
  readonly #known = new Map<string, Values>();
  readonly #extended = new Set<string>();
  /** By each single value they hold; a whole binding can extend a partial one, but no other whole one. */
  readonly #partial = new Map<string, Values[]>();
  readonly #whole = new Map<string, Values[]>();

  constructor(key: readonly string[]) {
    this.#key = key;
  }

  get size(): number {
    return this.#known.size;
  }

  add(binding: Values): void {
    const pending = [binding];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      if (next.size === 0 || this.#known.has(this.#name(next))) continue;
      this.#known.set(this.#name(next), next);
      for (const other of this.#neighbours(next)) {
        const joined = join(next, other);
        if (joined === null) continue;
        if (joined.size > next.size) this.#extended.add(this.#name(next));
        if (joined.size > other.size) this.#extended.add(this.#name(other));
        pending.push(joined);
      }
      const index = next.size === this.#key.length ? this.#whole : this.#partial;
      for (const entry of next) append(index, valueKey(entry), next);
    }
  }

  maximal(): Values[] {
    return [...this.#known].flatMap(([name, binding]) =>
      this.#extended.has(name) ? [] : [restrict(binding, this.#key)],
    );
  }

  #neighbours(binding: Values): Set<Values> {
    const isWhole = binding.size === this.#key.length;
    return new Set(
      [...binding].flatMap((entry) => [
        ...(this.#partial.get(valueKey(entry)) ?? []),
        ...(isWhole ? [] : (this.#whole.get(valueKey(entry)) ?? [])),
      ]),
    );
  }

  #name(binding: Values): string {
    return JSON.stringify(this.#key.map((name) => binding.get(name) ?? null));
  }
}

const valueKey = ([name, value]: readonly [string, string]): string => `${name}=${value}`;

function append<T>(index: Map<string, T[]>, key: string, value: T): void {
  const list = index.get(key);
  if (list === undefined) index.set(key, [value]);
  else list.push(value);
}

function sliceAll(
  keys: readonly Values[],
  events: readonly LabelledEvent[],
  bindings: readonly (readonly Values[])[],
): Slice[] {
  const slices = keys.map((key) => ({ key, events: [] as LabelledEvent[] }));
  const byValue = new Map<string, { readonly key: Values; readonly events: LabelledEvent[] }[]>();
  for (const slice of slices) for (const entry of slice.key) append(byValue, valueKey(entry), slice);
  events.forEach((event, index) => {
    for (const binding of bindings[index] ?? [])
      for (const slice of candidates(binding, slices, byValue))
        if ([...binding].every(([name, value]) => slice.key.get(name) === value) && slice.events.at(-1) !== event)
          slice.events.push(event);
  });
  return slices;
}

/** Slices that can contain the binding: those that hold its rarest value; all for an event without any. */
function candidates<T>(binding: Values, all: readonly T[], byValue: ReadonlyMap<string, readonly T[]>): readonly T[] {
  let fewest = all;
  for (const entry of binding) {
    const holding = byValue.get(valueKey(entry)) ?? [];
    if (holding.length < fewest.length) fewest = holding;
  }
  return fewest;
}

/** The key by which a contract without one is split where all its events carry trace ids. */
export const TRACE_KEY = 'trace';

/** Without a key, a trace whose events all carry trace ids is split by them. */
export function keyedByTrace(
  contract: Contract,
  events: readonly LabelledEvent[],
): readonly [readonly string[], readonly LabelledEvent[]] {
  if (contract.key.length > 0 || events.some(({ sourced }) => sourced.event.traceId === undefined))
    return [contract.key, events];
  const keyed = events.map((labelled) => ({
    ...labelled,
    values: new Map([...labelled.values, [TRACE_KEY, labelled.sourced.event.traceId ?? '']]),
  }));
  return [[TRACE_KEY], keyed];
}
