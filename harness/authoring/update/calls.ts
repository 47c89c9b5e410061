/** Updates a diagram from recorded calls: renames, removes, moves and adds arrows, and makes skipped ones optional. */
import { checkCalls, drawnInside, type CheckOptions } from '../../checking/checker/index.ts';
import { lockedName, type Contract } from '../../diagrams/contract/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { mayBeAccepted, type SpecVerdict } from '../../checking/verdict/index.ts';
import { applyEdit } from './apply.ts';
import { structuralEdits } from './call-edits.ts';
import type { Draft, Subject } from './draft.ts';
import type { Edit } from './edits/edit.ts';
import { Lines } from './text/lines.ts';
import { withLabel } from './text/syntax.ts';
import type { SupportedEdit, Update } from './update-types.ts';

/** The options of the check, and the diagrams that may describe some of the runs instead. */
export interface CallOptions {
  readonly check: CheckOptions;
  readonly alternatives: readonly Contract[];
}

/** Applies each edit that leaves fewer differences. Others stay, and the result names the first of them. */
export function updateFromCalls(subject: Subject, start: Draft, recorded: Trace, options: CallOptions): Update {
  let [draft, verdict] = [start, verdictOf(withoutTests(start.contract), recorded, options)];
  let trace = recorded;
  const edits: SupportedEdit[] = [];
  for (let isImproved = true; isImproved;) {
    isImproved = false;
    trace = withRecordedNames(trace, draft.contract, verdict);
    for (const edit of [
      ...renames(draft, verdict, trace),
      ...removals(draft, verdict),
      ...structuralEdits(draft, verdict, trace),
    ]) {
      const next = applyEdit(subject, draft, edit);
      const result = next && verdictOf(withoutTests(next.contract), trace, options);
      if (next === null || result === null || !isBetter(result, verdict)) continue;
      edits.push(supportOf(edit, verdict, result));
      [draft, verdict, isImproved] = [next, result, true];
      break;
    }
  }
  if (draft.contract.lock?.entry !== undefined) verdict = verdictOf(draft.contract, trace, options);
  const failed = verdict.instances.find(({ outcome }) => outcome === 'violates');
  const violation = failed?.violations[0];
  const remaining = verdict.outcome === 'conforms' ? undefined : (violation?.text ?? verdict.reason);
  const writesLeft = (verdict.paths?.newSteps ?? []).map(({ text }) => text);
  if (edits.length > 0) return { kind: 'edited', texts: draft.texts, edits, writesLeft, remaining };
  if (remaining === undefined) return { kind: 'current', writesLeft };
  const line = verdict.arrows[violation?.arrow ?? -1]?.line;
  const kind = verdict.outcome === 'vacuous' ? 'no-match' : violation === undefined ? 'incomplete' : 'no-edit';
  const hint =
    failed === undefined
      ? 'add a test that reaches these arrows; an arrow is never removed because the tests do not reach it'
      : mayBeAccepted(failed, verdict.instances)
        ? 'other tests still conform: fix the code or, if this test takes another path on purpose, run "check --update-lock"'
        : 'fix the code, or edit the diagram by hand';
  return { kind: 'refused', refusal: { kind, reason: remaining, hint, ...(line !== undefined && { line }) } };
}

/** The runs that need an edit are those that it makes conform, or those that take its new arrow. */
function supportOf({ summary, arrows }: Edit, before: SpecVerdict, after: SpecVerdict): SupportedEdit {
  const takenIn = (verdict: SpecVerdict): number => verdict.arrows.reduce((sum, arrow) => sum + arrow.instances, 0);
  const { instances = 0, violations = 0 } = before.arrows[arrows[0] ?? -1] ?? {};
  const gains = [conformingCount(after) - conformingCount(before), takenIn(after) - takenIn(before)];
  const requests = gains.find((gain) => gain > 0) ?? Math.max(instances, violations);
  return { summary, requests, reached: Math.max(requests, conformingCount(after)), warnings: [], stopsChecking: [] };
}

function verdictOf(contract: Contract, trace: Trace, { check, alternatives }: CallOptions): SpecVerdict {
  const [verdict] = checkCalls([contract, ...alternatives], trace, { ...check, timelines: true }) ?? [];
  if (verdict === undefined) throw new Error('The caller has found recorded calls in this trace.');
  return verdict;
}

/** No edit of the diagram brings back a call that a test in the lock has lost, so edits are compared without those. */
function withoutTests(contract: Contract): Contract {
  const { entry } = contract.lock ?? {};
  const paths = entry?.paths.map((path) => ({ ...path, tests: [] })) ?? [];
  return entry === undefined ? contract : { ...contract, lock: { entry: { ...entry, paths } } };
}

const violationCount = ({ arrows }: SpecVerdict): number => arrows.reduce((sum, { violations }) => sum + violations, 0);
const conformingCount = ({ instances }: SpecVerdict): number =>
  instances.filter(({ outcome }) => outcome === 'conforms').length;
