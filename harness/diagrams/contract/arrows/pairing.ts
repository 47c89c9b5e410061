import type { FragmentKind } from '../../diagram/index.ts';
import type { Arrow, Visit } from './drawing.ts';

/** The call of each reply, and the call that each arrow is nested in. Keys and values are arrow indexes. */
export interface Pairing {
  /** Maps a reply to its call. A dashed arrow without an entry is an ordinary message. */
  readonly callOf: ReadonlyMap<number, number>;
  /**
   * Maps an arrow to the call that its sender is handling. No entry if there is none, or if it differs between paths.
   */
  readonly servedCallOf: ReadonlyMap<number, number>;
  /** Replies that belong to different calls on different paths. They are missing from `callOf`, and are not checked. */
  readonly ambiguous: readonly number[];
  /** Some pair of participants had more than `PATHS_MAX` different stacks of open calls. */
  readonly isTooBranched: boolean;
}

/** The control flow of a fragment, as far as pairing needs it. */
export interface FragmentForm {
  readonly kind: FragmentKind;
  /** All its operands may be skipped. */
  readonly isSkippable: boolean;
}

/** A stack of the open calls between two participants on one path, with the latest on top. */
interface Open {
  readonly call: number;
  readonly below: Stack;
}
type Stack = Open | null;
/** For each caller and callee, the distinct stacks of all paths that lead to this point. */
type State = Map<string, readonly Stack[]>;

const PATHS_MAX = 64;
const EMPTY: readonly Stack[] = [null];

/** The input of a `Follower`: a diagram's arrows and the control flow of its fragments. */
interface Followed {
  readonly arrows: readonly Arrow[];
  readonly formOf: (fragment: number) => FragmentForm;
  /** For overtaking messages: maps an arrow to the arrows that are received between its send and the next send. */
  readonly arrivals: ReadonlyMap<number, readonly number[]>;
}

/**
 * Pairs replies with calls on each path through the diagram. An operand starts with the calls that are open at its
 * fragment, and never sees those of a sibling. Each pair of participants is tracked separately. That is exact, since a
 * reply looks only at calls in the opposite direction, and it keeps five unrelated `opt`s from becoming 32 paths.
 */
export function pairReplies(
  arrows: readonly Arrow[],
  visits: readonly Visit[],
  formOf: (fragment: number) => FragmentForm,
  arrivals: ReadonlyMap<number, readonly number[]> = new Map(),
): Pairing {
  const followed = { arrows, formOf, arrivals };
  const opens = (arrow: Arrow): boolean => arrow.line === 'solid' && !arrow.isOneWay;
  const first = new Follower(followed, opens).follow(visits);
  const answered = new Set(first.callOf.values());
  // A call without a reply arrow would stay open forever, so nesting is computed in a second walk that ignores it.
  const second = new Follower(followed, (arrow) => answered.has(arrow.index)).follow(visits);
  return { ...first, servedCallOf: second.servedCallOf };
}

interface Frame {
  readonly entry: State;
  readonly exits: State[];
  readonly form: FragmentForm;
  /** For a `critical` fragment: the state after each arrow of its body, since an option may follow any of them. */
  readonly begun: State[];
}

class Follower {
  readonly #arrows: readonly Arrow[];
  readonly #arrivals: ReadonlyMap<number, readonly number[]>;
  readonly #formOf: (fragment: number) => FragmentForm;
  readonly #opens: (arrow: Arrow) => boolean;
  readonly #callOf = new Map<number, number>();
  readonly #servedCallOf = new Map<number, number>();
  readonly #ambiguous: number[] = [];
  readonly #frames: Frame[] = [];
  readonly #repliesTo: ReadonlyMap<string, readonly number[]>;
  #isTooBranched = false;
  #state: State = new Map();
  #at = -1;

  constructor({ arrows, formOf, arrivals }: Followed, opens: (arrow: Arrow) => boolean) {
    this.#arrivals = arrivals;
    this.#arrows = arrows;
    this.#formOf = formOf;
    this.#opens = opens;
    this.#repliesTo = repliesByPair(arrows);
  }

  follow(visits: readonly Visit[]): Pairing {
    for (const visit of visits) {
      switch (visit.kind) {
        case 'arrow':
          this.#pass(visit.arrow);
          break;
        case 'open':
          this.#frames.push({ entry: this.#state, exits: [], begun: [], form: this.#formOf(visit.fragment) });
          break;
        case 'operand':
          this.#enter(visit.operand);
          break;
        case 'close':
          this.#leave();
      }
    }
    return {
      callOf: this.#callOf,
      servedCallOf: this.#servedCallOf,
      ambiguous: this.#ambiguous,
      isTooBranched: this.#isTooBranched,
    };
  }

