/** The interface that every part of the search's term has. */
import type { Occurrence } from '../../../algebra/occurrence.ts';
import type { Cast } from '../../members/nodes.ts';
import type { Group } from '../groups.ts';
import type { Gate, Mask, Ordering } from '../orderings.ts';
import type { Candidate, Step } from '../steps.ts';
import type { Value, Values } from '../variables.ts';
import type { Constraint, DecidedFragment, ValueExpression } from '../../../../contract/index.ts';
import type { Attribute } from '../../../../trace/index.ts';
import type { Difference } from '../../values/check-values.ts';
import type { Evaluated } from '../expressions.ts';

/**
 * What remains of an arrow or a fragment in one reading. It is immutable. Weak sequencing is one law: a part may `take`
 * a send or a receipt if every part above it lets that `pass`.
 */
export abstract class Part {
  // These are only declared, because V8 is slow to define the fields of a class with many subclasses.
  /** Has at least the ends that may still happen in it, and its open gates. */
  declare readonly mask: Mask;
  declare private knownKey: string | undefined;

  constructor(mask: Mask) {
    this.mask = mask;
    this.knownKey = undefined;
  }

  /** Parts with equal keys allow the same future. */
  get key(): string {
    return (this.knownKey ??= this.describe());
  }

  /** Each way in which the end may happen here, the likeliest first. */
  take(move: Move, values: Values): readonly Taken[] {
    return (this.mask & move.candidate.bit) === 0n ? NOT_TAKEN : this.takeInside(move, values);
  }

  /** What remains if the ends in `wait.mask` must be over. Optional ones are dropped, and required ones are obstacles. */
  pass(wait: Wait, values: Values): Passed {
    return (this.mask & wait.mask) === 0n ? this : this.passInside(wait, values);
  }

  /** Hands over the copies that nothing waits for. It is asked only of a part that has nothing above it. */
  release?(handover: Handover, values: Values): Part;

  protected abstract describe(): string;
  protected abstract takeInside(move: Move, values: Values): readonly Taken[];
  protected abstract passInside(wait: Wait, values: Values): Passed;
}

export const NOT_TAKEN: readonly Taken[] = [];

/** What all parts need to know about the trace. */
export interface Evidence {
  readonly groupOf: (lifeline: number) => Group;
  /** The sends that the trace may lack, because it has some of those messages only as receipts. */
  readonly unobserved: Mask;
  /** Whatever the trace leaves open counts in its favor: the order of two clocks, and which answer a reply is. */
  readonly isLenient: boolean;
  /** A reply without `replyTo` may answer any open call, even if no equal reply takes its place. */
  readonly pairsFreely: boolean;
  /** A name that is no ID may have another value than above. */
  readonly namesMayDiffer: boolean;
  /** Collects the conditions and lists that had no usable value. */
  readonly unevaluated: Set<ValueExpression>;
  /** Collects the branches whose conditions held. Undefined stands for skipping a fragment. */
  readonly entered: Set<DecidedFragment['operands'][number] | undefined>;
  /** A fault is being described. Obstacles are then collected, and do not stop a move. */
  readonly isForced: boolean;
}

/** A step of the trace, read as one of its candidates. */
export interface Move {
  readonly evidence: Evidence;
  readonly step: Step;
  readonly candidate: Candidate;
}

/** The result of a move. Each enclosing part updates it on the way up. */
export interface Taken {
  part: Part;
  /** The end as it is ordered. It differs from the candidate's if the move enters a critical fragment. */
  occurrence: Occurrence;
  cast: Cast;
  obstacles: readonly Obstacle[];
  /** The loops over a list in which the move begins an iteration. */
  iterations: readonly DecidedFragment[];
  /** If the move is in a counted fan-out that had begun: what remains of its copy, as the background would have it. */
  copy: Part | undefined;
}

/** Who waits: a move in the same iteration or in a later one, the next run, or the end of the trace. */
export type Wait = {
  readonly mask: Mask;
  readonly evidence: Evidence;
  /** Called for each branch or iteration that could still have happened. */
  readonly onOption?: () => void;
} & (
  | { readonly kind: 'below' | 'next-iteration'; readonly move: Move }
  | {
      readonly kind: 'next-run' | 'end';
      readonly move: undefined;
    }
);

