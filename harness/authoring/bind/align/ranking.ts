/** Ranks the operations that each arrow may mean, given the answers that a binding already has. */
import { isBlank, labelTestOf, withMembers } from '../../../core/checker/index.ts';
import { isFannedOut, NOT_A_CALL, type Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { uniqueName, type EntryDetails } from '../entry-lines.ts';
import type { ArrowContext } from '../flows/entries.ts';
import type { Sample } from '../sample.ts';
import type { Guess } from '../verify.ts';
import type { Arrow } from './arrows.ts';
import { isLasting } from './binding-lines.ts';
import { asParent, type CallNode, type CallTree } from './call-tree.ts';
import { detailsFor, patternOf } from './entries.ts';
import { inputsOf } from './infer.ts';
import { hasName } from './name-similarity.ts';
import type { Mapping, MappingProblem } from './problem.ts';
import { isHealthCheck, ownScore, WEIGHTS } from './scoring.ts';
import { obeys, SEARCH_WIDTH, searchMappings, type Pins } from './search.ts';

/** An operation that an arrow may mean, and the entries under `participants` that it needs. */
export interface Ranked {
  readonly node: CallNode;
  /** The keys of its entry under `messages`. */
  readonly details: EntryDetails;
  readonly participants: readonly (readonly [string, readonly string[]])[];
  /** The search chose it, and the label has a word that only it has. */
  readonly isSingledOut: boolean;
}

/** The search runs again after each answer that differs from its own, so it is narrower than the first one. */
const REPEAT_WIDTH = 30;

const problems = new WeakMap<Guess, MappingProblem>();

/** The candidates of each call by its index, best first, and the tree that has their nodes. */
export function rankCandidates(
  { diagram, sample }: { readonly diagram: Diagram; readonly sample: Sample },
  guess: Guess,
  contract: Contract,
): { readonly tree: CallTree; readonly arrows: ReadonlyMap<number, readonly Ranked[]> } {
  const { search } = guess.best;
  const problem = search?.problem ?? problems.get(guess) ?? problemFor(diagram, sample);
  problems.set(guess, problem);
  const pins = pinsOf(problem, contract);
  const isCurrent = search?.mapping.choices.every((choice, at) => obeys(pins[at], choice)) === true;
  const pinned: Pins = new Map(problem.arrows.flatMap((arrow, at) => (pins[at] ? [[arrow, pins[at]]] : [])));
  const mapping = isCurrent ? search.mapping : searchMappings(problem, REPEAT_WIDTH, pinned)[0];
  const isTrusted = !guess.isRefused || pins.some((nodes) => (nodes?.length ?? 0) > 0);
  const replies = new Set(problem.contract.messages.flatMap(({ kind, drawn }) => (kind === 'reply' ? drawn : [])));
  const mayBe = nameTestOf(problem, contract);
  const withNodes = withMembers(contract, sample.masked.events);
  const settled = problem.arrows.flatMap((arrow, at) => {
    const choice = mapping?.choices[at];
    if (choice?.kind !== 'message') return [];
    return pinned.has(arrow) || problem.labelSimilarity(arrow, choice.node).isExact ? choice.node : [];
  });
  const arrows = problem.arrows.flatMap((arrow, at) => {
    const choice = mapping?.choices[at];
    const chosen = choice?.kind === 'message' ? choice.node : undefined;
    if (chosen === undefined && replies.has(arrow.drawn.index)) return [];
    const others = rankNodes(problem, mapping ?? { choices: [], names: new Map() }, arrow).filter(
      ({ from, to }) => mayBe(arrow.from, from) && mayBe(arrow.to, to),
    );
    // An operation that is known to be another arrow's comes last.
    const free = others.filter((node) => !settled.includes(node));
    const ranked = [...new Set([chosen ?? [], free, others].flat())].map((node): Ranked => {
      const { isExact, isDistinctive } = problem.labelSimilarity(arrow, node);
      const isSingledOut = node === chosen && isTrusted && (isExact || isDistinctive);
      const details = node === chosen && mapping ? chosenDetails({ problem, mapping, arrow }, at) : undefined;
      return {
        node,
        details: details ?? { match: patternOf(node) },
        participants: participantsFor(problem, withNodes, arrow, node),
        isSingledOut,
      };
    });
    return [[arrow.drawn.index, ranked] as const];
  });
  return { tree: problem.tree, arrows: new Map(arrows) };
}

/** The entries under `participants` that an arrow needs for any node, also one that is no candidate. */
export function participantsOfNode(
  { diagram, sample, contract }: { readonly diagram: Diagram; readonly sample: Sample; readonly contract: Contract },
  guess: Guess,
  index: number,
  node: CallNode,
): Ranked['participants'] {
  const problem = guess.best.search?.problem ?? problems.get(guess) ?? problemFor(diagram, sample);
  const arrow = problem.arrows.find(({ drawn }) => drawn.index === index);
  return arrow === undefined ? [] : participantsFor(problem, withMembers(contract, sample.masked.events), arrow, node);
}

/** A participant may have a second name, such as another RPC service, but not the name of another participant. */
function nameTestOf(problem: MappingProblem, { lifelines }: Contract): (lifeline: number, name: string) => boolean {
  const found = lifelines.map((lifeline) => problem.names.filter((name) => hasName(lifeline, name)));
  const owned = new Set(found.flat());
  return (lifeline, name) =>
    found[lifeline]?.length === 0 || found[lifeline]?.includes(name) === true || !owned.has(name);
}

/** In a flow, the pattern alone may also match the requests of other arrows, or only a part of a person's action. */
function chosenDetails(context: ArrowContext, at: number): EntryDetails | undefined {
  const choice = context.mapping.choices[at];
  if (choice?.kind !== 'message') return undefined;
  const { match = patternOf(choice.node), ...details } = detailsFor(context, choice, { kind: 'none' });
  // The user says what the arrow means, so its label is not declared wrong.
  delete details.erratum;
  return details.fold === undefined ? { match, ...details } : details;
}

function problemFor(diagram: Diagram, sample: Sample): MappingProblem {
  const { trees, problemOf } = inputsOf({ diagram, sample, searchWidth: SEARCH_WIDTH });
  return problemOf(trees[0] ?? sample.tree());
}

/** For each arrow that the binding answers, the nodes that its pattern matches. */
const pinsOf = (problem: MappingProblem, contract: Contract): readonly (readonly CallNode[] | undefined)[] =>
  problem.arrows.map(({ drawn: { index } }) => {
    if (contract.notes.some(({ drawn, reason }) => drawn === index && reason === NOT_A_CALL)) return [];
    const message = contract.messages.find(({ drawn, kind }) => drawn === index && kind !== 'reply');
    if (message === undefined || contract.bound?.includes(index) !== true) return undefined;
    const matches = labelTestOf(message.match);
    const nodes = problem.nodes.filter((node) => [problem.exampleOf(node) ?? []].flat().some(matches));
    return nodes.length > 0 ? nodes : undefined;
  });

/** Orders the nodes by their labels, their participants and their place among the nodes of the other arrows. */
function rankNodes(problem: MappingProblem, { choices, names }: Mapping, arrow: Arrow): readonly CallNode[] {
  const taken = new Set<CallNode | null>(choices.flatMap((one) => (one.kind === 'message' ? asParent(one.node) : [])));
  const endScore = (lifeline: number, name: string): number =>
    WEIGHTS.name * (names.get(lifeline) === name ? 2 : problem.nameScore(lifeline, name));
  const scoreOf = (node: CallNode): number =>
    ownScore(problem, arrow, node) +
    endScore(arrow.from, node.from) +
    endScore(arrow.to, node.to) +
    (taken.has(node) ? WEIGHTS.sharedName : 0) +
    (problem.labelSimilarity(arrow, node).contradicts ? WEIGHTS.otherAccess : 0) +
    ((node.parent === null ? arrow === problem.arrows[0] : taken.has(node.parent)) ? 0 : WEIGHTS.foreignParent);
  // Frameworks emit many internal spans, and probes many health checks.
  const isPlausible = (node: CallNode): boolean =>
    node.from === node.to || isHealthCheck(node.text)
      ? problem.labelSimilarity(arrow, node).sharesWord
      : arrow.from !== arrow.to;
  return problem.nodes
    .filter((node) => node.reading === undefined && isPlausible(node))
    .map((node) => ({ node, score: scoreOf(node) }))
    .sort((one, other) => other.score - one.score)
    .map(({ node }) => node);
}

/** The ends of the arrow that do not have the node's names yet. A mapped participant keeps its other names. */
function participantsFor(
  problem: MappingProblem,
  contract: Contract,
  arrow: Arrow,
  node: CallNode,
): Ranked['participants'] {
  const ends = new Map([
    [arrow.from, node.from],
    [arrow.to, node.to],
  ]);
  const mayBe = nameTestOf(problem, contract);
  return [...ends]
    .filter((end) => !isLeftToChecker(problem, contract, end))
    .flatMap(([index, name]) => {
      if (!mayBe(index, name)) return [];
      const [lifeline, plain] = [contract.lifelines[index], problem.contract.lifelines[index]];
      if (lifeline === undefined || plain === undefined || hasName(lifeline, name) || !isLasting(name)) return [];
      const others =
        lifeline.isMapped === true
          ? lifeline.traced.map((one) => one.name)
          : problem.names.filter((one) => hasName(lifeline, one));
      return [[uniqueName(problem.contract, plain), [...others, ...(problem.pools.get(name) ?? [name])]] as const];
    });
}

/** A list of names would merge members. Once the arrow has its text, the rule for absent participants finds them. */
const isLeftToChecker = (
  { hasSpans }: MappingProblem,
  contract: Contract,
  [index, name]: readonly [number, string],
): boolean => isFannedOut(contract, index) || (!hasSpans && isBlank(name));
