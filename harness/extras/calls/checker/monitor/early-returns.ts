/** Finds the arrows that a run lacks only because a call returned before it got to them. */
import type { Contract } from '../../../../core/contract/index.ts';
import { hasFailed } from '../call-tree.ts';
import { callsOf, layersInside } from '../diagram/layers.ts';
import type { CheckedRun } from './checked-run.ts';

/** For each inner call that returned: the calls that are drawn in it below the last one that it made, and what is inside those. */
export function afterEarlyReturns(contract: Contract, { run, taken }: CheckedRun): Set<number | undefined> {
  const made = Map.groupBy(run.calls, ({ sender }) => sender);
  const returned = [...taken].filter(([call]) => call !== run.first && !hasFailed(call.node));
  const unreached = returned.flatMap(([call, message]) => {
    const sent = (made.get(call) ?? []).flatMap((one) => taken.get(one) ?? (one.isOptional ? [] : one.messages));
    const drawn = callsOf(contract).filter(({ parent }) => parent === message);
    return drawn.map(({ message }) => message.index).filter((index) => sent.every((one) => one < index));
  });
  return new Set(
    [...new Set(unreached)].flatMap((call) => [
      call,
      ...layersInside(contract, call).map(({ message }) => message.index),
    ]),
  );
}
