/** Writes a first binding from recorded calls: code for prose, and the strict rules that hold. */
import {
  CallDiagram,
  callsIn,
  check,
  drawnInside,
  withoutCalls,
  type CallArrow,
} from '../../../checking/checker/index.ts';
import { compileContract } from '../../../diagrams/contract/index.ts';
import type { Diagram } from '../../../diagrams/diagram/index.ts';
import type { CallsFacts, Trace } from '../../../traces/trace/index.ts';
import type { SpecVerdict } from '../../../checking/verdict/index.ts';
import { REVIEW } from '../rules/rule.ts';
import { bestPaths, decisionsOf } from '../search/beam.ts';
import { compileLines } from '../verify.ts';
import { comment } from '../yaml-text.ts';
import { draftLines, isSure, type Draft, type Entry } from './draft.ts';
import { CallMoves, type Choice } from './moves.ts';
import { Operations, shapeOf } from './operations.ts';
import { proposeOwnStart } from './own-start.ts';
import { CHECKS_MAX, JUDGING, repair } from './repair.ts';

/** The lines of a binding, and the verdict of the sample with them. */
export interface CallsBinding {
  readonly lines: readonly string[];
  readonly verdict: SpecVerdict;
  readonly rules: number;
}

type Recording = Trace & { readonly calls: CallsFacts };

const RULES = [
  ['unawaited: violate', 'every call in the sample returned before its caller went on'],
  ['errors: violate', 'no run in the sample went on after an error that is not drawn'],
] as const;

/** A rival that loses less than this is named in the binding. */
const CLOSE_MARGIN = 1;
/** The most calls that a draft is checked against. */
const JUDGED_CALLS_MAX = 4_000;
const BEAM_WIDTH = 60;

const operationsOf = new WeakMap<Trace['events'], Operations>();

/** Undefined if the diagram is checked against the trace's other events, as a diagram of services is. */
export function bindCalls(diagram: Diagram, trace: Recording): CallsBinding | undefined {
  const unbound = compileContract(diagram, []).value;
  const hasOtherEvents = withoutCalls(trace).events.length > 0;
  if (hasOtherEvents && check(unbound, trace).isOfCalls !== true) return undefined;
  const operations = operationsOf.get(trace.events) ?? new Operations(trace, trace.calls);
  operationsOf.set(trace.events, operations);
  const calls = new CallDiagram(unbound, trace.calls);
  // A function that was not recorded by name cannot be required later.
  const isBroad = trace.calls.isBroad === true;
  const proposal = isBroad ? bestProposal(diagram, calls, operations) : new Map<CallArrow, Entry>();
  const { draft, isCut } = repair({ diagram, calls, sample: sampleFor(calls, proposal, operations, trace) }, proposal);
  const verdictOf = (lines: readonly string[]): SpecVerdict =>
    check(compileLines(diagram, ['order: lifeline', ...draftLines(calls, draft), ...lines]) ?? unbound, trace, JUDGING);
  const verdict = verdictOf([]);
  const keepResult = (rules: readonly (typeof RULES)[number][]): boolean =>
    resultOf(verdictOf(rules.map(([rule]) => rule))) === resultOf(verdict);
  const rules =
    verdict.outcome === 'vacuous' ? [] : keepResult(RULES) ? RULES : RULES.filter((rule) => keepResult([rule]));
  const lines = [
    ...(isBroad ? [] : [comment('To map labels to functions, let bind run the tests: bind SPEC --calls -- COMMAND')]),
    ...(isCut
      ? [comment(`The search stopped after ${CHECKS_MAX} checks of the sample, so a better binding may exist.`)]
      : []),
    ...rules.flatMap(([rule, why]) => [comment(`${REVIEW}: ${why}`), rule]),
    ...draftLines(
      calls,
      draft,
      verdict.arrows.map(({ events }) => events),
    ),
  ];
  return { lines, verdict, rules: rules.length };
}

const resultOf = ({ outcome, arrows }: SpecVerdict): string =>
  JSON.stringify([outcome, arrows.map(({ status, events, violations }) => [status, events, violations])]);

/** The first sender may be a client, whose arrows are separate entries, or code that makes these calls itself. */
function bestProposal(diagram: Diagram, calls: CallDiagram, operations: Operations): Draft {
  const asClient = propose(calls, operations);
  const asCode = proposeOwnStart(diagram, calls, (one) => propose(one, operations));
  const sureCount = (draft: Draft): number => [...draft.values()].filter(isSure).length;
  return sureCount(asCode) > sureCount(asClient) ? asCode : asClient;
}

/** The mapping with the most evidence. */
function propose(calls: CallDiagram, operations: Operations): Draft {
  const moves = new CallMoves(calls, operations);
  const [best] = bestPaths(moves, BEAM_WIDTH);
  const isRival = (other: Choice, chosen: Choice): boolean =>
    other !== undefined && chosen !== undefined && other.operation.pattern !== chosen.operation.pattern;
  const decisions = best === undefined ? [] : decisionsOf(moves, best, isRival);
  return new Map(
    moves.arrows.flatMap((arrow, step) => {
      const { choice, rival } = decisions[step] ?? {};
      // An outer call is recognized by the calls inside it.
      const inside = drawnInside(calls.contract, arrow.message.drawn);
      const isMapped = (one: CallArrow, at: number): boolean =>
        inside.includes(one.message.drawn) && decisions[at]?.choice !== undefined;
      if (choice === undefined || (choice.isEntry && choice.isNamed !== true && !moves.arrows.some(isMapped)))
        return [];
      const close = rival !== undefined && rival.margin < CLOSE_MARGIN ? rival.choice : undefined;
      const entry: Entry =
        choice.isNamed !== true ? { kind: 'mapped', ...choice, rival: close } : { kind: 'named', ...choice };
      return [[arrow, entry] as const];
    }),
  );
}

/** The outermost calls that may concern the diagram, one of each shape, and the smallest first. */
function sampleFor(calls: CallDiagram, proposal: Draft, operations: Operations, trace: Recording): Recording {
  const proposed = new Set(
    [...proposal.values()].flatMap((entry) => (entry.kind === 'unobservable' ? [] : entry.operation)),
  );
  const shapes = new Map(operations.roots.map((root) => [`${root.call.mocked?.join()} ${shapeOf(root, 8)}`, root]));
  const relevant = [...shapes.values()]
    .map(callsIn)
    .map((nodes) => ({
      nodes,
      hits: new Set(nodes.map((node) => operations.of(node)).filter((one) => one && proposed.has(one))).size,
    }))
    .filter(({ nodes, hits }) => hits > 0 || nodes.some((node) => calls.calleeOf(node).owner !== undefined))
    .sort((one, other) => other.hits - one.hits || one.nodes.length - other.nodes.length);
  let count = 0;
  const nodes = relevant.flatMap((one) => (count > JUDGED_CALLS_MAX ? [] : ((count += one.nodes.length), one.nodes)));
  const kept = new Set(nodes.flatMap(({ start, end }) => [start, end]));
  return { ...trace, events: trace.events.filter((event) => kept.has(event)) };
}
