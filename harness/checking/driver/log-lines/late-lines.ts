/** A one-way message may have been in time, although its line is late. */
import { enclosingOperands, type Contract } from '../../../core/contract/index.ts';
import type { LineDoubt, LineFacts } from '../../../core/trace/index.ts';
import {
  instanceWithMissingEvidence,
  specWithMissingEvidence,
  type SpecVerdict,
  type Violation,
} from '../../../core/verdict/index.ts';
import { withRuns } from '../proven-violations.ts';
import { exampleOf, named } from './questions.ts';

type Arrow = Contract['drawn'][number];

/** A line that was written on receipt, and the arrow that came before it. */
interface LateLine {
  readonly doubt: LineDoubt;
  readonly early: Arrow;
}

/** Makes each run inconclusive whose violations are all explained by lines that were written on receipt. */
export function allowForLateLines(verdict: SpecVerdict, contract: Contract, { doubts }: LineFacts): SpecVerdict {
  const handled = doubts.filter(({ kind }) => kind === 'handled');
  const instances = verdict.instances.map((run) => {
    const causes = run.violations.map((violation) => lateLineOf(violation, handled, contract));
    const [first] = causes;
    return first === undefined || causes.includes(undefined)
      ? run
      : instanceWithMissingEvidence(run, reasonOf(first, contract));
  });
  if (instances.every((run, at) => run === verdict.instances[at])) return verdict;
  return specWithMissingEvidence(withRuns(verdict, instances), 'a one-way message may be logged late');
}

function reasonOf({ doubt, early }: LateLine, contract: Contract): string {
  const entry = `unordered: [[${JSON.stringify(doubt.text)}, ${JSON.stringify(early.text)}]]`;
  return `${doubt.other} may log ${named(doubt.text)} long after it was sent (${exampleOf(doubt.example, contract)}); if so, add \`${entry}\` to the binding, and otherwise draw the arrow with ->>`;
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