/** What a move waits for in the parts above it. */
export const waitOf = (move: Move, ordering: Ordering, { occurrence }: Taken): Wait => ({
  kind: ordering.kind,
  mask: ordering.before(occurrence),
  evidence: move.evidence,
  move,
});

export type Passed = Part | readonly Obstacle[];

/** Why a move, or the end of a run, does not fit. */
export type Obstacle =
  /** A required end has not happened, for these members if it is in a fan-out. */
  | { readonly kind: 'pending' | 'lost' | 'turn'; readonly occurrence: Occurrence; readonly members: readonly string[] }
  /** A later arrow has happened already. */
  | { readonly kind: 'overtaken'; readonly by: Move }
  | { readonly kind: 'count'; readonly gate: Gate; readonly answers: readonly Answer[]; readonly asked: Asked }
  | { readonly kind: 'value'; readonly earlier: Value; readonly later: Value }
  | { readonly kind: 'guard'; readonly entry: number }
  | { readonly kind: 'field'; readonly constraint: Constraint; readonly difference: Difference }
  /** The conditions of a fragment rule out this operand. */
  | {
      readonly kind: 'condition';
      readonly fragment: DecidedFragment;
      readonly operand: number;
      readonly evaluated: readonly (Evaluated & { readonly operand: number })[];
    }
  /** A loop has too few or too many iterations, or one for a `stranger` that is not left in its list. */
  | {
      readonly kind: 'list';
      readonly fragment: DecidedFragment;
      readonly list: List;
      readonly progress: Progress;
      readonly stranger?: Attribute;
    }
  | { readonly kind: 'status' }
  | { readonly kind: 'break' };

/** `places` has the positions of each element. It is undefined for objects, which are only counted. */
export interface List {
  readonly name: string;
  readonly value: Attribute;
  readonly elements: readonly string[];
  readonly places: ReadonlyMap<string, readonly number[]> | undefined;
}

/** `used` has a bit for the position of each element that an iteration has drawn. */
export interface Progress {
  readonly count: number;
  readonly used: bigint;
  readonly hasBreak: boolean;
}

/** An answer that a gate has counted. */
export interface Answer {
  readonly member: string;
  readonly step: Step;
}

/** How many members get a copy. `idleHub` is the hub, if it is in the group and sends itself nothing. */
export interface Asked {
  readonly count: number;
  readonly hub: string;
  readonly idleHub: string | undefined;
}

/** Receives the copies that go on in the background. */
export interface Handover {
  readonly move: Move;
  /** The ends that remain below, in the same iteration. */
  readonly below: Mask;
  readonly add: (member: string, copy: Part) => void;
}

/** Puts what remains after a move back into its enclosing part. */
export function rebuild(results: readonly Taken[], wrap: (part: Part) => Part): readonly Taken[] {
  for (const taken of results) taken.part = wrap(taken.part);
  return results;
}

/** The moves that remain despite these obstacles. */
export function despite(
  obstacles: readonly Obstacle[],
  { evidence }: Move,
  results: readonly Taken[],
): readonly Taken[] {
  if (obstacles.length === 0) return results;
  if (!evidence.isForced) return NOT_TAKEN;
  for (const taken of results) taken.obstacles = [...obstacles, ...taken.obstacles];
  return results;
}

/** Puts what remains after a wait back into its enclosing part. */
export const unlessBlocked = (passed: Passed, wrap: (part: Part) => Part): Passed =>
  passed instanceof Part ? wrap(passed) : passed;

export const maskOfParts = (parts: readonly Part[]): Mask => parts.reduce((all, { mask }) => all | mask, 0n);

class Done extends Part {
  protected describe(): string {
    return '';
  }

  protected takeInside(): readonly Taken[] {
    return NOT_TAKEN;
  }

  protected passInside(): Passed {
    return this;
  }
}

/** Nothing remains. */
export const DONE: Part = new Done(0n);
