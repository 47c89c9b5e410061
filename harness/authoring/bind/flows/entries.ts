/** What a binding must say about the arrows of a flow, whose requests often differ only in their content. */
import { isUnsuccessful } from '../../../core/checker/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { EntryDetails } from '../entry-lines.ts';
import { isConditional, isInLoop, type Arrow } from '../align/arrows.ts';
import type { CallNode } from '../align/call-tree.ts';
import { roleOf } from '../align/name-similarity.ts';
import type { Occurrences } from '../align/occurrences.ts';
import type { Mapping, MappingProblem, MessageChoice } from '../align/problem.ts';
import { conditionFor } from './features.ts';

/** An arrow, and the mapping that it is part of. */
export interface ArrowContext {
  readonly problem: MappingProblem;
  readonly mapping: Mapping;
  readonly arrow: Arrow;
}

/** The keys that select the chosen requests, and no others that have the same `pattern`. */
export function requestDetails(context: ArrowContext, choice: MessageChoice, pattern: string): EntryDetails {
  const { problem, mapping, arrow } = context;
  const { node, seen } = choice;
  const [at = 0] = seen.events;
  const request = node.reading?.request ?? node;
  const isAlike = ({ from, to, text }: CallNode): boolean =>
    from === request.from && to === request.to && text === request.text;
  const alike = problem.tree.nodes
    .filter(isAlike)
    .flatMap((one) => problem.statistics.repetitionsOf(one))
    .filter((one) => one !== seen);
  const run = problem.tree.flow?.[at]?.run ?? -1;
  const positionOf = (one: Occurrences): number => one.firstInRequest.get(run) ?? NaN;
  const mapped = mapping.choices.flatMap((other) => (other.kind === 'message' ? [positionOf(other.seen)] : []));
  const previous = Math.max(...mapped.filter((position) => position < at));
  const next = Math.min(...mapped.filter((position) => position > at));
  const repeats = alike.filter((one) => positionOf(one) > previous && positionOf(one) < next);
  const eventsOf = (list: readonly Occurrences[]): TraceEvent[] =>
    list.flatMap(({ events }) => events.flatMap((event) => problem.tree.events[event] ?? []));
  const isNamed = node.reading?.as !== 'page' && eventsOf([seen]).some(arrow.matchesAsDrawn);
  // One step of a person may be several requests, such as a form with two pages.
  const isStep = node.kind === 'call' && isPerson(problem, arrow.from) && !isInLoop(arrow) && !arrow.template;
  if (isStep && !isNamed && repeats.length > 0) return { fold: [pattern, ...repeats.map(() => pattern)] };
  const own = [seen, ...(isInLoop(arrow) ? repeats : [])];
  const labelOf = (one: Occurrences): string | undefined =>
    problem.arrows[mapping.choices.findIndex((other) => other.seen === one)]?.drawn.text;
  const rivals = alike.filter((one) => !own.includes(one) && labelOf(one) !== arrow.drawn.text);
  const matching = eventsOf(rivals).filter((event) => !isNamed || arrow.matchesAsDrawn(event));
  const when = node.reading?.as === 'page' ? undefined : conditionFor(arrow.drawn.text, eventsOf(own), matching);
  const condition = when === undefined ? {} : { when };
  if (isNamed) return when === undefined || arrow.template !== undefined ? condition : { match: pattern, when };
  const erratum = arrow.template === undefined ? {} : { erratum: `the request is ${pattern}` };
  return { match: pattern, ...condition, ...erratum };
}

/** A reply that fails in every run, such as a 401 challenge or a cache miss, is a normal part of the flow. */
export function refusalDetails({ problem: { tree }, arrow }: ArrowContext, replies: Occurrences | null): EntryDetails {
  const isRefused = replies?.events.flatMap((reply) => tree.events[reply] ?? []).every(isUnsuccessful) === true;
  const isOneOfSeveral = arrow.scopes.some(({ kind }) => kind === 'alt' || kind === 'loop');
  return isRefused && arrow.status === undefined && !isOneOfSeveral ? { status: 'error' } : {};
}

const isPerson = (problem: MappingProblem, lifeline: number): boolean =>
  problem.people.has(lifeline) || /browser|user.?agent/iu.test(problem.labelOf(lifeline));

/**
 * Why an arrow that has no request in the run is unobservable. Undefined if no reason applies: the missing request may
 * then be a bug, so the arrow is still checked.
 */
export function reasonInFlow({ problem, mapping: { names }, arrow }: ArrowContext): string | undefined {
  const { from, to, template } = arrow;
  if (template !== undefined) return undefined;
  if ([from, to].some((end) => isPerson(problem, end) && !names.has(end)))
    return 'spans do not record what a person does or sees';
  const isRecorded = (lifeline: number): boolean => (names.get(lifeline) ?? EXTERNAL_CALLER) !== EXTERNAL_CALLER;
  if (!isRecorded(from) && !isRecorded(to) && !arrow.scopes.some(isConditional))
    return 'neither participant is recorded';
  const isStore = (end: number): boolean => /database|cache|broker/u.test(roleOf(problem.labelOf(end)) ?? '');
  return problem.hasOnlyExchanges && (isStore(from) || isStore(to)) ? 'only HTTP exchanges were recorded' : undefined;
}
