/** The rows of any system: its counts of nodes and clients, with each link slow in turn. */
import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { groupsOf } from '../../core/base/collections/index.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { TraceReadOptions } from '../../core/trace/index.ts';
import type { DiagramResults } from '../diagram-results.ts';
import type { Player } from '../player.ts';
import { GENERATED } from '../search.ts';
import type { Place, Play, RowOptions, SystemReport } from '../types.ts';
import { hasFailed, quickVerdict } from '../verdicts.ts';
import type { Stage, Variations, Workload } from '../workload.ts';
import { checkConfig } from './config-errors.ts';
import type { GridNodes } from './config.ts';
import { diskPlanOf } from './disk/disks.ts';
import { OUTAGE_MS } from './faults/fault.ts';
import { FaultPlan } from './faults/plan.ts';
import { simplerFormsOf } from './faults/random.ts';
import { pointsOf } from './faults/points.ts';
import { Proxies } from './proxies.ts';
import { recordingOf, speaksAgainst, type NodeRecording, type Observation } from './recording.ts';
import { TakenRoutes } from './routes.ts';
import {
  idOf,
  isPlain,
  placeOf,
  plainSquare,
  sizesOf,
  squareOf,
  withHistory,
  type Counts,
  type NodeSquare,
} from './scenarios.ts';
import { Session, type SessionPlay } from './session.ts';
import { temporaryFolder, type Setting } from './setting.ts';
import { hasSeveralAddresses, NEEDS_SHARED, sharingLines } from './shared-addresses.ts';
import { stagesOf, variationsOf, type Planning } from './stages.ts';
import { systemOf } from './system.ts';
import { TraceChoice } from './wire/choice.ts';
import { HoldPlan } from './wire/plan.ts';

const SLOW_MS = [50, 200, 800];
/** So many sizes are played at a time. Their nodes mostly wait. */
const LANES = 5;
/** So many scenarios with faults are played at a time. */
const FAULT_LANES = 8;
const NO_FAULTS = 'no fault was played; to crash, pause and partition the nodes, add "faults: all" beside "nodes"';
const QUIET_MS = 3_000;
/** The nodes may log for so long after their last scenario, unless the user has set a quiet period. */
const LINGER_MS = 300;

export interface NodesOptions extends RowOptions {
  readonly contracts: readonly Contract[];
  readonly signal?: AbortSignal | undefined;
  readonly quietMs?: number | undefined;
  readonly waitTimeoutMs?: number | undefined;
  readonly trace?: TraceReadOptions;
  readonly platform?: NodeJS.Platform;
}

type NodePlay = Play<NodeSquare, NodeRecording>;
type Results = DiagramResults<NodeSquare, NodeRecording>;
type NodePlayer = Player<NodeSquare, NodeRecording>;

export class NodesWorkload implements Workload<NodeSquare, NodeRecording> {
  readonly isDeterministic = false;
  readonly confirmsEachStage = true;
  readonly #setting: Setting;
  readonly #planning: Planning;
  readonly #advice: readonly string[];
  readonly #lingerMs: number;
  readonly #removeFolder: () => Promise<void>;
  readonly #ended = new AbortController();
  readonly #sessions = new Map<Counts, Session>();
  readonly #playing = new Set<Promise<unknown>>();
  /** By the ID of a failure: the scenarios that its nodes had played before it. */
  readonly #earlier = new Map<string, readonly NodeSquare[]>();
  /** By diagram: whether its first scenario passes with shared addresses. */
  readonly #passesIfShared = new Map<Contract, Promise<boolean>>();
  /** By code: the first warning about the logs. */
  readonly #warnings = new Map<string, string>();
  /** One scenario does not show which routes the system has. */
  readonly #isReplay: boolean;
  #playedAt = 0;

