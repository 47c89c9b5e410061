import { valuesOf } from '../../../core/checker/index.ts';
import { compileContract } from '../../../sources/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { judge, plantFaults } from '../../strength/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { isOpen } from '../entry-lines.ts';
import { runTreeOf } from '../flows/run-tree.ts';
import { divisionsOf } from '../flows/sample-runs.ts';
import { keyAttributeOf } from '../key-attribute.ts';
import { matchedPeers, poolsOf, withPools } from '../pools.ts';
import type { Sample } from '../sample.ts';
import { isBetter } from '../search/improve.ts';
import {
  compileLines,
  conformingShare,
  isUnrelated,
  qualityOf,
  verify,
  type Inferred,
  type Verified,
} from '../verify.ts';
import { arrowsOf } from './arrows.ts';
import { draftLines, isOrderOnly, type Draft } from './binding-lines.ts';
import { asParent, callTreeOf, type CallTree } from './call-tree.ts';
import { entriesFor, type ArrowEntry } from './entries.ts';
import { fittingsOf } from './fittings.ts';
import { instanceKeys, sharedIdAttribute } from './instance-key.ts';
import { MappingProblem, type MessageChoice } from './problem.ts';
import { refine, withExcuses } from './refine.ts';
import { repaired, type Tried } from './repairs.ts';
import { undrawnCalls } from './scoring.ts';
import { SEARCH_WIDTH, searchMappings, type Scored } from './search.ts';

/** The search compares every pair of arrows. Longer diagrams are mapped by their most similar events. */
const ARROWS_MAX = 400;
/**
 * Only mappings that score within this distance of the best are checked against the sample. Choosing a clearly worse
 * mapping because it conforms would hide a bug.
 */
const NEAR_TIE = 0.4;
const MAPPINGS_VERIFIED = 4;

/** The runs of a flow are searched once for each way to divide the sample, so fewer arrows are allowed. */
const FLOW_ARROWS_MAX = 100;

/** The repair of one draft may check the sample once for every so many mappings that the search keeps. */
const WIDTH_PER_CHECK = 5;

/** What to map, and how much work to spend on it. */
export interface Task {
  readonly diagram: Diagram;
  readonly sample: Sample;
  readonly searchWidth: number;
  /** The result without a binding, if the sample conforms so. */
  readonly accepted?: Verified | undefined;
  /** Called whenever a draft has been checked against the sample. */
  readonly onCheck?: (() => void) | undefined;
}

/** Maps arrows to the events of single requests. Returns null if nothing fits. */
export function inferFromStructure(task: Task): Inferred | null {
  const { diagram, sample, searchWidth } = task;
  if (diagram.messages.length > ARROWS_MAX) return null;
  const { trees, problemOf } = inputsOf(task);
  const { problem, mappings } = trees
    .map(problemOf)
    .map((one) => ({ problem: one, mappings: searchMappings(one, searchWidth) }))
    .reduce((best, one) => (bestScore(one.mappings) > bestScore(best.mappings) + NEAR_TIE ? one : best));
  const close = closest(mappings);
  // Without parents or trace IDs there is too little structure to settle a tie.
  if (!sample.hasStructure && close.length > 1) return null;
  let best: Tried | null = null;
  for (const mapping of close.filter(({ choices }) => choices.some(({ kind }) => kind === 'message')))
    for (const key of instanceKeys(problem.tree, mapping)) {
      const draft = { mapping, key, entries: entriesFor(problem, mapping, key), unordered: [] };
      const found = bestRepair(task, problem, refine(diagram, problem, draft, sample.trace));
      if (found !== undefined && (best === null || isStronger(found, best))) best = found;
      if (best !== null && (isSettled(best) || isUnrelated(best))) return best;
    }
  return best;
}

/** Whether to prefer a later candidate, which fits the labels less well or has a less likely key. */
const isStronger = (later: Tried, best: Tried): boolean =>
  conformingShare(later) > conformingShare(best) || (later.sample.outcome === 'conforms' && isBetter(later, best));

