/** Adds the reads to a scenario without faults. */
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { contractFor, quickCheck, quickVerdict } from '../../verdicts.ts';
import type { Cluster } from '../cluster.ts';
import { outcomeOf, readStretch, type Outcome } from '../observe.ts';
import { recordingOf, type Observation } from '../recording.ts';
import { wireNowMs } from '../wire/clock.ts';
import type { WireRecorder } from '../wire/recorder.ts';
import { readerOf, type Reader } from './reader.ts';

/** The first such scenario of each size calibrates the command. Throws `FuzzError` if that fails. With logs, there is no `recorder`. */
export async function withReads(
  outcome: Outcome,
  cluster: Cluster,
  recorder: WireRecorder | undefined,
): Promise<Outcome> {
  const reader = readerOf(cluster);
  const { observation, clients } = outcome;
  if (reader === undefined || !isWorthReading(outcome, reader)) return outcome;
  const first = reader.calibration === undefined ? clients.findLast(({ exit }) => exit === 0) : undefined;
  const startMs = wireNowMs();
  if (first !== undefined) await reader.calibrate(first.run, arrowsIn(observation, cluster));
  await reader.readQuietly(clients);
  await skipTraffic(cluster, recorder, startMs);
  const reads = reader.factsOf(clients, Math.min(...clients.map(({ endedAt }) => endedAt)));
  const read = outcomeOf({ ...observation, reads }, clients, cluster.setting);
  if (first !== undefined && !verdictsOn(read.observation, cluster).some(hasConfirmedRun)) throw noConfirmedRun();
  return read;
}

/** A loss says more than the arrow that it lacks. But a hold has proved its failure, and a failed run calibrates nothing. */
function isWorthReading(
  { observation: { square, stuck, crash }, failures }: Outcome,
  { calibration }: Reader,
): boolean {
  return failures.length === 0 || (calibration !== undefined && (square.hold ?? stuck ?? crash) === undefined);
}

const verdictsOn = (observation: Observation, { setting }: Cluster): readonly SpecVerdict[] =>
  setting.contracts.map((contract) => quickVerdict(contract, recordingOf(observation, contract, setting.system)));

const arrowsIn = (observation: Observation, cluster: Cluster): readonly string[] =>
  verdictsOn(observation, cluster).flatMap(({ arrows }) =>
    arrows.flatMap(({ events, text }) => (events > 0 ? text : [])),
  );

const hasConfirmedRun = ({ readBack }: SpecVerdict): boolean => Number(readBack?.confirmed) > 0;

const noConfirmedRun = (): FuzzError =>
  new FuzzError(
    '"read" has no confirmed run: the client ended well, but no run has its ID and a drawn answer of success',
    'draw the request of the client and its answer; with logs, those lines must have the value of {run}',
  );

/** What quiet reads cause is not in the trace. But a read directly after a client cannot be left out of a log. */
async function skipTraffic(cluster: Cluster, recorder: WireRecorder | undefined, startMs: number): Promise<void> {
  const { contracts, system } = cluster.setting;
  await cluster.rest();
  if (recorder !== undefined) return recorder.skipSince(startMs);
  const played = { trace: (await readStretch(cluster)).read().trace, stuck: null };
  const [arrow] = contracts
    .flatMap((contract) => quickCheck(contractFor(contract, cluster.members), played).arrows)
    .filter(({ events }) => events > 0);
  if (arrow !== undefined && system.read?.eventually !== true)
    throw new FuzzError(
      `during "read", the nodes log lines of the arrow "${arrow.text}"`,
      'give that arrow a phrase which only a write logs, or write read: { command: ..., eventually: true }',
    );
}
