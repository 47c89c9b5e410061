/** A `par` without `and` reads as if its arrows were concurrent, but it is one sequence. */
import { enclosingOperands, type Contract } from '../../core/contract/index.ts';
import { asNotes, withNotes, type SpecVerdict } from '../../core/verdict/index.ts';

/** Says so if two arrows of such a `par` are out of order. */
export function reviewSingleBranches(verdict: SpecVerdict, { fragments = [] }: Contract): SpecVerdict {
  const single = fragments.filter(({ kind, operands }) => kind === 'par' && operands.length === 1);
  if (single.length === 0) return verdict;
  const operandsOf = enclosingOperands(fragments);
  const swapped = verdict.instances
    .flatMap(({ violations }) => violations)
    .filter(({ kind }) => kind === 'out-of-order');
  const texts = single
    .filter((par) =>
      swapped.some(({ arrow, mustFollow }) =>
        [arrow, mustFollow].every((one) => operandsOf(one ?? -1)[0]?.fragment === par),
      ),
    )
    .map(
      ({ line }) =>
        `the par on line ${line} has one branch, so its arrows are in order; put "and" between concurrent arrows`,
    );
  return withNotes(verdict, asNotes('advice', texts));
}
