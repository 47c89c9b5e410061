import type { Contract } from '../../contract/index.ts';
import type { Deriver } from '../algebra/derivative.ts';
import { NONE } from '../algebra/occurrence-sets.ts';
import { receiptOf, sendOf, type Occurrence } from '../algebra/occurrence.ts';
import type { Relations } from '../algebra/ordering.ts';
import { LimitExceeded, FAIL, type Term, type TermTable } from '../algebra/terms.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import type { NestedCalls } from '../matching/nested-calls.ts';
import type { LookAlikes } from './ambiguity.ts';
import type { WatchPlan } from './constraint-plan.ts';

/** Which end of an event a letter shows; `only-…`: the other end is shown by nothing. */
export type End = 'both' | 'send' | 'receive' | 'only-send' | 'only-receive';

/** One step of an instance: an event, or one end of it, at a position of the trace. */
export interface Letter {
  readonly labelled: MatchedEvent;
  readonly end: End;
  readonly position: number;
  /** 1 or more: the event looks like another one that is on its way (`Deriver.tagged`). */
  readonly tag: number;
  /** How many of this letter and the later ones show the receipt alone, by what they can be; missing: none does. */
  readonly unsent?: ReadonlyMap<number, number>;
  /** Of a send, how many of those are shown before its own receipt, and look like it; missing: none. */
  readonly overtaking?: ReadonlyMap<number, number>;
  /** Of a letter that shows a receipt alone, what no later one shows so; missing: nobody knows. */
  readonly lastOf?: readonly number[];
  /**
   * Something is wrong otherwise. `all`: all ways are tried to send before it what later letters show at the receipt alone, not only
   * those that it needs. While the trace goes on, what is still to come may be shown so too.
   */
  readonly secondLook?: 'some' | 'all';
  /** A message that an event still to come may show at its receipt alone: it may have been sent before this letter. */
  readonly foreseen?: number;
  /** A further run begins with it, if the present one is whole and could take it only behind something that was sent unseen. */
  readonly mayBeginRun?: true;
}

/** Ways to send before a letter what is seen at its receipt alone. */
const UNSENT_WAYS_MAX = 1_000;

/** What one contract needs for all its instances. */
export interface Machine {
  readonly contract: Contract;
  readonly terms: TermTable;
  readonly deriver: Deriver;
  readonly relations: Relations;
  readonly initial: Term;
  /** Messages inside a loop: they may come again. */
  readonly recurring: ReadonlySet<number>;
  /** Messages inside a concurrent loop, which goes round for ever: none of them shows that a run is over. */
  readonly endless: ReadonlySet<number>;
  /** Of a copy of a message that enters something, the message itself; of any other, its own number. */
  readonly bases: readonly number[];
  readonly watch: WatchPlan | null;
  readonly lookAlikes: LookAlikes;
  readonly services: NestedCalls;
  /** Of a copy that was made for one value of an `each` loop, the message itself. */
  readonly originals?: ReadonlyMap<number, number>;
}

type Step = Pick<Letter, 'end' | 'tag' | 'unsent' | 'overtaking' | 'lastOf' | 'secondLook'>;

/**
 * What remains of a term after one letter is taken for a message; FAIL if that is not possible. Of what is seen at its
 * receipt alone as much was sent before as it takes; and as much as may be, of what looks like the letter and is received
 * before it, and of what could not be sent any more.
 */
export function stepTerm(machine: Machine, term: Term, message: number, letter: Step): Term {
  const { terms } = machine;
  const { unsent, overtaking } = letter;
  const now = stepNow(machine, term, message, letter);
  if (unsent === undefined) return now;
  if (now === FAIL && !mayEverBeSent(machine, term, message, letter)) return FAIL;
  if (now === FAIL && overtaking === undefined) {
    const [fewest = []] = sendingBefore(machine, term, message, letter, unsent);
    return terms.alt(fewest.map((way) => stepTerm(machine, way, message, letter)));
  }
  const sought =
    letter.secondLook === 'all'
      ? unsent
      : new Map([...(overtaking ?? []), ...shutBy(machine, term, { message, next: now }, unsent)]);
  if (sought.size === 0) return now;
  const ways = [...sendingBefore(machine, term, message, letter, now === FAIL ? unsent : sought)].flat();
  return terms.alt([now, ...ways.map((way) => stepNow(machine, way, message, letter))]);
}

