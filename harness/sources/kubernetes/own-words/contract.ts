/** Adapts a contract to a translated trace. */
import { getOrCompute } from '../../../core/base/collections/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { withOvertaking, withTimerSyncs } from './allowances.ts';
import { isTranslated } from './recognize.ts';
import { isOfTimerSync } from './timer-syncs.ts';
import { withoutUnrecorded } from './unrecorded.ts';

const usualContracts = new WeakMap<Contract, Contract>();
const timerContracts = new WeakMap<Contract, Contract>();
const adapted = new WeakSet<Contract>();

/** The contract to check these events against. It is the given one unless they were translated. */
export function contractForTranslation(contract: Contract, { events }: Pick<Trace, 'events'>): Contract {
  if (events[0] === undefined || !isTranslated(events[0].event) || adapted.has(contract)) return contract;
  const usual = getOrCompute(usualContracts, contract, () => withOvertaking(withoutUnrecorded(contract)));
  const hasTimer = events.some(({ event }) => isOfTimerSync(event));
  const own = hasTimer ? getOrCompute(timerContracts, contract, () => withTimerSyncs(usual)) : usual;
  adapted.add(own);
  return own;
}
