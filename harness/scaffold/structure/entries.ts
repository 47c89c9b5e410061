import { readPattern } from '../../contract/index.ts';
import { MASK } from '../../secrets/index.ts';
import { EXTERNAL_CALLER } from '../../trace/index.ts';
import { printShape } from '../label-shapes.ts';
import { escapeRegExp, exactPattern } from '../patterns.ts';
import { isConditional, isDrawnAsCall, type Arrow } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import type { InstanceKey } from './instance-key.ts';
import type { Choice, Mapping, MappingProblem } from './problem.ts';
import { isHealthCheck } from './scoring.ts';

/** The keys of an entry under `messages` that structure can infer. */
export interface EntryDetails {
  readonly match?: string;
  readonly reply?: boolean;
  readonly call?: true;
  readonly inside?: false;
  readonly unobservable?: string;
}

/** What the binding says about one arrow. With no details, the arrow needs no entry. */
export interface ArrowEntry {
  readonly arrow: Arrow;
  readonly choice: Choice;
  readonly details: EntryDetails;
  /** Patterns for other events in the same position. If the arrow is mapped, its label did not rule them out. */
  readonly alternatives: readonly string[];
}

const ALTERNATIVES_MAX = 3;

/** Translates a mapping into one binding entry per arrow. */
export function entriesFor(problem: MappingProblem, mapping: Mapping, key: InstanceKey): readonly ArrowEntry[] {
  return problem.arrows.flatMap((arrow, at) => {
    const choice = mapping.choices[at];
    if (choice === undefined) return [];
    const others = alternativesTo(problem, mapping, arrow, choice).map((node) => patternOf(node, key));
    const isAnswered = mapping.choices.some((other) => other.kind === 'reply' && other.call === at);
    const details: EntryDetails =
      choice.kind === 'message'
        ? { match: patternOf(choice.node, key), ...(isAnswered && !isDrawnAsCall(arrow) ? { call: true } : {}) }
        : otherDetails(problem, mapping, arrow, choice);
    return [{ arrow, choice, details, alternatives: [...new Set(others)].slice(0, ALTERNATIVES_MAX) }];
  });
}

function otherDetails(problem: MappingProblem, mapping: Mapping, arrow: Arrow, choice: Choice): EntryDetails {
  if (choice.kind === 'reply') {
    const call = mapping.choices[choice.call]?.kind === 'none' ? problem.arrows[choice.call] : undefined;
    if (call !== undefined && whyUnobservable(problem, mapping, call) !== undefined)
      return { unobservable: 'reply to an unobservable call' };
    return arrow.drawn.style === 'solid' || arrow.isOneWay ? { reply: true } : {};
  }
  const unobservable = whyUnobservable(problem, mapping, arrow);
  return unobservable === undefined ? {} : { unobservable };
}

/** Only what a trace cannot show is excused. Any other arrow without events may be a bug, and stays in the contract. */
function whyUnobservable(problem: MappingProblem, { names, choices }: Mapping, arrow: Arrow): string | undefined {
  const { from, to, scopes, drawn, template } = arrow;
  const above = problem.arrows.slice(0, problem.arrows.indexOf(arrow));
  if (from === to) {
    const tracesSteps = problem.arrows.some(
      (other, at) => other.from === from && other.to === from && choices[at]?.seen,
    );
    return tracesSteps && scopes.some(isConditional) ? undefined : 'internal step that the sample does not record';
  }
  const opposite = choices[above.findLastIndex((other) => other.from === to && other.to === from)];
  if (opposite?.kind === 'message') {
    const isAcknowledgement =
      opposite.node.kind === 'async' && drawn.style === 'dashed' && ACKNOWLEDGEMENT.test(drawn.text);
    return isAcknowledgement ? 'acknowledgement of an asynchronous message' : undefined;
  }
  if (template !== undefined) return undefined;
  if (problem.people.has(from) && !(names.has(from) && names.has(to))) return 'human action';
  if (problem.people.has(to)) return 'shown to a person';
  return opposite === undefined && names.get(to) === EXTERNAL_CALLER
    ? 'sent to a caller that records no spans'
    : undefined;
}

const ACKNOWLEDGEMENT = /^\s*$|\b(?:ack\w*|ok|accepted|(?:en)?queued|published|confirm\w*|stored|offset)\b/iu;

function alternativesTo(
  problem: MappingProblem,
  { names, choices }: Mapping,
  arrow: Arrow,
  choice: Choice,
): readonly CallNode[] {
  if (choice.kind === 'reply') return [];
  const mapped = new Set<CallNode | null>(choices.flatMap((other) => (other.kind === 'message' ? [other.node] : [])));
  if (choice.kind === 'none')
    return problem.nodes.filter(
      (node) => node.from === names.get(arrow.from) && node.to === names.get(arrow.to) && !mapped.has(node),
    );
  const { isExact, isDistinctive } = problem.labelSimilarity(arrow, choice.node);
  if (isExact || isDistinctive) return [];
  // A call is also identified by the participants that it calls in turn.
  const callees = [...mapped].flatMap((node) => (node?.parent === choice.node ? [node.to] : []));
  return problem
    .rivalsOf(choice.node)
    .filter((rival) => !isHealthCheck(rival.text))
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
