/** The last lines of `init` and `review`: what `check` will return, and what to do until then. */
import type { Reviewed } from '../../review/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import { gateOutcome, isUncheckedCall, unsettledArrows } from '../../../core/verdict/index.ts';
import { remedyLines } from '../../../report/index.ts';
import { fails } from '../remedies/project.ts';
import { needsRemedy } from './remedies.ts';

/** The most diagrams whose remedies are listed, and the most remedies of each. */
const LISTED = { diagrams: 2, remedies: 3 };

const MEANINGS: Readonly<Record<number, string>> = {
  0: 'every checked arrow holds',
  1: 'a run differs from a diagram',
  2: 'a file has an error',
  3: 'a diagram cannot be checked, for the reason above',
  4: 'the recording does not reach a diagram',
};

const IDLE_ANSWER =
  'the binding names a call that is not checked, for the reason above; answer its arrow again, or add a test';

const ANSWER_AGAIN = 'If an arrow means another call, or none, "review --answer" corrects it.';

interface Options {
  /** The next command while arrows need review, and once the diagrams pass. */
  readonly ifUnsettled: string;
  readonly ifPassing: string;
  /** Updates the lock, if it lacks calls that are now checked. */
  readonly toLock?: string;
  readonly listsAll?: boolean;
}

/** `exitCode` is that of the whole project, which may have more diagrams than `specs`. Their verdicts have the remedies. */
export function nextSteps(specs: readonly Reviewed[], exitCode: number, options: Options): string[] {
  const gated = specs.filter(({ verdict }) => gateOutcome(verdict) !== null);
  const violated = gated.filter(({ verdict }) => gateOutcome(verdict) === 'violates');
  const isUnsettled = gated.some(({ verdict }) => unsettledArrows(verdict).length > 0 || verdict.outcome === 'vacuous');
  const isExcused = specs.some(({ verdict }) => verdict.waiver?.kind === 'expected-failure');
  const excused = isExcused ? ', apart from the expected failures' : '';
  const passes = exitCode === 0 || (gated.length > 0 && !gated.some(({ verdict }) => fails(verdict)));
  return [
    `check will return ${exitCode}: ${gated.length === 0 ? 'the recording reaches no diagram' : MEANINGS[exitCode]}${excused}.`,
    ...remediesOf(gated, options),
    violated.length > 0 && 'To decide later, list the diagram under "expectedFailures" in the config.',
    violated.filter(({ verdict }) => verdict.isOfCalls !== true).length > 1 &&
      'If several diagrams show outcomes of one request, such as success and error, group them under "alternatives".',
    ...(passes ? stepsAfterPass(gated, isUnsettled, options) : [isUnsettled && `next: ${options.ifUnsettled}`]),
  ].filter((line) => line !== false);
}

function remediesOf(specs: readonly Reviewed[], { listsAll = false }: Options): string[] {
  const limits = listsAll ? { diagrams: Infinity, remedies: Infinity } : LISTED;
  const lists = specs
    .filter(({ verdict }) => needsRemedy(verdict))
    .flatMap(({ diagram, verdict }) => {
      const remedies = (verdict.remedies ?? []).slice(0, limits.remedies);
      const lines = remedyLines({ ...verdict, remedies }, { verbose: listsAll }).map((line) => `  ${line}`);
      const name = `${diagram.file}#${diagram.name}`;
      if (lines.length > 0) return [[`If the code is right and ${name} is not:`, ...lines]];
      return verdict.remedies === undefined ? [] : [[`No remedy makes ${name} pass. ${ANSWER_AGAIN}`]];
    });
  const listed = lists.slice(0, limits.diagrams);
  const rest = lists.length - listed.length;
  return [
    ...listed.flat(),
    ...(rest === 0 ? [] : [`"review --all" has the remedies of ${counted(rest, 'more diagram')}.`]),
  ];
}

function stepsAfterPass(specs: readonly Reviewed[], isUnsettled: boolean, options: Options): string[] {
  const { ifUnsettled, ifPassing, toLock } = options;
  const next = isUnsettled ? ifUnsettled : specs.some(hasIdleAnswer) ? IDLE_ANSWER : undefined;
  if (toLock === undefined) return [`next: ${next ?? ifPassing}`];
  const why = 'The lock does not have your answers yet, so check may not notice if one of those calls is lost.';
  return next === undefined ? [why, `next: ${toLock}`] : [`${why} To add them: ${toLock}`, `next: ${next}`];
}

/** An answer that checks nothing is probably wrong, so it comes before the gate. */
const hasIdleAnswer = ({ contract, verdict }: Reviewed): boolean =>
  verdict.arrows
    .filter(isUncheckedCall)
    .some(({ index, callStatus }) => callStatus !== 'unobservable' && contract.bound?.includes(index) === true);
