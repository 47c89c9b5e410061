/** What the promises need to know about a whole scenario. */
import { joined, sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import { isStrike, type FaultFacts } from '../../trace/index.ts';
import type { Sent } from './runs.ts';

export interface Scenario {
  readonly contract: Contract;
  readonly faults: FaultFacts;
  /** Those of all its runs. */
  readonly sends: readonly Sent[];
}

/** The name of an event's log, without the folder in which it was kept. */
export const logNameOf = ({ source }: { readonly source: string }): string => source.replace(/^.*[\\/]/s, '');

/** `the crash of bank at "debit(paymentId)"`. */
export const strikesText = ({ events }: FaultFacts): ShownText =>
  joined(
    events
      .filter(isStrike)
      .map(({ kind, node, detail }) => sentence`the ${kind} of ${showAsIs(node)} at "${showAsIs(detail)}"`),
    ' and ',
  );
