/** Plays scenarios on the nodes of one size. They serve one scenario after another, until one fails. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { ErrorWithLogs } from '../error-with-logs.ts';
import { PLAIN } from '../schedules.ts';
import type { LogText } from '../types.ts';
import { isFailure, quickVerdict } from '../verdicts.ts';
import { clientError, runClients } from './clients.ts';
import { Cluster } from './cluster.ts';
import { LogEvidence } from './faults/evidence.ts';
import { findingsOf, lacksOnlyRecovery } from './faults/findings.ts';
import { observeFaults, TOO_BUSY } from './faults/play.ts';
import { Stretch } from './history.ts';
import { foreignNamesError } from './names.ts';
import { exitFailure, NodeFailure, PortTaken } from './node.ts';
import { extended, readStretch, watchLogs, withFailedClient, type Outcome, type Served } from './observe.ts';
import { withReads } from './reads/read-scenario.ts';
import { readerOf } from './reads/reader.ts';
import { recordingOf, type Observation } from './recording.ts';
import { idOf, plainSquare, scenarioOf, type NodeSquare } from './scenarios.ts';
import type { Setting } from './setting.ts';
import { readStartUp, runSetup, startNodes } from './start-up.ts';
import { WireEvidence } from './wire/evidence.ts';
import { decideTrace } from './wire/first-logs.ts';
import { WirePlayer } from './wire/player.ts';

const START_TRIES = 4;
const FAULT_TRIES = 3;
const UNSTEADY = {
  text: 'a recovery in two plays of a fault (the system recovered in only one, or the machine was busy)',
  subject: 'unsteady recoveries',
};

/** A scenario, with those that its cluster had played before it. */
export interface SessionPlay {
  readonly observation: Observation;
  readonly earlier: readonly NodeSquare[];
  readonly hasFailed: boolean;
}

/** No later scenario looks at the runs of a hold. */
const spoilsNodes = ({ hasFailed, observation: { square, stuck, crash } }: SessionPlay): boolean =>
  hasFailed && (square.hold === undefined || (stuck ?? crash) !== undefined);

type Finish = typeof withReads;

/** The client before a fault is read back after it, since a read may consume its run. Only a calibration cannot wait. */
const UNREAD: Finish = (outcome, cluster, recorder) =>
  readerOf(cluster)?.calibration === undefined ? withReads(outcome, cluster, recorder) : Promise.resolve(outcome);

/** A grid is known by its proxies, which all its sessions share. */
const begunGrids = new WeakSet<Setting['proxies']>();

export class Session {
  /** The last scenario of each cluster that logged more, or lost a node, after it. */
  readonly late: Observation[] = [];
  readonly #setting: Setting;
  #cluster: Cluster | undefined;
  #served: Served | undefined;
  /** Present while the wire is, or may be, the trace of the cluster. */
  #wire: WirePlayer | undefined;
  #endedAt = 0;
  /** Whether its next scenario is the first of the grid. */
  #isFirst: boolean;

  constructor(setting: Setting) {
    this.#setting = setting;
    this.#isFirst = !begunGrids.has(setting.proxies);
    begunGrids.add(setting.proxies);
  }

  /** Plays the square's earlier scenarios, and then itself. If one of those fails, that is the result. */
  async play(square: NodeSquare): Promise<SessionPlay> {
    const { earlier = [], faults } = square;
    if (faults !== undefined) return this.#playFaultsUntilSure(square);
    for (const [at, one] of earlier.entries()) {
      const play = await this.#playOne({ ...one, earlier: earlier.slice(0, at) });
      if (play.hasFailed) return play;
    }
    return this.#playOne(square);
  }

