/** Plays one scenario on a running cluster, and reads the logs until they decide it. */
import type { Contract } from '../../core/contract/index.ts';
import { PLAIN } from '../schedules.ts';
import { contractFor, isFailure, quickCheck, quickVerdict } from '../verdicts.ts';
import { clientError, whyStuck, type ClientsRun } from './clients.ts';
import type { Cluster } from './cluster.ts';
import { Stretch, type History } from './history.ts';
import { exitFailure } from './node.ts';
import { recordingOf, violatesWhateverFollows, type Observation } from './recording.ts';
import { scenarioOf } from './scenarios.ts';
import type { Setting } from './setting.ts';
import { clientsServed, loggingNodes, unloggedRuns } from './silence.ts';
import { awaitsLogs } from './wire/first-logs.ts';

const LOOK_AGAIN_MS = 200;
/** Logs without any arrow by then are not the trace, if that is still open. */
const FIRST_LINE_MS = 150;

/** A cluster, and what it has done so far. */
export interface Served {
  readonly cluster: Cluster;
  readonly startUp: Stretch | undefined;
  /** With `fresh`, the start is a part of the scenario, and this is in place of `startUp`. */
  readonly opening: Stretch | undefined;
  readonly earlier: readonly Observation[];
}

/** A scenario that is over. */
export interface Outcome extends Pick<ClientsRun, 'clients'> {
  readonly observation: Observation;
  /** The outcomes of the diagrams that it fails. */
  readonly failures: readonly string[];
}

/** What the nodes have logged since the last look. */
export const readStretch = async (cluster: Cluster): Promise<Stretch> =>
  Stretch.of(await cluster.readNew(), cluster.setting.trace);

export const extended = ({ startUp, whole, own }: History, later: Stretch): History => ({
  startUp,
  whole: whole.followedBy(later),
  own: own.followedBy(later),
});

/** A failure counts once the logs have stopped growing. A missing message may still come, so it is waited for. */
export async function watchLogs(served: Served, run: ClientsRun): Promise<Outcome> {
  const { cluster, earlier } = served;
  const { system, contracts, quietMs, trace } = cluster.setting;
  await cluster.tell({ kind: 'end-delays' });
  await cluster.rest();
  const startMs = performance.now();
  const opening = served.opening ?? Stretch.of([], trace);
  let history = {
    startUp: earlier.length === 0 ? served.startUp : undefined,
    whole: earlier.at(-1)?.history.whole ?? opening,
    own: opening,
  };
  for (;;) {
    const [later, { routes }] = await Promise.all([readStretch(cluster), cluster.tell({ kind: 'look' })]);
    history = extended(history, later);
    const observation = observationOf(served, run, history, routes);
    const failing = contracts
      .map((contract) => ({ contract, recording: recordingOf(observation, contract, system) }))
      .filter(({ contract, recording }) => isFailure(quickVerdict(contract, recording)));
    const isCertain = failing.every(
      ({ contract, recording }) => later.isEmpty && violatesWhateverFollows(contract, recording),
    );
    const waitMs = awaitsLogs(observation, cluster.setting) ? quietMs : FIRST_LINE_MS;
    if ((observation.started.length > 0 && isCertain) || performance.now() > startMs + waitMs)
      return outcomeOf(observation, run.clients, cluster.setting);
    await cluster.wait(LOOK_AGAIN_MS);
  }
}

export function outcomeOf(
  observation: Observation,
  clients: Outcome['clients'],
  { contracts, system }: Setting,
): Outcome {
  const verdicts = contracts.map((contract) => quickVerdict(contract, recordingOf(observation, contract, system)));
  return { observation, clients, failures: verdicts.filter(isFailure).map(({ outcome }) => outcome) };
}

/** A client that fails without a delay leaves its scenario undecided, unless that violates. */
export function withFailedClient(outcome: Outcome, setting: Setting): Outcome {
  const { observation, clients, failures } = outcome;
  if (failures.includes('violates') || observation.square.schedule !== PLAIN) return outcome;
  const error = clientError(clients, scenarioOf(observation.square, setting.system).name);
  // A node that has ended is the likelier cause, and leaves it undecided too.
  if (error === undefined || observation.crash !== undefined) return outcome;
  // A reason has one line.
  const stuck = `${error.message}; ${error.hint.replace('\n', '; ').replace(/\n */g, ' ')}`;
  return outcomeOf({ ...observation, stuck }, clients, setting);
}

/** What the cluster and its logs show by now. */
export function observationOf(
  served: Served,
  run: ClientsRun,
  history: History,
  routes: readonly string[],
): Observation {
  const { cluster } = served;
  const { square, clients, hasReached } = run;
  const { system } = cluster.setting;
  const runs = clients.map((client) => client.run);
  const when = `in the scenario "${scenarioOf(square, system).name}"`;
  return {
    ...{ square, history, routes, runs, hasReached, opening: served.opening },
    ...countRuns(served, history, runs),
    groups: cluster.members,
    nodes: loggingNodes(cluster, history, routes),
    stuck: whyStuck(clients, system.waitMs),
    crash: cluster.ended && exitFailure(cluster.ended, when).message,
  };
}

/** Each client must start a run of some diagram. If the first clients' IDs were logged, so must each later one be. */
function countRuns(
  { cluster, earlier }: Served,
  { own }: History,
  runs: readonly string[],
): Pick<Observation, 'idleCount' | 'started' | 'logsIds'> {
  const { system, contracts } = cluster.setting;
  const { trace, logs } = own.read();
  const countOf = (contract: Contract): number =>
    clientsServed(quickCheck(contractFor(contract, cluster.members), { trace, stuck: null }), contract, system);
  const counts = contracts.map(countOf);
  const unlogged = unloggedRuns(runs, logs).length;
  const [first, last] = [earlier[0], earlier.at(-1)];
  const logsIds = first?.logsIds ?? unlogged < runs.length;
  return {
    logsIds,
    idleCount: Math.max(runs.length - counts.reduce((sum, count) => sum + count, 0), logsIds ? unlogged : 0),
    started: contracts.filter((contract, at) => Number(counts[at]) > 0 || last?.started.includes(contract)),
  };
}
