/** When each drawn call of a run returned, relative to the next steps of its caller. A search with delays reads this. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { callsIn, type CallNode } from './call-tree.ts';
import type { CheckedRun } from './check-run.ts';
import type { CallDiagram } from './diagram.ts';
import { overlapping } from './review-run.ts';

/** A call that an arrow consumed. */
export interface TimedCall {
  readonly message: number;
  readonly node: CallNode;
  /** The call that its caller was handling. */
  readonly sender: CallNode | undefined;
  /** Its caller's next drawn call, if that must wait for it and no reply arrow says so. */
  readonly next: CallNode | undefined;
}

/** A run, which has no `instance` if it stopped with an undrawn error. `failures` include those of undrawn calls. */
export interface TimedRun {
  readonly test: string | undefined;
  readonly instance: InstanceVerdict | undefined;
  readonly calls: readonly TimedCall[];
  readonly failures: readonly CallNode[];
}

export function timedRunOf(
  { contract, returns }: CallDiagram,
  { run, taken, instance }: CheckedRun,
  test?: string,
): TimedRun {
  const calls = run.steps.flatMap(({ call, isEnd }) => (isEnd || (call.isOptional && !taken.has(call)) ? [] : call));
  const timed = calls.map((call, position) => {
    const { node, sender, messages } = call;
    const message = taken.get(call) ?? messages[0] ?? -1;
    const isFree = returns.has(message) || overlapping(contract).has(message) || node.call.ranCallback === true;
    const inside = new Set(callsIn(node));
    const next = isFree
      ? undefined
      : calls.find((one, at) => at > position && one.sender === sender && !inside.has(one.node));
    return { message, node, sender: sender?.node, next: next?.node };
  });
  return { test, instance, calls: timed, failures: run.failures };
}
