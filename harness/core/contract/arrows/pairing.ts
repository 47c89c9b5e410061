import { arrivals, type Diagram, type FragmentKind } from '../../diagram/index.ts';
import type { Findings } from '../findings.ts';
import { loopsOverOneGroup } from '../replicas/fan-outs.ts';
import { pairKey, type Arrow, type Drawing, type Visit } from './drawing.ts';

/** The call of each reply, and the call that each arrow is nested in. Keys and values are arrow indexes. */
export interface Pairing {
  /** Maps a reply to its call, or to each call that it may answer. A dashed arrow without an entry is an ordinary message. */
  readonly callsOf: ReadonlyMap<number, readonly number[]>;
  /** The calls that have a reply of their own. */
  readonly answered: ReadonlySet<number>;
  /**
   * Maps an arrow to the call that its sender is handling. No entry if there is none, or if it differs between paths.
   */
  readonly servedCallOf: ReadonlyMap<number, number>;
  /** Replies with several possible calls, and with none on some path. They are missing from `callsOf`, and are not checked. */
  readonly ambiguous: readonly number[];
  /** Some pair of participants had more than `PATHS_MAX` different stacks of open calls. */
  readonly isTooBranched: boolean;
}

/** The open calls between two participants on one path, latest first. */
type Stack = readonly number[];
/** For each caller and callee, the distinct stacks of all paths that lead to this point. */
type State = Map<string, readonly Stack[]>;

const PATHS_MAX = 64;
const EMPTY: readonly Stack[] = [[]];

/** The input of a `Follower`: a diagram's arrows and the control flow of its fragments. */
interface Followed {
  readonly arrows: readonly Arrow[];
  readonly fragments: Diagram['fragments'];
  /** The fragments of which every operand may be skipped. */
  readonly skippable: ReadonlySet<number>;
  /** For overtaking messages: maps an arrow to the arrows that are received between its send and the next send. */
  readonly arrivals: ReadonlyMap<number, readonly number[]>;
}

/**
 * Pairs replies with calls on each path through the diagram. An operand starts with the calls that are open at its
 * fragment, and never sees those of a sibling. Each pair of participants is tracked separately. That is exact, since a
 * reply looks only at calls in the opposite direction, and it keeps five unrelated `opt`s from becoming 32 paths.
 */
export function pairReplies(
  diagram: Diagram,
  { arrows, visits, lifelines }: Drawing,
  optional: ReadonlySet<number>,
  findings: Findings,
): Pairing {
  // Each member takes every fan-out, so a call in one may be answered in the next.
  const certain = loopsOverOneGroup(diagram, lifelines);
  const skippable = new Set(
    diagram.fragments.flatMap(({ kind, operands }, index) => {
      if (kind === 'alt') return operands.length < 2 || optional.has(index) ? index : [];
      return ['opt', 'loop', 'break'].includes(kind) && !certain.has(index) ? index : [];
    }),
  );
  const followed = { arrows, fragments: diagram.fragments, skippable, arrivals: arrivals(diagram) };
  const opens = (arrow: Arrow): boolean => arrow.line === 'solid' && !arrow.isOneWay;
  const first = new Follower(followed, opens).follow(visits);
  for (const reply of first.ambiguous)
    findings.inDrawing(arrows[reply]?.at, {
      code: 'CON105',
      severity: 'warning',
      message: 'this reply belongs to different calls on different paths, so it is not checked',
      hint: 'to check it, draw the reply in each branch, after its call',
    });
  if (first.isTooBranched)
    findings.inDrawing(diagram.fragments[0]?.at, {
      code: 'CON104',
      message: 'too many paths have open calls, so replies cannot be paired with their calls',
      hint: 'draw each reply in the branch of its call',
    });
  // A call without a reply arrow would stay open forever, so nesting is computed in a second walk that ignores it.
  const second = new Follower(followed, (arrow) => first.answered.has(arrow.index)).follow(visits);
  return { ...first, servedCallOf: second.servedCallOf };
}

