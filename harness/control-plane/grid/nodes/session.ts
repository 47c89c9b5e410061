/** Plays scenarios on the nodes of one size. They serve one scenario after another, until one fails. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { TraceReadOptions } from '../../../core/trace/index.ts';
import { withStatedGroups } from '../../scenario-runner/index.ts';
import { PLAIN } from '../schedules.ts';
import type { LogText, NodeScenario, Recording } from '../types.ts';
import { failsWhateverFollows, isFailure, quickCheck } from '../verdicts.ts';
import { Cluster } from './cluster.ts';
import { hasStray, isClean, joinedLogs } from './late-lines.ts';
import { lastOutput, NodeLog, traceOf } from './logs.ts';
import type { Machine } from './machine.ts';
import { foreignNamesError } from './names.ts';
import { scenarioOf, type NodeSquare } from './scenarios.ts';
import { CLIENT, type System } from './system.ts';

/** What all sessions of a grid share. */
export interface Setting {
  readonly system: System;
  readonly machine: Machine;
  readonly contracts: readonly Contract[];
  readonly signal: AbortSignal;
  readonly trace: TraceReadOptions;
  /** How long a missing message is waited for. */
  readonly quietMs: number;
}

/** A scenario, with the routes that its messages took. */
export interface NodeRecording extends Recording<NodeScenario> {
  readonly routes: readonly string[];
}

/** A square, and what happened in it. */
export interface SquareRecording {
  readonly square: NodeSquare;
  readonly recording: NodeRecording;
}

/** How one client ended. */
interface ClientEnd {
  readonly run: string;
  /** Undefined if it was stopped at the time limit. */
  readonly exit: number | string | undefined;
  readonly errors: string;
}

/** The links are at rest after so long without a message. Heartbeats never let them rest, so there is a limit. */
const [REST_MS, REST_WAIT_MAX_MS] = [60, 300];
const POLL_MS = 20;
const LOOK_AGAIN_MS = 200;
/** A client has this many delays of time, beside its usual limit. */
const DELAYS_WAITED = 20;

let runCount = 0;

export class Session {
  readonly #setting: Setting;
  #cluster: Cluster | undefined;
  /** What its nodes have logged in all their scenarios, and the last of those. */
  #served: readonly LogText[] = [];
  #last: SquareRecording | undefined;

  constructor(setting: Setting) {
    this.#setting = setting;
  }