/** Whether the sample conforms, and no arrow with events was given up for that. */
const isSettled = ({ sample, hasDroppedArrows }: Inferred): boolean =>
  sample.outcome === 'conforms' && hasDroppedArrows !== true;

/** Whether no other search can do better: every arrow is mapped, or those that are not have no events without a binding. */
export const isComplete = (found: Inferred, { accepted }: Task): boolean =>
  isSettled(found) &&
  (found.open.length === 0 || (accepted !== undefined && found.matched.size >= accepted.matched.size));

/** Maps arrows to the events of runs. Returns null unless the diagram spans several requests or has HTTP exchanges. */
export function inferFlow(task: Task): Inferred | null {
  const { diagram, sample, searchWidth } = task;
  if (!sample.hasSpans || diagram.messages.length > FLOW_ARROWS_MAX) return null;
  const { trees, problemOf } = inputsOf(task);
  let best: Inferred | null = null;
  for (const division of trees.slice(0, 1).flatMap(divisionsOf)) {
    const problem = problemOf(runTreeOf(division.variants));
    const [mapping] = searchMappings(problem, searchWidth);
    const requests = mapping?.choices.flatMap((choice) => (choice.kind === 'message' ? [choice] : [])) ?? [];
    const entryPoints = new Set(requests.flatMap(({ node }) => (node.parent === null ? [asParent(node)] : [])));
    const hasExchanges = requests.some(({ node }) => problem.exampleOf(node)?.span?.isExchange === true);
    if (mapping === undefined || (entryPoints.size < 2 && !hasExchanges)) continue;
    const entries = entriesFor(problem, mapping, { kind: 'none' });
    // Naming the values that join requests may break a run, so it is also tried without, or only so if none is needed.
    const isOneRequest = requests.filter(({ node }) => node.parent === null).length < 2;
    const joining =
      isOneRequest || task.accepted !== undefined ? [] : joiningNames(problem, requests, division.joinedBy);
    for (const names of joining.length === 0 ? [[]] : [joining, []]) {
      const draft = withExcuses(
        diagram,
        problem,
        { mapping, key: { kind: 'join', names }, entries, unordered: [] },
        sample.trace,
      );
      const found = bestRepair(task, problem, draft);
      if (found !== undefined && (best === null || qualityOf(found) > qualityOf(best))) best = found;
      if (found !== undefined && isComplete(found, task)) return found;
    }
  }
  return best;
}

/** Of the values that join requests anywhere in the sample, those that differ between the runs of the mapped requests. */
function joiningNames(
  { tree }: MappingProblem,
  requests: readonly MessageChoice[],
  names: readonly string[],
): string[] {
  const runs = new Set(requests.flatMap(({ seen }) => [...seen.firstInRequest.keys()]));
  const events = tree.events.filter((_, at) => runs.has(tree.flow?.[at]?.run ?? -1));
  const values = events.flatMap((event) => valuesOf(event, undefined));
  const textsOf = (name: string): Set<string> =>
    new Set(values.flatMap((one) => (one.name === name ? [one.text] : [])));
  return names.filter((name) => textsOf(name).size >= Math.min(2, runs.size));
}

const bestScore = ([best]: readonly Scored[]): number => best?.score ?? -Infinity;

const closest = (mappings: readonly Scored[]): readonly Scored[] =>
  mappings.filter(({ score }) => score > bestScore(mappings) - NEAR_TIE).slice(0, MAPPINGS_VERIFIED);

/** The call trees that the sample may have for this diagram, the likeliest first, and the problem for a tree. */
export function inputsOf({ diagram, sample, searchWidth, accepted }: Task): {
  readonly trees: readonly CallTree[];
  readonly problemOf: (tree: CallTree) => MappingProblem;
} {
  const contract = compileContract(diagram, []).value;
  const pools = poolsOf(contract, sample.masked, accepted === undefined ? [] : matchedPeers(contract, sample.masked));
  const trace = withPools(sample.masked, pools);
  // A drawn query may be all that tells two requests apart.
  const queries = arrowsOf(diagram, contract).filter(({ template }) => (template?.query.length ?? 0) > 0);
  const classOf = (event: TraceEvent): string => queries.map(({ matchesAsDrawn }) => matchesAsDrawn(event)).join();
  const isShared = pools.size === 0 && !sample.hasSpans;
  const nodesMax = 5 * Math.max(searchWidth, SEARCH_WIDTH);
  return {
    trees: isShared ? [sample.tree()] : fittingsOf(contract, trace.events).map((events) => callTreeOf(events, classOf)),
    problemOf(tree) {
      const keyAttribute = sample.hasSpans ? sharedIdAttribute(tree) : keyAttributeOf(trace)?.key;
      return new MappingProblem({ diagram, contract, pools, keyAttribute, nodesMax, tree });
    },
  };
}

