import { arrowsOfEvents } from '../../checker/index.ts';
import { compileContract, type Contract } from '../../contract/index.ts';
import type { Diagram } from '../../diagram/index.ts';
import type { Trace } from '../../trace/index.ts';
import { classesOf } from '../event-classes.ts';
import { guessParameters } from '../parameters.ts';
import { poolsOf, withPools } from '../pools.ts';
import type { Sample } from '../sample.ts';
import { compileLines, conformingShare, isUnrelated, verify, type Inferred } from '../verify.ts';
import { draftLines, isOpen, isOrderOnly, type Draft } from './binding-lines.ts';
import { callTreeOf } from './call-tree.ts';
import { entriesFor, type ArrowEntry } from './entries.ts';
import { fittingsOf } from './fittings.ts';
import { instanceKeys, sharedIdAttribute } from './instance-key.ts';
import { MappingProblem, type Mapping } from './problem.ts';
import { undrawnCalls } from './scoring.ts';
import { SEARCH_WIDTH, searchMappings } from './search.ts';

/** The search compares every pair of arrows. Longer diagrams are mapped by their words. */
const ARROWS_MAX = 400;
/** Verification decides only between mappings this close to the best: a worse one that conforms would hide a bug. */
const NEAR_TIE = 0.4;
const MAPPINGS_VERIFIED = 4;

/** Maps arrows to events by participants, position in the call tree and order. Returns null if nothing fits. */
export function inferFromStructure(diagram: Diagram, sample: Sample, searchWidth = SEARCH_WIDTH): Inferred | null {
  if (diagram.messages.length > ARROWS_MAX) return null;
  const { problem, mappings } = problemsOf(diagram, sample, 5 * Math.max(searchWidth, SEARCH_WIDTH))
    .map((one) => ({ problem: one, mappings: searchMappings(one, searchWidth) }))
    .reduce((best, one) => (bestScore(one.mappings) > bestScore(best.mappings) + NEAR_TIE ? one : best));
  const close = mappings
    .filter(({ score }) => score > (mappings[0]?.score ?? 0) - NEAR_TIE)
    .slice(0, MAPPINGS_VERIFIED);
  // Without parents or trace IDs there is too little structure to settle a tie.
  if (!sample.hasStructure && close.length > 1) return null;
  let best: Inferred | null = null;
  for (const mapping of close.filter(({ choices }) => choices.some(({ kind }) => kind === 'message')))
    for (const key of instanceKeys(problem.tree, mapping)) {
      const draft = refine(
        diagram,
        problem,
        { mapping, key, entries: entriesFor(problem, mapping, key) },
        sample.trace,
      );
      const found = verified(diagram, problem, draft, sample.trace);
      if (found !== null && (best === null || conformingShare(found) > conformingShare(best))) best = found;
      if (best !== null && (best.sample.outcome === 'conforms' || isUnrelated(best))) return best;
    }
  return best;
}

const bestScore = ([best]: readonly Mapping[]): number => best?.score ?? -Infinity;

function problemsOf(diagram: Diagram, sample: Sample, nodesMax: number): MappingProblem[] {
  const contract = compileContract(diagram, []).value;
  const pools = poolsOf(contract, sample.masked);
  const trace = withPools(sample.masked, pools);
  const isShared = pools.size === 0 && !sample.hasSpans;
  return (isShared ? [sample.tree()] : fittingsOf(contract, trace.events).map(callTreeOf)).map((tree) => {
    const keyAttribute = sample.hasSpans ? sharedIdAttribute(tree) : guessedAttribute(contract, trace);
    return new MappingProblem({ diagram, contract, pools, keyAttribute, nodesMax, tree });
  });
}

function guessedAttribute(contract: Contract, trace: Trace): string | undefined {
  const { parameters, instance } = guessParameters(contract, classesOf(trace), trace);
  return parameters.find(({ name }) => name === instance.at(-1))?.attribute;
}

function verified(diagram: Diagram, problem: MappingProblem, draft: Draft, trace: Trace): Inferred | null {
  const lines = draftLines(problem, draft);
  const contract = compileLines(diagram, lines);
  if (contract === null) return null;
  const linesOf = (test: (entry: ArrowEntry) => boolean): number[] =>
    draft.entries.filter(test).map(({ arrow }) => arrow.drawn.line);
  return {
    ...verify(contract, trace),
    lines,
    open: linesOf(isOpen),
    orderOnly: linesOf(isOrderOnly),
    isShapeOnly: isShapeOnly(problem, draft),
  };
}

/** Two signs must show that the sample is this flow: the first label, the other labels, few undrawn calls, a large exact fit. */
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

/** Asks the real matcher which entries need another key, and which patterns are redundant. */
function refine(diagram: Diagram, problem: MappingProblem, draft: Draft, trace: Trace): Draft {
  const compile = (entries: readonly ArrowEntry[]): Contract =>
    compileLines(diagram, draftLines(problem, { ...draft, entries })) ?? problem.contract;
  const paired = withoutFalsePairs(draft.entries, compile(draft.entries));
  const entries = withoutFalseNesting(paired, compile(paired));
  const bare = entries.map((entry) => {
    const {
      arrow,
      choice,
      details: { match = '', ...details },
    } = entry;
    const isRedundant = choice.kind === 'message' && problem.labelSimilarity(arrow, choice.node).isExact;
    // A drawn placeholder would become the instance key, unless the binding names one.
    const affectsKey = match.includes('{') || (draft.key.kind !== 'traceId' && match.includes('*'));
    return isRedundant && !affectsKey ? { ...entry, details } : entry;
  });
  if (bare.every((entry, at) => entry === entries[at])) return { ...draft, entries };
  const [bound, asDrawn] = [arrowsOfEvents(compile(entries), trace), arrowsOfEvents(compile(bare), trace)];
  const isSame = ({ arrow: { drawn } }: ArrowEntry): boolean =>
    bound.every((arrows, event) => arrows.includes(drawn.index) === asDrawn[event]?.includes(drawn.index));
  return { ...draft, entries: entries.map((entry, at) => (isSame(entry) ? (bare[at] ?? entry) : entry)) };
}

/** A dashed arrow reads as a reply, but a broker's delivery is no reply to the publish above it. */
function withoutFalsePairs(entries: readonly ArrowEntry[], { messages }: Contract): readonly ArrowEntry[] {
  return entries.map((entry) => {
    const { arrow, choice, details } = entry;
    const kind = messages.find(({ drawn }) => drawn === arrow.drawn.index)?.kind;
    const isWrong = choice.kind === 'message' && kind !== 'send' && (kind !== 'call' || choice.node.kind !== 'call');
    return isWrong ? { ...entry, details: { ...details, reply: false } } : entry;
  });
}

/** An arrow drawn during a call must be its child. A separate request, or work for another drawn arrow, is not. */
function withoutFalseNesting(entries: readonly ArrowEntry[], { messages }: Contract): readonly ArrowEntry[] {
  return entries.map((entry) => {
    const { arrow, choice, details } = entry;
    const inside = messages.find(({ drawn }) => drawn === arrow.drawn.index)?.match.inside;
    if (choice.kind !== 'message' || inside?.kind !== 'caller') return entry;
    const call = entries.find((other) => other.arrow.drawn.index === messages[inside.call ?? -1]?.drawn)?.choice;
    const { parent } = choice.node;
    const isElsewhere = call?.kind === 'message' && parent !== null && parent !== call.node;
    return isElsewhere ? { ...entry, details: { ...details, inside: false } } : entry;
  });
}
