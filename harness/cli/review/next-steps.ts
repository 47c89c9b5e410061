/** The last lines of `init` and `review`: what `check` will return, and what to do until then. */
import type { Reviewed } from '../../authoring/review/index.ts';
import { gateOutcome, isUncheckedCall, mayBeAccepted, unsettledArrows } from '../../checking/verdict/index.ts';
import { configPath } from '../generate/init-config.ts';
import type { Io } from '../io.ts';
import { shellWord } from '../shell-word.ts';

const MEANINGS: Readonly<Record<number, string>> = {
  0: 'every checked arrow holds',
  1: 'a run differs from a diagram',
  2: 'a file has an error',
  3: 'a diagram cannot be checked, for the reason above',
  4: 'the recording does not reach a diagram',
};

const IDLE_ANSWER =
  'the binding names a call that is not checked, for the reason above; answer its arrow again, or add a test';

interface Commands {
  /** The next step while arrows need review. */
  readonly ifUnsettled: string;
  /** Updates the lock, if it lacks calls that are now checked. */
  readonly toLock?: string;
}

export function nextSteps(io: Io, specs: readonly Reviewed[], exitCode: number, commands: Commands): string[] {
  const counted = specs.filter(({ verdict }) => gateOutcome(verdict) !== null);
  const violated = counted.filter(({ verdict }) => gateOutcome(verdict) === 'violates');
  const skipping = violated.filter(({ verdict: { instances } }) =>
    instances.some((one) => mayBeAccepted(one, instances)),
  );
  const stale = violated.find((spec) => !skipping.includes(spec));
  const isUnsettled = counted.some(
    ({ verdict }) => unsettledArrows(verdict).length > 0 || verdict.outcome === 'vacuous',
  );
  const isExcused = specs.some(({ verdict }) => verdict.waiver?.kind === 'expected-failure');
  const excused = isExcused ? ', apart from the expected failures' : '';
  return [
    `check will return ${exitCode}: ${counted.length === 0 ? 'the recording reaches no diagram' : MEANINGS[exitCode]}${excused}.`,
    stale !== undefined &&
      `If the code is right, correct the binding or the diagram, or try: ${io.command} update ${shellWord(configPath(stale.diagram.file))}`,
    stale !== undefined && 'To decide later, list the diagram under "expectedFailures" in the config.',
    skipping.length > 0 &&
      `A test skips a drawn call that others make. If it does so on purpose, accept its path: ${io.command} review --update-lock`,
    violated.filter(({ verdict }) => verdict.isOfCalls !== true).length > 1 &&
      'If several diagrams show outcomes of one request, such as success and error, group them under "alternatives".',
    ...(exitCode === 0
      ? stepsAfterPass(io, counted, isUnsettled, commands)
      : [isUnsettled && `next: ${commands.ifUnsettled}`]),
  ].filter((line) => line !== false);
}

function stepsAfterPass(
  io: Io,
  specs: readonly Reviewed[],
  isUnsettled: boolean,
  { ifUnsettled, toLock }: Commands,
): string[] {
  const next = isUnsettled ? ifUnsettled : specs.some(hasIdleAnswer) ? IDLE_ANSWER : undefined;
  if (toLock === undefined) return [`next: ${next ?? `${io.command} check`}`];
  const why = 'The lock does not have your answers yet, so check may not notice if one of those calls is lost.';
  return next === undefined ? [why, `next: ${toLock}`] : [`${why} To add them: ${toLock}`, `next: ${next}`];
}

/** An answer that checks nothing is probably wrong, so it comes before the gate. */
const hasIdleAnswer = ({ contract, verdict }: Reviewed): boolean =>
  verdict.arrows
    .filter(isUncheckedCall)
    .some(({ index, callStatus }) => callStatus !== 'unobservable' && contract.bound?.includes(index) === true);
