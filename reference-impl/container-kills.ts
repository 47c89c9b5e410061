import type { Fault } from '../harness/control-plane/scenario-runner/index.ts';
import { ProcessRuntime, type ProcessRuntimeOptions } from './runtime/index.ts';

const EXIT_ON_SIGKILL = 137;

/** The one fault that real processes support: the next container that starts is killed, once. */
export const isContainerKill = (fault: Fault): fault is Extract<Fault, { fault: 'container-exit' }> =>
  fault.fault === 'container-exit' && fault.code === EXIT_ON_SIGKILL && fault.skip === 0 && (fault.times ?? 1) === 1;

/** Kills containers as the kernel does when memory runs out, without their kubelet asking for it. */
export class KillingRuntime extends ProcessRuntime {
  readonly #lifetimesMs: number[];

  /** Each container that starts takes its lifetime from the queue, if there is one. All nodes share the queue. */
  constructor(options: ProcessRuntimeOptions, lifetimesMs: number[]) {
    super(options);
    this.#lifetimesMs = lifetimesMs;
  }

  override async startContainer(id: string): Promise<void> {
    await super.startContainer(id);
    const lifetimeMs = this.#lifetimesMs.shift();
    if (lifetimeMs === undefined) return;
    setTimeout(() => {
      this.kill(id);
    }, lifetimeMs).unref();
  }
}
