/** Adds remedies to the result of a failing `check`, within limits that `update` does not have. */
import { StepLimit, stepsToCheck } from '../../authoring/update/index.ts';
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
/** The search may take this many steps, or as many as this many checks of the project, if that is more. */
const STEPS_MIN = 2_000_000;
const CHECKS_MAX = 20;

/** The result of the check, with the remedies of each diagram that fails. */
export async function withRemedies(checked: Checked, opened: OpenedTrace): Promise<RunVerdict> {
  const { run } = checked;
  if (checked.io.skipsRemedies === true) return run;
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
  const found = await findRemedies(project, { candidatesMax: CANDIDATES_MAX, limit: stepLimitOf(project), outlines });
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

/** One limit for the searches of all diagrams. */
export function stepLimitOf({ loaded, trace }: CheckedProject): StepLimit {
  const steps = loaded.specs.reduce((sum, { contract }) => sum + stepsToCheck(contract, trace), 0);
  return new StepLimit(Math.max(STEPS_MIN, CHECKS_MAX * steps));
}
