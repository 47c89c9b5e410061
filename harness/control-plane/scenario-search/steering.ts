/**
 * What the runs reached is taken into account once per this many runs, after all earlier runs have ended. That keeps the
 * search the same for any number of jobs.
 */
export const STEERING_PERIOD = 16;

/** The most generations of variations. Each one adds to the cost of generating a scenario. */
const ANCESTORS_MAX = 8;
/** The most recent scenarios that are kept for each goal. */
const EXAMPLES_MAX = 4;

/** How to generate a scenario: from its theme alone, or as a variation of the scenario that `ancestors` gave. */
export interface Recipe {
  readonly theme?: string | undefined;
  /** The seed of the first scenario, and of each variation since. */
  readonly ancestors?: readonly number[] | undefined;
}

/** What a run has reached. */
export interface Reached {
  readonly goals: readonly string[];
  /** See `eventPairs`. */
  readonly pairs?: readonly string[] | undefined;
}

/** A scenario that showed pairs of events which no earlier one had. */
interface Discovery {
  readonly recipe: Recipe;
  /** The number of its new pairs. It halves with each variation, so that one scenario cannot take all the runs. */
  promise: number;
}

/** One in this many runs varies a discovery. */
const DISCOVERY_PERIOD = 4;
/** Without a limit, the first runs would lead, only because every pair is new to them. */
const PROMISE_MAX = 8;

interface Goal {
  /** The runs that reached it, and the variations that were made for it. */
  readonly runs: number;
  tries: number;
  readonly examples: readonly Recipe[];
}

/**
 * Steers a search toward the goals that few runs have reached: conditions of interest, branches and exceptions. Every
 * second run varies a scenario that reached a rare goal, since its neighbors reach that goal in other ways, and related
 * goals too. Every fourth varies one that showed new pairs of events. The other runs take the themes in turn.
 */
export class Steering {
  readonly #themes: readonly string[];
  readonly #goals: Map<string, Goal>;
  #pending: (readonly [examples: readonly Recipe[], reached: Reached])[] = [];
  readonly #pairs = new Set<string>();
  readonly #discoveries: Discovery[] = [];
  #turn = 0;

  /** A goal that no run has reached is looked for near the one before it in `goals`. */
  constructor(themes: readonly string[], goals: readonly string[] = []) {
    this.#themes = themes;
    this.#goals = new Map(goals.map((goal) => [goal, { runs: 0, tries: 0, examples: [] }]));
  }

  /** `draw` is uniform in [0, 1). */
  pick(index: number, draw: number): Recipe {
    const example = index % 2 === 1 ? this.#nearRareGoal(draw) : this.#discoveryAt(index);
    return example ?? { theme: this.#themes[this.#turn++ % this.#themes.length] };
  }

  #discoveryAt(index: number): Recipe | undefined {
    const [best] = this.#discoveries.sort((a, b) => b.promise - a.promise);
    if (index % DISCOVERY_PERIOD !== 0 || best === undefined || best.promise < 1) return undefined;
    best.promise /= 2;
    return best.recipe;
  }

  #nearRareGoal(draw: number): Recipe | undefined {
    // Only a fixed theme has reached a goal that has runs and no examples.
    const goals = [...this.#goals.values()].filter(({ runs, examples }) => runs === 0 || examples.length > 0);
    // A goal that its variations keep missing must not take all the runs.
    const effort = ({ runs, tries }: Goal): number => (runs + 1) * (tries + 1);
    const [rarest] = goals.toSorted((a, b) => effort(a) - effort(b));
    const nearest = rarest && goals.slice(0, goals.indexOf(rarest) + 1).findLast(({ runs }) => runs > 0);
    if (rarest !== undefined) rarest.tries++;
    return nearest?.examples[Math.floor(draw * nearest.examples.length)];
  }

  /** Records what the run with this recipe and seed reached. */
  add({ theme, ancestors = [] }: Recipe, seed: number, reached: Reached): void {
    const isVariable = this.#themes.includes(theme ?? '') && ancestors.length < ANCESTORS_MAX;
    this.#pending.push([isVariable ? [{ theme, ancestors: [...ancestors, seed] }] : [], reached]);
  }

  /** Lets the recorded runs affect the next picks. */
  update(): void {
    for (const [added, { goals, pairs = [] }] of this.#pending) {
      this.#addPairs(added, pairs);
      for (const goal of goals) {
        const { runs = 0, tries = 0, examples = [] } = this.#goals.get(goal) ?? {};
        this.#goals.set(goal, { runs: runs + 1, tries, examples: [...examples, ...added].slice(-EXAMPLES_MAX) });
      }
    }
    this.#pending = [];
  }

  #addPairs(recipes: readonly Recipe[], pairs: readonly string[]): void {
    const fresh = pairs.filter((pair) => !this.#pairs.has(pair));
    const promise = Math.min(fresh.length, PROMISE_MAX);
    for (const pair of fresh) this.#pairs.add(pair);
    if (promise > 0) this.#discoveries.unshift(...recipes.map((recipe) => ({ recipe, promise })));
  }
}
