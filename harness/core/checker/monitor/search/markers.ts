/** Marks the places in a term where values decide, so that they survive the rewriting of `break`. */
import { mapChildren, type Contract, type DecidedFragment, type Node } from '../../../contract/index.ts';

/** A `branch` begins an operand, or stands for skipping all if it is beyond the last. The others enclose a loop or its body. */
export type Marker =
  | { readonly kind: 'branch'; readonly fragment: DecidedFragment; readonly operand: number }
  | { readonly kind: 'list' | 'iteration'; readonly fragment: DecidedFragment };

const NOTHING: Node = { kind: 'seq', items: [] };

/** A marker is a `guarded` node whose number is negative. */
export class Markers {
  readonly #fragments: readonly DecidedFragment[];
  readonly #byGuard = new Map<number, Marker>();

  constructor({ values }: Contract) {
    this.#fragments = values?.fragments ?? [];
  }

  of(guard: number): Marker | undefined {
    return this.#byGuard.get(guard);
  }

  /** The term with its markers. */
  addTo(drawn: Node): Node {
    if (this.#fragments.length === 0) return drawn;
    const node = mapChildren(drawn, (child) => this.addTo(child));
    const fragment = this.#fragments.find((one) => 'fragment' in node && one.fragment === node.fragment);
    if (fragment === undefined) return node;
    if (node.kind !== 'loop') return this.#branches(node, fragment);
    return this.#mark(
      { kind: 'list', fragment },
      { ...node, body: this.#mark({ kind: 'iteration', fragment }, node.body) },
    );
  }

  #branches(node: Node, fragment: DecidedFragment): Node {
    const branch = (body: Node, operand: number): Node => ({
      kind: 'seq',
      items: [this.#mark({ kind: 'branch', fragment, operand }, NOTHING), body],
    });
    const choice = { kind: 'alt', fragment: fragment.fragment, optional: false, keyed: false } as const;
    if (node.kind === 'break')
      return { kind: 'seq', items: [{ ...node, body: branch(node.body, 0) }, branch(NOTHING, 1)] };
    if (node.kind === 'opt') return { ...choice, operands: [node.body, NOTHING].map(branch) };
    if (node.kind !== 'alt') return node;
    return { ...choice, operands: [...node.operands, ...(node.optional ? [NOTHING] : [])].map(branch) };
  }

  #mark(marker: Marker, body: Node): Node {
    const guard = -1 - this.#byGuard.size;
    this.#byGuard.set(guard, marker);
    return { kind: 'guarded', guard, body };
  }
}
