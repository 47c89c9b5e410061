import { candidatesOf, type Letter } from '../automaton/step.ts';
import { countWhile } from '../../base/collections/index.ts';

/** The number of later events that `laterCallsEndSooner` examines. */
const LOOKAHEAD_MAX = 16;

interface Interval {
  readonly letter: Letter;
  readonly end: number;
}

/** Precomputes the interval of each shared event: from the event to its last reply or nested event. */
export class CallIntervals {
  readonly #ends: ReadonlyMap<number, number>;
  /** By event index: the replies and nested events linked to it, or else its first possible reply. */
  readonly #followers: ReadonlyMap<number, readonly Letter[]>;
  /** Intervals grouped by the messages that they match, in trace order. */
  readonly #bySignature: ReadonlyMap<string, readonly Interval[]>;

  /** The letters must be sorted by position. */
  constructor(letters: readonly Letter[]) {
    this.#ends = endsOf(letters);
    this.#followers = indexFollowers(letters);
    const intervals = letters.map((letter) => ({ letter, end: this.endOf(letter) }));
    this.#bySignature = Map.groupBy(intervals, ({ letter }) => signatureOf(letter));
  }

  /** The end of the event's interval. This is its own position if it has no known followers. */
  endOf({ matchedEvent, position }: Letter): number {
    return this.#ends.get(matchedEvent.index) ?? position;
  }

  followersOf({ matchedEvent }: Letter): readonly Letter[] {
    return this.#followers.get(matchedEvent.index) ?? [];
  }

  /** The replies and nested events that certainly belong to this call. */
  linkedTo(letter: Letter): readonly Letter[] {
    return this.followersOf(letter).filter(({ matchedEvent }) => matchedEvent.call === letter.matchedEvent.index);
  }

  /** For each of the next events that match the same messages: whether its interval ends before this one's. */
  laterCallsEndSooner(letter: Letter): readonly boolean[] {
    const ownEnd = this.endOf(letter);
    if (ownEnd === letter.position) return [];
    const similar = this.#bySignature.get(signatureOf(letter)) ?? [];
    const from = countWhile(similar, (other) => other.letter.position <= letter.position);
    return similar
      .slice(from, from + LOOKAHEAD_MAX)
      .map(({ letter: { position }, end }) => end < ownEnd && end > position);
  }
}

const signatureOf = (letter: Letter): string => candidatesOf(letter).join();

/**
 * By event index: the position by which its reply and nested events have certainly happened. If replies have no
 * `replyTo`, any of their candidate calls may be the one that gets the last reply.
 */
function endsOf(letters: readonly Letter[]): ReadonlyMap<number, number> {
  const ends = new Map<number, number>();
  // When too many calls are open to track, a reply lists no candidates and may belong to any earlier call.
  let untrackedUntil = 0;
  const extend = (index: number, end: number): void => {
    ends.set(index, Math.max(ends.get(index) ?? 0, end));
  };
  for (const { matchedEvent, position } of letters.toReversed()) {
    const { index, call, answers = [], sourced } = matchedEvent;
    const end = Math.max(ends.get(index) ?? untrackedUntil, position);
    extend(index, end);
    if (call !== undefined) extend(call, end);
    else if (sourced.event.kind === 'reply' && answers.length === 0) untrackedUntil = Math.max(untrackedUntil, end);
    else for (const candidate of answers) extend(candidate, Math.max(end, untrackedUntil));
  }
  return ends;
}

function indexFollowers(letters: readonly Letter[]): ReadonlyMap<number, readonly Letter[]> {
  const followers = new Map<number, Letter[]>();
  for (const letter of letters) {
    const { call, answers = [] } = letter.matchedEvent;
    if (call !== undefined) followers.set(call, [...(followers.get(call) ?? []), letter]);
    else for (const candidate of answers) if (!followers.has(candidate)) followers.set(candidate, [letter]);
  }
  return followers;
}
