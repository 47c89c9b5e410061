import { candidatesOf, type Letter } from '../automaton/step.ts';
import type { SharedEvents } from './ranking.ts';

/** An event that several instances may have, with those that name it as their call: one instance has them all. */
export interface Bundle {
  /** In their order. */
  readonly letters: readonly Letter[];
  /** What the first event can be. */
  readonly look: string;
  /** Of those with this look, the how manieth it is; from 0. */
  readonly number: number;
  /** Places of the instances that may have it; null: any. */
  readonly places: readonly number[] | null;
}

/** `letters`: of the shared events, in their order. */
export function bundlesOf(letters: readonly Letter[], shared: SharedEvents): readonly Bundle[] {
  /** By index of an event: the first one of its bundle. */
  const firsts = new Map<number, number>();
  const bundles = new Map<number, Letter[]>();
  for (const letter of letters) {
    const { index, call = index } = letter.labelled;
    const first = firsts.get(index) ?? firsts.get(call) ?? index;
    firsts.set(index, first);
    const known = bundles.get(first);
    if (known === undefined) bundles.set(first, [letter]);
    else known.push(letter);
  }
  const numbers = new Map<string, number>();
  return [...bundles].map(([first, all]) => {
    const look = all.slice(0, 1).flatMap(candidatesOf).join();
    const number = numbers.get(look) ?? 0;
    numbers.set(look, number + 1);
    return { letters: all, look, number, places: shared.get(first)?.places ?? null };
  });
}

export const firstOf = ({ letters }: Bundle): number => letters[0]?.labelled.index ?? -1;
