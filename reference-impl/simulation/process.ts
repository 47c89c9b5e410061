import type { ComponentName } from '../../harness/control-plane/scenario-runner/index.ts';
import type { Component, Environment } from '../client/index.ts';
import { type Message, type Recorder, withCause } from '../tracing/index.ts';
import { DOWNTIME_MS, Link } from './link.ts';
import { API_URL, type World } from './world.ts';

export interface ProcessOptions {
  readonly name: ComponentName;
  readonly mutants: ReadonlySet<string>;
  /** Called for a kubelet whose machine has lost power. */
  readonly onNodeFailure?: () => void;
  readonly create: (environment: Environment, link: Link) => Component;
}

interface Running {
  readonly component: Component;
  readonly link: Link;
}

/** Runs a component, and replaces it with a new one after a crash. Its caches and queues are lost. */
export class SimulatedProcess {
  readonly name: ComponentName;
  readonly #world: World;
  readonly #options: ProcessOptions;
  #running: Running;
  #isPaused = false;
  #isDown = false;
  #hasNodeFailed = false;

  constructor(world: World, options: ProcessOptions) {
    this.name = options.name;
    this.#world = world;
    this.#options = options;
    this.#running = this.#start();
    world.loop.stallWhile(() => this.#isPaused || this.#isDown);
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    if (isPaused) this.#running.component.pause();
    else this.#running.component.resume();
  }

  /** The connections of the current process. */
  link(): Link {
    return this.#running.link;
  }

  #start(): Running {
    const { loop, recorder } = this.#world;
    const link = new Link(this.#world, this.name, ({ downtimeMs, isNodeFailure }) => {
      // This only cancels timers. It is not awaited, because the requests of a crashed process never settle.
      void component.stop();
      this.#isDown = true;
      withCause(undefined, () => {
        this.#restartLater(link, downtimeMs);
      });
      this.#hasNodeFailed = isNodeFailure;
    });
    const environment: Environment = {
      apiUrl: API_URL,
      clock: loop,
      recorder: recorderUntilCrash(recorder, link),
      transport: (request) => link.request(request),
      mutants: this.#options.mutants,
      report: () => undefined,
    };
    const component = this.#options.create(environment, link);
    if (this.#isPaused) component.pause();
    // A process that cannot start exits, and its supervisor starts it again.
    component.start().catch(() => {
      link.crash({ downtimeMs: DOWNTIME_MS, isNodeFailure: false });
    });
    return { component, link };
  }

  #restartLater(crashed: Link, delayMs: number): void {
    this.#world.loop.after(delayMs, () => {
      if (crashed.hasOpenCalls()) {
        this.#restartLater(crashed, DOWNTIME_MS);
        return;
      }
      // Nothing can observe the containers of a failed node until it is back, so they end here, after any start in flight.
      if (this.#hasNodeFailed) this.#options.onNodeFailure?.();
      this.#isDown = false;
      this.#running = this.#start();
    });
  }
}

/** JavaScript cannot kill running code, so a crashed process may still attempt a call. It is neither sent nor recorded. */
function recorderUntilCrash(recorder: Recorder, link: Link): Environment['recorder'] {
  const passAfterCrash = (message: Message): string => (message.kind === 'reply' ? recorder.sendOnly(message) : '');
  return {
    send: (message) => (link.hasCrashed() ? '' : recorder.send(message)),
    pass: (message) => (link.hasCrashed() ? passAfterCrash(message) : recorder.pass(message)),
    receive: (id, attributes) => recorder.receive(id, attributes),
    delays: recorder.delays,
    find: (id) => recorder.find(id),
  };
}
