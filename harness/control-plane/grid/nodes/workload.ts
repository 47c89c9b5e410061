/** The rows of any system: its counts of nodes and clients, with each link slow in turn. */
import { setMaxListeners } from 'node:events';
import fc from 'fast-check';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { getOrCompute } from '../../../core/base/collections/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { failsAgain } from '../../../core/verdict/index.ts';
import type { Course } from '../course.ts';
import { explore } from '../explore.ts';
import { bySize } from '../smallest.ts';
import type { ChosenFailure, Filled, NodeScenario, RowOptions, StageReport, Workload } from '../types.ts';
import type { ServerOptions } from '../url/options.ts';
import { hasFailed, isFailure, squareVerdict } from '../verdicts.ts';
import { Machine } from './machine.ts';
import { idOf, scheduleWith, sizesOf, squareOf, type Counts, type NodeSquare } from './scenarios.ts';
import { Session, type NodeRecording, type Setting } from './session.ts';
import { Sheet, type Trial } from './sheet.ts';
import { overlapsOf, routesAmong, stagesOf, type Stage } from './stages.ts';
import { systemOf, type GridNodes } from './system.ts';

const SLOW_MS = [50, 200, 800];
/** So many sizes are played at a time. Their nodes mostly wait. */
const LANES = 5;
const GENERATED = 3;
const SHRINK_PLAYS_MAX = 12;
/** So many failures of a diagram are played again in one stage. */
const CONFIRMED_MAX = 3;
const QUIET_MS = 3_000;

type Options = ServerOptions & RowOptions;

export class NodesWorkload implements Workload<NodeScenario> {
  readonly #options: Options;
  readonly #course: Course;
  readonly #setting: Setting;
  readonly #ended = new AbortController();
  readonly #sizes: readonly Counts[];
  readonly #sheets: ReadonlyMap<Contract, Sheet>;
  readonly #sessions = new Map<Counts, Session>();
  /** By size: the routes that messages have taken. */
  readonly #routes = new Map<Counts, Set<string>>();
  readonly #playing = new Set<Promise<unknown>>();