  /** Throws `FuzzError` if the nodes do not fit the diagrams. */
  constructor(nodes: GridNodes, options: NodesOptions) {
    const { contracts, quietMs = QUIET_MS, waitTimeoutMs, seed = 1, slowMs, quick } = options;
    const system = systemOf(nodes, contracts, waitTimeoutMs);
    checkConfig(system);
    const signal = AbortSignal.any([this.#ended.signal, options.signal ?? []].flat());
    setMaxListeners(0, signal);
    const sizes = sizesOf(system);
    const delaysMs = slowMs === undefined ? SLOW_MS : [slowMs];
    const slowed = quick === true ? sizes.slice(0, 2).slice(-1) : sizes;
    const { generated = GENERATED, outageMs = OUTAGE_MS, platform = process.platform } = options;
    const [points, choice] = [pointsOf(contracts, system), new TraceChoice(system, contracts)];
    const disk = diskPlanOf(choice.kind === 'logs' ? [] : contracts, system);
    const faults = new FaultPlan({ system, points, sizes, quick: quick === true, outageMs, platform, seed, choice });
    this.#planning = {
      system,
      sizes,
      seed,
      generated,
      delaysMs,
      slowed,
      taken: new TakenRoutes(system),
      faults,
      holds: new HoldPlan(points),
      outageMs,
      isQuick: quick === true,
      isRepeated: disk.roles.length > 0 || system.read !== undefined,
      choice,
    };
    this.#advice = faults.isWanted || nodes.faults !== undefined ? [] : [NO_FAULTS];
    this.#isReplay = options.replay !== undefined;
    this.#lingerMs = options.quietMs ?? LINGER_MS;
    const { path: folder, remove } = temporaryFolder();
    this.#removeFolder = remove;
    const trace = { ...options.trace, contracts };
    this.#setting = {
      system,
      contracts,
      points,
      choice,
      signal,
      quietMs,
      folder,
      trace,
      proxies: new Proxies(),
      disk,
      calibrations: new Map(),
    };
  }

