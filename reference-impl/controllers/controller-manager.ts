import { ApiClient, type Component, type Environment, pause, REPLICA_SETS, type StoreWatch } from '../client/index.ts';
import { GarbageCollector } from './garbage-collector.ts';
import { ReplicaSetController } from './replica-set-controller.ts';
import { type SharedInformers, sharedInformers } from './shared-informers.ts';

/** Runs the ReplicaSet controller and the garbage collector on shared informers. */
export class ControllerManager implements Component {
  readonly replicaSets: ReplicaSetController;
  readonly garbage: GarbageCollector;
  readonly #client: ApiClient;
  readonly #informers: SharedInformers;

  constructor(environment: Environment, mutants: ReadonlySet<string>) {
    this.#client = new ApiClient(
      takingTurns(environment, () => this.replicaSets.isBusy()),
      { userAgent: 'controller-manager' },
    );
    this.#informers = sharedInformers(environment, this.#client);
    this.replicaSets = new ReplicaSetController({ environment, informers: this.#informers, mutants });
    this.garbage = new GarbageCollector(environment, this.#informers, mutants);
  }

  async start(): Promise<void> {
    const { deployments, replicaSets, pods } = this.#informers;
    await Promise.all([deployments.start(), replicaSets.start(), pods.start()]);
    await Promise.all([this.replicaSets.start(), this.garbage.start()]);
  }

  pause(): void {
    this.replicaSets.pause();
    this.garbage.pause();
  }

  resume(): void {
    this.replicaSets.resume();
    this.garbage.resume();
  }

  isBusy(): boolean {
    return this.replicaSets.isBusy() || this.garbage.isBusy();
  }

  async stop(): Promise<void> {
    const { deployments, replicaSets, pods } = this.#informers;
    const watches = [deployments.stop(), replicaSets.stop(), pods.stop()];
    await Promise.all([...watches, this.replicaSets.stop(), this.garbage.stop()]);
    this.#client.stop();
  }
}

/** The ReplicaSet diagram draws a loop that handles one change before it hears of the next. */
function takingTurns(environment: Environment, isBusy: () => boolean): Environment {
  const { asDrawn, clock } = environment;
  if (asDrawn === undefined) return environment;
  const watchStore: StoreWatch = (request) => {
    const { resource, signal } = request;
    const ready = async (): Promise<void> => {
      while (resource === REPLICA_SETS.row && isBusy() && !signal.aborted) await pause(clock, 1, signal);
    };
    return asDrawn.watchStore({ ...request, ready });
  };
  return { ...environment, asDrawn: { watchStore } };
}
