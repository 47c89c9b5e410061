/** The search pairs equal sends and receipts within one instance. Between instances, they stay paired in order. */
import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { flightsOf, type Flight } from '../monitor/fan-outs/flights.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { violates } from './trial.ts';

const REASON = 'equal messages of several runs were on their way at once (record the ID of the run on them)';

/** A violation is inconclusive if it concerns such messages without a key, while they were on their way. */
export function downgradeAmbiguousReceipts(contract: Contract, matched: readonly MatchedEvent[], instances: readonly InstanceVerdict[]): readonly InstanceVerdict[] {
  if (instances.length < 2 || !instances.some(violates)) return instances;
  const keyless = matched.filter(({ values }) => contract.key.some((name) => !values.has(name)));
  const flights = [...new Set(flightsOf(keyless).values())].filter(({ length }) => length > 1);
  return instances.map((run) => {
    const [first] = run.violations;
    return first !== undefined && flights.some((flight) => concerns(contract, first, flight)) ? downgradeToInconclusive(run, REASON) : run;
  });
}

function concerns(contract: Contract, { arrow, mustFollow, event }: Violation, flight: Flight): boolean {
  if (event === null || event.seq < flight[0].sourced.event.seq) return false;
  return flight.some(
    ({ messages, sourced: { event: { seq, receivedSeq = seq } } }) =>
      event.seq < receivedSeq && messages.some((message) => [arrow, mustFollow].includes(messageAt(contract, message).drawn)),
  );
}
