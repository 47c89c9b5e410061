import type { ComponentName } from '../../harness/system/index.ts';
import type { Component, Environment } from '../client/index.ts';
import { type Message, type Recorder, withCause } from '../tracing/index.ts';
import { Link } from './link.ts';
import { API_URL, type World } from './world.ts';

const DOWNTIME_MS = 50;

export interface ProcessOptions {
  readonly name: ComponentName;
  readonly mutants: ReadonlySet<string>;
  readonly create: (environment: Environment, link: Link) => Component;
}

/** Runs a component, and replaces it with a new one after a crash. Its caches and queues are lost. */
export class SimulatedProcess {
  readonly name: ComponentName;
  readonly #world: World;
  readonly #options: ProcessOptions;
  #component: Component;
  #isPaused = false;

  constructor(world: World, options: ProcessOptions) {
    this.name = options.name;
    this.#world = world;
    this.#options = options;
    this.#component = this.#start();
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    if (isPaused) this.#component.pause();
    else this.#component.resume();
  }

  #start(): Component {
    const { loop, recorder } = this.#world;
    const link = new Link(this.#world, this.name, () => {
      // This only cancels timers. It is not awaited, because the requests of a crashed process never settle.
      void component.stop();
      withCause(undefined, () => {
        this.#restartLater(link);
      });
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
    void component.start().then(() => {
      if (this.#isPaused) component.pause();
    });
    return component;
  }

  #restartLater(crashed: Link): void {
    this.#world.loop.after(DOWNTIME_MS, () => {
      if (crashed.hasOpenCalls()) this.#restartLater(crashed);
      else this.#component = this.#start();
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
    find: (id) => recorder.find(id),
  };
}
