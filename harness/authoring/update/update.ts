import { checkRuns as checkTrace } from '../../checking/driver/index.ts';
import { withoutCalls } from '../../extras/calls/checker/index.ts';
import type { CheckOptions } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Outlines, Trace } from '../../core/trace/index.ts';
import { updateFromCalls } from './calls/update-calls.ts';
import { draftOf, type Subject, type Texts } from './draft.ts';
import { isEditable } from './edits/labels.ts';
import { RETRY_TIERS, tiersFor } from './edits/tiers.ts';
import { lossesOf } from './losses.ts';
import { refuseSize, refuseTrace, refuseViolation, type Refusal } from './refusals.ts';
import { measure, recordedError, requestCount, type Labeller, type MeasureOptions } from './requests.ts';
import { addedLines, hasBudget, improve, type Progress, type Search, type State } from './search.ts';
import { StepLimit } from './step-limit.ts';
import { Lines } from './text/lines.ts';
import type { SupportedEdit, Update } from './update-types.ts';
import { addWrites } from './writes.ts';

/** Options for `updateDiagram`. */
export interface UpdateOptions extends Pick<MeasureOptions, 'weightOf'> {
  readonly check?: CheckOptions;
  readonly labelOf?: Labeller;
  /** With recorded calls: the other diagrams, which may describe some of the runs. */
  readonly alternatives?: readonly Contract[];
  /** Also draw the undrawn writes that the binding allows. Default: true. */
  readonly writes?: boolean | undefined;
  /** How many versions of the diagram may be checked. Default: 2,000. */
  readonly candidatesMax?: number | undefined;
  /** Shared with other searches. Default: none. */
  readonly limit?: StepLimit | undefined;
  /** With recorded calls: the source, whose conditions label new fragments. */
  readonly outlines?: Outlines | undefined;
}

/** Finds a small edit of a diagram, or of its binding, after which the trace conforms. The texts must compile. */
export function updateDiagram(subject: Subject, texts: Texts, trace: Trace, options: UpdateOptions = {}): Update {
  const {
    check = {},
    weightOf,
    writes = true,
    candidatesMax = CANDIDATES_MAX,
    limit = new StepLimit(Infinity),
    labelOf = (_: unknown, listed: string): string => listed,
  } = options;
  const draft = draftOf(subject, texts);
  if (draft === null) throw new Error('The caller has compiled these texts.');
  const budget = { checks: candidatesMax };
  if (trace.calls !== undefined)
    return checkTrace(draft.contract, trace, check).isOfCalls === true
      ? updateFromCalls(subject, draft, trace, {
          alternatives: [],
          ...options,
          check,
          budget,
          limit,
          facts: trace.calls,
        })
      : updateDiagram(subject, texts, withoutCalls(trace), options);
  const search: Search = { subject, trace, check, budget, limit, labelOf, weightOf, tiers: tiersFor(draft) };
  const start: State = { ...measure(draft.contract, trace, search), draft };
  const refusal = refuseTrace(start, trace);
  if (refusal !== null) return { kind: 'refused', refusal };
  const linesMax = Math.max(ADDED_LINES_MIN, draft.contract.drawn.length);
  let fixes = improve(search, start, linesMax);
  if (isEditable(start) && fixes.length > 0 && fixes.at(-1)?.state.verdict.outcome !== 'conforms') {
    const retried = improve({ ...search, tiers: RETRY_TIERS }, start, linesMax);
    if (retried.at(-1)?.state.verdict.outcome === 'conforms') fixes = retried;
  }
  const fixed = fixes.at(-1)?.state ?? start;
  if (fixed.verdict.outcome !== 'conforms') {
    if (addedLines(start, fixed) > linesMax) return { kind: 'refused', refusal: refuseSize(linesMax) };
    return {
      kind: 'refused',
      refusal: hasBudget(search) ? refuseViolation(start, fixed) : limitRefusal(candidatesMax),
    };
  }
  const added = writes && isEditable(fixed) ? addWrites(search, fixed) : { steps: [], left: [] };
  const steps = [...fixes, ...added.steps];
  const last = steps.at(-1);
  if (last === undefined) return { kind: 'current', writesLeft: added.left };
  const edits = steps.map((step, at) =>
    supportOf(steps[at - 1]?.state ?? start, step, lineWarningsOf(steps[at - 1]?.state ?? start, steps.slice(at))),
  );
  return { kind: 'edited', texts: last.state.draft.texts, edits, writesLeft: added.left };
}

const CANDIDATES_MAX = 2_000;

/** The search stops when it has added more lines than this, and more than the diagram has arrows. */
const ADDED_LINES_MIN = 30;

const limitRefusal = (max: number): Refusal => ({
  kind: 'limit',
  reason: `no edit was found among the first ${max} candidates`,
  hint: 'raise --max-candidates',
});

/** The warnings of the first of these steps, with the line numbers that result from all of them. */
function lineWarningsOf(start: State, steps: readonly Progress[]): string[] {
  let warnings = steps[0]?.edit.warnings ?? [];
  for (const [at, { edit }] of steps.entries()) {
    if (warnings.length === 0 || edit.splices.length === 0) continue;
    const { origins } = new Lines((steps[at - 1]?.state ?? start).draft.texts.document).splice(edit.splices);
    warnings = warnings.map(({ line, text }) => ({ line: origins.indexOf(line) + 1, text }));
  }
  return warnings.toSorted((a, b) => a.line - b.line).map(({ line, text }) => `line ${line} after the edit: ${text}`);
}

function supportOf(
  before: State,
  { edit, state, helped, others }: Progress,
  lineWarnings: readonly string[],
): SupportedEdit {
  const error = recordedError(helped.flatMap(({ runs }) => runs));
  const requests = requestCount(helped);
  const warnings = [
    ...(requests < others ? ['only a minority of the requests does this, which is often a bug'] : []),
    ...(edit.isFailure === true ? ['the new status is an error; make sure that the system was healthy'] : []),
    ...(error === undefined ? [] : [`these requests recorded an error, which is often a bug: ${error}`]),
    ...lineWarnings,
  ];
  const stopsChecking = lossesOf(before.draft, edit, state.draft);
  return { summary: edit.summary, requests, reached: requests + others, warnings, stopsChecking };
}

/** One line for each edit, and one for each of its warnings. */
export const editLines = (edits: readonly SupportedEdit[]): string[] =>
  edits.flatMap(({ summary, requests, reached, unit = 'request', warnings }) => [
    `${summary} (${requests} of ${reached} ${unit}${reached === 1 ? '' : 's'})`,
    ...warnings.map((warning) => `  warning: ${warning}`),
  ]);
