/** The question whether a one-way message was late, or only its line. */
import { enclosingOperands, type Contract } from '../../../core/contract/index.ts';
import type { LineFacts } from '../../../core/trace/index.ts';
import type { Violation } from '../../../core/verdict/index.ts';
import { exampleOf, named, type Question } from './questions.ts';

/** One question, if lines that were written on receipt explain all of these violations. */
export function lateLineQuestions(violations: readonly Violation[], facts: LineFacts, contract: Contract): Question[] {
  const handled = facts.doubts.filter(({ kind }) => kind === 'handled');
  const causeOf = (violation: Violation) =>
    handled.find(({ arrows }) => arrows.some((arrow) => isLate(arrow, violation, contract)));
  const [first] = violations;
  const doubt = first && causeOf(first);
  if (first === undefined || doubt === undefined || !violations.every(causeOf)) return [];
  const early = first.kind === 'out-of-order' ? contract.drawn[Number(first.arrow)]?.text : undefined;
  const entry = `unordered: [[${doubt.text}, ${early ?? 'A LATER ARROW'}]]`;
  const text = `${doubt.other} may log ${named(doubt.text)} long after it was sent (${exampleOf(doubt.example)}); if so, add \`${entry}\` to the binding, and otherwise draw the arrow with ->>`;
  return [{ prevents: 'violation', text }];
}

/** A late line of an optional arrow is unexpected, because the run went on without it. */
function isLate(arrow: number, violation: Violation, { drawn, fragments = [], notes }: Contract): boolean {
  // The receiver cannot act before its own receipt.
  if (violation.kind === 'out-of-order')
    return violation.mustFollow === arrow && drawn[Number(violation.arrow)]?.from !== drawn[arrow]?.to;
  const isOptional = enclosingOperands(fragments)(arrow).some(({ fragment }) =>
    ['opt', 'loop'].includes(fragment.kind),
  );
  const isSettled = notes.some((note) => note.kind === 'unordered' && note.drawn === arrow);
  return violation.kind === 'unexpected' && violation.arrow === arrow && isOptional && !isSettled;
}