interface Frame {
  readonly entry: State;
  readonly exits: State[];
  readonly kind: FragmentKind;
  /** All its operands may be skipped. */
  readonly isSkippable: boolean;
  /** For a `critical` fragment: the state after each arrow of its body, since an option may follow any of them. */
  readonly begun: State[];
}

class Follower {
  readonly #followed: Followed;
  readonly #opens: (arrow: Arrow) => boolean;
  readonly #callsOf = new Map<number, readonly number[]>();
  /** By reply: its calls, if one path has several of them. It answers one, so none of them needs a reply of its own. */
  readonly #shared = new Map<number, readonly number[]>();
  /** By call: the calls that are open when it is made, on some path. */
  readonly #openAt = new Map<number, readonly number[]>();
  readonly #servedCallOf = new Map<number, number>();
  readonly #ambiguous: number[] = [];
  readonly #frames: Frame[] = [];
  readonly #repliesTo: ReadonlyMap<string, readonly Arrow[]>;
  #isTooBranched = false;
  #state: State = new Map();
  #at = -1;

  constructor(followed: Followed, opens: (arrow: Arrow) => boolean) {
    this.#followed = followed;
    this.#opens = opens;
    const replies = followed.arrows.filter(({ line }) => line === 'dashed');
    this.#repliesTo = Map.groupBy(replies, ({ from, to }) => pairKey(to, from));
  }

