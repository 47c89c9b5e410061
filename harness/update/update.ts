import type { CheckOptions } from '../checker/index.ts';
import type { Trace } from '../trace/index.ts';
import { draftOf, type Subject, type Texts } from './draft.ts';
import { isEditable } from './edits/labels.ts';
import { refuseTrace, refuseViolation, type Refusal } from './refusals.ts';
import { measure, recordedError } from './requests.ts';
import { hasBudget, improve, type Progress, type State } from './search.ts';

/** Options for `updateDiagram`. */
export interface UpdateOptions {
  readonly check?: CheckOptions;
  /** Also draw the undrawn writes that the binding allows. Default: true. */
  readonly writes?: boolean | undefined;
  /** How many versions of the diagram may be checked. Default: 2,000. */
  readonly candidatesMax?: number | undefined;
  /** How many events those checks may read in total. Default: no limit. */
  readonly eventsMax?: number;
}

/** One edit, and the evidence for it. */
export interface SupportedEdit {
  readonly summary: string;
  /** The number of requests that need it, out of `reached` that get to its place in the diagram. */
  readonly requests: number;
  readonly reached: number;
  /** Signs that the edit describes a bug. */
  readonly warnings: readonly string[];
}

/** `edited`: the trace conforms to `texts`. `writesLeft` counts the kinds of undrawn write that could not be placed. */
export type Update =
  | { readonly kind: 'current'; readonly writesLeft: number }
  | {
      readonly kind: 'edited';
      readonly texts: Texts;
      readonly edits: readonly SupportedEdit[];
      readonly requests: number;
      readonly writesLeft: number;
    }
  | { readonly kind: 'refused'; readonly refusal: Refusal };

/** Finds a small edit of a diagram, or of its binding, after which the trace conforms. The texts must compile. */
export function updateDiagram(subject: Subject, texts: Texts, trace: Trace, options: UpdateOptions = {}): Update {
  const { check = {}, writes = true, candidatesMax = 2_000, eventsMax = Infinity } = options;
  const draft = draftOf(subject, texts);
  if (draft === null) throw new Error('The caller has compiled these texts.');
  const search = { subject, trace, check, budget: { checks: candidatesMax, events: eventsMax }, wantsWrites: false };
  const start: State = { ...measure(draft.contract, trace, search), draft };
  const refusal = refuseTrace(start);
  if (refusal !== null) return { kind: 'refused', refusal };
  const steps = draft.diagram.dialect === 'steps' ? [] : [...improve(search, start)];
  let state = steps.at(-1)?.state ?? start;
  if (state.verdict.outcome !== 'conforms')
    return {
      kind: 'refused',
      refusal: hasBudget(search) ? refuseViolation(start, state) : limitRefusal(candidatesMax),
    };
  if (writes && isEditable(state)) {
    // The undrawn writes come last, so that one which cannot be placed does not prevent the other edits.
    const withWrites = { ...search, wantsWrites: true };
    state = { ...measure(state.draft.contract, trace, withWrites), draft: state.draft };
    const more = [...improve(withWrites, state)];
    const kept = more.slice(0, more.findLastIndex((step) => step.state.verdict.outcome === 'conforms') + 1);
    steps.push(...kept);
    state = kept.at(-1)?.state ?? state;
  }
  const left = [...state.requests.values()].flatMap(({ undrawn }) => undrawn.filter(({ isWanted }) => isWanted));
  const writesLeft = new Set(left.map(({ from, to, label }) => [from, to, label].join())).size;
  if (steps.length === 0) return { kind: 'current', writesLeft };
  return {
    kind: 'edited',
    texts: state.draft.texts,
    edits: steps.map(supportOf),
    requests: state.requests.size,
    writesLeft,
  };
}

const limitRefusal = (max: number): Refusal => ({
  kind: 'limit',
  reason: `no edit was found among the first ${max} candidates`,
  hint: 'raise --max-candidates',
});

function supportOf({ edit, helped, others }: Progress): SupportedEdit {
  const error = recordedError(helped.flatMap(({ runs }) => runs));
  const warnings = [
    ...(helped.length < others ? ['only a minority of the requests does this, which is often a bug'] : []),
    ...(edit.isFailure === true ? ['the new status is an error; make sure that the system was healthy'] : []),
    ...(error === undefined ? [] : [`these requests recorded an error, which is often a bug: ${error}`]),
  ];
  return { summary: edit.summary, requests: helped.length, reached: helped.length + others, warnings };
}

/** One line for each edit, and one for each of its warnings. */
export const editLines = (edits: readonly SupportedEdit[]): string[] =>
  edits.flatMap(({ summary, requests, reached, warnings }) => [
    `${summary} (${requests} of ${reached} request${reached === 1 ? '' : 's'})`,
    ...warnings.map((warning) => `  warning: ${warning}`),
  ]);
