import { clientScore, requestScore } from '../flows/run-scoring.ts';
import { bestPaths, decisionsOf, type Alignment } from '../search/beam.ts';
import { isDrawnAsCall, isInLoop, type Arrow } from './arrows.ts';
import { asParent, type CallNode } from './call-tree.ts';
import { hasProvenLayers, layerEvidence, shareProcess } from './layers.ts';
import { isFrontTier } from './name-similarity.ts';
import { namesScore } from './naming.ts';
import { type Occurrences } from './occurrences.ts';
import type { Choice, Mapping, MappingProblem } from './problem.ts';
import { consistencyScore, coverageScore, ownScore, positionScorer, WEIGHTS, type Step } from './scoring.ts';

/** Partial mappings kept after each arrow, by default. */
export const SEARCH_WIDTH = 200;
/** Above this many arrows the beam narrows, so that the work stays about constant. */
const FULL_WIDTH_ARROWS = 40;

interface Option {
  readonly choice: Choice;
  readonly gain: number;
}

/** A request of a flow may be any of this many occurrences of its node that are still free. */
const OCCURRENCES_MAX = 8;
/** A flow has more ways to read each request, and little nesting to tell them apart, so its beam is narrower. */
const FLOW_WIDTH_SHARE = 0.3;
/** A choice is a close call if another scores within this distance. */
const CLOSE_CALL = 1;

/** A complete mapping. */
export interface Scored extends Mapping {
  readonly score: number;
  /** For each arrow, the node that fits nearly as well as the chosen one, if there is one. */
  readonly closeRivals: () => readonly (CallNode | undefined)[];
}

/** The nodes to which some arrows are limited. An arrow with an empty list stands for no node. */
export type Pins = ReadonlyMap<Arrow, readonly CallNode[]>;

/** Finds the best mappings of arrows to call tree nodes, best first, by beam search from the top of the diagram. */
export function searchMappings(problem: MappingProblem, searchWidth: number, pins?: Pins): readonly Scored[] {
  const share = Math.min(1, (FULL_WIDTH_ARROWS / problem.arrows.length) ** 2);
  const width = Math.ceil(searchWidth * share * (problem.tree.flow === undefined ? 1 : FLOW_WIDTH_SHARE));
  const alignment = alignmentOf(problem, pins);
  const isRival = (other: Choice, chosen: Choice): boolean =>
    other.kind === 'message' && chosen.kind === 'message' && other.node.text !== chosen.node.text;
  return bestPaths(alignment, width)
    .filter(({ state }) => hasProvenLayers(problem, state))
    .map((path) => ({
      ...path.state,
      score: path.score + coverageScore(problem, path.state),
      closeRivals: () =>
        decisionsOf(alignment, path, isRival).map(({ rival }) =>
          rival?.choice.kind === 'message' && rival.margin < CLOSE_CALL ? rival.choice.node : undefined,
        ),
    }))
    .sort((one, other) => other.score - one.score);
}

function alignmentOf(problem: MappingProblem, pins: Pins | undefined): Alignment<Mapping, Choice> {
  const ownScores = problem.arrows.map((): OwnScores => new Map());
  return {
    steps: problem.arrows.length,
    initial: { choices: [], names: problem.knownNames },
    movesOf(mapping, at) {
      const [arrow, own] = [problem.arrows[at], ownScores[at]];
      if (arrow === undefined || own === undefined) return [];
      const step = { problem, mapping, arrow, relations: problem.relations[at] ?? [] };
      const options = optionsFor(step, own);
      const pinned = options.filter(({ choice }) => obeys(pins?.get(arrow), choice));
      // A mapping that cannot obey a pin stays in the beam, but falls behind all that can.
      const kept = pinned.length > 0 ? pinned : options.slice(0, 1).map((one) => ({ ...one, gain: WEIGHTS.brokenPin }));
      return kept.map(({ choice, gain }) => ({
        choice,
        gain: gain + consistencyScore(step, choice),
        next: () => extend(mapping, arrow, choice),
      }));
    },
  };
}

/** Whether a choice agrees with the pin of its arrow, if that has one. */
export const obeys = (nodes: readonly CallNode[] | undefined, choice: Choice): boolean =>
  nodes === undefined || (choice.kind === 'message' ? nodes.includes(choice.node) : nodes.length === 0);

/** The cached scores of one arrow that do not depend on the other arrows. */
type OwnScores = Map<CallNode, Map<Occurrences, number>>;

function extend({ choices, names }: Mapping, { from, to }: Arrow, choice: Choice): Mapping {
  const extended = { choices: [...choices, choice], names };
  if (choice.kind === 'local') return { ...extended, names: new Map(names).set(to, names.get(from) ?? '') };
  if (choice.kind !== 'message') return extended;
  return { ...extended, names: new Map(names).set(from, choice.node.from).set(to, choice.node.to) };
}

