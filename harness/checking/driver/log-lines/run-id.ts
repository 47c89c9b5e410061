/** Names the ID that was taken for the runs, and asks where another one would give another verdict. */
import type { Contract } from '../../../core/contract/index.ts';
import type { IdField, LineFacts, RunId } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { areBalanced } from './overlaps.ts';
import { exampleOf, MISCOUNTS, named, type Question } from './questions.ts';

/** The questions about the value that separates the runs. */
export function runIdQuestions(verdict: SpecVerdict, facts: LineFacts, contract: Contract): readonly Question[] {
  const { chosen, rivals, list } = facts.runId;
  if (list !== undefined) return [listQuestion(list, contract)];
  if (chosen === undefined) return [];
  // A line in the wrong run leaves one run with too few and another with too many.
  const isMiscounted = verdict.instances.some(({ violations }) =>
    violations.some(({ kind }) => MISCOUNTS.includes(kind)),
  );
  const mayBeMisplaced = chosen.isGuess && isMiscounted && areBalanced(facts, contract);
  return [
    ...rivals.slice(0, 1).map((rival) => rivalQuestion(chosen, rival)),
    ...(mayBeMisplaced ? [guessQuestion(chosen)] : []),
    {
      prevents: 'nothing',
      kind: chosen.isGuess ? 'assumed' : 'advice',
      text: `the runs are separated by ${named(chosen.name)}, which the lines of all arrows have`,
    },
  ];
}

const choiceOf = ({ name }: IdField): string => `"parameters: { run: ${name} }" and "instance: run"`;

/** A rival that is only a guess does not excuse a violation. */
const rivalQuestion = (chosen: IdField, rival: IdField): Question => ({
  prevents: rival.isGuess && !chosen.isGuess ? 'pass' : 'any',
  text: `${named(chosen.name)} and ${named(rival.name)} split the lines into different runs; name the ID of a run in the binding, as in ${choiceOf(chosen)}`,
});

const guessQuestion = (chosen: IdField): Question => ({
  prevents: 'violation',
  text: `each arrow has as many lines as there are runs, but not for each ${named(chosen.name)}; if that is the ID of a run, add ${choiceOf(chosen)} to the binding, and otherwise "instance: traceId"`,
});

const listQuestion = ({ name, record }: NonNullable<RunId['list']>, contract: Contract): Question => ({
  prevents: 'any',
  text: `a line lists values of ${named(name)}, and so may be about several runs (${exampleOf(record, contract)}); log a line for each, or draw a batch, as in (${name} in ${name}s)`,
});
