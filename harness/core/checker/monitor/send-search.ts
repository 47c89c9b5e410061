import { BY_RECHECK_PREFERENCE, type InstanceVerdict } from '../../verdict/index.ts';
import { sendOf } from '../algebra/occurrence.ts';
import { FAIL, LimitExceeded, type Term } from '../algebra/terms.ts';
import { withinLimits } from '../automaton/compile.ts';
import { candidatesOf, stepTerm, unique, type Letter, type Machine } from '../automaton/step.ts';
import { isReceiptOnly, mayBeSentUnobserved } from '../automaton/unobserved-sends.ts';
import type { RunContext } from './constraint-step.ts';
import type { Transition } from './recovery.ts';

interface SendSearchOptions {
  readonly machine: Machine;
  /** No more events will follow. */
  readonly complete: boolean;
  readonly check: (letters: readonly Letter[]) => readonly InstanceVerdict[];
}

/** The search is exhaustive only up to this many letters, and this many receipt-only letters. */
const LETTERS_MAX = 50;
const RECEIPT_ONLY_MAX = 6;

/** Maximum number of new derivatives for all rechecks of one instance. */
const STEPS_MAX = 200_000;

/** Maximum number of states when searching for the sends that enable one letter. */
const SEND_STATES_MAX = 200;

/**
 * A receipt-only event is first assumed to be sent as late as possible. If the instance then does not conform, this
 * tries earlier sends, including those of messages that are not in the trace yet.
 *
 * Returns the first variant of the letters with a better outcome, or else the original letters. Throws `LimitExceeded`
 * if a violation can be neither confirmed nor refuted.
 */
export function searchEarlierSends(
  letters: readonly Letter[],
  { machine, complete, check }: SendSearchOptions,
): readonly Letter[] {
  // If only the first letter is receipt-only, its send is already before everything else, so there is nothing to try.
  if (complete && letters.findLastIndex(isReceiptOnly) === 0) return letters;
  const isSmall = letters.length <= LETTERS_MAX && letters.filter(isReceiptOnly).length <= RECEIPT_ONLY_MAX;
  if (complete && !isSmall) return letters;
  const rankOf = (variant: readonly Letter[]): number =>
    Math.max(...check(variant).map(({ outcome }) => BY_RECHECK_PREFERENCE.indexOf(outcome)));
  const rank = withinLimits(() => rankOf(letters));
  if (rank instanceof LimitExceeded || rank === 0) return letters;
  const violates = BY_RECHECK_PREFERENCE[rank] === 'violates';
  const search = (recordedSends: ReadonlySet<number>): readonly Letter[] | LimitExceeded => {
    const relaxed = letters.map((letter): Letter => ({
      ...letter,
      recordedSends,
      recheckMode: isSmall ? 'all' : 'some',
    }));
    const variants = [
      relaxed,
      ...(isSmall ? runStartVariants(relaxed) : []),
      ...(isSmall && violates && !complete ? assumedSendVariants(relaxed, machine) : []),
    ];
    machine.deriver.allowSteps(STEPS_MAX);
    const found = withinLimits(() => variants.find((variant) => rankOf(variant) < rank) ?? letters);
    machine.deriver.allowSteps(Infinity);
    return found;
  };
  // Where not every send can be tried, participants are trusted to go on recording as they have so far.
  const exhaustive = isSmall ? search(new Set()) : undefined;
  const better = isFinished(exhaustive) ? exhaustive : search(recordedSendsOf(letters, machine));
  if (isFinished(better)) return better;
  if (violates) throw new LimitExceeded('too many possible send positions for receipt-only events');
  return letters;
}

const isFinished = (result: readonly Letter[] | LimitExceeded | undefined): result is readonly Letter[] =>
  Array.isArray(result);

/**
 * The messages of the participants that recorded the send of each of their events. Had such a participant written before
 * it replied, the write would be in the trace before the reply, however long the trace goes on.
 */
function recordedSendsOf(letters: readonly Letter[], { contract: { messages } }: Machine): ReadonlySet<number> {
  const sendersOf = (some: readonly Letter[]): ReadonlySet<unknown> =>
    new Set(some.flatMap(candidatesOf).map((message) => messages[message]?.from));
  const seen = sendersOf(letters);
  const unrecorded = sendersOf(letters.filter(isReceiptOnly));
  return new Set(messages.filter(({ from }) => seen.has(from) && !unrecorded.has(from)).map(({ index }) => index));
}

