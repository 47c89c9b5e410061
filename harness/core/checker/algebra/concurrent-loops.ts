import type { Contract, Node } from '../../contract/index.ts';
import { KeyedCalls, type Segment } from './keyed-calls.ts';
import type { Relation } from './ordering.ts';
import { EMPTY, FAIL, type Term, type TermTable } from './terms.ts';

/** Translates contract nodes to terms. */
export interface NodeBuilder {
  build(node: Node): Term;
  /** Applies the node's operator to the terms that `build` gives for its children. */
  compose(node: Node, build: (child: Node) => Term): Term;
  /**
   * For each item of the sequence, the terms at its position. The send of an overtaken message stays at the message's
   * position, and its receipt is listed after the item that it must follow.
   */
  partsOf(node: Extract<Node, { kind: 'seq' }>, build: (item: Node, at: number) => Term): readonly (readonly Term[])[];
  relationIn(node: Extract<Node, { kind: 'seq' }>): Relation;
  sequence(parts: readonly Term[], relation: Relation): Term;
}

/** Builds the term for `concurrent` loops, which run forever and which each instance passes through as a pipeline. */
export class ConcurrentLoops {
  readonly #contract: Contract;
  readonly #terms: TermTable;
  readonly #builder: NodeBuilder;
  readonly #between: Relation;
  readonly #pipeline: Relation;
  readonly #unkeyedCache = new Map<Node, Term>();
  readonly #withinCallCache = new Map<Node, Term>();
  readonly #keyedCalls: KeyedCalls;
  readonly #keyedCache = new Map<Node, Term>();
  readonly #alwaysKeyedCache = new Map<Node, boolean>();

  constructor(
    contract: Contract,
    terms: TermTable,
    builder: NodeBuilder,
    relations: { between: Relation; pipeline: Relation },
  ) {
    this.#contract = contract;
    this.#terms = terms;
    this.#builder = builder;
    this.#between = relations.between;
    this.#pipeline = relations.pipeline;
    this.#keyedCalls = new KeyedCalls(contract);
  }

  /**
   * For loops A, B and C, builds `conc(A, B, C) = A0* ; (A1 ; (A* || conc(B, C)))?`. A1 is an iteration with a keyed
   * message (`ContractMessage.keyed`) of this instance. A0 is any other iteration, without its keyed messages. Here `;`
   * is causal in every ordering mode. Plain parallel loops would let a scheduler loop act on a pod before an earlier
   * loop has created it. Waiting for a complete iteration of A would reject correct systems, in which B starts while A
   * finishes.
   */
  build(loops: readonly Node[]): Term {
    const bodies = loops.map((loop) => (loop.kind === 'loop' ? loop.body : loop));
    const chain = bodies.reduceRight<Term>((later, body, index) => {
      const anyIterations = this.#terms.loop(
        this.#between,
        this.#terms.alt([this.#builder.build(body), this.#unkeyedRuns(body)]),
      );
      const keyed = this.#keyedRuns(body);
      // A loop without a keyed message never mentions this instance, so the loops after it do not wait for it.
      if (keyed === FAIL) return this.#interleave([anyIterations, later]);
      const others = this.#terms.loop(this.#between, this.#unkeyedRuns(body));
      const stage = this.#terms.seq(this.#pipeline, keyed, this.#interleave([anyIterations, later]));
      const isRequired = loops[index]?.kind === 'loop' && loops[index].required === true;
      return this.#terms.seq(this.#pipeline, others, isRequired ? stage : this.#terms.opt(stage));
    }, EMPTY);
    // Iterations for other instances may happen at any time, even before this instance exists.
    const background = bodies.map((body) => this.#terms.loop(this.#between, this.#unkeyedRuns(body)));
    return this.#interleave([chain, ...background]);
  }

