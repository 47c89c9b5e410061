/** Says why an arrow that consumed no event was not checked. */
import { enclosingOperands, placeName, type Contract, type PlacedOperand } from '../../contract/index.ts';
import {
  IN_NO_RUN,
  neverSeen,
  type ArrowVerdict,
  subjectOf,
  type Note,
  exceptionsOf,
  type InstanceVerdict,
} from '../../verdict/index.ts';
import type { Findings } from './findings.ts';
import { groupsOf } from '../../base/collections/index.ts';

/** Marks each arrow without events for which the trace has one that no arrow consumed. That arrow is not "never seen". */
export function withEventsInNoRun(
  { contract, inside, instances }: Findings,
  arrows: readonly ArrowVerdict[],
): ArrowVerdict[] {
  const isEmpty = (arrow: ArrowVerdict | undefined): boolean => arrow?.events === 0;
  const lists = arrows.some(isEmpty) ? new Set(inside.map(({ messages }) => messages)) : [];
  const unconsumed = new Set(
    [...lists]
      .map((messages) => messages.map((message) => arrows[contract.messages[message]?.drawn ?? -1]))
      .filter((own) => own.every(isEmpty))
      .flat(),
  );
  const marked = new Set(neverSeen({ arrows, instances }).filter((arrow) => unconsumed.has(arrow)));
  return arrows.map((arrow) => (marked.has(arrow) ? { reason: IN_NO_RUN, ...arrow } : arrow));
}

/**
 * A note on the calls that the trace could show and that no run checked, although they are in no untaken branch. Every
 * run had an excuse for them.
 */
export function excusedEverywhereNotes(
  contract: Contract,
  arrows: readonly ArrowVerdict[],
  runs: readonly InstanceVerdict[],
): Note[] {
  const operandsAround = enclosingOperands(contract.fragments ?? []);
  const seen = arrows.filter(({ events }) => events > 0);
  const taken = new Set(seen.flatMap(({ index }) => operandsAround(index).map(({ operand }) => operand)));
  const isUntaken = ({ fragment, operand }: PlacedOperand): boolean =>
    // An `option` may cut the body of a `critical` fragment short.
    fragment.kind === 'critical'
      ? fragment.operands.length > 1
      : BRANCHES.includes(fragment.kind) && !taken.has(operand);
  const firstBreak = seen.find(({ index }) => operandsAround(index).some(({ fragment }) => fragment.kind === 'break'));
  const isAfterBreak = (index: number): boolean =>
    index > (firstBreak?.index ?? Infinity) && operandsAround(index).every(({ fragment }) => fragment.kind !== 'break');
  const excused = arrows
    .filter(({ callStatus }) => callStatus === 'not-reached' || callStatus === 'other-sender')
    .filter(({ index }) => contract.written?.untested.includes(index) !== true)
    .filter(({ index }) => !operandsAround(index).some(isUntaken) && !isAfterBreak(index));
  const optional = omissibleArrows(contract, runs);
  return groupsOf(excused, ({ index }) => optional.has(index)).map((own) => ({
    kind: optional.has(own[0].index) ? 'untried' : 'unreached-arrow',
    text: `checked in no run, although not in an untaken branch: ${own.map((one) => placeName(contract, one)).join(', ')}`,
    subjects: own.map(subjectOf),
    isBackground: true,
  }));
}

/** `times`, and an exception that omits an arrow, make it as optional as a branch. One that lets a run stop does not. */
function omissibleArrows(
  { exceptions = [], messages, written }: Contract,
  runs: readonly InstanceVerdict[],
): ReadonlySet<number> {
  const used = new Set(runs.flatMap(exceptionsOf));
  const omitted = exceptions.filter(({ reason }) => used.has(reason)).flatMap(({ omit }) => omit);
  return new Set([...omitted.flatMap((at) => messages[at]?.drawn ?? []), ...(written?.optional ?? [])]);
}

const BRANCHES: readonly string[] = ['alt', 'opt', 'break', 'loop'];