function optionsFor(step: Step, ownScores: OwnScores): readonly Option[] {
  const incoming = openIncoming(step);
  const handled = incoming.map((at) => step.mapping.choices[at]).findLast((choice) => choice?.kind === 'message');
  const positionScore = positionScorer(step, handled && asParent(handled.node));
  const { from, to } = step.arrow;
  const isLocal = from !== to && shareProcess(step.problem, step.mapping, from, to);
  const reply = isLocal ? LOCAL : replyOption(step, incoming);
  const replyScore = step.arrow.drawn.style === 'dashed' && reply?.choice.seen ? WEIGHTS.ignoredReply : 0;
  const messages = step.problem.nodes.flatMap((node): Option[] => {
    const names = namesScore(step, node);
    if (names === null || !isPlausible(step, node)) return [];
    // The messages of a stream are drawn like replies.
    const isStreamed = step.problem.exampleOf(node)?.span?.stream === 'message';
    if (replyScore < 0 && !isStreamed && !step.problem.labelSimilarity(step.arrow, node).sharesWord) return [];
    const context = names + positionScore(node) + (isStreamed ? 0 : replyScore) + forwardScore(step, incoming, node);
    const known = ownScores.getOrInsertComputed(node, () => new Map<Occurrences, number>());
    return freeOccurrences(step, node).flatMap((seen) => {
      const own = known.getOrInsertComputed(
        seen,
        () => ownScore(step.problem, step.arrow, node) + requestScore(step, node, seen),
      );
      if (own === -Infinity) return [];
      const isShared = step.mapping.choices.some((other, at) => other.seen === seen && isOtherBranch(step, at));
      const gain =
        (isShared ? sharedScore(step, node) : own) + context + clientScore(step, node, seen) + gapScore(step, seen);
      return [{ choice: { kind: 'message', node, seen, isShared }, gain }];
    });
  });
  return [reply ?? { choice: { kind: 'none', seen: null }, gain: 0 }, ...newLayerOptions(step), ...messages];
}

const LOCAL: Option = { choice: { kind: 'local', seen: null, needsProof: false }, gain: 0 };

/** Reads the arrow as the first call to another layer of its sender's process. */
function newLayerOptions({ problem, mapping, arrow }: Step): readonly Option[] {
  const evidence = layerEvidence(problem, mapping, arrow);
  if (evidence === 'none') return [];
  // A name that suggests a layer gets a small gain, so that this option beats leaving the arrow unmapped even in a
  // branch that the sample never takes.
  if (evidence === 'named') return [{ ...LOCAL, gain: WEIGHTS.namedLayer }];
  return [{ choice: { kind: 'local', seen: null, needsProof: true }, gain: WEIGHTS.unnamedLayer }];
}

/** The arrows above this one, on the same path through the diagram, that go to its sender and have no reply yet. */
function openIncoming({ problem, mapping, arrow, relations }: Step): readonly number[] {
  const { choices } = mapping;
  const open = new Set<number>();
  for (const [at, choice] of choices.entries()) {
    const earlier = problem.arrows[at];
    if (earlier === undefined || relations[at]?.kind !== 'sequential') continue;
    if (choice.kind !== 'reply') {
      if (
        shareProcess(problem, mapping, earlier.to, arrow.from) &&
        !shareProcess(problem, mapping, earlier.from, earlier.to)
      )
        open.add(at);
    } else if (relations[at].needsEarlier || isInEveryBranch(problem, choices, at)) open.delete(choice.call);
  }
  return [...open];
}

/**
 * Whether an alternative branch also has a reply to the same call. The call is then closed below the fragment, whereas
 * a reply in an `opt` leaves it open.
 */
function isInEveryBranch({ relations }: MappingProblem, choices: readonly Choice[], at: number): boolean {
  const callOf = (choice: Choice | undefined): number => (choice?.kind === 'reply' ? choice.call : -1);
  return (relations[at] ?? []).some(
    ({ kind }, other) => kind === 'exclusive' && callOf(choices[other]) === callOf(choices[at]),
  );
}

/**
 * Reads the arrow as the reply to the latest open call in the other direction. A solid arrow needs a reply in the sample,
 * or a status if the sample lacks the call.
 */
function replyOption({ problem, mapping, arrow }: Step, incoming: readonly number[]): Option | undefined {
  const isDashed = arrow.drawn.style === 'dashed';
  const call = incoming.findLast((at) => {
    const [earlier, choice] = [problem.arrows[at], mapping.choices[at]];
    if (earlier === undefined || !shareProcess(problem, mapping, earlier.from, arrow.to)) return false;
    return choice?.kind === 'message' ? choice.node.kind === 'call' : isDrawnAsCall(earlier);
  });
  if (call === undefined || (!isDashed && arrow.template !== undefined)) return undefined;
  const answered = mapping.choices[call];
  const calls = answered?.seen ?? null;
  const isAnswered = calls?.events.some((event) => problem.tree.replies.has(event)) ?? arrow.status !== undefined;
  if (!isDashed && !isAnswered) return undefined;
  const seen = calls === null ? null : problem.repliesTo(calls, arrow);
  const isNew = seen !== null && answered?.kind === 'message' && !answered.isShared;
  return { choice: { kind: 'reply', call, seen }, gain: isNew ? WEIGHTS.reply : 0 };
}