const callCount = ({ arrows }: SpecVerdict): number => arrows.filter(({ style }) => style === 'solid').length;
const newStepCount = ({ paths }: SpecVerdict): number => paths?.newSteps.length ?? 0;

/**
 * A removed arrow may uncover the next one that is missing. A new arrow must leave the runs that followed the diagram
 * following it, and not make them stop early.
 */
const isBetter = (after: SpecVerdict, before: SpecVerdict): boolean =>
  violationCount(after) < violationCount(before) ||
  (violationCount(after) === violationCount(before) && callCount(after) < callCount(before)) ||
  (violationCount(after) === violationCount(before) &&
    newStepCount(after) < newStepCount(before) &&
    after.outcome === before.outcome &&
    followers(after) >= followers(before));

const followers = ({ paths }: SpecVerdict): number =>
  paths?.entry.paths.flatMap(({ run, tests }) => (run === 'follows' ? tests : [])).length ?? 0;

/** The calls that replaced stale names, by arrow. */
const replacementsIn = ({ instances }: SpecVerdict): (readonly [arrow: number, name: string])[] =>
  instances.flatMap(({ events, violations: [violation] }) => {
    const name = events === 0 ? violation?.event?.attributes?.['code.function.name'] : undefined;
    return typeof name === 'string' && /^[\w$]+$/u.test(name) ? [[violation?.arrow ?? -1, name] as const] : [];
  });

/** The undrawn calls that the lock does not have, under their names in the lock. */
const newCalls = ({ lock }: Contract, { paths }: SpecVerdict): readonly string[] =>
  paths?.entry.undrawn.filter((name) => lock?.entry?.undrawn.includes(name) === false) ?? [];

/** The recording was not planned for the new names, but it has their calls. */
function withRecordedNames(trace: Trace, contract: Contract, verdict: SpecVerdict): Trace {
  const names = [
    ...replacementsIn(verdict).map(([, name]) => name),
    ...newCalls(contract, verdict).flatMap((name) => /([\w$]+)\(\)$/u.exec(name)?.[1] ?? []),
  ];
  return {
    ...trace,
    ...(trace.calls && { calls: { ...trace.calls, functions: [...trace.calls.functions, ...names] } }),
  };
}

function renames({ contract, texts }: Draft, verdict: SpecVerdict, { calls }: Trace): Edit[] {
  const lines = new Lines(texts.document);
  const seen = new Map(replacementsIn(verdict));
  return contract.drawn.flatMap(({ index, line, file, text }): Edit[] => {
    const wordOf = (name: string): RegExp => new RegExp(`(?<![\\w$])${name.replace(/\W/gu, '\\$&')}(?=\\()`, 'u');
    const absent = calls?.absent.find(({ name }) => wordOf(name).test(text));
    const stale = absent?.name ?? calls?.functions.findLast((one) => wordOf(one).test(text));
    const name = absent?.renamedTo ?? seen.get(index);
    if (stale === undefined || name === undefined || file !== contract.spec.file) return [];
    const renamed = withLabel(lines.at(line), (label) => label.replace(wordOf(stale), () => name));
    return [
      {
        summary: `rename ${stale} to ${name}`,
        arrows: [index],
        splices: [{ at: line, remove: 1, insert: [{ text: renamed, origin: line }] }],
      },
    ];
  });
}

/**
 * Removes a lost call, or replaces it with a new one if it is the last between its participants. An arrow has a `reason` if
 * some test has it behind a mock. That test says nothing about it, so it stays.
 */
function removals({ contract, texts }: Draft, verdict: SpecVerdict): Edit[] {
  const { arrows, instances } = verdict;
  const lines = new Lines(texts.document);
  const missing = new Set(
    instances.flatMap(({ events, violations: [first] }) =>
      events > 0 && first?.kind === 'missing' ? [first.arrow] : [],
    ),
  );
  return arrows.flatMap(({ index, line, from, to, text, style, events, reason }): Edit[] => {
    const removed = [index, ...drawnInside(contract, index)].flatMap((one) => arrows[one] ?? []);
    const isElsewhere = removed.some((arrow) => arrow.events > 0 || arrow.file !== contract.spec.file);
    if (!missing.has(index) || style === 'dashed' || events > 0 || reason !== undefined || isElsewhere) return [];
    const splices = removed.map((arrow) => ({ at: arrow.line, remove: 1, insert: [] }));
    const ends = lockedName({ from, to, text: '' });
    const labels = newCalls(contract, verdict).flatMap((name) =>
      name.startsWith(ends) ? name.slice(ends.length) : [],
    );
    const isLast = !arrows.some((one) => one.index !== index && one.events === 0 && one.from === from && one.to === to);
    const replacements = (isLast ? labels : []).map((label): Edit => {
      const insert = [{ text: withLabel(lines.at(line), () => label), origin: line }];
      const summary = `replace "${text}" with "${label}"`;
      return { summary, arrows: [index], splices: [{ at: line, remove: 1, insert }, ...splices.slice(1)] };
    });
    return [...replacements, { summary: `remove "${text}"`, arrows: [index], splices }];
  });
}