  placeOf(square: NodeSquare): Place {
    return placeOf(square, this.#setting.system);
  }

  /** The sizes are played side by side, but their results come in order, so the first failure is the smallest. */
  async *play(squares: readonly NodeSquare[]): AsyncIterable<NodePlay> {
    const withFaults = squares.filter(({ faults }) => faults !== undefined);
    for (const playing of this.#playSideBySide(withFaults)) yield await playing;
    const lanes = groupsOf(
      squares.filter((square) => !withFaults.includes(square)),
      ({ counts }) => counts,
    );
    for (let first = 0; first < lanes.length; first += LANES) {
      for (const playing of lanes.slice(first, first + LANES).flatMap((lane) => this.#playInTurn(lane)))
        yield await playing;
      // The nodes of many sizes would not fit in memory together.
      if (lanes.length > LANES) await this.#retireAll();
    }
  }

  /** Each play gets new nodes. */
  playAlone(square: NodeSquare, times: number): Promise<readonly NodePlay[]> {
    return Promise.all(Array.from({ length: times }, () => this.#tracked(this.#playOnNewNodes(square))));
  }

  stagesFor(): Promise<readonly Stage<NodeSquare>[]> {
    return Promise.resolve(stagesOf(this.#planning));
  }

  variationsFor(_: Contract, failing: NodeSquare | undefined): Variations<NodeSquare> | undefined {
    if (failing?.faults !== undefined) return simplerFormsOf(failing, failing.faults);
    return (failing?.earlier ?? []).length === 0 ? variationsOf(this.#planning, failing) : undefined;
  }

  withHistory(square: NodeSquare, failsAlone: boolean): readonly NodeSquare[] {
    const earlier = failsAlone ? [] : this.#earlier.get(idOf(square, this.#setting.system));
    return withHistory(square, earlier ?? []);
  }

  /** Nodes that compare addresses fail from the very first scenario on. */
  async doubtOfSetUp(square: NodeSquare, contract: Contract): Promise<string | undefined> {
    const { system, sizes } = this.#planning;
    const isFirst = idOf(square, system) === idOf(plainSquare(sizes[0] ?? {}), system);
    if (!isFirst || !hasSeveralAddresses(system, square.counts)) return undefined;
    const conforms = async (): Promise<boolean> => {
      const setting = { ...this.#setting, system: { ...system, isShared: true } };
      const play = await this.#tracked(this.#playOnNewNodes(square, setting));
      return quickVerdict(contract, play.recordingFor(contract)).outcome === 'conforms';
    };
    // One pass could be the luck of a race.
    const passes = this.#passesIfShared.getOrInsertComputed(contract, async () => (await conforms()) && conforms());
    return (await passes) ? NEEDS_SHARED : undefined;
  }

  async replay(id: string, results: Results, player: NodePlayer): Promise<void> {
    const { system, points, choice } = this.#setting;
    const square = squareOf(id, system, points);
    if (square.hold !== undefined) choice.choose('wire');
    for (const { side } of square.faults ?? []) choice.choose(side === undefined ? 'logs' : 'wire');
    // An earlier request would change the history of a scenario, so other nodes show which the trace is, and calibrate `read`.
    if (system.read !== undefined || (choice.kind === undefined && !isPlain(square.earlier?.[0] ?? square)))
      await player.unlessStopped(() => this.playAlone(plainSquare(square.counts), 1));
    const cell = await player.cell(results.contract, square);
    if (cell !== undefined) results.add({ square, cell });
  }

  /** No later scenario would see what the nodes log after their last one. */
  async finish(results: Results, player: NodePlayer): Promise<void> {
    const { contract } = results;
    if (results.trials.some(({ cell }) => hasFailed(cell))) return;
    await player.unlessStopped(async () => {
      const { signal, system } = this.#setting;
      await sleep(Math.max(0, this.#playedAt + this.#lingerMs - performance.now()), undefined, { signal });
      await this.#retireAll();
      const late = [...this.#sessions.values()].flatMap((session) => session.late);
      for (const observation of late.filter((one) => speaksAgainst(one, contract, system))) {
        const cell = player.check(contract, this.#playOf(observation));
        const trial = results.trials.findLast((one) => one.cell.id === cell.id);
        if (trial === undefined) results.add({ square: observation.square, cell });
        else results.revise(trial, { cell });
        player.keep(cell);
      }
    });
  }

  notPlayed(contract: Contract): readonly string[] {
    const { taken, faults, choice } = this.#planning;
    if (this.#isReplay) return [];
    return [...(choice.kind === 'wire' ? [] : taken.unseen(contract)), ...faults.notPlayed()];
  }

  fixedTiming(): string | undefined {
    return this.#isReplay || this.#planning.taken.all().length > 0
      ? undefined
      : 'no proxy saw a message between two nodes';
  }

  async close(): Promise<SystemReport> {
    this.#ended.abort(new FuzzError('the grid has ended', 'run it again'));
    await Promise.allSettled(this.#playing);
    await Promise.all([...this.#sessions.values()].map((session) => session.stop()));
    await this.#setting.proxies.close();
    await this.#removeFolder();
    const { system, taken, holds, faults, choice } = this.#planning;
    const ofTrace = [...(choice.kind === 'wire' ? holds.account(system) : []), ...this.#advice, ...faults.account()];
    const advice = this.#isReplay ? [] : [...ofTrace, ...sharingLines(system, taken.all())];
    return { notes: [...this.#warnings.values()], advice, fixedTiming: this.fixedTiming() };
  }

  async #retireAll(): Promise<void> {
    await Promise.all([...this.#sessions.values()].map((session) => this.#tracked(session.retire())));
  }

  /** Each waits for the one before it in its lane. */
  #playSideBySide(squares: readonly NodeSquare[]): readonly Promise<NodePlay>[] {
    const playing: Promise<NodePlay>[] = [];
    for (const square of squares) {
      const previous = playing.at(-FAULT_LANES) ?? Promise.resolve();
      playing.push(this.#tracked(previous.then(() => this.#playOnNewNodes(square))));
    }
    return playing;
  }

  async #playOnNewNodes(asked: NodeSquare, setting = this.#setting): Promise<NodePlay> {
    setting.signal.throwIfAborted();
    const session = new Session(setting);
    const { observation } = await session.play(asked).finally(() => session.stop());
    this.#planning.faults.notePlayed(observation);
    return { ...this.#playOf(observation), asked };
  }

  #playInTurn(squares: readonly NodeSquare[]): readonly Promise<NodePlay>[] {
    let previous: Promise<unknown> = Promise.resolve();
    return squares.map((square) => {
      const playing = this.#tracked(previous.then(() => this.#playOnUsedNodes(square)));
      previous = playing;
      return playing;
    });
  }

  /** `close` waits for it, and its error is reported only if its result is asked for. */
  #tracked<Result>(playing: Promise<Result>): Promise<Result> {
    const done = playing.catch(() => undefined).finally(() => this.#playing.delete(done));
    this.#playing.add(done);
    return playing;
  }

  async #playOnUsedNodes(asked: NodeSquare): Promise<NodePlay> {
    const play = await this.#sessions.getOrInsertComputed(asked.counts, () => new Session(this.#setting)).play(asked);
    this.#learn(asked, play);
    return { ...this.#playOf(play.observation), asked };
  }

  #learn(asked: NodeSquare, { observation, earlier, hasFailed: isFailure }: SessionPlay): void {
    this.#playedAt = performance.now();
    this.#planning.taken.add(asked, observation.routes);
    this.#planning.faults.learn(asked.counts, observation);
    this.#planning.holds.learn(asked.counts, observation);
    if (isFailure) this.#earlier.getOrInsertComputed(idOf(asked, this.#setting.system), () => earlier);
    for (const { file, code, message, hint } of observation.history.own.read().warnings)
      this.#warnings.getOrInsertComputed(code, () => `${file} warning ${code} ${message}; ${hint}`);
  }

  #playOf(observation: Observation): NodePlay {
    const { system } = this.#setting;
    return { square: observation.square, recordingFor: (contract) => recordingOf(observation, contract, system) };
  }
}
