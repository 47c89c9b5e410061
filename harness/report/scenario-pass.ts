/** The wording of a scenario that passed, for a reader who knows Kubernetes but not the terms of bindings and verdicts. */
import { counted, someAndMore } from '../base/text/index.ts';
import type { RunVerdict, SpecVerdict } from '../checking/verdict/index.ts';
import { notCheckedLines } from './scenario-causes.ts';
import { instanceTotal } from './summary.ts';
import type { ScenarioView } from './types.ts';

const NEEDS_MAX = 3;
const LINE_MAX = 160;

/** `16 of 16 arrows checked, in 3 cases`. */
export function checkedText(spec: SpecVerdict): string {
  const checked = spec.arrows.filter(({ status }) => status === 'conforms' || status === 'standing').length;
  const hidden = spec.arrows.filter(({ status }) => status === 'unobservable').length;
  const unit = spec.arrows.some(({ style }) => style === 'step') ? 'step' : 'arrow';
  const rest = hidden === 0 ? '' : `; the trace cannot show ${hidden}`;
  return `${checked} of ${counted(spec.arrows.length, unit)} checked, in ${counted(instanceTotal(spec), 'case')}${rest}`;
}

/** The lines of the diagram that its binding corrects or removes. Undefined if there are none. */
export function differencesText({ arrows }: SpecVerdict): string | undefined {
  const lines = arrows.filter(({ erratum, via, status }) => erratum || via !== undefined || status === 'absent');
  if (lines.length === 0) return undefined;
  return `allows for differences from the diagram in ${lines.length === 1 ? 'line' : 'lines'} ${lines.map(({ line }) => line).join(', ')}`;
}

/** `27 invariants, in the scenario "scale down" (4 steps); 3 more are left to asdrawn fuzz`. */
export function invariantsText({ note, steps, held = [], untested = [], levels }: ScenarioView): string {
  const where = steps.length === 0 ? 'the trace' : `the scenario "${note}" (${counted(steps.length, 'step')})`;
  const rest =
    untested.length === 0
      ? ''
      : `; ${untested.length} more are left to ${levels === undefined ? '' : 'higher levels and '}the fuzz command`;
  return `${counted(held.length - untested.length, 'invariant')}, in ${where}${rest}`;
}

/** What was not checked, in at most one line. `where` has the whole list. */
export function notCheckedSummary(run: RunVerdict, where = '--verbose'): readonly string[] {
  const [lines, { notChecked = [] }] = [notCheckedLines(run), run];
  if (lines.length <= 1 && lines.join().length <= LINE_MAX) return lines;
  const needs = [...new Set(notChecked.flatMap((check) => check.needs))];
  // Attributes come first, because the system's author can add them.
  const ranked = needs.toSorted((a, b) => Number(a.includes(' ')) - Number(b.includes(' ')));
  return [
    `not checked: ${counted(notChecked.length, 'rule')}, which need ${someAndMore(ranked, NEEDS_MAX)}; ${where} lists them`,
  ];
}
