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

/** `ifUnsettled` is the next step while arrows need review. */
export function nextSteps(io: Io, specs: readonly Reviewed[], exitCode: number, ifUnsettled: string): string[] {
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
    (isUnsettled || exitCode === 0) && `next: ${isUnsettled ? ifUnsettled : stepAfterPass(io, counted)}`,
  ].filter((line) => line !== false);
}

/** An answer that checks nothing is probably wrong, so it comes before the gate. */
function stepAfterPass(io: Io, specs: readonly Reviewed[]): string {
  const isIdle = ({ contract, verdict }: Reviewed): boolean =>
    verdict.arrows
      .filter(isUncheckedCall)
      .some(({ index, callStatus }) => callStatus !== 'unobservable' && contract.bound?.includes(index) === true);
  return specs.some(isIdle)
    ? 'the binding names a call that is not checked, for the reason above; correct its line or its arrow, or add a test'
    : `${io.command} check`;
}
