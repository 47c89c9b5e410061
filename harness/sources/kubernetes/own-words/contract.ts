/** Adapts a contract to a translated trace. */
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import { withLateNotifications, withOvertaking, withRepeats, withTimerSyncs } from './allowances.ts';
import { isTranslated } from './recognize.ts';
import { REPEAT } from './repeats.ts';
import { isOfTimerSync, TIMER_SYNC } from './timer-syncs.ts';
import { withoutUnrecorded } from './unrecorded.ts';

type Adaptation = (contract: Contract) => Contract;

/** Each applies to a trace with such an event. */
const ADAPTATIONS: readonly (readonly [Adaptation, (event: TraceEvent) => boolean])[] = [
  [withoutUnrecorded, isTranslated],
  [withOvertaking, isTranslated],
  [withTimerSyncs, isOfTimerSync],
  [withLateNotifications, ({ attributes }) => attributes?.[TIMER_SYNC] === 'late'],
  [withRepeats, ({ attributes }) => attributes?.[REPEAT] !== undefined],
];

/** The checker keeps its compiled form for each contract, so equal adaptations give the same object. */
const results = new WeakMap<Contract, Map<Adaptation, Contract>>();
const adapted = new WeakSet<Contract>();

/** The contract to check these events against. It is the given one unless they were translated. */
export function contractForTranslation(contract: Contract, { events }: Pick<Trace, 'events'>): Contract {
  if (events[0] === undefined || !isTranslated(events[0].event) || adapted.has(contract)) return contract;
  const needed = ADAPTATIONS.filter(([, needs]) => events.some(({ event }) => needs(event)));
  const own = needed.reduce((given, [adapt]) => cached(given, adapt), contract);
  adapted.add(own);
  return own;
}

function cached(contract: Contract, adapt: Adaptation): Contract {
  const known = results.getOrInsertComputed(contract, () => new Map<Adaptation, Contract>());
  return known.getOrInsertComputed(adapt, () => adapt(contract));
}
