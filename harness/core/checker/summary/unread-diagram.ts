/** The violations that only our reading of a diagram causes. */
import { enclosingOperands, waitingClause, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';

/** A fan-out whose count was not read waits for every answer, which its author did not ask for. */
export function allowForUnreadCounts(
  contract: Contract,
  instances: readonly InstanceVerdict[],
): readonly InstanceVerdict[] {
  const { unreadTexts = [], fanOuts = [], fragments = [], drawn, lifelines } = contract;
  const count = unreadTexts.find(({ kind }) => kind === 'count');
  if (count === undefined) return instances;
  const isAnswer = (arrow: number | null): boolean =>
    fanOuts.some(
      ({ fragment, lifeline, counts }) =>
        counts.length === 0 &&
        drawn[arrow ?? -1]?.from === lifelines[lifeline]?.label &&
        enclosingOperands(fragments)(Number(arrow)).some((one) => one.fragment === fragments[fragment]),
    );
  const lacksAnswer = ({ kind, arrow, mustFollow }: Violation): boolean =>
    isAnswer(kind === 'missing' ? arrow : mustFollow);
  const reason = `the count in line ${count.line} was not read, so it is unknown how many must answer`;
  return instances.map((run) => (run.violations.every(lacksAnswer) ? downgradeToInconclusive(run, reason) : run));
}

/** `loop until a majority has voted` names no participant, so it is an ordinary loop, which allows no late answer. */
export function allowForUnreadFanOuts(
  { unreadTexts = [], fragments = [], hasMembers }: Contract,
  instances: readonly InstanceVerdict[],
): readonly InstanceVerdict[] {
  const unread = unreadTexts.filter(({ kind, text }) => kind === 'fan-out' && waitingClause(text) !== undefined);
  const loops = fragments
    .flatMap(({ operands }) => operands)
    .filter((one) => unread.some(({ line }) => line === one.line));
  if (!hasMembers || loops.length === 0) return instances;
  const isInLoop = (arrow: number | null): boolean => loops.some(({ arrows }) => arrows.includes(arrow ?? -1));
  const isLate = ({ arrow, mustFollow }: Violation): boolean => isInLoop(arrow) || isInLoop(mustFollow);
  const reason = `the count in line ${loops[0]?.line} was not read, so it is unknown which answers may come late`;
  return instances.map((run) => (run.violations.every(isLate) ? downgradeToInconclusive(run, reason) : run));
}

/** If the branches of a `par` begin alike, only their values say which request is which. */
export function allowForEqualBranches(
  contract: Contract,
  instances: readonly InstanceVerdict[],
): readonly InstanceVerdict[] {
  const { fragments = [], drawn } = contract;
  const startOf = ([first = -1]: readonly number[]): string =>
    [drawn[first]?.from, drawn[first]?.to, drawn[first]?.text.replace(/\{[^{}]*\}/g, '{}')].join('\n');
  const alike = fragments.flatMap(({ kind, operands }) =>
    operands.filter(
      (one) =>
        kind === 'par' && operands.some((other) => other !== one && startOf(other.arrows) === startOf(one.arrows)),
    ),
  );
  const isOfEqual = ({ arrow, mustFollow }: Violation): boolean =>
    alike.some(({ arrows }) => arrows.includes(Number(arrow)) && arrows[0] === mustFollow);
  const reason = 'the branches of a par begin alike, so either request may be either branch';
  return instances.map((run) =>
    run.violations.every(isOfEqual) ? downgradeToInconclusive(run, reason, ['wrong-value']) : run,
  );
}

/** In `alt at least one mirror answers`, the arrow of a mirror is one member's, but the label allows further ones. */
export function allowForFurtherAnswers(
  contract: Contract,
  instances: readonly InstanceVerdict[],
): readonly InstanceVerdict[] {
  const { fanOuts = [], fragments = [], unreadTexts = [], drawn, lifelines } = contract;
  const counting = [
    ...fanOuts
      .flatMap(({ counts }) => counts.flatMap(({ branch }) => branch ?? []))
      .map(({ fragment, operand }) => fragments[fragment]?.operands[operand]),
    ...fragments
      .flatMap(({ operands }) => operands)
      .filter((one) => unreadTexts.some(({ kind, line }) => kind === 'count' && line === one.line)),
  ].flatMap((operand) => operand?.arrows ?? []);
  const isFurtherAnswer = ({ arrow, event }: Violation, { excerpt }: InstanceVerdict): boolean => {
    const senders = excerpt.filter((row) => row.arrow === arrow).map((row) => row.event.from);
    const isOfMember = fanOuts.some(({ lifeline }) => lifelines[lifeline]?.label === drawn[Number(arrow)]?.from);
    return (
      event !== null &&
      counting.includes(Number(arrow)) &&
      isOfMember &&
      senders.length > 1 &&
      new Set(senders).size === senders.length
    );
  };
  const reason =
    'the label of a branch allows several answers, but its arrow is that of one member; draw the answer inside the fan-out';
  return instances.map((run) =>
    run.violations.every((one) => isFurtherAnswer(one, run)) ? downgradeToInconclusive(run, reason) : run,
  );
}
