import { isDrawnAsCall, isInLoop, type Arrow } from './arrows.ts';
import { asParent, type CallNode } from './call-tree.ts';
import { hasProvenLayers, layerEvidence, shareProcess } from './layers.ts';
import { isFrontTier } from './name-similarity.ts';
import { namesScore } from './naming.ts';
import { cached } from './occurrences.ts';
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

/** Finds the best mappings of arrows to call tree nodes, best first, by beam search from the top of the diagram. */
export function searchMappings(problem: MappingProblem, searchWidth: number): readonly Mapping[] {
  const width = Math.ceil(searchWidth * Math.min(1, (FULL_WIDTH_ARROWS / problem.arrows.length) ** 2));
  let beam: readonly Mapping[] = [{ choices: [], names: problem.knownNames, score: 0 }];
  for (const [at, arrow] of problem.arrows.entries()) {
    const ownScores = new Map<CallNode, number>();
    beam = beam
      .flatMap((mapping) => {
        const step = { problem, mapping, arrow, relations: problem.relations[at] ?? [] };
        return optionsFor(step, ownScores).map(({ choice, gain }) => ({
          mapping,
          choice,
          score: mapping.score + gain + consistencyScore(step, choice),
        }));
      })
      .sort(byScore)
      .slice(0, width)
      .map(({ mapping, choice, score }) => ({ ...extend(mapping, arrow, choice), score }));
  }
  return beam
    .filter((mapping) => hasProvenLayers(problem, mapping))
    .map((mapping) => ({ ...mapping, score: mapping.score + coverageScore(problem, mapping) }))
    .sort(byScore);
}

const byScore = (a: { readonly score: number }, b: { readonly score: number }): number => b.score - a.score;

function extend({ choices, names }: Mapping, { from, to }: Arrow, choice: Choice): Omit<Mapping, 'score'> {
  const extended = { choices: [...choices, choice], names };
  if (choice.kind === 'local') return { ...extended, names: new Map(names).set(to, names.get(from) ?? '') };
  if (choice.kind !== 'message') return extended;
  return { ...extended, names: new Map(names).set(from, choice.node.from).set(to, choice.node.to) };
}

function optionsFor(step: Step, ownScores: Map<CallNode, number>): readonly Option[] {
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
    if (replyScore < 0 && !step.problem.labelSimilarity(step.arrow, node).sharesWord) return [];
    const seen = step.problem.statistics.repetitionsOf(node)[timesUsed(step, node)];
    if (seen === undefined) return [];
    const own = cached(ownScores, node, () => ownScore(step.problem, step.arrow, node));
    const isShared = step.mapping.choices.some((other) => other.seen === seen);
    const choice = { kind: 'message', node, seen, isShared } as const;
    const context = names + positionScore(node) + replyScore + forwardScore(step, incoming, node);
    return [{ choice, gain: (isShared ? sharedScore(step, node) : own) + context }];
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

/** Reads the arrow as the reply to the latest open call in the other direction. A solid arrow needs a reply in the sample. */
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
  if (!isDashed && calls?.events.some((event) => problem.tree.replies.has(event)) !== true) return undefined;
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
  return !contradicts && (node.from !== node.to || sharesWord || isExact);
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
