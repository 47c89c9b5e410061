/** When each drawn call of a run returned, relative to the next steps of its caller. A search with delays reads this. */
import type { Contract } from '../../../core/contract/index.ts';
import type { InstanceVerdict } from '../../../core/verdict/index.ts';
import { callsIn, type CallNode } from './call-tree.ts';
import { concurrentWith } from './diagram/fragments.ts';
import { repliesOf } from './diagram/replies.ts';
import { messageOf, type CheckedRun } from './monitor/checked-run.ts';

const NO_MESSAGE = -1;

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

/** The timings of a checked run. */
export function timedRunOf(contract: Contract, checked: CheckedRun): TimedRun {
  const { run, instance } = checked;
  const calls = run.steps
    .filter(({ isEnd }) => !isEnd)
    .map(({ call }) => ({ call, message: messageOf(checked, call) }))
    .filter(({ call, message }) => call === run.first || message !== undefined);
  const timed = calls.map(({ call, message }, position) => {
    const { node, sender } = call;
    const concurrent: (number | undefined)[] = message === undefined ? [] : concurrentWith(contract, message);
    const inside = new Set(callsIn(node));
    const later =
      repliesOf(contract, message).length > 0 || node.call.ranCallback === true ? [] : calls.slice(position + 1);
    const next = later.find(
      (one) => one.call.sender === sender && !inside.has(one.call.node) && !concurrent.includes(one.message),
    );
    // The first call of a run may be undrawn, and then has no message.
    return { message: message ?? NO_MESSAGE, node, sender: sender?.node, next: next?.call.node };
  });
  return { test: run.root.call.test, instance, calls: timed, failures: run.failures };
}
