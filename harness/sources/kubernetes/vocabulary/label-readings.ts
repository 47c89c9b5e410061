/** Says which labels of fragments the vocabulary checks. */
import { enclosingOperands, type PlacedOperand } from '../../../core/contract/drawn-operands.ts';
import type { FlowStep } from '../../../core/contract/flow-types.ts';
import type { OperandReading } from '../../../core/contract/text-readings.ts';
import type { Contract } from '../../../core/contract/types.ts';
import { balanceIn } from './guards.ts';
import { isForEachPod, timesOf } from './numbers.ts';

/** The readings of the labels about pods. `uncounted` has the loops whose count no run can show. */
export function labelReadings(
  { fragments = [], messages }: Contract,
  steps: readonly FlowStep[],
  uncounted: readonly number[],
): OperandReading[] {
  const around = enclosingOperands(fragments);
  const stepsIn = ({ operand }: PlacedOperand): FlowStep[] =>
    messages.flatMap(({ index, drawn }) =>
      around(drawn).some((one) => one.operand === operand) ? (steps[index] ?? []) : [],
    );
  const operands = new Map(messages.flatMap(({ drawn }) => around(drawn)).map((one) => [one.operand, one]));
  return [...operands.values()].flatMap((placed) => {
    const kind = ['loop', 'par'].includes(placed.fragment.kind) ? 'loop' : 'condition';
    const reading = uncounted.includes(placed.at.fragment) ? UNCOUNTED : readLabel(placed, kind, stepsIn);
    return reading === undefined ? [] : { kind, ...placed.at, ...reading };
  });
}

type Reading = Pick<OperandReading, 'isChecked' | 'how'>;

const UNCOUNTED: Reading = {
  isChecked: false,
  how: 'each pod or request in it has its own run, and they are not counted',
};

function readLabel(
  placed: PlacedOperand,
  kind: OperandReading['kind'],
  stepsIn: (operand: PlacedOperand) => readonly FlowStep[],
): Reading | undefined {
  const { text } = placed.operand;
  const balance = balanceIn(text);
  if (balance !== undefined && stepsIn(placed).some(({ guard }) => guard === balance))
    return { isChecked: true, how: `a pod is created or deleted here only if the pods are ${balance}` };
  if (kind !== 'loop' || (!isForEachPod(text) && timesOf(text) === undefined)) return undefined;
  if (stepsIn(placed).some(({ count }) => count !== undefined && count.per !== 'unread'))
    return { isChecked: true, how: 'the pods in it are counted' };
  return isForEachPod(text) ? { isChecked: true, how: 'the run of each pod must go through it' } : undefined;
}
