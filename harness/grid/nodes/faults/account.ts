/** Says in words which node met which fault, and what the clients got. */
import { isStrike, type FaultClient, type FaultEvent, type FaultFacts } from '../../../core/trace/index.ts';

const TURNS: Readonly<Record<FaultClient['turn'], string>> = {
  before: 'before it',
  victim: 'met it',
  during: 'during it',
  after: 'after it',
};

const ENDS: Readonly<Partial<Record<FaultEvent['kind'], string>>> = { restart: 'restarted', heal: 'healed' };

const endText = ({ kind, node, detail }: FaultEvent): string => `${node} ${ENDS[kind] ?? `ended with ${detail}`}`;

/** One line for each fault, with what became of its node. */
export function faultLines({ events }: FaultFacts): readonly string[] {
  const strikes = events.filter(isStrike);
  return strikes.map((strike, at) => {
    const next = strikes[at + 1];
    const ends = events.slice(events.indexOf(strike) + 1, next && events.indexOf(next));
    return [`${strike.kind} of ${strike.node} at "${strike.detail}"`, ...ends.map(endText)].join(', then ');
  });
}

export const clientsLine = ({ clients }: FaultFacts): string =>
  `clients: ${clients.map(({ run, turn, exit }) => `${run} (${TURNS[turn]}) ended with ${exit}`).join(', ')}`;