  follow(visits: readonly Visit[]): Pairing {
    for (const { kind, index } of visits) {
      if (kind === 'message') this.#pass(index);
      else if (kind === 'enter') this.#begin(index);
      else if (kind === 'operand') this.#enter(index);
      else this.#leave();
    }
    return {
      callsOf: new Map([...this.#callsOf, ...this.#shared]),
      answered: new Set([...this.#callsOf.values()].flat()),
      servedCallOf: this.#servedCallOf,
      ambiguous: this.#ambiguous,
      isTooBranched: this.#isTooBranched,
    };
  }

  #pass(index: number): void {
    const arrow = this.#followed.arrows[index];
    if (arrow === undefined) return;
    this.#at = index;
    const served = this.#served(arrow.from);
    if (served !== null) this.#servedCallOf.set(index, served);
    if (arrow.line === 'dashed') this.#answer(arrow);
    // A call is open only once it has been received.
    for (const received of this.#followed.arrivals.get(index) ?? [index]) this.#open(received);
    for (const frame of this.#frames)
      if (frame.kind === 'critical' && frame.exits.length === 0 && frame.begun.length < PATHS_MAX)
        frame.begun.push(new Map(this.#state));
  }

  #open(index: number): void {
    const arrow = this.#followed.arrows[index];
    if (arrow === undefined || arrow.line === 'dashed' || !this.#opens(arrow)) return;
    const key = pairKey(arrow.from, arrow.to);
    const stacks = (this.#state.get(key) ?? EMPTY).map((below) => [index, ...below]);
    this.#openAt.set(
      index,
      stacks.flatMap((stack) => stack.slice(1)),
    );
    if (this.#repliesLeft(key) > 0) this.#state.set(key, stacks);
  }

  /**
   * The latest call to this lifeline that is open on every path. Null if the paths differ: then no nesting is required.
   */
  #served(lifeline: number | null): number | null {
    if (lifeline === null) return null;
    let latest = -1;
    for (const [key, stacks] of this.#state) {
      if (!key.endsWith(`>${lifeline}`)) continue;
      const tops = new Set(stacks.map((stack) => stack[0] ?? -1));
      if (tops.size > 1) return null;
      latest = Math.max(latest, ...tops);
    }
    return latest < 0 ? null : latest;
  }

  #answer(reply: Arrow): void {
    const key = pairKey(reply.to, reply.from);
    const stacks = this.#state.get(key) ?? EMPTY;
    const calls = [...new Set(stacks.flatMap((stack) => stack.slice(0, 1)))].sort((a, b) => a - b);
    if (calls.length === 0) return;
    if (calls.length === 1 || this.#areAlternatives(calls, stacks)) this.#callsOf.set(reply.index, calls);
    else if (stacks.every(({ length }) => length > 0)) this.#shared.set(reply.index, calls);
    else this.#ambiguous.push(reply.index);
    const closed = stacks.map((stack) => stack.slice(1));
    this.#state.set(key, this.#distinct(key, closed));
  }

  /** Whether each path has exactly one of the calls. After `load` and an optional `log`, a reply may be meant for either. */
  #areAlternatives(calls: readonly number[], stacks: readonly Stack[]): boolean {
    const followsAnother = (call: number): boolean => calls.some((other) => this.#openAt.get(call)?.includes(other));
    return stacks.every(({ length }) => length > 0) && !calls.some(followsAnother);
  }

  #begin(fragment: number): void {
    const { fragments, skippable } = this.#followed;
    const kind = fragments[fragment]?.kind ?? 'group';
    this.#frames.push({ entry: this.#state, exits: [], begun: [], kind, isSkippable: skippable.has(fragment) });
  }

  #enter(operand: number): void {
    const frame = this.#frames.at(-1);
    if (frame === undefined || isTransparent(frame.kind)) return;
    if (operand > 0) frame.exits.push(this.#state);
    this.#state =
      operand > 0 && frame.kind === 'critical' ? this.#afterOne([...frame.begun, frame.entry]) : new Map(frame.entry);
  }

  #leave(): void {
    const frame = this.#frames.pop();
    if (frame === undefined || isTransparent(frame.kind)) return;
    frame.exits.push(this.#state);
    const { kind, isSkippable } = frame;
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
    const stacksOf = (key: string): Stack[] => exits.flatMap((exit) => exit.get(key) ?? EMPTY);
    return new Map(keysOf(exits).map((key) => [key, this.#distinct(key, stacksOf(key))]));
  }

  /** Merges the operands of a `par`: a call is closed if any operand replied to it, and open if any opened it. */
  #afterAll({ entry, exits }: Frame): State {
    const after: State = new Map();
    for (const key of keysOf(exits)) {
      const before = new Set((entry.get(key) ?? EMPTY).flat());
      const merge = (ones: readonly Stack[], others: readonly Stack[]): readonly Stack[] => {
        const joined = ones.flatMap((one) => others.map((other) => join(one, other, before)));
        return this.#distinct(key, joined);
      };
      after.set(key, exits.map((exit) => exit.get(key) ?? EMPTY).reduce(merge));
    }
    return after;
  }

  /**
   * Removes duplicate stacks. Only the calls that a later reply can reach are compared, so twenty optional calls
   * without replies do not multiply the paths.
   */
  #distinct(key: string, stacks: readonly Stack[]): readonly Stack[] {
    const depth = this.#repliesLeft(key);
    const byCalls = new Map(stacks.map((stack) => stack.slice(0, depth)).map((calls) => [calls.join(' '), calls]));
    if (byCalls.size > PATHS_MAX) this.#isTooBranched = true;
    return [...byCalls.values()].slice(0, PATHS_MAX);
  }

  /** The number of reply arrows below the current arrow that could close a call between this caller and callee. */
  #repliesLeft(key: string): number {
    return this.#repliesTo.get(key)?.filter(({ index }) => index > this.#at).length ?? 0;
  }
}

const keysOf = (states: readonly State[]): string[] => [...new Set(states.flatMap((state) => [...state.keys()]))];

const isTransparent = (kind: FragmentKind): boolean => kind === 'rect' || kind === 'group' || kind === 'ref';

function join(one: Stack, other: Stack, before: ReadonlySet<number>): Stack {
  const inOne = new Set(one);
  const inOther = new Set(other);
  const open = [...inOne, ...inOther].filter((call) => !before.has(call) || (inOne.has(call) && inOther.has(call)));
  return [...new Set(open)].sort((a, b) => b - a);
}
