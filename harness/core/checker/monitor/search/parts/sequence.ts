/** Parts that follow each other, run in parallel, exclude each other or repeat. */
import { OPEN_CRITICAL, type Ordering } from '../orderings.ts';
import type { Values } from '../variables.ts';
import { despite, DONE, maskOfParts, Part, waitOf } from './part.ts';
import type { Handover, Move, Obstacle, Passed, Taken, Wait } from './part.ts';

/** These parts under one ordering, without those that are over. */
export function sequence(ordering: Ordering, parts: readonly Part[]): Part {
  const items: Part[] = [];
  for (const part of parts) {
    if (part instanceof Sequence && part.ordering === ordering) items.push(...part.items);
    else if (part !== DONE && !(part instanceof Loop && part.absorbs(items.at(-1), ordering))) items.push(part);
  }
  return items.length > 1 ? new Sequence(ordering, items) : (items[0] ?? DONE);
}

class Sequence extends Part {
  readonly ordering: Ordering;
  readonly items: readonly Part[];

  constructor(ordering: Ordering, items: readonly Part[]) {
    super(maskOfParts(items));
    this.ordering = ordering;
    this.items = items;
  }

  override release(handover: Handover, values: Values): Part {
    const items = [...this.items];
    for (const [at, item] of this.items.entries()) {
      const below = this.ordering.kind === 'below' ? handover.below | maskOfParts(items.slice(at + 1)) : 0n;
      items[at] = item.release?.({ ...handover, below }, values) ?? item;
      if (items[at] !== DONE && !this.ordering.isParallel) break;
    }
    return this.#with(items);
  }

  protected describe(): string {
    const keys = this.items.map(({ key }) => key);
    return `${this.ordering.name}(${(this.ordering.isParallel ? keys.sort() : keys).join()})`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    const results: Taken[] = [];
    this.items.forEach((item, at) => {
      for (const taken of item.take(move, values)) results.push(...this.#takeAt(at, taken, move, values));
    });
    return results;
  }

  /** The items above must let the move pass. Those below matter only while they are inside a critical fragment. */
  #takeAt(at: number, taken: Taken, move: Move, values: Values): readonly Taken[] {
    const above = waitOf(move, this.ordering, taken);
    const below = { ...above, mask: above.mask & OPEN_CRITICAL };
    const obstacles: Obstacle[] = [];
    const items = this.items.map((item, other) => {
      const passed = other === at ? taken.part : item.pass(other < at ? above : below, values);
      if (passed instanceof Part) return passed;
      obstacles.push(...passed);
      return item;
    });
    taken.part = sequence(this.ordering, items);
    return despite(obstacles, move, [taken]);
  }

  protected passInside(wait: Wait, values: Values): Passed {
    const items: Part[] = [];
    for (const item of this.items) {
      const passed = item.pass(wait, values);
      if (!(passed instanceof Part)) return passed;
      items.push(passed);
    }
    return this.#with(items);
  }

  #with(items: readonly Part[]): Part {
    return items.every((item, at) => item === this.items[at]) ? this : sequence(this.ordering, items);
  }
}

/** Exactly one of these parts happens. There must be at least one. */
export function choice(parts: readonly Part[]): Part {
  const branches = [...new Set(parts)];
  return branches.length > 1 ? new Choice(branches) : (branches[0] ?? DONE);
}

class Choice extends Part {
  readonly #branches: readonly Part[];

  constructor(branches: readonly Part[]) {
    super(maskOfParts(branches));
    this.#branches = branches;
  }

  protected describe(): string {
    return `(${this.#branches.map(({ key }) => key).join('|')})`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    return this.#branches.flatMap((branch) => branch.take(move, values));
  }

  protected passInside(wait: Wait, values: Values): Passed {
    wait.onOption?.();
    const passed = this.#branches.map((branch) => branch.pass(wait, values));
    const open = passed.filter((one) => one instanceof Part);
    return open.length > 0 ? choice(open) : passed.flatMap((one) => (one instanceof Part ? [] : one));
  }
}

/** `body` happens `min` to `max` times. */
export const loop = (ordering: Ordering, body: Part, min: number, max: number): Part =>
  body === DONE || max <= 0 ? DONE : new Loop(ordering, body, Math.max(0, min), max);

class Loop extends Part {
  readonly #ordering: Ordering;
  readonly #body: Part;
  readonly #min: number;
  readonly #max: number;

  constructor(ordering: Ordering, body: Part, min: number, max: number) {
    super(body.mask);
    this.#ordering = ordering;
    this.#body = body;
    this.#min = min;
    this.#max = max;
  }

  /** Two equal loops without bounds are one. */
  absorbs(other: Part | undefined, ordering: Ordering): boolean {
    const isUnbounded = this.#min === 0 && this.#max === Infinity;
    return other instanceof Loop && isUnbounded && ordering === this.#ordering && other.key === this.key;
  }

  protected describe(): string {
    return `(${this.#body.key})${this.#min}-${this.#max}`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    return this.#body.take(move, values).flatMap((taken) => {
      const earlier = this.#ordering.isParallel ? DONE : this.#body.pass(waitOf(move, this.#ordering, taken), values);
      return this.#placesOf(taken, earlier instanceof Part ? earlier : DONE, move);
    });
  }

  /** The iteration of a move may follow others that are still to happen on other lifelines. `earlier` is their body. */
  #placesOf(taken: Taken, earlier: Part, { candidate }: Move): Taken[] {
    const ordering = this.#ordering;
    // A request that is lost does not satisfy "1 or more times".
    const min = this.#min - Number(candidate.receipt !== 'lost');
    const max = this.#max - 1;
    const most = max === Infinity ? Math.max(0, min) : max;
    return Array.from({ length: earlier === DONE ? 1 : most + 1 }, (_, skipped) => {
      const before = loop(ordering, earlier, skipped, skipped === most ? max : skipped);
      const after = loop(ordering, this.#body, min - skipped, max - skipped);
      return { ...taken, part: sequence(ordering, [before, taken.part, after]) };
    });
  }

  protected passInside(wait: Wait, values: Values): Passed {
    wait.onOption?.();
    const body = this.#body.pass(wait, values);
    if (body instanceof Part) return loop(this.#ordering, body, this.#min, this.#max);
    return this.#min > 0 ? body : DONE;
  }
}