/**
 * An unobserved send may belong to a later run, so a new run may have to start earlier than the monitor would start it.
 * Returns two variants for each letter: in one only that letter may start a run (`mayBeginRun`), and in the other every
 * letter up to it may.
 */
function runStartVariants(letters: readonly Letter[]): readonly (readonly Letter[])[] {
  const offsets = [...letters.keys()].filter((offset) => offset > 0 && letters[offset]?.end !== 'receive');
  const markStarts = (starts: readonly number[]): readonly Letter[] =>
    letters.map((letter, offset) => (starts.includes(offset) ? { ...letter, mayBeginRun: true } : letter));
  return [...offsets.map((offset) => [offset]), ...offsets.slice(1).map((_, at) => offsets.slice(0, at + 2))].map(
    markStarts,
  );
}

/** One variant for each message that may already have been sent, with its receipt still to be recorded. */
function assumedSendVariants(letters: readonly Letter[], { contract }: Machine): readonly (readonly Letter[])[] {
  const observed = new Set(letters.flatMap(candidatesOf));
  const uncreated = (contract.lifetimes ?? []).filter(({ created }) => created !== null && !observed.has(created));
  const messages = contract.messages.filter(
    (message) => mayBeSentUnobserved(message) && !uncreated.some(({ lifeline }) => lifeline === message.from),
  );
  if (messages.length > LETTERS_MAX) return [];
  return messages
    .filter(({ index }) => letters[0]?.recordedSends?.has(index) !== true)
    .map(({ index: assumedSent }) => letters.map((letter) => ({ ...letter, assumedSent })));
}

/**
 * Adjusts the letter as if a receipt-only event of its `assumedSent` message came later in the trace. Where runs start
 * and end is still decided from the original letter.
 */
export function withAssumedSend(letter: Letter): Letter {
  const { assumedSent, unobservedSends, lastReceiptOf } = letter;
  if (assumedSent === undefined) return letter;
  return {
    ...letter,
    unobservedSends: new Map(unobservedSends).set(assumedSent, (unobservedSends?.get(assumedSent) ?? 0) + 1),
    lastReceiptOf: lastReceiptOf?.filter((message) => message !== assumedSent) ?? [],
  };
}

/**
 * Consumes a letter that waits only for unobserved sends, whose receipts may still be recorded. Applies only while
 * rechecking a partial trace that already has receipt-only events. Returns null if anything else must come first.
 */
export function stepAfterUnobservedSends(
  { machine, facts }: RunContext,
  term: Term,
  letter: Letter,
  messages = candidatesOf(letter),
): Transition | null {
  if (facts.complete || facts.hasEnded === true || letter.recheckMode === undefined) return null;
  for (const message of messages) {
    const next = stepAfterFewestSends(machine, term, message, letter);
    if (next !== FAIL) return { message, next };
  }
  return null;
}

/** Breadth-first search for the fewest sends that enable the letter. Returns FAIL if there are none within the limit. */
function stepAfterFewestSends(machine: Machine, term: Term, message: number, letter: Letter): Term {
  const { contract, deriver, terms } = machine;
  const sends = contract.messages
    .filter((other) => mayBeSentUnobserved(other) && terms.sets.has(terms.alphabet(term), sendOf(other.index)))
    .filter(({ index }) => letter.recordedSends?.has(index) !== true)
    .map(({ index }) => deriver.withUnobservedSend(index).send);
  const visited = new Set([term]);
  for (let frontier = [term]; frontier.length > 0 && visited.size <= SEND_STATES_MAX;) {
    const results = frontier.map((state) => stepTerm(machine, state, message, { ...letter, lastReceiptOf: [] }));
    if (results.some((next) => next !== FAIL)) return terms.alt(results);
    const successors = unique(frontier.flatMap((state) => sends.map((send) => deriver.after(state, send))));
    frontier = successors.filter((state) => state !== FAIL && !visited.has(state));
    for (const state of frontier) visited.add(state);
  }
  return FAIL;
}