function bestRepair(task: Task, problem: MappingProblem, draft: Draft): Tried | undefined {
  const checksMax = Math.ceil(task.searchWidth / WIDTH_PER_CHECK);
  return repaired(draft, {
    problem,
    trace: task.sample.trace,
    checksMax,
    accepted: task.accepted,
    judge: (one) => judged(task, problem, one),
  });
}

/** Checks the sample with a draft. It is better if more runs conform, then with fewer violations, then if it is stronger. */
function judged(
  { diagram, sample: { trace }, onCheck }: Task,
  problem: MappingProblem,
  draft: Draft,
): Tried | undefined {
  const contract = compileLines(diagram, draftLines(problem, draft));
  if (contract === null) return undefined;
  const result = verify(contract, trace);
  onCheck?.();
  const failed = result.instances.filter(({ outcome }) => outcome !== 'conforms');
  const problems = failed.reduce((sum, { violations }) => sum + Math.max(1, violations.length), 0);
  let caught = result.sample.outcome === 'conforms' ? undefined : 0;
  const strength = (): number => (caught ??= judge(contract, plantFaults(diagram, [contract], trace)).caught.length);
  const withDoubt = (entry: ArrowEntry): ArrowEntry => {
    const { arrow, choice } = entry;
    const isGuess = choice.kind === 'message' && !problem.labelSimilarity(arrow, choice.node).sharesWord;
    const isBlamed = result.violations.some((violation) => violation.arrow === arrow.drawn.index);
    return isGuess && isBlamed
      ? { ...entry, doubt: 'the sample violates this arrow, so the entry may be wrong' }
      : entry;
  };
  const linesOf = (test: (entry: ArrowEntry) => boolean): number[] =>
    draft.entries.filter(test).map(({ arrow }) => arrow.drawn.line);
  return {
    ...result,
    draft,
    search: { problem, mapping: draft.mapping },
    merit: [conformingShare(result), -problems, strength],
    hasDroppedArrows: draft.entries.some(({ doubt, choice }) => doubt !== undefined && choice.kind === 'none'),
    lines: draftLines(problem, { ...draft, entries: draft.entries.map(withDoubt) }, result.events),
    open: linesOf((entry) => isOpen(entry) && entry.isExcused !== true && !result.events[entry.arrow.drawn.index]),
    orderOnly: linesOf(isOrderOnly),
    isShapeOnly: problem.tree.flow === undefined && isShapeOnly(problem, draft),
  };
}

/**
 * Whether the mapping rests on the shape of the call tree alone. False if the first label is exact, or if there are two
 * of these signs that the sample shows this flow: a similar first label, many similar labels, few undrawn calls, or
 * five or more calls with nothing left unmapped or undrawn.
 */
function isShapeOnly(problem: MappingProblem, { mapping, entries }: Draft): boolean {
  const labels = problem.arrows.flatMap((arrow, at) => {
    const choice = mapping.choices[at];
    return choice?.kind === 'message' ? [problem.labelSimilarity(arrow, choice.node)] : [];
  });
  const similar = labels.map(({ isExact, sharesWord }) => isExact || sharesWord);
  const signs = [
    similar[0],
    similar.filter(Boolean).length * 3 >= labels.length,
    undrawnCalls(problem, mapping) * 3 <= labels.length,
    labels.length >= 5 && undrawnCalls(problem, mapping) === 0 && !entries.some(isOpen),
  ];
  return labels[0]?.isExact !== true && signs.filter(Boolean).length < 2;
}