  /** Reads what has happened since the last scenario, and stops the nodes. */
  async retire(): Promise<void> {
    const [cluster, last] = [this.#served?.cluster, this.#served?.earlier.at(-1)];
    if (cluster === undefined || last === undefined) return;
    // A node that has ended cannot serve its endpoint.
    const crash = cluster.ended && exitFailure(cluster.ended, 'after its last scenario').message;
    const later = crash === undefined ? await this.#afterLast(cluster, last) : last;
    if (later !== undefined) this.late.push({ ...later, crash, lateMs: performance.now() - this.#endedAt });
    await this.stop();
  }

  /** Undefined if nothing has happened since the last scenario. */
  async #afterLast(cluster: Cluster, last: Observation): Promise<Observation | undefined> {
    if (this.#wire !== undefined) return this.#wire.afterLast(last);
    const later = await readStretch(cluster);
    return later.isEmpty ? undefined : { ...last, history: extended(last.history, later) };
  }

  async stop(): Promise<void> {
    const cluster = this.#cluster;
    [this.#cluster, this.#served, this.#wire] = [undefined, undefined, undefined];
    await cluster?.stop();
  }

  /** A busy machine may keep a client waiting, so a failure to recover must repeat. */
  async #playFaultsUntilSure(square: NodeSquare): Promise<SessionPlay> {
    const lacksRecovery = ({ observation }: SessionPlay): boolean =>
      lacksOnlyRecovery(findingsOf(observation, this.#setting));
    const first = await this.#playFaults(square);
    if (!lacksRecovery(first)) return first;
    await this.stop();
    const second = await this.#playFaults(square);
    return lacksRecovery(second) ? second : { ...second, observation: { ...second.observation, unplayed: UNSTEADY } };
  }

  /** If the client before the faults fails, that is the result. */
  async #playFaults(square: NodeSquare, triesLeft = FAULT_TRIES): Promise<SessionPlay> {
    const first = await this.#playOne(plainSquare(square.counts), UNREAD);
    const served = this.#served;
    if (served === undefined) return first;
    const evidence =
      this.#wire === undefined
        ? new LogEvidence(served, first.observation.history.own)
        : new WireEvidence(served, this.#wire);
    const observation = await observeFaults(served.cluster, evidence, first.observation, square);
    if (observation.unplayed !== TOO_BUSY || triesLeft === 1) return { ...first, observation };
    await this.stop();
    return this.#playFaults(square, triesLeft - 1);
  }

  /** Any error of the system gets the logs, in which its cause is likely to be. */
  async #playOne(square: NodeSquare, finish: Finish = withReads): Promise<SessionPlay> {
    try {
      if (this.#setting.system.isFresh) await this.retire();
      const play = await this.#playOn(this.#served ?? (await this.#start(square)), square, finish);
      const needsNewNodes = play.earlier.length > 0 && this.#onlyMissesItsRoute(play.observation);
      if (spoilsNodes(play) || needsNewNodes) await this.stop();
      return needsNewNodes ? await this.#playOne(square) : play;
    } catch (error) {
      const outputs = this.#cluster?.outputs() ?? [];
      await this.stop();
      if (error instanceof NodeFailure && square.schedule !== PLAIN) return this.#unready(square, error, outputs);
      throw error instanceof FuzzError ? ErrorWithLogs.from(error, idOf(square, this.#setting.system), outputs) : error;
    }
  }

  /** Only the first request may take a route, as when it fills a cache. A scenario that fails otherwise is never replaced. */
  #onlyMissesItsRoute(observation: Observation): boolean {
    const { contracts, system } = this.#setting;
    const fails = (contract: Contract): boolean =>
      isFailure(quickVerdict(contract, recordingOf({ ...observation, hasReached: true }, contract, system)));
    return !observation.hasReached && !contracts.some(fails);
  }

  /** The start is a part of the scenario only if each scenario has its own. */
  async #start(square: NodeSquare, triesLeft = START_TRIES): Promise<Served> {
    const { isFresh } = this.#setting.system;
    const cluster = (this.#cluster = new Cluster(this.#setting));
    try {
      await cluster.layOut(square.counts);
      if (isFresh) await cluster.tell({ kind: 'begin', timing: square.schedule });
      await startNodes(cluster);
    } catch (error) {
      if (!(error instanceof PortTaken) || triesLeft === 1) throw error;
      await this.stop();
      return this.#start(square, triesLeft - 1);
    }
    const logs = Stretch.of(await readStartUp(cluster), this.#setting.trace);
    await runSetup(cluster);
    return { cluster, earlier: [], startUp: isFresh ? undefined : logs, opening: isFresh ? logs : undefined };
  }

  async #playOn(served: Served, square: NodeSquare, finish: Finish): Promise<SessionPlay> {
    const { cluster, earlier } = served;
    const played = await this.#observe(served, square).catch((error: unknown) => {
      throw cluster.ended === undefined ? error : exitFailure(cluster.ended, 'while its log was read');
    });
    const outcome = this.#isFirst ? played : withFailedClient(played, this.#setting);
    this.#isFirst = false;
    const error = this.#errorIn(served, outcome);
    const id = idOf(square, this.#setting.system);
    if (error !== undefined) throw ErrorWithLogs.from(error, id, outcome.observation.history.own.read().logs);
    const { observation, failures } = await finish(outcome, cluster, this.#wire?.recorder);
    this.#served = { ...served, earlier: [...earlier, observation] };
    this.#endedAt = performance.now();
    return { observation, earlier: earlier.map((one) => one.square), hasFailed: failures.length > 0 };
  }

  /** While the trace is open, the first scenario is recorded both ways. */
  async #observe(served: Served, square: NodeSquare): Promise<Outcome> {
    const { cluster } = served;
    const { choice, system } = this.#setting;
    const wire = choice.kind === 'logs' ? undefined : (this.#wire ??= new WirePlayer(served));
    if (wire !== undefined && choice.kind === 'wire') return wire.play(served, square);
    if (!system.isFresh) await cluster.tell({ kind: 'begin', timing: square.schedule });
    await wire?.recorder.begin(square.schedule, { isDisturbed: false });
    const run = await runClients(cluster, square, wire === undefined ? readerOf(cluster)?.readAtOnce : undefined);
    const ofLogs = await watchLogs(served, run);
    if (wire === undefined || decideTrace(ofLogs.observation, this.#setting) === 'logs') {
      this.#wire = undefined;
      await cluster.tell({ kind: 'untap' });
      return ofLogs;
    }
    wire.recorder.addLines(ofLogs.observation.history.own.read().logs);
    return wire.play(served, square, run);
  }

  /** A mistake in the config. A violation is more telling, and under a delay, a client may give up. */
  #errorIn({ cluster, earlier }: Served, { observation, clients, failures }: Outcome): FuzzError | undefined {
    const { system, contracts } = this.#setting;
    const { square, history } = observation;
    const foreign = foreignNamesError(history.own.read().trace, cluster.members, contracts);
    if (foreign !== undefined || failures.includes('violates') || square.schedule !== PLAIN) return foreign;
    const { name } = scenarioOf(square, system);
    if (cluster.ended === undefined) return observation.stuck === null ? clientError(clients, name) : undefined;
    const isFirstRequest = earlier.length === 0 && clients.length === 1;
    return isFirstRequest ? exitFailure(cluster.ended, `in the scenario "${name}"`) : undefined;
  }

  /** The same nodes have worked without the delay, so their failure leaves only this scenario undecided. */
  #unready(square: NodeSquare, { message }: NodeFailure, outputs: readonly LogText[]): SessionPlay {
    const none = Stretch.of([], this.#setting.trace);
    const observation: Observation = {
      ...{
        square,
        history: { startUp: undefined, whole: none, own: none },
        outputs,
        groups: {},
        nodes: [],
        routes: [],
      },
      ...{ runs: [], idleCount: 0, logsIds: false, started: [], hasReached: true },
      stuck: `${message}, under this delay; lower --slow if the system need not stand it`,
    };
    return { observation, earlier: [], hasFailed: true };
  }
}
