/** Writes a first binding from recorded calls: the strict rules that hold and, for `bind`, the best guess for each arrow. */
import { checkRuns } from '../../../checking/driver/index.ts';
import { withoutCalls } from '../../../extras/calls/checker/index.ts';
import { compileContract } from '../../../sources/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { REVIEW } from '../rules/rule.ts';
import { compileLines } from '../verify.ts';
import { comment } from '../yaml-text.ts';
import { draftLines, isSure, type Draft } from './draft.ts';
import { proposalFor, type Recording } from './proposal.ts';
import { effectOf } from './resemblance.ts';

/** The lines of a binding, and the verdict of the sample with them. */
export interface BindingLines {
  readonly lines: readonly string[];
  readonly verdict: SpecVerdict;
  readonly rules: number;
}

/** A binding with the best guesses, and one with none. */
export interface CallsBindings {
  readonly guessed: BindingLines;
  readonly known: () => BindingLines;
}

const RULES = [
  ['unawaited: violate', 'a drawn call must be awaited before its caller goes on'],
  ['errors: violate', 'a run may not go on after an error that is not drawn'],
] as const;

/** Every run is listed, and none gets the costly search for its smallest fix. */
const JUDGING = { listAll: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };

/** Undefined if the diagram is checked against the trace's other events, as a diagram of services is. */
export function bindCalls(diagram: Diagram, trace: Recording): CallsBindings | undefined {
  const unbound = compileContract(diagram, []).value;
  const hasOtherEvents = withoutCalls(trace).events.length > 0;
  if (hasOtherEvents && checkRuns(unbound, trace).isOfCalls !== true) return undefined;
  const { calls, draft: proposed } = proposalFor(diagram, unbound, trace);
  // Without guesses, both bindings have the same lines.
  const verdicts = new Map<string, SpecVerdict>();
  const verdictOf = (draft: Draft, lines: readonly string[] = []): SpecVerdict => {
    const text = ['order: lifeline', ...draftLines(calls, draft), ...lines].join('\n');
    const key = text.replace(/\n *#.*/gu, '');
    return verdicts.getOrInsertComputed(key, () => checkRuns(compileLines(diagram, [text]) ?? unbound, trace, JUDGING));
  };
  const isBroad = trace.calls.isBroad === true;
  const { draft, verdict } = withoutContradictions(proposed, verdictOf);
  const holding = (rules: readonly Rule[], own: Draft, plain: SpecVerdict): readonly Rule[] => {
    const keepResult = (some: readonly Rule[]): boolean =>
      resultOf(verdictOf(own, some.map(lineOf))) === resultOf(plain);
    return keepResult(rules) ? rules : rules.filter((rule) => keepResult([rule]));
  };
  const rules = verdict.outcome === 'vacuous' ? [] : holding(RULES, draft, verdict);
  const events = verdict.arrows.map((arrow) => arrow.events);
  const lines = [
    ...(isBroad
      ? []
      : [comment('To choose among all functions, let bind run the tests: bind DIAGRAM --calls -- COMMAND')]),
    ...rules.flatMap(ruleLines),
    ...draftLines(calls, draft, events),
  ];
  const known = (): BindingLines => {
    const plain = verdictOf(new Map());
    // A rule must also hold once the guesses are confirmed.
    const kept = holding(rules, new Map(), plain);
    return { lines: kept.flatMap(ruleLines), verdict: plain, rules: kept.length };
  };
  return { guessed: { lines, verdict, rules: rules.length }, known };
}

type Rule = (typeof RULES)[number];

const lineOf = ([line]: Rule): string => line;
const ruleLines = ([line, why]: Rule): string[] => [comment(`${REVIEW}: ${why}`), line];

const resultOf = ({ outcome, arrows }: SpecVerdict): string =>
  JSON.stringify([outcome, arrows.map(({ status, events, violations }) => [status, events, violations])]);

/**
 * Leaves out the guesses that the sample contradicts or does not show, so their arrows need review. One that the label's
 * words single out stays, unless it is a read that repeats.
 */
function withoutContradictions(
  proposed: Draft,
  verdictOf: (draft: Draft) => SpecVerdict,
): { readonly draft: Draft; readonly verdict: SpecVerdict } {
  const draft = new Map(proposed);
  for (;;) {
    const verdict = verdictOf(draft);
    const violations = verdict.instances.flatMap((run) => run.violations.slice(0, 1));
    const guesses = [...draft].filter(([, { isNamed }]) => !isNamed);
    const blamed = guesses.find(([{ message }, entry]) =>
      violations.some(
        ({ kind, arrow, mustFollow, expected }) =>
          (!isSure(entry) && [arrow, mustFollow, ...expected].includes(message.drawn)) ||
          (kind === 'repeated' && arrow === message.drawn && effectOf(entry.operation) !== 'write'),
      ),
    );
    const idle = guesses.filter(([{ message }]) => verdict.arrows[message.drawn]?.events === 0);
    const dropped = blamed === undefined ? (violations.length === 0 ? idle : []) : [blamed];
    if (dropped.length === 0) return { draft, verdict };
    for (const [arrow] of dropped) draft.delete(arrow);
  }
}
