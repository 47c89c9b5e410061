/** Compares what a diagram says about replicas with the numbers of a run. */
import { joined, sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import { counted } from '../../base/text/index.ts';
import type { Balance, Contract, FlowStep } from '../../contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import { nameArrow } from '../violations/messages.ts';
import type { Amounts, SourceRun } from './source-run.ts';

/** One claim of an arrow in one run. It is `unknown` if the run lacks the number, and `unread` if the label does. */
export interface ClaimResult {
  readonly arrow: number;
  readonly result: 'holds' | 'unknown' | 'unread' | Pick<Violation, 'kind' | 'text'>;
}

type Result = ClaimResult['result'] | undefined;

/** The claims of the arrows that the run has taken. */
export function checkAmounts({ flow, messages }: Contract, run: SourceRun, { taken }: InstanceVerdict): ClaimResult[] {
  return [...(run.amounts ?? [])].flatMap(([message, amounts]) => {
    const [step, arrow = -1] = [flow?.steps[message], messages[message]?.drawn];
    if (step === undefined || !(arrow in taken)) return [];
    const results = [checkGuard, checkCount, checkDesired, checkRunning].map((check) => check(step, amounts, run));
    return results.filter((result) => result !== undefined).map((result) => ({ arrow, result }));
  });
}

/** A violation for each claim that is false. */
export function falseClaims({ drawn }: Contract, claims: readonly ClaimResult[]): Violation[] {
  return claims.flatMap(({ arrow, result }): Violation[] => {
    if (typeof result === 'string') return [];
    const text = sentence`${nameArrow(drawn, arrow)} ${result.text}`;
    return [
      {
        kind: result.kind,
        arrow,
        event: null,
        mustFollow: null,
        expected: [],
        change: text.replace(/ \(\S+:\d+\)/u, ''),
        text,
      },
    ];
  });
}

function checkGuard({ guard }: FlowStep, { shortfall }: Amounts): Result {
  if (guard === undefined || shortfall === undefined) return guard && 'unknown';
  const actual: Balance = shortfall > 0 ? 'too few' : 'too many';
  const text = sentence`happened when the pods were ${actual}, but its branch is for pods that are ${guard}`;
  return actual === guard ? 'holds' : { kind: 'wrong-branch', text };
}

/** One change makes one ReplicaSet. So a diagram with one for each pod must not pass because the trace hides their number. */
const withoutNumber = ({ count, resource }: FlowStep): Result =>
  count?.per === 'affected pod' && resource === 'replicasets' ? 'unread' : 'unknown';

function checkCount(step: FlowStep, { objects, size, total }: Amounts, { isComplete }: SourceRun): Result {
  const { count } = step;
  if (count === undefined) return undefined;
  if (count.per === 'unread') return 'unread';
  const factor = { change: 1, 'affected pod': size, pod: total }[count.per];
  if (objects === undefined || factor === undefined) return withoutNumber(step);
  const [min, max] = [count.min * factor, (count.max ?? Infinity) * factor];
  const textOf = (bound: ShownText): ShownText =>
    sentence`happened to ${showAsIs(counted(objects.length, 'object'))}, not to ${min === max ? min : bound}`;
  if (objects.length < min)
    return isComplete ? { kind: 'missing', text: textOf(sentence`at least ${min}`) } : 'unknown';
  return objects.length > max ? { kind: 'repeated', text: textOf(sentence`at most ${max}`) } : 'holds';
}

function checkRunning({ running }: FlowStep, { runningMax }: Amounts, { isComplete }: SourceRun): Result {
  if (running === undefined) return undefined;
  if (runningMax === undefined) return 'unknown';
  if (running <= runningMax) return 'holds';
  const text = sentence`reports ${showAsIs(counted(running, 'running pod'))}, but at most ${runningMax} ran`;
  return isComplete ? { kind: 'wrong-value', text } : 'unknown';
}

function checkDesired(step: FlowStep, { desired = [] }: Amounts, { isComplete }: SourceRun): Result {
  if (step.desired === undefined) return undefined;
  if (desired.includes(step.desired)) return 'holds';
  const text = sentence`set the replicas to ${joined(
    [...new Set(desired)].map((count) => sentence`${count}`),
    ' and ',
  )}, not to ${step.desired}`;
  return desired.length > 0 && isComplete ? { kind: 'wrong-value', text } : 'unknown';
}
