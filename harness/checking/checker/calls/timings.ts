/** When each drawn call of a run returned, relative to the next steps of its caller. A search with delays reads this. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { callsIn, type CallNode } from './call-tree.ts';
import type { CheckedRun } from './check-run.ts';
import type { CallDiagram } from './diagram.ts';
import { overlapping } from './overlapping.ts';
import type { DrawnCall } from './steps.ts';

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
  const messageOf = (call: DrawnCall): number => taken.get(call) ?? call.messages[0] ?? -1;
  const timed = calls.map((call, position) => {
    const { node, sender } = call;
    const message = messageOf(call);
    const concurrent = overlapping(contract).flatMap((group) => (group.includes(message) ? group : []));
    const inside = new Set(callsIn(node));
    const mustWait = (one: DrawnCall, at: number): boolean =>
      at > position && one.sender === sender && !inside.has(one.node) && !concurrent.includes(messageOf(one));
    const next = returns.has(message) || node.call.ranCallback === true ? undefined : calls.find(mustWait);
    return { message, node, sender: sender?.node, next: next?.node };
  });
  return { test, instance, calls: timed, failures: run.failures };
}