/**
 * The bonus for an arrow from a proxy that records no spans, if the node is the request named on the arrow into that
 * proxy. The proxy presumably forwards it.
 */
function forwardScore({ problem, mapping, arrow }: Step, incoming: readonly number[], node: CallNode): number {
  const at = incoming.at(-1) ?? -1;
  const request = mapping.choices[at]?.kind === 'none' ? problem.arrows[at] : undefined;
  if (request === undefined || arrow.template !== undefined || !isFrontTier(problem.labelOf(arrow.from))) return 0;
  return WEIGHTS.exactLabel * Number(problem.labelSimilarity(request, node).isExact);
}

/**
 * Whether the arrow may stand for the node at all. A self-message also needs a word in common with its span, because
 * frameworks emit many internal spans.
 */
function isPlausible({ problem, arrow }: Step, node: CallNode): boolean {
  const { contradicts, sharesWord, isExact } = problem.labelSimilarity(arrow, node);
  // A span that has the label of its request is the handler of that request, and not one of its steps.
  const isStep = isExact || (sharesWord && node.text !== node.parent?.text);
  return !contradicts && (node.from !== node.to || isStep);
}

const isOtherBranch = ({ relations }: Step, at: number): boolean => relations[at]?.kind === 'exclusive';

/**
 * The occurrences of the node that the arrow may stand for. Within a request, that is the next one. The requests of a
 * flow may differ in their content, so any that no arrow above has taken will do.
 */
function freeOccurrences(step: Step, node: CallNode): readonly Occurrences[] {
  const { problem, mapping } = step;
  const all = problem.statistics.repetitionsOf(node);
  if (problem.tree.flow === undefined) return all.slice(timesUsed(step, node)).slice(0, 1);
  // The target of a redirect may be drawn again, as the page that it returns.
  const takes = (choice: Choice): boolean =>
    choice.kind === 'message' && (choice.node.reading?.as !== 'redirect' || node.reading?.as !== 'page');
  const taken = mapping.choices.flatMap((choice, at) =>
    takes(choice) && !isOtherBranch(step, at) ? [choice.seen] : [],
  );
  return all.filter((seen) => !taken.includes(seen)).slice(0, OCCURRENCES_MAX);
}

/** In a flow, prefers the request that comes soonest after that of the arrow above. */
function gapScore({ problem: { tree }, mapping }: Step, { events: [first = 0] }: Occurrences): number {
  const run = tree.flow?.[first]?.run;
  if (run === undefined) return 0;
  const above = mapping.choices.findLast(({ kind }) => kind === 'message')?.seen?.firstInRequest.get(run);
  const start = above ?? tree.flow?.findIndex((event) => event.run === run) ?? 0;
  // Each request is two events.
  return (WEIGHTS.skippedRequest * Math.abs(first - start)) / 2;
}

/** How many occurrences of the node the arrows above consume on this arrow's path. A loop consumes all of them. */
function timesUsed({ problem, mapping, arrow, relations }: Step, node: CallNode): number {
  const used = new Set<Choice['seen']>();
  for (const [at, choice] of mapping.choices.entries()) {
    const earlier = problem.arrows[at];
    if (choice.kind !== 'message' || choice.node !== node || relations[at]?.kind === 'exclusive') continue;
    // Repeated requests to an entry point are usually separate runs.
    const isExhausted = node.parent === null || (earlier !== undefined && isInLoop(earlier));
    const isNamed = earlier?.drawn.text === arrow.drawn.text || problem.labelSimilarity(arrow, node).isExact;
    // All calls to a language model have the same label, so several different arrows may stand for the same node.
    const isModel = node.parent !== null && problem.models.has(node.to);
    if (isExhausted && !isNamed && !isModel) return Infinity;
    used.add(choice.seen);
  }
  return used.size;
}

/**
 * The score for mapping two branches to the same call: "mark as paid" and "mark as failed" are both `UPDATE orders`.
 * But the sample may simply never take the second branch. So unless the label names the call, sharing wins only if
 * other arrows of the branch have events.
 */
function sharedScore({ problem, mapping, arrow }: Step, node: CallNode): number {
  const isRepeatedLabel = mapping.choices.some(
    (choice, at) =>
      choice.kind === 'message' && choice.node === node && problem.arrows[at]?.drawn.text === arrow.drawn.text,
  );
  const { isExact, words } = problem.labelSimilarity(arrow, node);
  return isRepeatedLabel || isExact ? WEIGHTS.message : WEIGHTS.sharedEvents * (2 - words);
}
