/** Updates a diagram from recorded calls: renames stale functions, and removes the calls that the code no longer makes. */
import { check, drawnInside, type CheckOptions } from '../../checking/checker/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { applyEdit } from './apply.ts';
import type { Draft, Subject } from './draft.ts';
import type { Edit } from './edits/edit.ts';
import { Lines } from './text/lines.ts';
import { withLabel } from './text/syntax.ts';
import type { SupportedEdit, Update } from './update-types.ts';

/** Applies each edit that leaves fewer violations. Other differences stay, and the result names the first of them. */
export function updateFromCalls(subject: Subject, start: Draft, recorded: Trace, options: CheckOptions): Update {
  let [draft, verdict] = [start, check(start.contract, recorded, options)];
  const trace = withRecordedNames(recorded, verdict);
  const edits: SupportedEdit[] = [];
  for (let isImproved = true; isImproved;) {
    isImproved = false;
    for (const edit of [...renames(draft, verdict, trace), ...removals(draft, verdict)]) {
      const next = applyEdit(subject, draft, edit);
      const result = next && check(next.contract, trace, options);
      if (next === null || result === null || violationCount(result) >= violationCount(verdict)) continue;
      const { instances = 0, violations = 0 } = verdict.arrows[edit.arrows[0] ?? -1] ?? {};
      const requests = Math.max(instances, violations);
      edits.push({ summary: edit.summary, requests, reached: requests, warnings: [] });
      [draft, verdict, isImproved] = [next, result, true];
      break;
    }
  }
  const violation = verdict.instances.find(({ outcome }) => outcome === 'violates')?.violations[0];
  const remaining = verdict.outcome === 'conforms' ? undefined : (violation?.text ?? verdict.reason);
  if (edits.length > 0) return { kind: 'edited', texts: draft.texts, edits, writesLeft: [], remaining };
  if (remaining === undefined) return { kind: 'current', writesLeft: [] };
  const line = verdict.arrows[violation?.arrow ?? -1]?.line;
  const kind = verdict.outcome === 'vacuous' ? 'no-match' : violation === undefined ? 'incomplete' : 'no-edit';
  const hint =
    violation === undefined
      ? 'add a test that reaches these arrows; an arrow is never removed because the tests do not reach it'
      : 'from calls, update only renames and removes arrows: edit the diagram by hand, or run bind if the test takes an undrawn path on purpose';
  return { kind: 'refused', refusal: { kind, reason: remaining, hint, ...(line !== undefined && { line }) } };
}

const violationCount = ({ arrows }: SpecVerdict): number => arrows.reduce((sum, { violations }) => sum + violations, 0);

/** The calls that replaced stale names, by arrow. */
const replacementsIn = ({ instances }: SpecVerdict): (readonly [arrow: number, name: string])[] =>
  instances.flatMap(({ events, violations: [violation] }) => {
    const name = events === 0 ? violation?.event?.attributes?.['code.function.name'] : undefined;
    return typeof name === 'string' && /^[\w$]+$/u.test(name) ? [[violation?.arrow ?? -1, name] as const] : [];
  });

/** The recording was not planned for the new names, but it has their calls. */
function withRecordedNames(trace: Trace, verdict: SpecVerdict): Trace {
  const names = replacementsIn(verdict).map(([, name]) => name);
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

/** An arrow has a `reason` if some test has it behind a mock. That test says nothing about it, so it stays. */
function removals({ contract }: Draft, { arrows, instances }: SpecVerdict): Edit[] {
  const missing = new Set(
    instances.flatMap(({ events, violations: [first] }) =>
      events > 0 && first?.kind === 'missing' ? [first.arrow] : [],
    ),
  );
  return arrows.flatMap(({ index, text, style, events, reason }): Edit[] => {
    const removed = [index, ...drawnInside(contract, index)].flatMap((one) => arrows[one] ?? []);
    const isElsewhere = removed.some((arrow) => arrow.events > 0 || arrow.file !== contract.spec.file);
    if (!missing.has(index) || style === 'dashed' || events > 0 || reason !== undefined || isElsewhere) return [];
    return [
      {
        summary: `remove "${text}"`,
        arrows: [index],
        splices: removed.map(({ line }) => ({ at: line, remove: 1, insert: [] })),
      },
    ];
  });
}
