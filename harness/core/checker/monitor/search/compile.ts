/** Turns a contract into the part that a run begins with. */
import {
  childrenOf,
  mapChildren,
  messagesIn,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../../contract/index.ts';
import { withDecidedFragments } from '../../algebra/decided-fragments.ts';
import { withoutBreaks } from '../../algebra/desugar.ts';
import { endsOn, messageOf, sendOf } from '../../algebra/occurrence.ts';
import { orderedPairsOf, pairConstraintsOf, sortOperands } from '../../algebra/ordered-pairs.ts';
import type { Loop } from '../../algebra/paths.ts';
import { baseOf, type Machine } from '../../automaton/step.ts';
import { fanOutsOf, isCounted, lifelineAt, messageAt, type PlacedFanOut } from '../members/layout.ts';
import { endsOf, maskOf, Orderings, UNORDERED, type Mask } from './orderings.ts';
import { fanOut } from './parts/fan-out.ts';
import { InFlight, Unsent } from './parts/messages.ts';
import { DONE, type Part } from './parts/part.ts';
import { choice, loop, sequence } from './parts/sequence.ts';
import { critical, guarded, mayStop, mustBegin, scope } from './parts/wrappers.ts';
import { RUN_SCOPE, scopeName, Variables } from './variables.ts';
import { loopsOverMembers } from '../members/one-of-many.ts';
import { Markers } from './markers.ts';
import { Condition } from './parts/conditions.ts';
import { iteration, listLoop } from './parts/lists.ts';

/** A contract, compiled once for all its instances. */
export interface Program {
  readonly machine: Machine;
  readonly orderings: Orderings;
  readonly variables: Variables;
  readonly run: Part;
  /** The run in which the iterations of a loop may overlap, if each can go to another member. */
  readonly looseRun: () => Part;
  /** Has at least the sends that can begin a run. */
  readonly first: Mask;
  /** Those of the first sender, which alone can begin a run beside an unfinished one. */
  readonly opening: Mask;
  /** The nodes of its term, if each shared one is counted as often as it is used. */
  readonly size: number;
  /** By lifeline: its sends and receipts. */
  readonly lifelines: readonly Mask[];
}

const programs = new WeakMap<Machine, Program>();

export const programOf = (machine: Machine): Program =>
  programs.getOrInsertComputed(machine, () => new Compiler(machine));

type Of<Kind extends Node['kind']> = Extract<Node, { kind: Kind }>;

class Compiler implements Program {
  readonly machine: Machine;
  readonly orderings: Orderings;
  readonly variables: Variables;
  readonly lifelines: readonly Mask[];
  readonly run: Part;
  readonly first: Mask;
  readonly opening: Mask;
  readonly size: number;
  readonly #markers: Markers;
  readonly #contract: Contract;
  readonly #built = new Map<Node, Part>();
  #looseRun: Part | undefined;

  constructor(machine: Machine) {
    const { contract } = machine;
    this.machine = machine;
    this.#contract = contract;
    this.orderings = new Orderings(machine);
    this.variables = new Variables(machine);
    this.lifelines = contract.lifelines.map((_, index) => this.#endsOn(index));
    this.first = maskOf(machine.deriver.enabled(machine.initial).map((end) => sendOf(baseOf(machine, messageOf(end)))));
    const ofFirstSender = contract.messages.filter(({ from }) => from === contract.messages[0]?.from);
    this.opening = this.first & endsOf(ofFirstSender.map(({ index }) => index));
    this.#markers = new Markers(contract);
    const term = this.#simplified(contract.term);
    this.size = sizeOf(term);
    this.run = scope(RUN_SCOPE, [], this.#build(term));
  }

  looseRun(): Part {
    const loops = new Set<Node>(loopsOverMembers(this.#contract).map((one) => one.loop));
    const loosen = (node: Node): Node => ({ ...mapChildren(node, loosen), ...(loops.has(node) && { parallel: true }) });
    this.#looseRun ??= scope(RUN_SCOPE, [], this.#build(this.#simplified(loosen(this.#contract.term))));
    return this.#looseRun;
  }

  #simplified(term: Node): Node {
    const decided = withDecidedFragments({ ...this.#contract, term: this.#markers.addTo(term) });
    return withoutBreaks(withOwnBreaks(decided));
  }

  #endsOn(lifeline: number): Mask {
    return maskOf(this.#contract.messages.flatMap((message) => endsOn(message, [lifeline])));
  }

  #build(node: Node): Part {
    return this.#built.getOrInsertComputed(node, () => this.#compose(node));
  }

  #buildAll(nodes: readonly Node[]): Part[] {
    return nodes.filter(isPossible).map((node) => this.#build(node));
  }

  #compose(node: Node): Part {
    switch (node.kind) {
      case 'message':
        return new Unsent({ message: baseOf(this.machine, node.message), entry: node.message, isOvertaken: false });
      case 'seq':
        return this.#sequence(node);
      case 'alt':
        return this.#choice(node.operands, node.optional);
      case 'opt':
      case 'break':
        return this.#choice([node.body], true);
      case 'loop':
        return this.#loop(node);
      case 'par':
        return this.#parallel(node);
      case 'concurrent':
        return sequence(UNORDERED, this.#buildAll(node.loops));
      case 'guarded':
        return this.#guarded(node);
      case 'critical':
        return critical(
          this.#build(node.body),
          this.#entries('critical', ({ criticals }) => criticals[0] === node.fragment),
        );
    }
  }

  #guarded({ guard, body: node }: Of<'guarded'>): Part {
    const marker = this.#markers.of(guard);
    const body = this.#build(node);
    if (marker === undefined)
      return guarded(
        body,
        this.#entries('guard', ({ guards }) => guards[0] === guard),
      );
    const { fragment } = marker;
    const formulas = this.variables.formulasOf(fragment);
    switch (marker.kind) {
      case 'branch':
        return new Condition(fragment, marker.operand, formulas);
      case 'iteration':
        return iteration(fragment, body);
      case 'list':
        return formulas.reduce(
          (inner, formula) => listLoop({ contract: this.#contract, fragment, formula }, inner),
          body,
        );
    }
  }

  /** By message: its copy that enters a fragment. */
  #entries(kind: string, enters: (entry: NonNullable<ContractMessage['entry']>) => boolean): Map<number, number> {
    return new Map(
      this.#contract.messages.flatMap(({ index, entry }) =>
        entry?.outermost === kind && enters(entry) ? [[entry.of, index]] : [],
      ),
    );
  }

  #choice(operands: readonly Node[], isOptional: boolean): Part {
    return choice([...this.#buildAll(operands), ...(isOptional ? [DONE] : [])]);
  }

  #sequence({ items, iterations, late = [] }: Of<'seq'>): Part {
    const parts = items.flatMap((item, at) => {
      const overtaken = late.find(({ message }) => item.kind === 'message' && item.message === message);
      const own = overtaken && new Unsent({ message: overtaken.message, entry: overtaken.message, isOvertaken: true });
      const receipts = late.filter(({ after }) => after === at).map(({ message }) => new InFlight(message, 'any'));
      return [own ?? this.#build(item), ...receipts];
    });
    return sequence(iterations ? this.#betweenIterations : this.orderings.of(this.#contract.order, 'below'), parts);
  }

  get #betweenIterations() {
    return this.orderings.of(this.machine.relations.between, 'next-iteration');
  }

  #parallel({ operands, some, fragment }: Of<'par'>): Part {
    if (some === undefined) {
      const sorted = sortOperands(operands, orderedPairsOf(pairConstraintsOf(this.#contract, this.machine.originals)));
      return sequence(
        this.orderings.of(sorted === null ? 'atomic' : 'pairwise', 'below'),
        this.#buildAll(sorted ?? operands),
      );
    }
    // One branch for each operand that may be the first to happen.
    const branches = operands.map((one, at): Node => {
      return { kind: 'par', fragment, operands: [one.kind === 'opt' ? one.body : one, ...operands.slice(at + 1)] };
    });
    return this.#choice(branches, false);
  }

  #loop(node: Loop): Part {
    if (!isPossible(node.body) || this.#build(node.body) === DONE) return DONE;
    const fanOuts = fanOutsOf(this.#contract);
    const own = fanOuts.find((one) => one.node.fanOut === node.fanOut);
    if (own !== undefined) return this.#fanOut(own, this.#build(node.body));
    // A loop inside a counted fan-out may send again before it has an answer.
    const isResend = fanOuts.some(
      (one) =>
        isCounted(one) && one.loops.has(node.fragment) && messagesIn(node).some((message) => one.messages.has(message)),
    );
    const body = scope(scopeName(node), [], isResend ? mustBegin(this.#build(node.body)) : this.#build(node.body));
    return loop(node.parallel ? UNORDERED : this.#betweenIterations, body, node.min, node.max ?? Infinity);
  }

  #fanOut(placed: PlacedFanOut, body: Part): Part {
    const { lifeline, hub, first, isInTurn } = placed;
    const variable = this.variables.memberOf(placed);
    const isVoluntary = first.every((message) => messageAt(this.#contract, message).from === lifeline);
    const stoppable = isVoluntary ? mayStop(body) : mustBegin(body);
    const rules = {
      lifeline,
      hub,
      hubName: hub === null ? 'the sender' : lifelineAt(this.#contract, hub).label,
      gates: this.orderings.gates.filter((gate) => gate.fanOut === placed),
      first: maskOf(first.map(sendOf)),
      inTurn: isInTurn ? this.#endsOn(hub ?? lifeline) : 0n,
      breaking: isInTurn ? endsOf(breakingMessages(this.#contract, placed)) : 0n,
      ordering: this.orderings.of(this.#contract.order, 'below'),
      memberValue: (text: string) => ({
        variable,
        name: variable.name,
        text,
        message: Math.min(...first),
        placeholder: undefined,
      }),
    };
    return fanOut(rules, scope(variable.scope, [], isCounted(placed) ? stoppable : body));
  }
}

const sizeOf = (node: Node, known = new Map<Node, number>()): number =>
  known.getOrInsertComputed(node, () => childrenOf(node).reduce((sum, child) => sum + sizeOf(child, known), 1));

/** In a fan-out or a parallel loop, a `break` ends only its own copy. */
const withOwnBreaks = (node: Node): Node =>
  mapChildren(node, (child) =>
    node.kind === 'loop' && node.parallel ? withoutBreaks(withOwnBreaks(child)) : withOwnBreaks(child),
  );

/** A reply that decides on a `break` leaves a choice without branches on the path that goes on. */
function isPossible(node: Node): boolean {
  if (node.kind === 'alt') return node.optional || node.operands.some(isPossible);
  if (node.kind === 'guarded') return isPossible(node.body);
  return node.kind !== 'seq' || node.items.every(isPossible);
}

function breakingMessages({ fragments = [], messages }: Contract, { fragment }: PlacedFanOut): number[] {
  const breaks = fragments.filter(({ kind, outer }) => kind === 'break' && outer?.fragment === fragment);
  const arrows = breaks.flatMap(({ operands }) => operands).flatMap((operand) => operand.arrows);
  return messages.filter(({ drawn }) => arrows.includes(drawn)).map(({ index }) => index);
}