  /** On nodes that have served before, a failure that may be a leftover is played again on new ones. */
  async play(square: NodeSquare): Promise<NodeRecording> {
    const isUsed = this.#cluster !== undefined;
    try {
      const { recording, outcomes } = await this.#playOn(this.#cluster ?? (await this.#start(square)), square);
      const hasFailed = outcomes.length > 0 || recording.played.stuck !== null;
      this.#served = joinedLogs(this.#served, recording.logs ?? []);
      this.#last = { square, recording };
      const isUndecided = hasFailed && !outcomes.includes('violates');
      const isLeftover = isUsed && (isUndecided || this.#straysIn(recording, this.#served) === 'of-earlier-runs');
      if (hasFailed || isLeftover || this.#setting.system.isFresh) await this.stop();
      return isLeftover ? await this.play(square) : recording;
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** The last scenario with what the nodes have logged since, if that speaks against the diagram. No later one would see it. */
  async lateFailure(contract: Contract): Promise<SquareRecording | undefined> {
    const [cluster, last] = [this.#cluster, this.#last];
    if (cluster === undefined || last === undefined) return undefined;
    const late = await readLogs(cluster);
    if (late.every(({ text }) => text === '')) return undefined;
    const logs = joinedLogs(last.recording.logs ?? [], late);
    const played = { ...last.recording.played, trace: traceOf(logs, this.#setting.trace) };
    const recording = { ...last.recording, logs, played };
    const strays = this.#straysIn(recording, joinedLogs(this.#served, late), [contract]);
    return strays === 'wrong' ? { ...last, recording } : undefined;
  }

  /** A message that is out of place in its scenario may be the end of an earlier run. The logs of all scenarios tell. */
  #straysIn(
    { played, groups }: NodeRecording,
    all: readonly LogText[],
    drawn = this.#setting.contracts,
  ): 'none' | 'of-earlier-runs' | 'wrong' {
    const contracts = drawn.map((contract) => withStatedGroups(contract, groups));
    const doubted = contracts.filter((contract) => !isClean(contract, played.trace));
    if (!doubted.some((contract) => hasStray(contract, played.trace))) return 'none';
    const whole = traceOf(all, this.#setting.trace);
    return doubted.every((contract) => isClean(contract, whole)) ? 'of-earlier-runs' : 'wrong';
  }

  async stop(): Promise<void> {
    const cluster = this.#cluster;
    [this.#cluster, this.#served, this.#last] = [undefined, [], undefined];
    await cluster?.stop();
  }

  /** The start is a part of the scenario only if each scenario has its own. */
  async #start({ counts, schedule }: NodeSquare): Promise<Cluster> {
    const { system, machine, signal } = this.#setting;
    const cluster = (this.#cluster = new Cluster(system, machine, signal));
    if (system.isFresh) await cluster.tell({ kind: 'begin', timing: schedule });
    await cluster.start(counts);
    if (system.client.trace !== undefined) cluster.logs.push(NodeLog.ofFile(CLIENT, `${CLIENT}.out`, cluster.folder));
    if (system.isFresh) return cluster;
    await rest(cluster);
    await readLogs(cluster);
    for (const log of cluster.logs) log.commit();
    return cluster;
  }

  /** `outcomes` are those of the diagrams that fail. */
  async #playOn(
    cluster: Cluster,
    square: NodeSquare,
  ): Promise<{ recording: NodeRecording; outcomes: readonly string[] }> {
    const { system, contracts } = this.#setting;
    if (!system.isFresh) await cluster.tell({ kind: 'begin', timing: square.schedule });
    const clients = await Promise.all(
      Array.from({ length: square.clients }, (_, at) => this.#runClient(cluster, square, at)),
    );
    const { routes } = await cluster.tell({ kind: 'end-delays' }).then(() => rest(cluster));
    const scenario = scenarioOf(square, system);
    const exited = cluster.exitError(`in the scenario "${scenario.name}"`);
    const { logs, played, outcomes } = await this.#collect(cluster, stuckIn(clients, system)).catch(
      (error: unknown) => {
        throw exited ?? error;
      },
    );
    const failed = square.schedule === PLAIN ? clientError(clients, scenario) : undefined;
    const error =
      foreignNamesError(played.trace, cluster.members, contracts) ??
      (outcomes.includes('violates') ? undefined : (exited ?? failed));
    if (error !== undefined) throw error;
    for (const log of cluster.logs) log.commit();
    return { recording: { scenario, played, groups: cluster.members, logs, routes, crash: exited?.message }, outcomes };
  }

  async #runClient(cluster: Cluster, { gapMs, schedule }: NodeSquare, at: number): Promise<ClientEnd> {
    const { system, signal } = this.#setting;
    await cluster.wait(at * gapMs);
    const run = `r${++runCount}`;
    const errors = join(cluster.folder, `${run}.out`);
    const output = system.client.trace === undefined ? errors : join(cluster.folder, `${CLIENT}.out`);
    const { ended, stop } = cluster.run(cluster.clientCommand(at + 1, run), [output, errors]);
    const limitMs = system.waitMs + DELAYS_WAITED * Math.max(0, ...Object.values(schedule.delaysMs));
    const over = new AbortController();
    const limit = sleep(limitMs, undefined, { signal: AbortSignal.any([signal, over.signal]) });
    const exit = await Promise.race([ended, limit]).finally(() => {
      over.abort();
    });
    await stop();
    return { run, exit, errors };
  }

  /** A failure counts once the logs have stopped growing. A missing message may still come, so it is waited for. */
  async #collect(
    cluster: Cluster,
    stuck: string | null,
  ): Promise<Pick<NodeRecording, 'played'> & { logs: readonly LogText[]; outcomes: readonly string[] }> {
    const { trace: options, quietMs } = this.#setting;
    const contracts = this.#setting.contracts.map((contract) => withStatedGroups(contract, cluster.members));
    const deadline = performance.now() + quietMs;
    for (let before = ''; ;) {
      const logs = await readLogs(cluster);
      const played = { ...NO_INVARIANTS, trace: traceOf(logs, options), stuck };
      const verdicts = contracts.map((contract) => ({ contract, verdict: quickCheck(contract, played) }));
      const failing = verdicts.filter(({ verdict }) => isFailure(verdict));
      const all = logs.map(({ text }) => text).join('');
      const hasRun = verdicts.some(({ verdict }) => verdict.outcome !== 'vacuous');
      const isFinal =
        all === before
          ? failing.every(({ contract }) => failsWhateverFollows(contract, played.trace))
          : failing.length === 0;
      if ((hasRun && isFinal) || performance.now() > deadline)
        return { logs, played, outcomes: failing.map(({ verdict }) => verdict.outcome) };
      before = all;
      await cluster.wait(LOOK_AGAIN_MS);
    }
  }
}

const NO_INVARIANTS = {
  kind: 'played',
  diagnostics: [],
  firedFaults: [],
  broken: [],
  notChecked: [],
  held: [],
  reached: [],
} as const;

async function readLogs(cluster: Cluster): Promise<readonly LogText[]> {
  const logs = await Promise.all(cluster.logs.map((log) => log.read()));
  return logs.map(({ source, text }) => ({ source, text: cluster.withNames(text) }));
}

/** Waits until no message is held back, and then for a pause. */
async function rest(cluster: Cluster): Promise<{ readonly routes: readonly string[] }> {
  for (let waitedMs = 0; ;) {
    const traffic = await cluster.tell({ kind: 'look' });
    waitedMs = traffic.held > 0 ? 0 : waitedMs + POLL_MS;
    if (waitedMs > REST_WAIT_MAX_MS || (traffic.held === 0 && traffic.quietMs >= REST_MS)) return traffic;
    await cluster.wait(POLL_MS);
  }
}

function stuckIn(clients: readonly ClientEnd[], { waitMs }: System): string | null {
  const hung = clients.find(({ exit }) => exit === undefined);
  return hung === undefined
    ? null
    : `the client ${hung.run} did not end within ${waitMs / 1000} s; raise --wait-timeout if it needs longer`;
}

/** Under a delay, a client may give up. */
function clientError(clients: readonly ClientEnd[], { name }: NodeScenario): FuzzError | undefined {
  const failed = clients.find(({ exit = 0 }) => exit !== 0);
  const advice =
    clients.length > 1
      ? 'if clients may refuse each other, end the command with "|| true", or set its count to 1'
      : 'correct its command';
  return (
    failed &&
    new FuzzError(
      `the client ended with ${failed.exit} in the scenario "${name}"`,
      advice + lastOutput('the client', failed.errors),
    )
  );
}
