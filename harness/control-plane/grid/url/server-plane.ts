/** Plays scenarios on a running server, with nothing but the requests of the user and the trace. */
import { randomBytes } from 'node:crypto';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { RECORDED_TEXT, type SourcedEvent, type Trace } from '../../../core/trace/index.ts';
import { describeTranslation } from '../../../sources/kubernetes/own-words/index.ts';
import type { Scenario } from '../../scenario-runner/index.ts';
import { countsIn } from '../operations.ts';
import type { NotPlayed, Schedule, SystemReport } from '../../../grid/index.ts';
import { CLEAN_UP_MS, type Extend, type Plane, type Recording } from '../types.ts';
import type { Client } from './client.ts';
import { drawnRoutes, type Delays } from './delays.ts';
import { hostOf } from './hosts.ts';
import { withLateEvents } from './late-events.ts';
import { LiveScenario } from './live-scenario.ts';
import { Observer } from './observer.ts';
import type { ServerOptions } from './options.ts';
import { eventsByObject, isAboutObject } from './own-events.ts';
import { Pace } from './pace.ts';
import { HISTORY_MAX, objectName, type TraceWindow } from './trace-window.ts';

/** Python's server keeps only five connections waiting. */
const REQUESTS_AT_ONCE = 4;
const SCENARIOS_AT_ONCE = 20;
/** Far above the jitter of a loaded machine. */
const PROBE_MS = 800;
const PROBE_ATTEMPTS = 3;
const LISTED_MAX = 6;

/** The three routes of a server. */
export interface Server {
  readonly client: Client;
  readonly window: TraceWindow;
  readonly delays: Delays;
  /** Why it has no route for delays, if it has none. */
  readonly fixedTiming: string | undefined;
  /** It is stopped after the grid, so the user has nothing to clean up. */
  readonly isTemporary: boolean;
}

export class ServerPlane implements Plane {
  readonly isSimulated = false;
  readonly #server: Server;
  readonly #options: ServerOptions;
  readonly #pace: Pace;
  readonly #token = randomBytes(3).toString('hex');
  /** By operation: its first trace, in the server's own words. */
  readonly #samples = new Map<string, Trace>();
  /** The name of each object, by the trace of its last step. */
  readonly #names = new Map<Trace, string>();
  #objectCount = 0;
  /** The first event that did not name its scenario's object. Scenarios that overlap could then not be separated. */
  #unnamed: SourcedEvent | undefined;
  #fixedTiming: string | undefined;
  #isProbed = false;
  /** The latest scenarios. They are cleaned up after their results are taken, which a failure would otherwise lose. */
  #finished: readonly LiveScenario[] = [];

  constructor(server: Server, options: ServerOptions) {
    this.#server = server;
    this.#options = options;
    this.#pace = new Pace(options);
    this.#fixedTiming = server.fixedTiming;
  }

