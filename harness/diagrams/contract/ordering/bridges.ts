import type { Diagram, FragmentKind } from '../../diagram/index.ts';
import type { Arrow, Enclosure } from '../arrows/drawing.ts';
import type { ArrowPlan } from '../compile/arrow-plans.ts';
import type { Order } from '../types.ts';
import { mustPrecede, type Ordered } from './order.ts';

/** The facts about fragments that `bridgedArrows` needs. */
export interface FragmentFacts {
  readonly fragments: Diagram['fragments'];
  readonly concurrent: ReadonlySet<number>;
  /** Maps an arrow to the later arrows that are sent before it is received. */
  readonly overtaken: ReadonlyMap<number, ReadonlySet<number>>;
  /** Maps an arrow to the later arrows that it need not precede. */
  readonly unordered: ReadonlyMap<number, ReadonlySet<number>>;
}

const STEPS_MAX = 1_000_000;

/**
 * Finds the pairs of arrows that are ordered only through an unobservable arrow between them. Unobservable arrows are
 * removed one at a time, linking each one's predecessors to its successors. Pairs that the binding declares `unordered`
 * are never linked. Returns null if the step limit is exceeded.
 */
export function bridgedArrows(
  plans: readonly ArrowPlan[],
  order: Order,
  facts: FragmentFacts,
): readonly (readonly [number, number])[] | null {
  const relation = new ArrowRelation(plans, order, facts);
  const hidden = plans.filter(({ omitted }) => omitted?.kind === 'unobservable');
  const alive = new Set(plans.filter(({ omitted }) => omitted?.kind !== 'absent').map(({ arrow }) => arrow.index));
  const joined = new Map<number, Set<number>>();
  const holds = (earlier: number, later: number): boolean =>
    joined.get(earlier)?.has(later) === true || relation.holds(earlier, later);
  let steps = 0;
  for (const { arrow } of hidden) {
    const candidates = [...alive].filter((index) => index !== arrow.index);
    const before = candidates.filter((index) => index < arrow.index && holds(index, arrow.index));
    const after = candidates.filter((index) => index > arrow.index && holds(arrow.index, index));
    steps += candidates.length + before.length * after.length;
    if (steps > STEPS_MAX) return null;
    alive.delete(arrow.index);
    for (const earlier of before)
      for (const later of after)
        if (relation.mayJoin(earlier, arrow.index, later) && !holds(earlier, later))
          joined.set(earlier, (joined.get(earlier) ?? new Set()).add(later));
  }
  return [...joined]
    .filter(([earlier]) => alive.has(earlier))
    .flatMap(([earlier, laters]) =>
      [...laters].filter((later) => alive.has(later)).map((later) => [earlier, later] as const),
    )
    .sort((one, other) => one[0] - other[0] || one[1] - other[1]);
}

/** The must-precede relation on arrows, taking their fragments into account. */
class ArrowRelation {
  readonly #arrows: readonly Arrow[];
  readonly #ordered: readonly Ordered[];
  readonly #order: Order;
  readonly #facts: FragmentFacts;

  constructor(plans: readonly ArrowPlan[], order: Order, facts: FragmentFacts) {
    this.#arrows = plans.map(({ arrow }) => arrow);
    this.#ordered = plans.map(({ arrow, kind, replyOf }) => ({
      index: arrow.index,
      from: arrow.from,
      to: arrow.to,
      kind,
      ...(replyOf === null ? {} : { replyOf }),
    }));
    this.#order = order;
    this.#facts = facts;
  }

  holds(earlier: number, later: number): boolean {
    const [one, other] = [this.#ordered[earlier], this.#ordered[later]];
    if (one === undefined || other === undefined) return false;
    if (this.#isUnordered(earlier, later)) return false;
    // The earlier message is still in flight when the later one is sent, so neither precedes the other as a whole.
    if (this.#facts.overtaken.get(earlier)?.has(later) === true) return false;
    const composition = this.#composition(earlier, later);
    // A message sent before the call was received is not part of handling it, so the reply need not wait for it.
    const isApart = this.#facts.overtaken.get(other.replyOf ?? -1)?.has(earlier) === true;
    const order = composition === 'pipeline' ? 'causal' : this.#order;
    return composition !== 'unordered' && mustPrecede(order, one, isApart ? { ...other, kind: 'send' } : other);
  }

  /** Whether `earlier` and `later` may be ordered through the hidden arrow between them. */
  mayJoin(earlier: number, hidden: number, later: number): boolean {
    return !this.#isUnordered(earlier, later) && this.#surelyLiesBetween(earlier, hidden, later);
  }

  /**
   * Whether the hidden arrow occurs whenever the other two do: every optional fragment around it contains one of them.
   */
  #surelyLiesBetween(earlier: number, hidden: number, later: number): boolean {
    const around = new Set([...this.#enclosures(earlier), ...this.#enclosures(later)].map(({ fragment }) => fragment));
    return this.#enclosures(hidden).every(({ fragment }) => around.has(fragment) || !this.#mayBeLeftOut(fragment));
  }

  #isUnordered(earlier: number, later: number): boolean {
    return this.#facts.unordered.get(earlier)?.has(later) === true;
  }

  #composition(earlier: number, later: number): 'sequence' | 'pipeline' | 'unordered' {
    const operandOf = new Map(this.#enclosures(earlier).map(({ fragment, operand }) => [fragment, operand]));
    const loop = [...operandOf.keys()].find((fragment) => this.#facts.concurrent.has(fragment));
    for (const { fragment, operand } of this.#enclosures(later)) {
      const other = operandOf.get(fragment);
      if (other !== undefined && other !== operand && isApart(this.#kindOf(fragment))) return 'unordered';
      if (loop !== undefined && loop !== fragment && this.#facts.concurrent.has(fragment)) return 'pipeline';
    }
    return 'sequence';
  }

  #enclosures(arrow: number): Enclosure[] {
    const enclosures: Enclosure[] = [];
    for (let next = this.#arrows[arrow]?.within ?? null; next !== null; next = next.outer) enclosures.push(next);
    return enclosures;
  }

  #mayBeLeftOut(fragment: number): boolean {
    const kind = this.#kindOf(fragment);
    return kind === 'loop' || kind === 'alt' || kind === 'opt' || kind === 'break' || kind === 'critical';
  }

  #kindOf(fragment: number): FragmentKind {
    return this.#facts.fragments[fragment]?.kind ?? 'group';
  }
}

/** Whether the fragment's operands are mutually exclusive or concurrent. */
const isApart = (kind: FragmentKind): boolean =>
  kind === 'alt' || kind === 'par' || kind === 'par_over' || kind === 'critical';
