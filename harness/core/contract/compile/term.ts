import type { Diagram } from '../../diagram/index.ts';
import type { Visit } from '../arrows/drawing.ts';
import type { ContractMessage, Guard, Node } from '../types.ts';

/** How many times a message or loop may occur. */
export interface Bounds {
  readonly required?: true;
  readonly parallel?: true;
  readonly min: number;
  readonly max: number | null;
}

/** The binding's settings for a diagram's fragments, by fragment index. */
export interface FragmentChoices {
  readonly bounds: ReadonlyMap<number, Bounds>;
  readonly optional: ReadonlySet<number>;
  /** Loops that run concurrently. */
  readonly concurrent: ReadonlySet<number>;
  /** For each loop with `each`, the parameter whose different values iterate concurrently. */
  readonly each: ReadonlyMap<number, string>;
  /** Loops that have an entry in `loops` or `concurrent`. */
  readonly boundLoops: ReadonlySet<number>;
  /** Those of them whose `times` it gives. */
  readonly countedLoops: ReadonlySet<number>;
  readonly guards: readonly Guard[];
}

/** A node, and whether any message in it carries the last parameter of the instance key (`Contract.key`). */
export interface Built {
  readonly node: Node;
  readonly keyed: boolean;
}

export const EMPTY: Built = { node: { kind: 'seq', items: [] }, keyed: false };

export function sequence(items: readonly Built[]): Built {
  const [only] = items;
  if (only !== undefined && items.length === 1) return only;
  return { node: { kind: 'seq', items: items.map(({ node }) => node) }, keyed: items.some(({ keyed }) => keyed) };
}

/** The term of one arrow: its messages in sequence, repeated according to `times`. */
export function arrowTerm(messages: readonly ContractMessage[], times: Bounds | null): Built {
  const body = sequence(messages.map(({ index, keyed }) => ({ node: { kind: 'message', message: index }, keyed })));
  return times === null ? body : loopOf(body, times, null);
}

const loopOf = (body: Built, bounds: Bounds, fragment: number | null, each?: string): Built => ({
  node: { kind: 'loop', body: body.node, ...bounds, fragment, keyed: body.keyed, ...(each !== undefined && { each }) },
  keyed: body.keyed,
});

interface Frame {
  readonly fragment: number;
  readonly operands: Built[];
  /** The items that precede the fragment in its enclosing operand. */
  readonly before: Built[];
}

/** The concurrent loops collected so far. */
interface Group {
  readonly loops: readonly Node[];
  readonly built: Built;
}

const groupOf = (loops: readonly Node[], keyed: boolean): Group => ({
  loops,
  built: { node: { kind: 'concurrent', loops }, keyed },
});

/**
 * Builds the interaction term with an explicit stack. `strays` lists concurrent loops that are not adjacent to the
 * rest.
 */
export function diagramTerm(
  diagram: Diagram,
  visits: readonly Visit[],
  choices: FragmentChoices,
  termOf: (arrow: number) => Built,
): { readonly term: Node; readonly strays: readonly number[] } {
  const frames: Frame[] = [];
  const strays: number[] = [];
  let items: Built[] = [];
  let group: Group | null = null;
  for (const visit of visits) {
    switch (visit.kind) {
      case 'message': {
        const built = termOf(visit.index);
        if (!isEmpty(built)) items.push(built);
        break;
      }
      case 'enter':
        frames.push({ fragment: visit.index, operands: [], before: items });
        items = [];
        break;
      case 'operand':
        if (visit.index > 0) frames.at(-1)?.operands.push(sequence(items));
        items = [];
        break;
      case 'leave': {
        const frame = frames.pop();
        if (frame === undefined) throw new Error('a fragment closes that was not opened: the walk pairs them');
        frame.operands.push(sequence(items));
        const built = fragmentTerm(diagram, frame, choices);
        items = frame.before;
        if (isEmpty(built)) break;
        if (!choices.concurrent.has(frame.fragment)) items.push(built);
        else if (group === null) {
          group = groupOf([built.node], built.keyed);
          items.push(group.built);
        } else if (items.at(-1) === group.built) {
          items.pop();
          group = groupOf([...group.loops, built.node], group.built.keyed || built.keyed);
          items.push(group.built);
        } else strays.push(frame.fragment);
      }
    }
  }
  return { term: sequence(items).node, strays };
}

const isEmpty = ({ node }: Built): boolean => node.kind === 'seq' && node.items.length === 0;

function fragmentTerm(diagram: Diagram, { fragment, operands: built }: Frame, choices: FragmentChoices): Built {
  const kind = diagram.fragments[fragment]?.kind ?? 'group';
  // The binding omits all of the fragment's arrows, so nothing is left to choose or repeat.
  if (built.every(isEmpty)) return EMPTY;
  const guards = built.map((_, operand) =>
    choices.guards.findIndex((guard) => guard.fragment === fragment && guard.operand === operand),
  );
  const operands = built.map((operand, index): Built => {
    const guard = guards[index] ?? -1;
    return guard < 0 || isEmpty(operand)
      ? operand
      : { ...operand, node: { kind: 'guarded', guard, body: operand.node } };
  });
  const body = operands[0] ?? EMPTY;
  const keyed = operands.some((operand) => operand.keyed);
  const nodes = operands.map(({ node }) => node);
  switch (kind) {
    case 'alt': {
      // If every branch has a guard, all guards may be false, and then the `alt` is skipped.
      const mayBeNone = nodes.length < 2 || guards.every((guard) => guard >= 0);
      const optional = mayBeNone || choices.optional.has(fragment);
      return { node: { kind: 'alt', operands: nodes, optional, fragment, keyed }, keyed };
    }
    case 'opt':
    case 'break':
      return { node: { kind, body: body.node, fragment, keyed }, keyed };
    case 'loop':
      return loopOf(body, choices.bounds.get(fragment) ?? { min: 0, max: null }, fragment, choices.each.get(fragment));
    case 'par':
    case 'par_over':
      return { node: { kind: 'par', operands: nodes, fragment }, keyed };
    case 'critical':
      return { node: { kind: 'critical', body: body.node, options: nodes.slice(1), fragment, keyed }, keyed };
    case 'rect':
    case 'group':
    case 'ref':
      return sequence(operands);
  }
}
