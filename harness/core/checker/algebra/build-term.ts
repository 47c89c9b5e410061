import { childrenOf, type Contract, type ContractMessage, type Node } from '../../contract/index.ts';
import { ConcurrentLoops, type NodeBuilder } from './concurrent-loops.ts';
import { parallelCriticals } from './criticals.ts';
import { withDecidedFragments } from './decided-fragments.ts';
import { Deriver } from './derivative.ts';
import { withoutBreaks } from './desugar.ts';
import { messageOf, receiptOf, sendOf } from './occurrence.ts';
import { orderedPairsOf, pairConstraintsOf, sortOperands, type PairConstraints } from './ordered-pairs.ts';
import { baseMessage, betweenIterations, betweenLoops, relationsOf, type Relation } from './ordering.ts';
import { EMPTY, LimitExceeded, type Term, type TermTable } from './terms.ts';

/** The limit on fragment nesting. Terms are built recursively, so a deeper diagram is rejected. */
const NESTING_MAX = 400;
/** The limit on loop bounds. A bounded loop is unrolled. */
const LOOP_BOUND_MAX = 1_000;

/** Builds the interaction term of a contract. `blockingCriticals` are the fragments that block concurrent branches. */
export function buildTerm(
  contract: Contract,
  terms: TermTable,
  constraints: PairConstraints = pairConstraintsOf(contract),
  blockingCriticals: ReadonlySet<number> = parallelCriticals(contract.term),
): Term {
  if (depthOf(contract.term) > NESTING_MAX) throw new LimitExceeded(`${NESTING_MAX} nested fragments`);
  return new TermBuilder(contract, terms, constraints, blockingCriticals).build(
    withoutBreaks(withDecidedFragments(contract)),
  );
}

type Entry = NonNullable<ContractMessage['entry']>;

class TermBuilder implements NodeBuilder {
  readonly #contract: Contract;
  readonly #terms: TermTable;
  readonly #between: Relation;
  readonly #constraints: PairConstraints;
  /** Pairs of messages that stay ordered even in different branches of a `par`. */
  readonly #orderedPairs: PairConstraints['structural'];
  readonly #blockingCriticals: ReadonlySet<number>;
  readonly #built = new Map<Node, Term>();
  readonly #concurrent: ConcurrentLoops;
  #deriver: Deriver | undefined;

