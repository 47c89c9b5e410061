import { compileContract, type Contract } from '../../contract/index.ts';
import type { Diagram } from '../../diagram/index.ts';
import type { Trace } from '../../trace/index.ts';
import { isOpen } from '../entry-lines.ts';
import { classesOf } from '../event-classes.ts';
import { guessParameters } from '../parameters.ts';
import { poolsOf, withPools } from '../pools.ts';
import type { Sample } from '../sample.ts';
import { compileLines, conformingShare, isUnrelated, verify, type Inferred } from '../verify.ts';
import { draftLines, isOrderOnly, type Draft } from './binding-lines.ts';
import { callTreeOf } from './call-tree.ts';
import { entriesFor, type ArrowEntry } from './entries.ts';
import { fittingsOf } from './fittings.ts';
import { instanceKeys, sharedIdAttribute } from './instance-key.ts';
import { MappingProblem, type Mapping } from './problem.ts';
import { refine } from './refine.ts';
import { repaired } from './repairs.ts';
import { undrawnCalls } from './scoring.ts';
import { SEARCH_WIDTH, searchMappings } from './search.ts';

/** The search compares every pair of arrows. Longer diagrams are mapped by their words. */
const ARROWS_MAX = 400;
/**
 * Only mappings that score within this distance of the best are checked against the sample. Choosing a clearly worse
 * mapping because it conforms would hide a bug.
 */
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
        { mapping, key, entries: entriesFor(problem, mapping, key), rules: [] },
        sample.trace,
      );
      const found = repaired(problem, draft, (one) => verified(diagram, problem, one, sample.trace));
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
  const contract = compileLines(diagram, draftLines(problem, draft));
  if (contract === null) return null;
  const result = verify(contract, trace);
  const linesOf = (test: (entry: ArrowEntry) => boolean): number[] =>
    draft.entries.filter(test).map(({ arrow }) => arrow.drawn.line);
  return {
    ...result,
    lines: draftLines(problem, draft, result.events),
    open: linesOf(isOpen),
    orderOnly: linesOf(isOrderOnly),
    isShapeOnly: isShapeOnly(problem, draft),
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
