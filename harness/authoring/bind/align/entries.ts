import { readPattern } from '../../../core/contract/index.ts';
import { MASK } from '../../../core/base/secrets/index.ts';
import type { EntryDetails } from '../entry-lines.ts';
import { refusalDetails, requestDetails, type ArrowContext } from '../flows/entries.ts';
import { printShape } from '../label-shapes.ts';
import { isDrawnAsCall, type Arrow } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import type { InstanceKey } from './instance-key.ts';
import type { Choice, Mapping, MappingProblem, MessageChoice } from './problem.ts';
import { isHealthCheck } from './scoring.ts';
import type { Scored } from './search.ts';
import { unobservableReasons } from './unobservable.ts';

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
  /** The arrow has no events, and `check` skips it by itself because this recording cannot show it. */
  readonly isExcused?: boolean;
  /** Why the entry needs a review. After a repair, this says what is no longer caught. */
  readonly doubt?: string;
  /** For a mapped arrow, the nodes of its `alternatives`. */
  readonly rivals?: readonly CallNode[];
}

const ALTERNATIVES_MAX = 3;
const SIMILAR_WORDS = 0.75;

/** Translates a mapping into one binding entry per arrow. */
export function entriesFor(problem: MappingProblem, mapping: Scored, key: InstanceKey): readonly ArrowEntry[] {
  const [reasons, closeRivals] = [unobservableReasons(problem, mapping), mapping.closeRivals()];
  const isFlow = problem.tree.flow !== undefined;
  return problem.arrows.flatMap((arrow, at): ArrowEntry[] => {
    const choice = mapping.choices[at];
    if (choice === undefined) return [];
    const context = { problem, mapping, arrow };
    const others = alternativesTo(problem, mapping, arrow, choice);
    if (choice.kind !== 'message') {
      const refusal = isFlow && choice.kind === 'reply' ? refusalDetails(context, choice.seen) : {};
      const details = { ...otherDetails(arrow, choice, reasons[at]), ...refusal };
      return [{ arrow, choice, details, alternatives: patternsOf(others, key) }];
    }
    const { isExact, isDistinctive, words } = problem.labelSimilarity(arrow, choice.node);
    const closest = isExact || isDistinctive ? [] : (closeRivals[at] ?? []);
    const details = detailsFor(context, choice, key);
    const rivals = [...new Set([closest, others].flat())].slice(0, ALTERNATIVES_MAX);
    const isLoose = arrow.from === arrow.to && !isExact && words < SIMILAR_WORDS;
    const doubt = isLoose ? { doubt: 'the span has only some words of the label' } : {};
    return [{ arrow, choice, details, alternatives: patternsOf(rivals, key), rivals, ...doubt }];
  });
}

/** The keys that make an arrow match the chosen events. */
export function detailsFor(context: ArrowContext, choice: MessageChoice, key: InstanceKey): EntryDetails {
  const { problem, mapping, arrow } = context;
  const match = patternFor(problem, arrow, choice.node, key);
  const selection = problem.tree.flow === undefined ? { match } : requestDetails(context, choice, match);
  return { ...selection, ...messageDetails(problem, mapping, arrow, problem.arrows.indexOf(arrow)) };
}

const patternsOf = (nodes: readonly CallNode[], key: InstanceKey): readonly string[] =>
  [...new Set(nodes.map((node) => patternOf(node, key)))].slice(0, ALTERNATIVES_MAX);

/**
 * The pattern for an arrow. It says no less than the label, and no more than the sample proves: a drawn query stays if
 * every event has it, and a drawn placeholder does not become the sample's value.
 */
function patternFor(problem: MappingProblem, { template }: Arrow, node: CallNode, key: InstanceKey): string {
  const events = node.events.flatMap((event) => problem.tree.events[event] ?? []);
  const [method, path] = ['http.request.method', 'url.path'].map((name) => events[0]?.attributes?.[name]);
  // In a flow, the name of a GraphQL operation is specific to the test that was recorded.
  if (problem.tree.flow && events[0]?.span?.convention === 'graphql' && method !== undefined && path !== undefined)
    return `${String(method)} ${String(path)}`;
  if (template === undefined || node.shape.method === null) return patternOf(node, key);
  const segments = node.shape.tokens.filter(({ text }) => text !== '/');
  const tokens = node.shape.tokens.map((token) => {
    const drawn = token.text === '/' ? undefined : template.segments.at(segments.indexOf(token) - segments.length);
    return drawn === undefined || drawn.kind === 'text' || 'many' in drawn ? token : { variable: 'id', ...token };
  });
  const queries = events.map(({ attributes }) => new URLSearchParams(String(attributes?.['url.query'] ?? '')));
  const query = template.query.flatMap(({ key: name, value }) => {
    if (!queries.every((one) => one.has(name))) return [];
    return value !== null && queries.every((one) => one.get(name) === value) ? `${name}=${value}` : name;
  });
  const pattern = patternOf(node, key, { ...node.shape, tokens });
  return query.length === 0 ? pattern : `${pattern}?${query.join('&')}`;
}

function messageDetails(
  { arrows, tree }: MappingProblem,
  { choices }: Mapping,
  arrow: Arrow,
  at: number,
): EntryDetails {
  if (choices.some((other) => other.kind === 'reply' && other.call === at))
    return isDrawnAsCall(arrow) ? {} : { call: true };
  if (tree.flow !== undefined) return arrow.drawn.style === 'dashed' && !arrow.isOneWay ? { reply: false } : {};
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
  if (choice.kind === 'reply' || (choice.kind === 'local' && !isDrawnAsCall(arrow))) return [];
  const mapped = new Set<CallNode | null>(choices.flatMap((other) => (other.kind === 'message' ? [other.node] : [])));
  if (choice.kind !== 'message')
    return problem.nodes.filter(
      (node) =>
        node.from === names.get(arrow.from) &&
        node.to === names.get(arrow.to) &&
        !mapped.has(node) &&
        (node.from !== node.to || mapped.has(node.parent) || node.parent === null) &&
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
export function patternOf(node: CallNode, key: InstanceKey = { kind: 'none' }, shape = node.shape): string {
  const { method, tokens } = shape;
  const isKey = (at: number): boolean => key.kind === 'parameter' && key.positions.get(node) === at;
  const pattern = printShape(shape, (_, at) => (key.kind === 'parameter' && isKey(at) ? `{${key.name}}` : '*'));
  if (method !== null) return pattern;
  if (tokens.every(({ variable }) => variable === undefined)) return exactPattern(node.text);
  if (readPattern(pattern).kind === 'words' && !tokens.some(({ text }) => text.includes(MASK))) return pattern;
  const parts = tokens.map(({ text, variable }) =>
    variable === undefined ? escapeRegExp(text) : text.includes(MASK) ? '.+' : '[^ ]+',
  );
  return `label.matches(${JSON.stringify(`^${parts.join('')}$`)})`;
}

/** A pattern that matches only this label. */
const exactPattern = (label: string): string =>
  label.trim() !== '' && readPattern(label).kind === 'label' ? label : `label == ${JSON.stringify(label)}`;

/** Users read the result in their binding, and `RegExp.escape` would write `a` as `\x61`. */
const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/gu, '\\$&');
