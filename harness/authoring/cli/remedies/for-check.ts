/** Adds remedies to the result of a failing `check`, within limits that `update` does not have. */
import { StepLimit, stepsToCheck } from '../../update/index.ts';
import type { JudgedRun, JudgedSpec } from '../../../checking/gate/index.ts';
import { hasLostEvents } from '../../../cli/input/conclude.ts';
import { readRecording, type Recording } from '../../../cli/steps/recording.ts';
import type { Settings } from '../../../cli/steps/settings.ts';
import type { StreamedResult } from '../../../cli/steps/streamed-verdict.ts';
import type { ReportFiles } from '../../../cli/output/write-reports.ts';
import { editedDiagramOf } from './edited-diagram.ts';
import { findRemedies, type FoundRemedies } from './find.ts';
import { outlinesFor } from './outlines.ts';
import { checkProject, fails, projectOf, withDiagrams, type CheckedProject } from './project.ts';
import { newTextsShown, shownRemedy } from './new-texts.ts';

const CANDIDATES_MAX = 200;
/** The search may take this many steps, or as many as this many checks of the project, if that is more. */
const STEPS_MIN = 2_000_000;
const CHECKS_MAX = 20;

/** The result of the check, with the remedies of each diagram that fails. */
export async function withRemedies(
  result: StreamedResult,
  recording: Recording,
  settings: Settings,
): Promise<JudgedRun> {
  const { run } = result;
  // A remedy would be written in the words of the translation, and `update` refuses to edit such a diagram.
  if (result.streamed.translation !== undefined)
    return withFound(run, settings.output, () => ({ tried: [], isCut: false }));
  const eventsMax = recording.kind.eventsMax.remedies;
  // A large file of events can only be read into memory as a whole.
  const recorded =
    (result.streamed.eventCount ?? 0) > eventsMax ? undefined : await readRecording(recording, eventsMax);
  if (recorded === undefined || recorded.trace.events.length > eventsMax)
    return withFound(run, settings.output, () => ({ tried: [], isCut: true }));
  if (hasLostEvents(recorded.diagnostics)) return run;
  const given = { ...projectOf(recorded, settings), ...result };
  // A remedy is for the next check, which accepts no changes.
  const project =
    given.diagrams.updateLock === true ? await checkProject(withDiagrams(given, { updateLock: false })) : given;
  const outlines = await outlinesFor(project);
  const found = await findRemedies(project, { candidatesMax: CANDIDATES_MAX, limit: stepLimitOf(project), outlines });
  const edited = found.flatMap((one) => one?.tried.map((tried) => tried.project) ?? []);
  return withFound(run, settings.output, (at) => found[at], newTextsShown(project, edited));
}

function withFound(
  run: JudgedRun,
  options: ReportFiles,
  find: (at: number) => FoundRemedies | undefined,
  show = (text: string): string => text,
): JudgedRun {
  const drawsChanges = [options.html, options.markdown, options.github].some(Boolean);
  const specs = run.specs.map((verdict, at): JudgedSpec => {
    const found = fails(verdict) ? find(at) : undefined;
    if (found === undefined) return verdict;
    const remedies = found.tried.map(({ remedy }) => shownRemedy(remedy, show));
    const edited = drawsChanges ? editedDiagramOf(verdict, found.tried, show) : undefined;
    return { ...verdict, remedies, edited, ...(found.isCut && { isRemedySearchCut: true }) };
  });
  return { ...run, specs };
}

/** One limit for the searches of all diagrams. */
export function stepLimitOf({ loaded, trace }: CheckedProject): StepLimit {
  const steps = loaded.specs.reduce((sum, { contract }) => sum + stepsToCheck(contract, trace), 0);
  return new StepLimit(Math.max(STEPS_MIN, CHECKS_MAX * steps));
}