  /** Throws `FuzzError` if the nodes do not fit the diagrams. */
  constructor(nodes: GridNodes, options: Options, course: Course) {
    const { contracts, quietMs = QUIET_MS, waitTimeoutMs } = options;
    const system = systemOf(nodes, contracts, waitTimeoutMs);
    const signal = AbortSignal.any([this.#ended.signal, options.signal ?? []].flat());
    setMaxListeners(0, signal);
    [this.#options, this.#course, this.#sizes] = [options, course, sizesOf(system)];
    this.#sheets = new Map(contracts.map((contract) => [contract, new Sheet(contract, system)]));
    this.#setting = {
      system,
      contracts,
      signal,
      quietMs,
      machine: new Machine(),
      trace: { ...options.trace, contracts },
    };
  }

  async *fill(): AsyncIterable<Filled<NodeScenario>> {
    const { replay } = this.#options;
    if (replay === undefined) await this.#playAll();
    else await this.#playOne(squareOf(replay, this.#setting.system), [...this.#sheets.values()], false);
    for (const sheet of this.#sheets.values()) yield sheet.filled();
  }

  chooseFailure(contract: Contract): Promise<ChosenFailure> {
    return Promise.resolve(this.#sheets.get(contract)?.chooseFailure() ?? { smallest: undefined });
  }

  notPlayed(contract: Contract): readonly string[] {
    return this.#sheets.get(contract)?.notPlayed(this.#allRoutes()) ?? [];
  }

  fixedTiming(): string | undefined {
    return routesAmong(this.#allRoutes(), this.#setting.system).length > 0
      ? undefined
      : 'no proxy saw a message between two nodes';
  }

  async close(): Promise<StageReport> {
    this.#ended.abort(new FuzzError('the grid has ended', 'run it again'));
    await Promise.allSettled(this.#playing);
    await Promise.all([...this.#sessions.values()].map((session) => session.stop()));
    await this.#setting.machine.close();
    return { notes: [], fixedTiming: this.fixedTiming() };
  }

  #allRoutes(): ReadonlySet<string> {
    return new Set([...this.#routes.values()].flatMap((routes) => [...routes]));
  }

  #routesAt(counts: Counts): Set<string> {
    return getOrCompute(this.#routes, counts, () => new Set<string>());
  }

  async #playAll(): Promise<void> {
    const { seed = 1, slowMs, quick } = this.#options;
    const delaysMs = slowMs === undefined ? SLOW_MS : [slowMs];
    const slowed = quick === true ? this.#sizes.slice(0, 2).slice(-1) : this.#sizes;
    const stages = stagesOf(this.#setting.system, { seed, delaysMs, slowed });
    for (const [at, stage] of stages.entries()) {
      this.#course.phase = `stage ${at + 1} of ${stages.length} (${stage.name})`;
      await this.#playStage(stage);
    }
    for (const [at, sheet] of [...this.#sheets.values()].entries()) {
      this.#course.phase = `further counts and delays, ${counted(this.#sheets.size - at, 'diagram')} left`;
      await this.#search(sheet, delaysMs);
    }
    await this.#addLateFailures();
  }

  /** Checks what the nodes have logged since their last scenario. */
  async #addLateFailures(): Promise<void> {
    for (const sheet of [...this.#sheets.values()].filter(({ isDecided }) => !isDecided))
      for (const session of this.#sessions.values()) {
        const late = await this.#course.unlessStopped(() => session.lateFailure(sheet.contract));
        if (late !== undefined) this.#add(late.square, late.recording, [sheet], false);
      }
  }

  /** The sizes are played side by side, but their results are taken in order, so the first failure is the smallest. */
  async #playStage({ squaresOf }: Stage): Promise<void> {
    const lanes = this.#sizes.map((counts) => squaresOf(counts, this.#routesAt(counts)));
    const open = [...this.#sheets.values()].filter(({ isDecided }) => !isDecided);
    for (const sheet of this.#sheets.values()) if (!open.includes(sheet)) sheet.skipped += lanes.flat().length;
    const triesLeft = new Map(open.map((sheet) => [sheet, CONFIRMED_MAX]));
    for (let first = 0; first < lanes.length && open.length > 0; first += LANES) {
      const plays = lanes.slice(first, first + LANES).flatMap((squares) => this.#playInTurn(squares));
      for (const { square, playing } of plays) {
        const recording = await this.#course.unlessStopped(() => playing);
        for (const trial of this.#add(square, recording, open, false)) await this.#confirm(trial, triesLeft);
      }
      if (lanes.length <= LANES) continue;
      await this.#addLateFailures();
      // The nodes of many sizes would not fit in memory together.
      await Promise.all([...this.#sessions.values()].map((session) => session.stop()));
    }
  }

  #playInTurn(squares: readonly NodeSquare[]): readonly { square: NodeSquare; playing: Promise<NodeRecording> }[] {
    let previous: Promise<unknown> = Promise.resolve();
    return (this.#course.stoppedBy === undefined ? squares : []).map((square) => {
      const playing = this.#tracked(previous.then(() => this.#play(square)));
      previous = playing;
      return { square, playing };
    });
  }

  /** `close` waits for it, and its error is reported only if its result is asked for. */
  #tracked<Result>(playing: Promise<Result>): Promise<Result> {
    const done = playing.catch(() => undefined).finally(() => this.#playing.delete(done));
    this.#playing.add(done);
    return playing;
  }

  async #play(square: NodeSquare): Promise<NodeRecording> {
    const recording = await getOrCompute(this.#sessions, square.counts, () => new Session(this.#setting)).play(square);
    for (const route of recording.routes) this.#routesAt(square.counts).add(route);
    this.#course.countPlay();
    return recording;
  }

  async #playOne(square: NodeSquare, sheets: readonly Sheet[], isGenerated: boolean): Promise<readonly Failed[]> {
    return this.#add(square, await this.#course.unlessStopped(() => this.#play(square)), sheets, isGenerated);
  }

  /** Checks a recording against the diagrams, and returns the failures. */
  #add(
    square: NodeSquare,
    recording: NodeRecording | undefined,
    sheets: readonly Sheet[],
    isGenerated: boolean,
  ): readonly Failed[] {
    if (recording === undefined) return [];
    const place = { id: idOf(square, this.#setting.system), schedule: square.schedule };
    return sheets.flatMap((sheet) => {
      const trial = { square, isGenerated, cell: this.#course.check(sheet.contract, place, recording) };
      sheet.add(trial, recording.routes);
      this.#course.announce(trial.cell);
      return hasFailed(trial.cell) ? { ...trial, sheet } : [];
    });
  }

  /** Plays a failure again on new nodes. If it does not repeat, it still fails the diagram, but the search goes on. */
  async #confirm({ sheet, square, cell }: Failed, triesLeft: Map<Sheet, number>): Promise<void> {
    const left = triesLeft.get(sheet) ?? 0;
    if (left === 0) return;
    const replay = async (): Promise<boolean> => {
      const session = new Session(this.#setting);
      const recording = await session.play(square).finally(() => session.stop());
      return isFailure(squareVerdict(sheet.contract, recording));
    };
    const repeats = await failsAgain(() => this.#course.unlessStopped(replay));
    triesLeft.set(sheet, repeats === true ? 0 : left - 1);
    if (repeats !== undefined) sheet.repeats.set(cell.id, repeats);
    if (repeats === true) this.#course.bailAt(cell);
  }

  /** Looks for a failure if the grid has none, and shrinks one that has several delays. */
  async #search(sheet: Sheet, delaysMs: readonly number[]): Promise<void> {
    const { seed = 1, generated = GENERATED } = this.#options;
    const { system } = this.#setting;
    const failing = sheet.trials.find(({ cell }) => cell === sheet.chooseFailure().smallest)?.square;
    const isWorthIt =
      failing === undefined ? !sheet.isDecided && generated > 0 : Object.keys(failing.schedule.delaysMs).length > 1;
    if (!isWorthIt) return;
    const routes = routesAmong(this.#allRoutes(), system);
    const overlaps = overlapsOf(system);
    const anyDelay = fc.constantFrom(0, 0, ...delaysMs.slice(0, 2));
    const anyDelays = fc.record(Object.fromEntries(routes.map((route) => [route, anyDelay])), {
      noNullPrototype: true,
    });
    const choices = fc.tuple(fc.constantFrom(...this.#sizes), fc.constantFrom(...overlaps), anyDelays);
    const delays = Object.fromEntries(
      routes.map((route) => [route, failing?.schedule.delaysMs[route] ?? Number(delaysMs[0])]),
    );
    const first: [Counts, number, typeof delays] = [
      failing?.counts ?? this.#sizes.at(-1) ?? {},
      Math.max(...overlaps),
      delays,
    ];
    const failures: Failed[] = [];
    let plays = 0;
    const count = failing === undefined ? generated : 1;
    await explore(
      { choices, first, count, seed, isSpent: () => plays >= count + SHRINK_PLAYS_MAX },
      async ([counts, clients, own]) => {
        const square = { clients, gapMs: 0, ...failing, counts, schedule: scheduleWith(own, failing?.schedule.order) };
        plays++;
        const failed = await this.#playOne(square, [sheet], true);
        failures.push(...failed);
        return failed.length === 0;
      },
    );
    const triesLeft = new Map([[sheet, CONFIRMED_MAX]]);
    for (const failed of failures.sort((one, other) => bySize(one.cell, other.cell)))
      await this.#confirm(failed, triesLeft);
  }
}

interface Failed extends Trial {
  readonly sheet: Sheet;
}
