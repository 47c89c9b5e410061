import type { InstanceVerdict, Outcome } from '../../verdict/index.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { withinBounds } from '../automaton/compile.ts';
import { candidatesOf, type Letter, type Machine } from '../automaton/step.ts';
import { isUnsent, mayBeSentUnseen } from '../automaton/unobserved-sends.ts';

export interface Looking {
  readonly machine: Machine;
  /** Nothing more will come. */
  readonly complete: boolean;
  readonly judge: (letters: readonly Letter[]) => readonly InstanceVerdict[];
}

/** Of an instance with more letters, or more of them that show a receipt alone, not all ways are tried. */
const LETTERS_MAX = 50;
const UNSENT_MAX = 6;

/** New derivatives that all further looks at one instance may take. */
const STEPS_MAX = 200_000;

const FROM_BEST: readonly Outcome[] = ['conforms', 'incomplete', 'violates', 'inconclusive'];

/**
 * What is seen at its receipt alone is first taken to be sent as late as it can be. If something is wrong then, it may have been sent earlier,
 * and so may what is still to come. Returns the letters that say which. Throws `BoundMet` where a violation is neither proven nor refuted.
 */
export function afterSecondLook(letters: readonly Letter[], { machine, complete, judge }: Looking): readonly Letter[] {
  const isSmall = letters.length <= LETTERS_MAX && letters.filter(isUnsent).length <= UNSENT_MAX;
  if (complete && !isSmall) return letters;
  const rankOf = (some: readonly Letter[]): number =>
    Math.max(...judge(some).map(({ outcome }) => FROM_BEST.indexOf(outcome)));
  const rank = withinBounds(() => rankOf(letters));
  if (typeof rank === 'string' || rank === 0) return letters;
  const again = letters.map((letter): Letter => ({ ...letter, secondLook: isSmall ? 'all' : 'some' }));
  const isWrong = FROM_BEST[rank] === 'violates';
  const looks = [
    again,
    ...(isSmall ? withBeginnings(again) : []),
    ...(isSmall && isWrong && !complete ? withOneForeseen(again, machine) : []),
  ];
  machine.deriver.allowSteps(STEPS_MAX);
  const better = withinBounds(() => looks.find((some) => rankOf(some) < rank) ?? letters);
  machine.deriver.allowSteps(Infinity);
  if (typeof better !== 'string') return better;
  if (isWrong) throw new LimitExceeded('too many possible send positions for receipt-only events');
  return letters;
}

/**
 * What was sent unseen may be of a later run. The letters, for each of them: once so that it may begin a run, once so that all up to it may.
 */
function withBeginnings(letters: readonly Letter[]): readonly (readonly Letter[])[] {
  const places = [...letters.keys()].filter((place) => place > 0 && letters[place]?.end !== 'receive');
  const marked = (some: readonly number[]): readonly Letter[] =>
    letters.map((letter, place) => (some.includes(place) ? { ...letter, mayBeginRun: true } : letter));
  return [...places.map((place) => [place]), ...places.slice(1).map((_, at) => places.slice(0, at + 2))].map(marked);
}

/** The letters, once for each message that may have been sent before any of them, and be shown when the trace goes on. */
function withOneForeseen(letters: readonly Letter[], { contract }: Machine): readonly (readonly Letter[])[] {
  const shown = new Set(letters.flatMap(candidatesOf));
  const unborn = (contract.lifetimes ?? []).filter(({ created }) => created !== null && !shown.has(created));
  const messages = contract.messages.filter(
    (message) => mayBeSentUnseen(message) && !unborn.some(({ lifeline }) => lifeline === message.from),
  );
  if (messages.length > LETTERS_MAX) return [];
  return messages.map(({ index: foreseen }) => letters.map((letter) => ({ ...letter, foreseen })));
}

/** The letter as it would be, had the trace shown already what is foreseen. Where a run begins is decided without that. */
export function knowingForeseen(letter: Letter): Letter {
  const { foreseen, unsent, lastOf } = letter;
  if (foreseen === undefined) return letter;
  return {
    ...letter,
    unsent: new Map(unsent).set(foreseen, (unsent?.get(foreseen) ?? 0) + 1),
    lastOf: lastOf?.filter((message) => message !== foreseen) ?? [],
  };
}
