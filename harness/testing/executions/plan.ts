/** What fast-check generates: plans, which become steps once they know their sender and their texts. */
import * as fc from 'fast-check';
import type { Arrow, Item, Members } from './diagram.ts';
import type { Step } from './thread.ts';

/** The arrows of a call and of its two possible replies. */
export interface Exchange {
  readonly request: Arrow;
  readonly reply: Arrow;
  readonly refusal: Arrow;
}

/** Where in a program a step stands. */
export interface Scope {
  /** The participant that performs the step. */
  readonly from: string;
  readonly members: Members;
  readonly texts: Texts;
}

export type Plan = (scope: Scope) => Step;
export type Plans = fc.Arbitrary<Plan>;
export type Bodies = fc.Arbitrary<readonly Plan[]>;

/** Seeds do not shrink, because a smaller seed is no simpler. */
export const seeds: fc.Arbitrary<number> = fc.noBias(fc.noShrink(fc.nat()));

/** The names of all constructs that have been defined. The test requires each to be executed. */
export const constructNames = new Set<string>();

/** Defines a construct from its random choices. Its steps may be dropped or doubled as a bug. */
export function construct<Choices>(
  name: string,
  choices: fc.Arbitrary<Choices>,
  create: (scope: Scope, chosen: Choices) => Step,
): Plans {
  constructNames.add(name);
  return fc.tuple(choices, seeds).map(([chosen, seed]): Plan => (scope) => {
    const step = create(scope, chosen);
    return {
      items: step.items,
      run(thread) {
        thread.note(name);
        thread.runSeeded(step, seed);
      },
    };
  });
}

/** Joins plans into one step that runs them in order. */
export function sequence(scope: Scope, plans: readonly Plan[]): Step {
  const steps = plans.map((plan) => plan(scope));
  return { items: steps.flatMap(({ items }): readonly Item[] => items), run: (thread) => void thread.run(steps) };
}

/** Chooses by weight, and shrinks towards the first choice. */
export const weighted = <Value>(...choices: (readonly [number, fc.Arbitrary<Value>])[]): fc.Arbitrary<Value> =>
  fc.oneof({ withCrossShrink: true }, ...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })));

/** The item at an index that wraps around. */
export function cyclic<Value>(values: readonly Value[] | undefined, index: number): Value {
  const value = values?.[index % values.length];
  if (value === undefined) throw new Error('A generator has nothing to choose from.');
  return value;
}

// The lengths are coprime, so that 143 consecutive pairs differ.
const VERBS = 'load check lock sign print pack book count mark post sort'.split(' ');
const NOUNS = 'cart stock price coupon address invoice parcel seat profile ticket basket label voucher'.split(' ');

/** Hands out the arrows of one diagram, each with a new text. */
export class Texts {
  /** The plain calls so far, which a later step may repeat. */
  readonly calls: Exchange[] = [];
  readonly #saysOk: boolean;
  #used = 0;

  /** With `saysOk`, all good replies have the text `OK`. */
  constructor({ saysOk }: { readonly saysOk: boolean }) {
    this.#saysOk = saysOk;
  }

  arrow(from: string, line: Arrow['line'], to: string): Arrow {
    return { ...this.exchange(from, to).request, line };
  }

  exchange(from: string, to: string): Exchange {
    const verb = cyclic(VERBS, this.#used);
    const noun = cyclic(NOUNS, this.#used);
    this.#used++;
    const back = { kind: 'arrow', line: '-->>', from: to, to: from } as const;
    return {
      request: { kind: 'arrow', line: '->>', from, to, text: `${verb} ${noun}` },
      reply: { ...back, text: this.#saysOk ? 'OK' : `${noun} ${verb}ed` },
      refusal: { ...back, text: `${noun} busy` },
    };
  }
}