  constructor(
    contract: Contract,
    terms: TermTable,
    constraints: PairConstraints,
    blockingCriticals: ReadonlySet<number>,
  ) {
    this.#contract = contract;
    this.#blockingCriticals = blockingCriticals;
    this.#terms = terms;
    this.#constraints = constraints;
    this.#orderedPairs = orderedPairsOf(constraints);
    this.#between = betweenIterations(contract, constraints);
    this.#concurrent = new ConcurrentLoops(contract, terms, this, {
      between: this.#between,
      pipeline: betweenLoops(contract, constraints),
    });
  }

  /** Memoized, because desugaring puts one node in many places. */
  build(node: Node): Term {
    return this.#built.getOrInsertComputed(node, () =>
      node.kind === 'concurrent'
        ? this.#concurrent.build(node.loops)
        : this.compose(node, (child) => this.build(child)),
    );
  }

  compose(node: Node, build: (child: Node) => Term): Term {
    switch (node.kind) {
      case 'message':
        return this.#message(node.message);
      case 'seq':
        return this.sequence(this.partsOf(node, build).flat(), this.relationIn(node));
      case 'alt':
        return this.#choice(node.optional, node.operands.map(build));
      case 'opt':
        return this.#terms.opt(build(node.body));
      case 'loop':
        return this.#loop(build(node.body), node.min, node.max);
      case 'par':
        return this.#parallel(node, build);
      case 'concurrent':
        return this.sequence(node.loops.map(build), 'never');
      case 'guarded':
      case 'critical':
        return this.#withEntry(node, build(node.body));
      case 'break':
        return build(node.body);
    }
  }

  /**
   * Makes `body` start with an entry copy (see `ContractMessage.entry`): each send that can come first is replaced by
   * that of its copy. A guard then applies only to the event that enters the branch, and the choice of branch is still
   * delayed until that event.
   */
  #withEntry(node: Extract<Node, { kind: 'guarded' | 'critical' }>, body: Term): Term {
    const deriver = this.#getDeriver();
    const choices = deriver.enabled(body).map((occurrence) => {
      const entry = this.#entryOf(messageOf(occurrence), node);
      const rest = deriver.after(body, occurrence);
      const remainder =
        node.kind === 'critical' && this.#blockingCriticals.has(node.fragment) ? this.#terms.open(rest) : rest;
      return this.#terms.seq('always', this.#terms.occurrence(sendOf(entry)), remainder);
    });
    return this.#choice(deriver.accepts(body), choices);
  }

  /** The non-empty runs of `body`. */
  #nonEmpty(body: Term): Term {
    const deriver = this.#getDeriver();
    if (!deriver.accepts(body)) return body;
    return this.#terms.alt(
      deriver
        .enabled(body)
        .map((first) => this.#terms.seq('always', this.#terms.occurrence(first), deriver.after(body, first))),
    );
  }

  #getDeriver(): Deriver {
    return (this.#deriver ??= new Deriver(this.#terms, relationsOf(this.#contract, this.#constraints)));
  }

  #entryOf(message: number, node: Extract<Node, { kind: 'guarded' | 'critical' }>): number {
    const base = baseMessage(this.#contract, message);
    const found = this.#contract.messages.find(({ entry }) => entry?.of === base && enters(entry, node));
    if (found === undefined)
      throw new Error(`message ${message} was compiled without an entry copy for its ${node.kind} node`);
    return found.index;
  }

  #message(message: number): Term {
    // The send precedes its receipt through this `always` node. If the ordering mode did that instead, a receipt in a
    // loop would also wait for the sends of the same message in other iterations.
    return this.#terms.seq(
      'always',
      this.#terms.occurrence(sendOf(message)),
      this.#terms.occurrence(receiptOf(baseMessage(this.#contract, message))),
    );
  }

  partsOf(
    { items, late = [] }: Extract<Node, { kind: 'seq' }>,
    build: (item: Node, at: number) => Term,
  ): readonly (readonly Term[])[] {
    const arriving = new Map<number, Term[]>();
    const parts = items.map((item, at): Term => {
      const part = build(item, at);
      const arrival = item.kind === 'message' ? late.find(({ message }) => message === item.message) : undefined;
      return arrival === undefined || part === EMPTY ? part : this.#terms.occurrence(sendOf(arrival.message));
    });
    for (const { message, after } of late) {
      const sent = items.findIndex((item) => item.kind === 'message' && item.message === message);
      if (sent < 0 || parts[sent] === EMPTY) continue;
      // `prefixesOf` may have shortened the sequence. A late receipt whose position was cut off then goes after the
      // last item.
      const at = Math.min(after, items.length - 1);
      arriving.set(at, [...(arriving.get(at) ?? []), this.#terms.occurrence(receiptOf(message))]);
    }
    return parts.map((part, at) => [part, ...(arriving.get(at) ?? [])]);
  }

  sequence(parts: readonly Term[], relation: Relation): Term {
    return parts.reduceRight((rest, part) => this.#terms.seq(relation, part, rest), EMPTY);
  }

  relationIn({ iterations }: Extract<Node, { kind: 'seq' }>): Relation {
    return iterations === true ? this.#between : this.#contract.order;
  }

  #parallel({ operands, some }: Extract<Node, { kind: 'par' }>, build: (operand: Node) => Term): Term {
    const inOrder = sortOperands(operands, this.#orderedPairs);
    const relation = this.#blockingCriticals.size > 0 ? 'atomic' : 'never';
    const all =
      inOrder === null ? this.sequence(operands.map(build), relation) : this.sequence(inOrder.map(build), 'pairwise');
    // `some` requires that at least one optional branch is chosen. If a branch allows the empty run, choosing it is
    // enough, so the empty run stays.
    const hasNullableBranch = (): boolean =>
      operands.some((operand) => operand.kind === 'opt' && this.#getDeriver().accepts(build(operand.body)));
    return some === true && !hasNullableBranch() ? this.#nonEmpty(all) : all;
  }

  #choice(optional: boolean, operands: readonly Term[]): Term {
    return this.#terms.alt(optional ? [EMPTY, ...operands] : operands);
  }

  #loop(body: Term, min: number, max: number | null): Term {
    if (Math.max(min, max ?? 0) > LOOP_BOUND_MAX) throw new LimitExceeded(`loop bounds up to ${LOOP_BOUND_MAX}`);
    let rest: Term = max === null ? this.#terms.loop(this.#between, body) : EMPTY;
    for (let extra = min; extra < (max ?? min); extra++)
      rest = this.#terms.opt(this.#terms.seq(this.#between, body, rest));
    for (let count = 0; count < min; count++) rest = this.#terms.seq(this.#between, body, rest);
    return rest;
  }
}

const depthOf = (node: Node): number =>
  childrenOf(node).reduce((deepest, child) => Math.max(deepest, 1 + depthOf(child)), 0);

/** Whether `node` is the outermost fragment that this entry copy enters. */
function enters(
  { outermost, guards, criticals }: Entry,
  node: Extract<Node, { kind: 'guarded' | 'critical' }>,
): boolean {
  if (node.kind === 'guarded') return outermost === 'guard' && guards[0] === node.guard;
  return outermost === 'critical' && criticals[0] === node.fragment;
}
