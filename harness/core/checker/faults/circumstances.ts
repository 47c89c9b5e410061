/** Reads from the record of a scenario what its events do not say. */
import { lifelineNamed } from '../../contract/index.ts';
import { candidatesOfEvent } from '../matching/matcher.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { successesOf } from './answers.ts';
import type { Circumstances } from './explain-run.ts';
import { logNameOf, type Scenario } from './scenario.ts';

export function circumstancesOf(setting: Pick<Scenario, 'contract' | 'faults'>): Circumstances {
  const { contract, faults } = setting;
  const successes = successesOf(setting).map(({ index }) => index);
  const writerOf = (log: string): readonly (number | null)[] =>
    Object.entries(faults.nodes)
      .filter(([, names]) => names.some((name) => `${name}.log` === log))
      .map(([participant]) => lifelineNamed(contract.lifelines, participant));
  return {
    isSuccess: (event) => candidatesOfEvent(event).some((message) => successes.includes(message)),
    // Only its receiver's log shows that a message was read. A proxy sees no more than its delivery.
    mayBeUnread(event) {
      const writers = writerOf(logNameOf(event.sourced));
      const isOfReceiver = candidatesOfEvent(event).some((message) =>
        writers.includes(messageAt(contract, message).to),
      );
      return !isOfReceiver && (writers.length === 0 || event.sourced.event.receivedSeq === undefined);
    },
  };
}
