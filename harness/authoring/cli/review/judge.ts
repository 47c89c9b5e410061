/** Describes each diagram's result in the words of `check`. */
import { counted } from '../../../core/base/text/index.ts';
import { sampleCheckOf } from '../../bind/index.ts';
import type { Reviewed } from '../../review/index.ts';
import { strengthOf } from '../../strength/index.ts';
import { callCountOf, type SpecVerdict, settlementSentences, unsettledArrows } from '../../../core/verdict/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import { callCountText, uncheckedLines } from '../../../report/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { strengthText } from '../generate/binding-summary.ts';
import { EXIT_AUTHOR_ERROR } from '../../../cli/io.ts';
import { errorsOf, type Result } from '../../../cli/steps/verdict.ts';

/** Each diagram with its verdict, and the exit code of `check`. */
export interface ReviewedResult {
  readonly specs: readonly Reviewed[];
  readonly exitCode: number;
}

/** Pairs the diagrams of a result with their verdicts. */
export function reviewedOf(result: Result): ReviewedResult {
  const { loaded, run } = result;
  return {
    specs: loaded.specs.flatMap((spec, at) => (run.specs[at] === undefined ? [] : { ...spec, verdict: run.specs[at] })),
    exitCode: errorsOf(result).length > 0 ? EXIT_AUTHOR_ERROR : run.exitCode,
  };
}

/** The sentences that explain a result. */
export function detailsOf({ verdict }: Reviewed): string[] {
  const unchecked = verdict.outcome === 'vacuous' ? [] : uncheckedLines(verdict).map((line) => maskText(line));
  // The reason of a verdict may be another list of the arrows that need review.
  const isRepeated = (line: string): boolean => /^needs review: lines? [\d, ]+$/u.test(line) && unchecked.length > 0;
  const settling =
    unsettledArrows(verdict).length > 0 ? [] : settlementSentences(verdict).map((line) => maskText(line));
  return [...new Set([...problemsOf(verdict).filter((line) => !isRepeated(line)), ...unchecked, ...settling])];
}

function problemsOf(verdict: SpecVerdict): string[] {
  const { outcome, instances, conforming, problem = '', lines = [] } = sampleCheckOf(verdict);
  if (outcome === 'conforms') return [];
  if (outcome === 'vacuous')
    return [verdict.waiver === undefined ? problem || 'no event matches it' : 'no test runs it'];
  if (outcome !== 'violates') return [problem];
  const { file } = verdict.spec;
  const where = lines.length === 0 ? '' : `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}: `;
  const text = problem.replace(` (${file}:${lines.join()})`, '').replaceAll(`(${file}:`, '(line ');
  const { test } = verdict.instances.find(({ violations }) => violations.length > 0)?.key ?? {};
  const count = `${instances - conforming} of ${counted(instances, 'run')} differ`;
  return [where + text, test === undefined ? count : `${count}, such as "${maskText(test)}"`];
}

/** The count of checked calls and, if the diagram passes, how much that is worth. Empty if nothing ran it. */
export function strengthOfSpec({ diagram, contract, verdict }: Reviewed, trace: Trace): string {
  if (diagram.dialect === 'steps' || verdict.outcome === 'vacuous') return '';
  const calls = callCountOf(verdict.arrows);
  const strength = verdict.outcome === 'conforms' ? strengthOf(diagram, contract, trace, verdict) : undefined;
  return [calls.drawn === 0 ? '' : callCountText(calls), strengthText([{ diagram, strength }])]
    .filter(Boolean)
    .join('; ');
}
