/**
 * Plays a scenario on the simulated reference once for each version of the code. The store has traces, and no verdict
 * on a diagram. A second thread plays the missing scenarios while this one checks the earlier ones.
 */
import { on } from 'node:events';
import { Worker } from 'node:worker_threads';
import { problemsOf, type Simulator } from '../../../harness/control-plane/grid/index.ts';
import {
  asError,
  type Played,
  type PlayOptions,
  type Scenario,
} from '../../../harness/control-plane/scenario-runner/index.ts';
import { bundleOf, STORE, type Bundle } from './bundle.ts';
import { cacheEntry, trimCache } from './result-cache.ts';

/** The plays of all diagrams take about 12 MB, and the bundles 15 MB. */
const BYTES_MAX = 100_000_000;

/** How many plays the thread may be ahead. More would only keep their traces in memory for longer. */
const LOOKAHEAD = 4;

interface Thread {
  readonly worker: Worker;
  /** In the order of the requests. */
  readonly replies: AsyncIterator<Played[], undefined>;
}

/** Must be closed. Tests of determinism must not use it, because they would compare a trace with itself. */
export class StoredPlays implements Simulator {
  /** The number of scenarios that were not in the store. */
  playedCount = 0;
  readonly #bundle: Bundle;
  readonly #folder: string;
  #thread: Thread | undefined;

  /** The code that plays is the bundle whose version is in the key, so no source can be missing from the key. */
  static async open(folder = STORE): Promise<StoredPlays> {
    return new StoredPlays(await bundleOf('play-thread.ts'), folder);
  }

  private constructor(bundle: Bundle, folder: string) {
    this.#bundle = bundle;
    this.#folder = folder;
  }

  *playAll(scenarios: readonly Scenario[], options: PlayOptions): Iterable<Promise<Played>> {
    const started: Promise<Played>[] = [];
    for (const scenario of scenarios) {
      started.push(this.#readOrPlay(scenario, options));
      yield* started.splice(0, started.length - LOOKAHEAD);
    }
    yield* started;
  }

  /** Ends the thread, and trims the store to its bound. */
  async close(): Promise<void> {
    await this.#thread?.worker.terminate();
    trimCache(this.#folder, BYTES_MAX);
  }

  async #readOrPlay(scenario: Scenario, options: PlayOptions): Promise<Played> {
    // A planted bug must be caught by a real play.
    const folder = scenario.start.mutants.length > 0 ? undefined : this.#folder;
    const { value, save } = cacheEntry<Played>(folder, [this.#bundle.version, scenario, JSON.stringify(options)]);
    if (value !== undefined) return value;
    const played = await this.#play(scenario, options).catch(asFailure);
    // A failure may come from a real time limit, so it is never kept.
    if (played.kind === 'played' && problemsOf(played).length === 0) save(played);
    return played;
  }

  async #play(scenario: Scenario, options: PlayOptions): Promise<Played> {
    this.playedCount++;
    const { worker, replies } = (this.#thread ??= this.#startThread());
    worker.postMessage({ scenario, options });
    const [played] = (await replies.next()).value ?? [];
    if (played === undefined) throw new Error('its thread has exited');
    return played;
  }

  #startThread(): Thread {
    // The bundle needs none of the module hooks that this process may have been started with.
    const worker = new Worker(this.#bundle.url, { execArgv: [] });
    return { worker, replies: on(worker, 'message', { close: ['exit'] }) };
  }
}

const asFailure = (error: unknown): Played => ({
  kind: 'failed',
  message: `the simulation has crashed: ${asError(error).message}`,
  hint: 'run `npm run conformance` to see where',
});
