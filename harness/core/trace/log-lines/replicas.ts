/** Without a key, the logs of one service's replicas are runs of their own. */
import { drawnValuesOf, type Contract } from '../../contract/index.ts';
import type { LineMatcher } from './matcher.ts';
import type { Log } from './log.ts';
import type { Sequence } from './streams.ts';
import { targetsOf } from './targets.ts';

/** Whether each writer has the diagram's first arrow, and nothing else says which run a line belongs to. */
export function areReplicas(
  sequences: readonly Sequence[],
  contract: Contract,
  matcher: LineMatcher,
  log: Log,
): boolean {
  const targets = targetsOf(contract);
  const [first] = targets;
  if (first === undefined || sequences.length < 2 || hasKey(contract)) return false;
  if (targets.some(({ from, to }) => from.isGroup || to.isGroup)) return false;
  const hasFirst = (number: number): boolean =>
    matcher.hitsIn(log.store.at(number).text).some(({ target }) => target === first);
  return sequences.every(({ numbers }) => numbers.some(hasFirst));
}

function hasKey(contract: Contract): boolean {
  const drawn = drawnValuesOf(contract).calls.get(0)?.arguments ?? [];
  return contract.key.length > 0 || drawn.some(({ kind }) => kind !== 'constant');
}
