/** Writes a first binding from recorded calls: the tests to leave out, and the strict rules that the sample keeps. */
import { check, participantFiles } from '../checker/index.ts';
import { compileContract } from '../contract/index.ts';
import type { Diagram } from '../diagram/index.ts';
import { MASK, maskText } from '../secrets/index.ts';
import type { CallsFacts, Trace } from '../trace/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { REVIEW } from './rules/rule.ts';
import { compileLines } from './verify.ts';
import { comment, scalar, section } from './yaml-text.ts';

/** The lines of a binding, and the verdict of the sample with them. */
export interface CallsBinding {
  readonly lines: readonly string[];
  readonly verdict: SpecVerdict;
  readonly leftOut: number;
  readonly rules: number;
}

const RULES = [
  ['unawaited: violate', 'every call in the sample returned before its caller went on'],
  ['errors: violate', 'no run in the sample went on after an error that is not drawn'],
] as const;

/** Undefined if the diagram is checked against the trace's other events, as a diagram of services is. */
export function bindCalls(diagram: Diagram, trace: Trace & { readonly calls: CallsFacts }): CallsBinding | undefined {
  const unbound = compileContract(diagram, []).value;
  const first = check(unbound, trace);
  if (first.isOfCalls !== true) return undefined;
  const verdictOf = (lines: readonly string[]): SpecVerdict | undefined => {
    const contract = compileLines(diagram, ['order: lifeline', ...lines]);
    return contract === null ? undefined : check(contract, trace);
  };
  const undrawn = undrawnPaths(first);
  const tests = [...undrawn].flatMap(([test, why]) => [
    comment(`${REVIEW}: ${maskText(why)}`, 4),
    `    - ${scalar(maskText(test).replaceAll(MASK, '*'))}`,
  ]);
  const intro = comment('These tests take a path that is not drawn. Remove a test here if it shows a bug.');
  const selection = tests.length === 0 ? [] : [intro, 'tests:', '  except:', ...tests];
  const verdict = verdictOf(selection) ?? first;
  const keepsResult = (lines: readonly string[]): boolean =>
    resultOf(verdictOf([...selection, ...lines])) === resultOf(verdict);
  const rules = verdict.outcome === 'vacuous' ? [] : RULES.filter(([rule]) => keepsResult([rule]));
  const files = participantFiles(unbound, trace.calls.units);
  const [pinned, notes]: [string[], string[]] = [[], []];
  for (const [at, { id, label, isActor }] of unbound.lifelines.entries()) {
    const own = files[at] ?? [];
    const entry = `  ${scalar(id)}: [${[...new Set([label, id])].map((name) => JSON.stringify(name)).join(', ')}]`;
    const isCalled = verdict.arrows.some(({ to, events, style }) => to === id && events > 0 && style !== 'dashed');
    if (own.length > 0) notes.push(comment(`${label} was found in ${own.join(', ')}`, 2));
    else if (isCalled && keepsResult(['participants:', entry]))
      pinned.push(comment(`The sample has calls to ${label}, so a run without any does not pass.`, 2), entry);
    else if (!isCalled && isActor !== true)
      notes.push(comment(`${scalar(id)}: FILE, FOLDER, CLASS or LIBRARY (no code was found for ${label})`, 2));
  }
  const ruleLines = rules.flatMap(([rule, why]) => [comment(`${REVIEW}: ${why}`), rule]);
  const lines = [...ruleLines, ...section('participants', pinned, notes), ...selection];
  return { lines, verdict: verdictOf(lines) ?? verdict, leftOut: undrawn.size, rules: rules.length };
}

const resultOf = (verdict: SpecVerdict | undefined): string =>
  JSON.stringify([
    verdict?.outcome,
    verdict?.arrows.map(({ status, events, violations }) => [status, events, violations]),
  ]);

/**
 * The tests that violate an arrow which another test takes as drawn, each with its first violation. If no test takes an
 * arrow as drawn, the diagram differs from the code, and no test is left out for that.
 */
function undrawnPaths({ instances, arrows, unlisted }: SpecVerdict): Map<string, string> {
  const violating = instances.filter(({ outcome }) => outcome === 'violates');
  const takenByViolating = (arrow: number): number =>
    violating.reduce((sum, { taken }) => sum + (taken[arrow] ?? 0), 0);
  const holds = (arrow: number | null): boolean =>
    arrow === null ||
    instances.some(({ outcome, taken }) => outcome === 'conforms' && arrow in taken) ||
    (unlisted !== undefined && (arrows[arrow]?.events ?? 0) > takenByViolating(arrow));
  const [tests, kept] = [new Map<string, string>(), new Set<string>()];
  for (const { key, violations, events } of violating) {
    const { test } = key;
    const [violation] = violations;
    // A stale name is reported without a run, so without events.
    if (test === undefined || violation === undefined || events === 0) continue;
    const isOtherPath = holds(violation.arrow) && (violation.kind !== 'out-of-order' || holds(violation.mustFollow));
    if (!isOtherPath) kept.add(test);
    else if (!tests.has(test)) tests.set(test, violation.text);
  }
  return new Map([...tests].filter(([test]) => !kept.has(test)));
}
