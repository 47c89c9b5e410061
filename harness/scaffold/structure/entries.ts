import { readPattern } from '../../contract/index.ts';
import { MASK } from '../../secrets/index.ts';
import { printShape } from '../label-shapes.ts';
import { escapeRegExp, exactPattern } from '../patterns.ts';
import { isDrawnAsCall, type Arrow } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import type { InstanceKey } from './instance-key.ts';
import type { Choice, Mapping, MappingProblem } from './problem.ts';
import { isHealthCheck } from './scoring.ts';
import { unobservableReasons } from './unobservable.ts';

/** The keys of an entry under `messages` that can be inferred. */
export interface EntryDetails {
  readonly match?: string;
  readonly fold?: readonly string[];
  readonly when?: string;
  readonly times?: '0..1' | '0+' | '1+';
  readonly reply?: boolean;
  readonly call?: true;
  readonly inside?: false;
  readonly unobservable?: string;
  readonly erratum?: string;
  readonly status?: string | number;
}

/** What the binding says about one arrow. With no details, the arrow needs no entry. */
export interface ArrowEntry {
  readonly arrow: Arrow;
  readonly choice: Choice;
  readonly details: EntryDetails;
  /**
   * Patterns for other events that the arrow could stand for. For a mapped arrow, these have the same participants and
   * the same parent call as the chosen events, and fit its label too. For an unmapped arrow, they are the unmapped
   * events between its participants.
   */
  readonly alternatives: readonly string[];
}

const ALTERNATIVES_MAX = 3;

/** Translates a mapping into one binding entry per arrow. */
export function entriesFor(problem: MappingProblem, mapping: Mapping, key: InstanceKey): readonly ArrowEntry[] {
  const reasons = unobservableReasons(problem, mapping);
  return problem.arrows.flatMap((arrow, at) => {
    const choice = mapping.choices[at];
    if (choice === undefined) return [];
    const others = alternativesTo(problem, mapping, arrow, choice).map((node) => patternOf(node, key));
    const details: EntryDetails =
      choice.kind === 'message'
        ? { match: patternOf(choice.node, key), ...messageDetails(problem, mapping, arrow, at) }
        : otherDetails(arrow, choice, reasons[at]);
    return [{ arrow, choice, details, alternatives: [...new Set(others)].slice(0, ALTERNATIVES_MAX) }];
  });
}

function messageDetails({ arrows }: MappingProblem, { choices }: Mapping, arrow: Arrow, at: number): EntryDetails {
  if (choices.some((other) => other.kind === 'reply' && other.call === at))
    return isDrawnAsCall(arrow) ? {} : { call: true };
  const opposite = arrows.slice(0, at).findLastIndex(({ from, to }) => from === arrow.to && to === arrow.from);
  // A dashed message below an unmapped arrow in the opposite direction, such as a delivery below a poll, would be read
  // as that arrow's reply. `reply: false` prevents this.
  return arrow.drawn.style === 'dashed' && choices[opposite]?.kind === 'none' ? { reply: false } : {};
}

function otherDetails(arrow: Arrow, { kind }: Choice, unobservable: string | undefined): EntryDetails {
  if (unobservable !== undefined) return { unobservable };
  return kind === 'reply' && (arrow.drawn.style === 'solid' || arrow.isOneWay) ? { reply: true } : {};
}

function alternativesTo(
  problem: MappingProblem,
  { names, choices }: Mapping,
  arrow: Arrow,
  choice: Choice,
): readonly CallNode[] {
  if (choice.kind === 'reply' || choice.kind === 'local') return [];
  const mapped = new Set<CallNode | null>(choices.flatMap((other) => (other.kind === 'message' ? [other.node] : [])));
  if (choice.kind === 'none')
    return problem.nodes.filter(
      (node) =>
        node.from === names.get(arrow.from) &&
        node.to === names.get(arrow.to) &&
        !mapped.has(node) &&
        !problem.labelSimilarity(arrow, node).contradicts,
    );
  const { isExact, isDistinctive } = problem.labelSimilarity(arrow, choice.node);
  if (isExact || isDistinctive) return [];
  // An alternative must also call the participants that the chosen call is drawn to call.
  const callees = [...mapped].flatMap((node) => (node?.parent === choice.node ? [node.to] : []));
  return problem
    .rivalsOf(choice.node)
    .filter((rival) => !isHealthCheck(rival.text))
    .filter((rival) => problem.labelSimilarity(arrow, rival).access >= 0)
    .filter((rival) =>
      callees.every((callee) => problem.nodes.some(({ parent, to }) => parent === rival && to === callee)),
    );
}

/** A binding pattern for the events of a node, with wildcards for IDs and secrets. */
export function patternOf(node: CallNode, key: InstanceKey): string {
  const { method, tokens } = node.shape;
  const isKey = (at: number): boolean => key.kind === 'parameter' && key.positions.get(node) === at;
  const pattern = printShape(node.shape, (_, at) => (key.kind === 'parameter' && isKey(at) ? `{${key.name}}` : '*'));
  if (method !== null) return pattern;
  if (tokens.every(({ variable }) => variable === undefined)) return exactPattern(node.text);
  if (readPattern(pattern).kind === 'words' && !tokens.some(({ text }) => text.includes(MASK))) return pattern;
  const parts = tokens.map(({ text, variable }) =>
    variable === undefined ? escapeRegExp(text) : text.includes(MASK) ? '.+' : '[^ ]+',
  );
  return `label.matches(${JSON.stringify(`^${parts.join('')}$`)})`;
}