/** Is the send that the letter shows part of what remains at all? */
function mayEverBeSent({ terms }: Machine, term: Term, message: number, { end }: Step): boolean {
  const isShown = end === 'both' || end === 'send' || end === 'only-send';
  return !isShown || terms.sets.has(terms.alphabet(term), sendOf(message));
}

/**
 * Of what is seen at its receipt alone later, what may be sent in a term and no more in what remains of it; and where a critical
 * fragment is entered, what comes before something else: if that stands in the fragment, it can happen only if this was sent.
 */
function shutBy(
  { contract, terms, deriver }: Machine,
  term: Term,
  { message: taken, next }: { readonly message: number; readonly next: Term },
  unsent: ReadonlyMap<number, number>,
): ReadonlyMap<number, number> {
  if (next === FAIL) return new Map();
  const [before, after] = [terms.alphabet(term), terms.alphabet(next)];
  const isEntered =
    (contract.messages[taken]?.entry?.criticals.length ?? 0) > 0 && terms.relations.includes('pairwise');
  const promised = isEntered ? deriver.beforeAny('pairwise', before) : NONE;
  return new Map(
    [...unsent].filter(([message]) => {
      const send = sendOf(message);
      return terms.sets.has(before, send) && (!terms.sets.has(after, send) || terms.sets.has(promised, send));
    }),
  );
}

/**
 * What remains where some of `unsent` were sent, and the letter is possible: one of them, then two, and so on. Throws `BoundMet`:
 * with more of them sent, what is not possible here may be.
 */
function* sendingBefore(
  machine: Machine,
  term: Term,
  message: number,
  letter: Step,
  unsent: ReadonlyMap<number, number>,
): Generator<readonly Term[]> {
  const known = new Set([term]);
  for (let ways = [term]; ways.length > 0;) {
    if (known.size > UNSENT_WAYS_MAX)
      throw new LimitExceeded(`${UNSENT_WAYS_MAX} possible send positions for receipt-only events`);
    const more = ways.flatMap((way) => [...unsent].map(([other, count]) => sentBefore(machine, way, other, count)));
    ways = [...new Set(more)].filter((way) => way !== FAIL && !known.has(way));
    for (const way of ways) known.add(way);
    const possible = ways.filter((way) => stepNow(machine, way, message, letter) !== FAIL);
    if (possible.length > 0) yield possible;
  }
}

function sentBefore({ deriver }: Machine, way: Term, message: number, count: number): Term {
  const { send, receipt } = deriver.unsent(message);
  const sent = deriver.after(way, send);
  return deriver.timesOwed(sent, receipt) > count ? FAIL : sent;
}

function stepNow(machine: Machine, term: Term, message: number, { end, tag, unsent, lastOf = [] }: Step): Term {
  const { deriver, terms, bases } = machine;
  // A copy of a message differs from it only in its send: that is what enters.
  const own = receiptOf(bases[message] ?? message);
  const send = deriver.tagged(sendOf(message), tag);
  const receipt = deriver.tagged(own, tag);
  switch (end) {
    case 'both':
      return deriver.afterBoth(term, send, receipt);
    case 'send':
      return deriver.after(term, send);
    case 'receive':
      return deriver.after(term, receipt);
    case 'only-send':
      return deriver.after(term, deriver.unreceived(sendOf(message)));
    case 'only-receive': {
      // Who does not know what follows does not know either what was sent before.
      if (unsent === undefined) return deriver.after(deriver.anywhere(term, send), receipt);
      const { send: before, receipt: now } = deriver.unsent(message);
      const received = terms.alt([term, deriver.after(term, before)].map((sent) => deriver.after(sent, now)));
      // What was sent unseen and is received by no later letter was not sent.
      return deriver.avoid(received, terms.sets.of(lastOf.map((other) => deriver.unsent(other).receipt)));
    }
  }
}

/** A reply with a status that is not drawn is taken for the reply it would be, and told as a wrong status. */
export const candidatesOf = (letter: Letter): readonly number[] => candidatesOfEvent(letter.labelled);

export const unique = <T>(values: readonly T[]): T[] => [...new Set(values)];

/** The occurrences that one letter stands for; the end that nothing shows goes with the other. */
export function occurrencesOf(message: number, end: End): readonly Occurrence[] {
  if (end === 'send') return [sendOf(message)];
  return end === 'receive' ? [receiptOf(message)] : [sendOf(message), receiptOf(message)];
}
