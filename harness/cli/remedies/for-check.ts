/** Adds remedies to the result of a failing `check`, within limits that `update` does not have. */
import type { RunVerdict, SpecVerdict } from '../../checking/verdict/index.ts';
import { collectTrace } from '../../traces/trace/index.ts';
import { hasLostEvents } from '../input/conclude.ts';
import type { OpenedTrace } from '../trace-input.ts';
import type { ReportFiles } from '../write-reports.ts';
import { editedDiagramOf } from './edited-diagram.ts';
import { findRemedies, type FoundRemedies } from './find.ts';
import { outlinesFor } from './outlines.ts';
import { checkProject, fails, type CheckedProject } from './project.ts';

/** A check's result, before its trace is read into memory. */
type Checked = Omit<CheckedProject, 'trace' | 'diagnostics' | 'isOver' | 'errors'> & { readonly options: ReportFiles };

const EVENTS_MAX = { spans: 20_000, calls: 500_000 };
const CANDIDATES_MAX = 200;
/** The search may use this much processor time, or as long as the check took, if that is more. */
const TIME_MIN_MS = 3_000;

/** `elapsedMs` is the time that the check has taken, with the command that it ran. */
export async function withRemedies(checked: Checked, opened: OpenedTrace, elapsedMs: number): Promise<RunVerdict> {
  const { run } = checked;
  if (checked.io.skipsRemedies === true) return run;
  const isOutOfTime = timeLimit(Math.max(TIME_MIN_MS, elapsedMs));
  const eventsMax = EVENTS_MAX[opened.source.summary().calls === undefined ? 'spans' : 'calls'];
  const cut = withFound(checked, (verdict) => (fails(verdict) ? { tried: [], isCut: true } : undefined));
  const { value: trace, diagnostics } = await collectTrace(opened.source, eventsMax + 1);
  if (trace.events.length > eventsMax) return cut;
  if (hasLostEvents(diagnostics)) return run;
  const given = { ...checked, trace, diagnostics, isOver: opened.isOver, errors: [] };
  // A remedy is for the next check, which accepts no changes.
  const project =
    checked.options.updateLock === true
      ? await checkProject({ ...given, options: { ...checked.options, updateLock: false } })
      : given;
  const outlines = await outlinesFor(project);
  const found = await findRemedies(project, { candidatesMax: CANDIDATES_MAX, isOutOfTime, outlines });
  return withFound(checked, (verdict, at) => (fails(verdict) ? found[at] : undefined));
}

function withFound(
  { run, options }: Checked,
  find: (verdict: SpecVerdict, at: number) => FoundRemedies | undefined,
): RunVerdict {
  const drawsChanges = [options.html, options.markdown, options.github].some(Boolean);
  const specs = run.specs.map((verdict, at): SpecVerdict => {
    const found = find(verdict, at);
    if (found === undefined) return verdict;
    const remedies = found.tried.map(({ remedy }) => remedy);
    const edited = drawsChanges ? editedDiagramOf(verdict, found.tried) : undefined;
    return { ...verdict, remedies, edited, ...(found.isCut && { isRemedySearchCut: true }) };
  });
  return { ...run, specs };
}

/** Counts processor time, so that a busy machine finds the same remedies. */
export function timeLimit(limitMs: number): () => boolean {
  const start = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1000 > limitMs;
  };
}
