/** A fuzzer plays many runs, and has an outcome of its own. That is a pass only if the gate agrees. */
import { exitCodeOf, settlementSentences, type Outcome } from '../../core/verdict/index.ts';
import type { JudgedRun } from './judge.ts';

/** How a search ends. */
interface SearchEnding extends Pick<JudgedRun, 'outcome' | 'exitCode'> {
  /** One sentence for each diagram that blocks a search which found nothing. */
  readonly blocked: readonly string[];
}

/** `run` is the project's verdict on what the search has played. Only the search knows whether it reached a diagram. */
export function judgeSearch(found: Outcome, run: JudgedRun): SearchEnding {
  const undecided = run.specs.filter(({ outcome }) => outcome === 'inconclusive' || outcome === 'incomplete');
  const blocking = found === 'conforms' || found === 'vacuous' ? undecided : [];
  const outcome = blocking[0]?.outcome ?? found;
  const blocked = blocking.map((one) =>
    [`${one.spec.name} is ${one.outcome}: ${one.reason ?? 'a run has not ended'}`, ...settlementSentences(one)].join(
      '; ',
    ),
  );
  return { outcome, exitCode: exitCodeOf(outcome), blocked };
}
