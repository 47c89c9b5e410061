/** The next steps and the remedies of a diagram, as lines for the terminal. */
import { printable } from '../../core/base/diagnostics/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { Cause } from '../failures/causes.ts';
import { nextSteps, type NextStep } from '../wording/next-steps.ts';
import { indent } from './terminal.ts';
import type { TextContext } from './context.ts';
import { noRemedyLines, remedyLines } from './remedy-lines.ts';

export const nextStep = (spec: SpecVerdict, causes: readonly Cause[], { options }: TextContext): readonly string[] => [
  ...nextSteps(spec, causes, options).flatMap(linesOf).map(printable),
  ...(options.hasOwnNextStep === true ? [] : [...remedyLines(spec, options), ...noRemedyLines(spec)]),
];

function linesOf(step: NextStep): readonly string[] {
  if (step.kind === 'hint') return [step.text];
  const { text, lines, cost = [] } = step;
  return [`next: ${text}${lines.length === 0 ? '' : ':'}`, indent(2, lines), cost].flat();
}