  #pass(index: number): void {
    const arrow = this.#arrows[index];
    if (arrow === undefined) return;
    this.#at = index;
    const served = this.#served(arrow.from);
    if (served !== null) this.#servedCallOf.set(index, served);
    if (arrow.line === 'dashed') this.#answer(arrow);
    // A call is open only once it has been received.
    for (const received of this.#arrivals.get(index) ?? [index]) this.#open(received);
    for (const frame of this.#frames)
      if (frame.form.kind === 'critical' && frame.exits.length === 0 && frame.begun.length < PATHS_MAX)
        frame.begun.push(new Map(this.#state));
  }

  #open(index: number): void {
    const arrow = this.#arrows[index];
    if (arrow === undefined || arrow.line === 'dashed' || !this.#opens(arrow)) return;
    const key = pairKey(arrow.from, arrow.to);
    const stacks = this.#state.get(key) ?? EMPTY;
    if (this.#repliesLeft(key) === 0) return;
    this.#state.set(
      key,
      stacks.map((below) => ({ call: index, below })),
    );
  }

  /**
   * The latest call to this lifeline that is open on every path. Null if the paths differ: then no nesting is required.
   */
  #served(lifeline: number | null): number | null {
    if (lifeline === null) return null;
    let latest = -1;
    for (const [key, stacks] of this.#state) {
      if (!key.endsWith(`>${lifeline}`)) continue;
      const tops = new Set(stacks.map((stack) => stack?.call ?? -1));
      if (tops.size > 1) return null;
      latest = Math.max(latest, ...tops);
    }
    return latest < 0 ? null : latest;
  }

  #answer(reply: Arrow): void {
    const key = pairKey(reply.to, reply.from);
    const stacks = this.#state.get(key) ?? EMPTY;
    const calls = new Set(stacks.flatMap((stack) => (stack === null ? [] : [stack.call])));
    const [call] = calls;
    if (call === undefined) return;
    if (calls.size > 1) this.#ambiguous.push(reply.index);
    else this.#callOf.set(reply.index, call);
    this.#state.set(
      key,
      this.#distinct(
        key,
        stacks.map((stack) => stack?.below ?? null),
      ),
    );
  }

  #enter(operand: number): void {
    const frame = this.#frames.at(-1);
    if (frame === undefined || isTransparent(frame.form.kind)) return;
    if (operand > 0) frame.exits.push(this.#state);
    this.#state =
      operand > 0 && frame.form.kind === 'critical'
        ? this.#afterOne([...frame.begun, frame.entry])
        : new Map(frame.entry);
  }

  #leave(): void {
    const frame = this.#frames.pop();
    if (frame === undefined || isTransparent(frame.form.kind)) return;
    frame.exits.push(this.#state);
    const { kind, isSkippable } = frame.form;
    if (kind === 'break') {
      // The arrows below a `break` run only if it was not taken.
      this.#state = frame.entry;
      return;
    }
    this.#state =
      kind === 'par' || kind === 'par_over'
        ? this.#afterAll(frame)
        : this.#afterOne(isSkippable ? [frame.entry, ...frame.exits] : frame.exits);
  }

  #afterOne(exits: readonly State[]): State {
    const keys = new Set(exits.flatMap((exit) => [...exit.keys()]));
    const after: State = new Map();
    for (const key of keys)
      after.set(
        key,
        this.#distinct(
          key,
          exits.flatMap((exit) => exit.get(key) ?? EMPTY),
        ),
      );
    return after;
  }

  /** Merges the operands of a `par`: a call is closed if any operand replied to it, and open if any opened it. */
  #afterAll({ entry, exits }: Frame): State {
    const after: State = new Map();
    for (const key of new Set(exits.flatMap((exit) => [...exit.keys()]))) {
      const before = new Set((entry.get(key) ?? EMPTY).flatMap((stack) => callsOf(stack, Infinity)));
      let merged: readonly Stack[] | null = null;
      for (const exit of exits) {
        const stacks = exit.get(key) ?? EMPTY;
        merged =
          merged === null
            ? stacks
            : this.#distinct(
                key,
                merged.flatMap((one) => stacks.map((other) => join(one, other, before))),
              );
      }
      after.set(key, merged ?? EMPTY);
    }
    return after;
  }

  /**
   * Removes duplicate stacks. Only the calls that a later reply can reach are compared, so twenty optional calls
   * without replies do not multiply the paths.
   */
  #distinct(key: string, stacks: readonly Stack[]): readonly Stack[] {
    const depth = this.#repliesLeft(key);
    const byCalls = new Map<string, Stack>();
    for (const stack of stacks) {
      const calls = callsOf(stack, depth);
      const name = calls.join(' ');
      if (!byCalls.has(name)) byCalls.set(name, stackOf(calls));
    }
    if (byCalls.size > PATHS_MAX) this.#isTooBranched = true;
    return [...byCalls.values()].slice(0, PATHS_MAX);
  }

  /** The number of reply arrows below the current arrow that could close a call between this caller and callee. */
  #repliesLeft(key: string): number {
    return this.#repliesTo.get(key)?.filter((index) => index > this.#at).length ?? 0;
  }
}

function repliesByPair(arrows: readonly Arrow[]): ReadonlyMap<string, readonly number[]> {
  const replies = new Map<string, number[]>();
  for (const { line, from, to, index } of arrows) {
    if (line !== 'dashed') continue;
    const key = pairKey(to, from);
    const known = replies.get(key);
    if (known === undefined) replies.set(key, [index]);
    else known.push(index);
  }
  return replies;
}

const pairKey = (from: number | null, to: number | null): string => `${from ?? ''}>${to ?? ''}`;

const isTransparent = (kind: FragmentKind): boolean => kind === 'rect' || kind === 'group' || kind === 'ref';

/** At most `limit` calls of the stack, latest first. */
function callsOf(stack: Stack, limit: number): number[] {
  const calls: number[] = [];
  for (let open = stack; open !== null && calls.length < limit; open = open.below) calls.push(open.call);
  return calls;
}

const stackOf = (calls: readonly number[]): Stack => calls.reduceRight<Stack>((below, call) => ({ call, below }), null);

function join(one: Stack, other: Stack, before: ReadonlySet<number>): Stack {
  const inOne = new Set(callsOf(one, Infinity));
  const inOther = new Set(callsOf(other, Infinity));
  const open = [...inOne, ...inOther].filter((call) => !before.has(call) || (inOne.has(call) && inOther.has(call)));
  return stackOf([...new Set(open)].sort((a, b) => b - a));
}
