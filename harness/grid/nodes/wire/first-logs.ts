/** Says whether the logs of the first scenario are the trace, if the config has left that open. */
import { hasNote, type SpecVerdict } from '../../../core/verdict/index.ts';
import { quickVerdict } from '../../verdicts.ts';
import { diskRoutes } from '../disk/disks.ts';
import { recordingOf, type Observation } from '../recording.ts';
import type { Setting } from '../setting.ts';
import type { TraceKind } from './choice.ts';

const verdictsOn = (observation: Observation, { contracts, system }: Setting): readonly SpecVerdict[] =>
  contracts.map((one) => quickVerdict(one, recordingOf(observation, one, system)));

const hasArrows = ({ counts }: SpecVerdict): boolean => counts.taken > 0;

const isDecided = (verdict: SpecVerdict): boolean =>
  ['conforms', 'violates'].includes(verdict.outcome) && !hasNote(verdict, 'guessed-line', 'unmatched-route');

/** Whether more lines could still make the logs the trace. */
export function awaitsLogs(observation: Observation, setting: Setting): boolean {
  const { kind } = setting.choice;
  return kind === undefined ? verdictsOn(observation, setting).some(hasArrows) : kind === 'logs';
}

/** The logs are the trace if their own words decide a diagram, or if they name their senders and receivers. */
export function decideTrace(observation: Observation, setting: Setting): TraceKind {
  const { lines } = observation.history.own.read().trace;
  const speaks = verdictsOn(observation, setting).some(lines === undefined ? hasArrows : isDecided);
  return setting.choice.choose(speaks && !lacksSyncs(observation, setting) ? 'logs' : 'wire');
}

/** Only the wire has the syncs of a node that does not log them. */
function lacksSyncs(observation: Observation, { contracts, system }: Setting): boolean {
  const counts = contracts.flatMap((contract) => {
    const { arrows } = quickVerdict(contract, recordingOf(observation, contract, system));
    return diskRoutes(contract, system).map(({ arrow }) => arrows[arrow]?.events);
  });
  return counts.length > 0 && counts.every((count) => count === 0);
}
