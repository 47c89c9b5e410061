import type { Node } from '../../contract/index.ts';

const EMPTY_SEQUENCE: Node = { kind: 'seq', items: [] };

/**
 * Rewrites a node to an equivalent one without `break` fragments or `critical` options:
 * - x ; break(B) ; rest becomes x ; (B or rest).
 * - loop(x ; break(B) ; rest) becomes loop(x ; rest) or (loop(x ; rest) ; x ; B).
 *
 * This recurses, so the caller must limit the nesting depth.
 */
export function withoutBreaks(node: Node): Node {
  const { normal, breaking } = split(node);
  return breaking === null ? normal : oneOf([normal, breaking]);
}

/** The runs of a node that finish normally, and those that break out of an enclosing fragment. */
interface Split {
  readonly normal: Node;
  readonly breaking: Node | null;
}

function split(node: Node): Split {
  switch (node.kind) {
    case 'message':
      return { normal: node, breaking: null };
    case 'seq':
      return splitSequence(node, node.items.map(split));
    case 'alt': {
      const operands = node.operands.map(split);
      return {
        normal: { ...node, operands: operands.map(({ normal }) => normal) },
        breaking: choiceOf(operands.map(({ breaking }) => breaking)),
      };
    }
    case 'opt':
    case 'guarded':
      return splitWrapped(node);
    case 'critical':
      return splitCritical(node);
    case 'loop':
      return { normal: desugarLoop(node, split(node.body)), breaking: null };
    case 'par':
      return { normal: { ...node, operands: node.operands.map(withoutBreaks) }, breaking: null };
    case 'concurrent':
      return { normal: { ...node, loops: node.loops.map(withoutBreaks) }, breaking: null };
    case 'break':
      return { normal: EMPTY_SEQUENCE, breaking: withoutBreaks(node.body) };
  }
}

function splitSequence(node: Extract<Node, { kind: 'seq' }>, items: readonly Split[]): Split {
  const normals = items.map(({ normal }) => normal);
  const breaking = items.flatMap(({ breaking: end }, index) =>
    end === null ? [] : [{ kind: 'seq', items: [...normals.slice(0, index), end] } as const],
  );
  // The breaking runs can drop the sequence's `late` receipts, because a `break` never lies between messages that
  // overtake each other.
  return { normal: { ...node, items: normals }, breaking: choiceOf(breaking) };
}

function splitWrapped(node: Extract<Node, { kind: 'opt' | 'guarded' }>): Split {
  const { normal, breaking } = split(node.body);
  // A run that breaks out of an `opt` has entered it, so its body is no longer optional.
  const wrap = (body: Node): Node => (node.kind === 'opt' ? body : { ...node, body });
  return { normal: { ...node, body: normal }, breaking: breaking === null ? null : wrap(breaking) };
}

function splitCritical(node: Extract<Node, { kind: 'critical' }>): Split {
  const { normal, breaking } = split(node.body);
  const options = node.options.map(withoutBreaks);
  const prefix = options.length === 0 ? null : prefixesOf(breaking === null ? normal : oneOf([normal, breaking]));
  const body = prefix === null ? normal : oneOf([normal, { kind: 'seq', items: [prefix, oneOf(options)] }]);
  const wrap = (inner: Node): Node => ({ ...node, body: inner, options: [] });
  return { normal: wrap(body), breaking: breaking === null ? null : wrap(breaking) };
}

function desugarLoop(loop: Extract<Node, { kind: 'loop' }>, { normal, breaking }: Split): Node {
  const unbroken: Node = { ...loop, body: normal };
  if (breaking === null) return unbroken;
  const last: Node = { ...loop, body: breaking, min: 1, max: 1 };
  return oneOf([unbroken, { kind: 'seq', items: [leadingIterations(unbroken), last], iterations: true }]);
}

/** The iterations that may precede a final, partial one. */
const leadingIterations = (loop: Extract<Node, { kind: 'loop' }>): Node => ({
  ...loop,
  min: 0,
  max: loop.max === null ? null : Math.max(0, loop.max - 1),
});

/** A choice that no fragment of the diagram stands for. */
export function oneOf(operands: readonly Node[]): Node {
  const [only] = operands;
  if (only !== undefined && operands.length === 1) return only;
  return { kind: 'alt', operands, optional: false, fragment: -1, keyed: false };
}

/** Nested fragments share nodes, and taking prefixes is idempotent. Caching both keeps the result small. */
const prefixCache = new WeakMap<Node, Node | null>();

/** The non-empty prefixes of the runs of a break-free node, or null if it has no messages. */
function prefixesOf(node: Node): Node | null {
  const prefix = prefixCache.getOrInsertComputed(node, () => computePrefixes(node));
  if (prefix !== null) prefixCache.set(prefix, prefix);
  return prefix;
}

function computePrefixes(node: Node): Node | null {
  switch (node.kind) {
    case 'message':
      return node;
    case 'seq':
      return choiceOf(
        node.items.map((item, index) => {
          const prefix = prefixesOf(item);
          return prefix === null ? null : { ...node, items: [...node.items.slice(0, index), prefix] };
        }),
      );
    case 'alt':
      return choiceOf(node.operands.map(prefixesOf));
    case 'opt':
      return prefixesOf(node.body);
    case 'guarded':
    case 'critical': {
      const prefix = prefixesOf(node.body);
      return prefix === null ? null : { ...node, body: prefix };
    }
    case 'loop': {
      const prefix = prefixesOf(node.body);
      return prefix === null ? null : { kind: 'seq', items: [leadingIterations(node), prefix], iterations: true };
    }
    case 'par':
      return parallelPrefixes(node);
    case 'concurrent':
    case 'break':
      return node;
  }
}

/** The non-empty prefixes of a `par`: those in which at least one branch has started. */
function parallelPrefixes(node: Extract<Node, { kind: 'par' }>): Node | null {
  const prefix = node.operands.map(prefixesOf);
  return choiceOf(
    prefix.map((first, index) => {
      if (first === null) return null;
      const operands = prefix.map((other, at) => (at === index ? first : optional(other)));
      return { ...node, operands };
    }),
  );
}

const optional = (body: Node | null): Node =>
  body === null ? EMPTY_SEQUENCE : { kind: 'opt', body, fragment: -1, keyed: false };

function choiceOf(choices: readonly (Node | null)[]): Node | null {
  const found = choices.filter((choice) => choice !== null);
  return found.length === 0 ? null : oneOf(found);
}