  #interleave(parts: readonly Term[]): Term {
    return this.#builder.sequence(parts, 'never');
  }

  /**
   * Projects a node onto its messages without the key, which is how an iteration for another instance appears. An
   * iteration may make no keyed call at all, so the reply to such a call and the messages nested in it are optional as
   * a group.
   */
  #unkeyedRuns(node: Node): Term {
    return this.#unkeyedCache.getOrInsertComputed(node, () => {
      if (this.#keyedCalls.callOf(node) !== null) return this.#terms.opt(this.#unkeyedWithinCall(node));
      if (node.kind === 'seq') return this.#unkeyedSequence(node);
      return this.#buildUnkeyed(node, (inner) => this.#unkeyedRuns(inner));
    });
  }

  /**
   * Like `#unkeyedRuns`, but for an iteration that made the keyed call, so the messages that depend on it are required.
   */
  #unkeyedWithinCall(node: Node): Term {
    return this.#withinCallCache.getOrInsertComputed(node, () =>
      this.#buildUnkeyed(node, (inner) => this.#unkeyedWithinCall(inner)),
    );
  }

  #unkeyedSequence(node: Extract<Node, { kind: 'seq' }>): Term {
    const relation = this.#builder.relationIn(node);
    const segments = this.#keyedCalls.segmentsOf(node.items);
    const isWithinCall = (at: number): boolean =>
      segments.some(({ call, first, last }) => call !== null && first <= at && at <= last);
    const parts = this.#builder.partsOf(node, (item, at) =>
      isWithinCall(at) ? this.#unkeyedWithinCall(item) : this.#unkeyedRuns(item),
    );
    return this.#builder.sequence(
      segments.map((segment) => {
        const term = this.#builder.sequence(parts.slice(segment.first, segment.last + 1).flat(), relation);
        // A segment cannot be skipped if it contains only one end of a message.
        return segment.call === null || isCrossed(node, segment) ? term : this.#terms.opt(term);
      }),
      relation,
    );
  }

  #buildUnkeyed(node: Node, build: (child: Node) => Term): Term {
    return node.kind === 'message' && this.#isKeyed(node.message) ? EMPTY : this.#builder.compose(node, build);
  }

  /** The runs of `node` that contain a keyed message, or FAIL if there are none. */
  #keyedRuns(node: Node): Term {
    return this.#keyedCache.getOrInsertComputed(node, () => this.#buildKeyed(node));
  }

  #buildKeyed(node: Node): Term {
    if (this.#isAlwaysKeyed(node)) return this.#builder.build(node);
    switch (node.kind) {
      case 'message':
        return FAIL;
      case 'seq':
        return this.#keyedSequence(node);
      case 'alt':
        return this.#terms.alt(node.operands.map((operand) => this.#keyedRuns(operand)));
      case 'opt':
      case 'break':
        return this.#keyedRuns(node.body);
      case 'guarded':
      case 'critical': {
        const keyed = this.#keyedRuns(node.body);
        return keyed === FAIL ? FAIL : this.#builder.compose(node, () => keyed);
      }
      case 'loop':
        return this.#builder.sequence(
          [
            this.#terms.loop(this.#between, this.#unkeyedRuns(node.body)),
            this.#keyedRuns(node.body),
            this.#terms.loop(this.#between, this.#builder.build(node.body)),
          ],
          this.#between,
        );
      case 'par':
      case 'concurrent':
        return node.kind === 'par' && node.operands.some((operand) => this.#keyedRuns(operand) !== FAIL)
          ? this.#builder.build(node)
          : FAIL;
    }
  }

  #keyedSequence(node: Extract<Node, { kind: 'seq' }>): Term {
    return this.#terms.alt(
      node.items.map((item, index) => {
        const keyed = this.#keyedRuns(item);
        if (keyed === FAIL) return FAIL;
        const parts = this.#builder.partsOf(node, (other, at) => (at === index ? keyed : this.#builder.build(other)));
        return this.#builder.sequence(parts.flat(), this.#builder.relationIn(node));
      }),
    );
  }

  #isAlwaysKeyed(node: Node): boolean {
    return this.#alwaysKeyedCache.getOrInsertComputed(node, () => this.#computeAlwaysKeyed(node));
  }

  #computeAlwaysKeyed(node: Node): boolean {
    switch (node.kind) {
      case 'message':
        return this.#isKeyed(node.message);
      case 'seq':
        return node.items.some((item) => this.#isAlwaysKeyed(item));
      case 'alt':
        return !node.optional && node.operands.every((operand) => this.#isAlwaysKeyed(operand));
      case 'opt':
      case 'concurrent':
      case 'break':
        return false;
      case 'guarded':
      case 'critical':
        return this.#isAlwaysKeyed(node.body);
      case 'loop':
        return node.min > 0 && this.#isAlwaysKeyed(node.body);
      case 'par':
        return node.operands.some((operand) => this.#isAlwaysKeyed(operand));
    }
  }

  #isKeyed(message: number): boolean {
    return this.#contract.messages[message]?.keyed ?? false;
  }
}

/** Whether some message has exactly one of its ends in the segment. */
function isCrossed({ items, late = [] }: Extract<Node, { kind: 'seq' }>, { first, last }: Segment): boolean {
  const isIn = (at: number): boolean => first <= at && at <= last;
  return late.some(({ message, after }) => {
    const sent = items.findIndex((item) => item.kind === 'message' && item.message === message);
    return isIn(sent) !== isIn(after);
  });
}
