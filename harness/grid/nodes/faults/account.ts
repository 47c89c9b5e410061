/** Says in words which node met which fault, and what the clients got. */
import type { FaultClient, FaultEvent, FaultFacts } from '../../../core/trace/index.ts';

const TURNS: Readonly<Record<FaultClient['turn'], string>> = {
  before: 'before it',
  victim: 'met it',
  during: 'during it',
  after: 'after it',
};

function eventText({ kind, node, detail }: FaultEvent): string {
  if (kind === 'exit') return `${node} ended with ${detail}`;
  return detail === '' ? `${node} ${kind === 'restart' ? 'restarted' : 'healed'}` : `${kind} of ${node} at "${detail}"`;
}

/** One line for the faults, and one for the clients. */
export const accountOf = ({ events, clients }: FaultFacts): readonly string[] => [
  `faults: ${events.map(eventText).join(', then ')}`,
  `clients: ${clients.map(({ run, turn, exit }) => `${run} (${TURNS[turn]}) ended with ${exit}`).join(', ')}`,
];
