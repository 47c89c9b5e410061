/** The question whether a one-way message was late, or only its line. */
import { enclosingOperands, type Contract } from '../../../core/contract/index.ts';
import type { LineDoubt, LineFacts } from '../../../core/trace/index.ts';
import type { Violation } from '../../../core/verdict/index.ts';
import { exampleOf, named, type Question } from './questions.ts';

type Arrow = Contract['drawn'][number];

/** A line that was written on receipt, and the arrow that came before it. */
interface LateLine {
  readonly doubt: LineDoubt;
  readonly early: Arrow;
}

/** One question, if lines that were written on receipt explain all of these violations. */
export function lateLineQuestions(violations: readonly Violation[], facts: LineFacts, contract: Contract): Question[] {
  const handled = facts.doubts.filter(({ kind }) => kind === 'handled');
  const causes = violations.map((violation) => lateLineOf(violation, handled, contract));
  const [first] = causes;
  if (first === undefined || causes.includes(undefined)) return [];
  const { doubt, early } = first;
  const entry = `unordered: [[${JSON.stringify(doubt.text)}, ${JSON.stringify(early.text)}]]`;
  const text = `${doubt.other} may log ${named(doubt.text)} long after it was sent (${exampleOf(doubt.example)}); if so, add \`${entry}\` to the binding, and otherwise draw the arrow with ->>`;
  return [{ prevents: 'violation', text }];
}

function lateLineOf(violation: Violation, handled: readonly LineDoubt[], contract: Contract): LateLine | undefined {
  const isOvertaken = violation.kind === 'out-of-order';
  const late = contract.drawn.find(({ index }) => index === (isOvertaken ? violation.mustFollow : violation.arrow));
  const doubt = late && handled.find(({ arrows }) => arrows.includes(late.index));
  if (late === undefined || doubt === undefined) return undefined;
  const early = isOvertaken
    ? contract.drawn.find(({ index }) => index === violation.arrow)
    : arrowAfterSkipped(late, violation, contract);
  // The receiver cannot act before its own receipt.
  return early === undefined || early.from === late.to ? undefined : { doubt, early };
}

/** A late line of an optional arrow is unexpected, because its sender went on without it. */
function arrowAfterSkipped(late: Arrow, { kind }: Violation, contract: Contract): Arrow | undefined {
  const around = enclosingOperands(contract.fragments ?? [])(late.index);
  const isOptional = around.some(({ fragment }) => ['opt', 'loop'].includes(fragment.kind));
  const isSettled = contract.notes.some((note) => note.kind === 'unordered' && note.drawn === late.index);
  if (kind !== 'unexpected' || !isOptional || isSettled) return undefined;
  return contract.drawn.slice(late.index + 1).find(({ from }) => from === late.from);
}