  async *play(scenarios: readonly Scenario[], { delaysMs }: Schedule): AsyncIterable<Recording | NotPlayed> {
    const hosted = scenarios.map((scenario) => ({ scenario, host: hostOf(scenario, scenarios) }));
    const hosts = [...new Set(hosted.map(({ host }) => host))];
    const batches = chunks(hosts, this.#unnamed === undefined ? SCENARIOS_AT_ONCE : 1);
    const played = new Map<Scenario, LiveScenario | undefined>();
    for (const { scenario, host } of hosted) {
      const batch = batches.find((one) => one.includes(host) && !played.has(host));
      if (batch !== undefined) {
        const live = await this.#playTogether(batch, delaysMs);
        for (const [at, one] of batch.entries()) played.set(one, live[at]);
      }
      const result = played.get(host)?.resultOf(scenario);
      if (result === undefined) throw new Error('each host is in a batch');
      yield result;
    }
  }

  async routesOf(contract: Contract, recordings: readonly Recording[]): Promise<readonly string[]> {
    const routes = drawnRoutes(
      contract,
      recordings.map(({ played }) => played.trace),
    );
    // An empty workload sends nothing to the runtime, whose routes the probe delays.
    const example = recordings.find(({ scenario }) => countsIn(scenario.steps)[0] !== 0) ?? recordings[0];
    if (example !== undefined && !this.#isProbed) this.#fixedTiming ??= await this.#probe(example.scenario, routes);
    return this.#fixedTiming === undefined ? routes : [];
  }

  async readLateEvents(): Promise<Extend> {
    const { window, client } = this.#server;
    await window.poll();
    const { trace, arrivals } = window.history();
    const histories = eventsByObject(trace, [...this.#names.values()]);
    const arrivalOf = (line: number): number => Number(arrivals.get(line));
    return (recording) => {
      const name = this.#names.get(recording.played.trace) ?? '';
      const history = histories.get(name);
      return history && withLateEvents(recording, { history, arrivalOf, isDeleted: !client.leftBehind.includes(name) });
    };
  }

  fixedTiming(): string | undefined {
    return this.#fixedTiming;
  }

  async close(): Promise<SystemReport> {
    const { client, delays } = this.#server;
    const deadline = AbortSignal.timeout(CLEAN_UP_MS);
    const { mayRemain } = await delays.end(AbortSignal.timeout(CLEAN_UP_MS / 2));
    await client.cleanUp(deadline);
    const samples = [...this.#samples.values()];
    const events = samples.flatMap((sample) => sample.events);
    const notes = samples
      .slice(0, 1)
      .flatMap((first) => describeTranslation({ ...first, events }))
      .map((note) => `in a sample, ${note}`);
    if (this.#unnamed !== undefined) notes.push(oneAtATimeNote(this.#unnamed));
    if (this.#server.window.isHistoryFull)
      notes.push(`only the first ${HISTORY_MAX} events were searched for late messages of finished scenarios`);
    if (delays.unused.size > 0)
      notes.push(`not delayed, because no message took them: ${[...delays.unused].join(', ')}`);
    if (!this.#server.isTemporary) notes.push(...this.#leftoverNotes(mayRemain));
    return { notes, fixedTiming: this.#fixedTiming, delaysPath: new URL(delays.url).pathname };
  }

  #leftoverNotes(mayHaveDelays: boolean): readonly string[] {
    const { client, delays } = this.#server;
    const notes = mayHaveDelays ? [`the delays may still be set; to end them, PUT {} to ${delays.url}`] : [];
    const left = client.leftBehind;
    if (left.length > 0)
      notes.push(
        `the server did not delete ${counted(left.length, 'object')}, named grid-${this.#token}-*: ${someAndMore(left, LISTED_MAX)}`,
      );
    return notes;
  }

  /** Each scenario takes its next step when the trace of all is quiet. */
  async #playTogether(
    scenarios: readonly Scenario[],
    delaysMs: Schedule['delaysMs'],
  ): Promise<readonly LiveScenario[]> {
    const { window, delays } = this.#server;
    await this.#cleanUp();
    await delays.set(delaysMs);
    const delayMs = Math.max(0, ...Object.values(delaysMs));
    const live = scenarios.map(
      (one) => new LiveScenario(one, objectName(this.#token, ++this.#objectCount), this.#options.contracts),
    );
    const unseen = scenarios.map(operationOf).filter((operation) => !this.#samples.has(operation));
    window.restart();
    for (let active = await this.#advance(live); active.length > 0; active = await this.#advance(active)) {
      const observer = new Observer(window, active);
      const isWhole = (): boolean => {
        observer.update();
        return active.every((one) => one.isWhole());
      };
      const busy = await this.#pace.waitFor({ observer, isWhole, delayMs, isFirst: unseen.length > 0 });
      observer.update();
      for (const one of active) {
        this.#inspect(one);
        delays.learn(one.trace);
        one.endStep(busy);
      }
      for (const operation of unseen) this.#samples.set(operation, window.trace);
    }
    this.#finished = live;
    for (const { trace, name } of live) this.#names.set(trace, name);
    return live;
  }

  /** Returns the scenarios whose next request was accepted. */
  async #advance(live: readonly LiveScenario[]): Promise<readonly LiveScenario[]> {
    const active: LiveScenario[] = [];
    for (const chunk of chunks(live, REQUESTS_AT_ONCE)) {
      this.#options.signal?.throwIfAborted();
      const requests = chunk.map((one) => one.advance(this.#server.client));
      // If one fails, the clean-up must not overtake the others.
      await Promise.allSettled(requests);
      const accepted = await Promise.all(requests);
      active.push(...chunk.filter((_, at) => accepted[at]));
    }
    return active;
  }

  #inspect({ name, trace }: LiveScenario): void {
    const { window, client } = this.#server;
    const own = trace.events.filter(isAboutObject);
    if (own.length === 0)
      throw new FuzzError(
        `${String(client.replies.get(name))} for "${name}", but none of the ${counted(window.trace.events.length, 'new event')} in the trace is about that object`,
        'check that the endpoint is this server\'s and serves all events, and that each event names its object, as in {"pod": NAME}',
      );
    const naming = window.linesLinkedTo(name);
    this.#unnamed ??= own.find(({ line }) => !naming.has(line));
  }

  /** Waits for the deletions too, because the next scenario may need the nodes' capacity. */
  async #cleanUp(): Promise<void> {
    const { client, delays, window } = this.#server;
    await delays.set({});
    const timeout = AbortSignal.timeout(CLEAN_UP_MS);
    const { signal = timeout } = this.#options;
    const hasDeleted = await client.cleanUp(AbortSignal.any([timeout, signal]));
    if (!hasDeleted || timeout.aborted) return;
    const observer = new Observer(window, this.#finished);
    await this.#pace.waitFor({ observer, isWhole: () => true, delayMs: 0, isFirst: false });
  }

  /** Times some routes in a creation, without and with delays. Returns a reason if that changes nothing. */
  async #probe(example: Scenario, routes: readonly string[]): Promise<string | undefined> {
    const { delays } = this.#server;
    const scenario = { ...example, steps: example.steps.slice(0, 1) };
    this.#isProbed = true;
    // A server may send one message at a time, so the delays should affect few.
    const ofRuntime = routes.filter((route) => route.includes('Docker'));
    const probed = ofRuntime.length > 0 ? ofRuntime : routes.slice(0, 2);
    const delaysMs = Object.fromEntries(probed.map((route) => [route, PROBE_MS]));
    const usual: LiveScenario[] = [];
    // A busy machine can stretch the creation without delays, which would hide their effect.
    for (let attempt = 0; attempt < PROBE_ATTEMPTS; attempt++) {
      usual.push(...(await this.#playTogether([scenario], {})));
      const slow = await this.#playTogether([scenario], delaysMs);
      if (probed.some((route) => leastLagMs(slow, route) >= leastLagMs(usual, route) + PROBE_MS / 2)) return undefined;
    }
    return `PUT ${delays.url} has no effect`;
  }
}

function oneAtATimeNote({ event, line }: SourcedEvent): string {
  const text = JSON.stringify(event.attributes?.[RECORDED_TEXT] ?? event.label);
  return `the scenarios were played one at a time, because some events do not name their workload, such as ${event.from} → ${event.to} ${text} (event ${line})`;
}

const leastLagMs = (played: readonly LiveScenario[], route: string): number =>
  Math.min(...played.map(({ sightings }) => sightings.lagMsOf(route)));

const operationOf = ({ steps }: Scenario): string =>
  steps.flatMap((step) => ('kind' in step ? [step.do, step.kind] : [])).join(' ');

const chunks = <T>(items: readonly T[], size: number): readonly (readonly T[])[] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
