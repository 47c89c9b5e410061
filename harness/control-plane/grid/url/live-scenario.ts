/** One scenario on a server: the steps that have been performed, and the events that they have caused. */
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { awaitsNotification } from '../../../sources/kubernetes/own-words/index.ts';
import { checkHistory, type BrokenInvariant, type Scenario, type Step } from '../../scenario-runner/index.ts';
import { doubtObjection } from '../count-run.ts';
import { drawnKinds } from '../drawn-operations.ts';
import type { Recording } from '../types.ts';
import { failsWhateverFollows, isFailure, quickCheck, type NotPlayed, type Objection } from '../../../grid/index.ts';
import type { Client, Refusal } from './client.ts';
import { isAboutObject } from './own-events.ts';
import { hasItsPods, livePods, miscount, withAskedCounts } from './pods.ts';
import type { ApiStep } from './requests.ts';
import { Sightings } from './sightings.ts';

type PlayableStep = ApiStep | Extract<Step, { do: 'evict' }>;

/** A diagram's loop lets these repeat. The other invariants need more than a trace of what the diagrams draw. */
const INVARIANTS: readonly string[] = ['bound-once', 'one-container'];

/** Those of them that the trace of these steps breaks. */
export const brokenInvariants = (steps: readonly Step[], trace: Trace): readonly BrokenInvariant[] =>
  checkHistory(steps, trace).broken.filter(({ invariant }) => INVARIANTS.includes(invariant));

const isPlayable = (step: Step): step is PlayableStep =>
  ['create', 'scale', 'rollout', 'delete', 'evict'].includes(step.do) && !('cpu' in step || 'unschedulable' in step);

/** Whether the steps need nothing but requests. */
export const canBePlayed = ({ steps }: Scenario): boolean =>
  steps.every((step) => step.do === 'settle' || isPlayable(step));

/** A scenario when the server has finished with a request. */
interface Progress {
  readonly done: readonly Step[];
  readonly trace: Trace;
  readonly stuck: string | null;
  readonly objection: Objection | undefined;
}

export class LiveScenario {
  readonly name: string;
  readonly sightings = new Sightings();
  trace: Trace = { events: [], begun: true, ended: true };
  /** The diagrams that may be about its object. */
  readonly #contracts: readonly Contract[];
  readonly #pending: PlayableStep[];
  readonly #done: Step[] = [];
  #refusal: Refusal | undefined;
  /** One for each request that is done. */
  readonly #history: Progress[] = [];

  /** `name` replaces that of the scenario's object. */
  constructor(scenario: Scenario, name: string, contracts: readonly Contract[]) {
    this.name = name;
    this.#pending = this.#renamed(scenario).steps.filter(isPlayable);
    this.#contracts = contracts.filter((contract) =>
      drawnKinds(contract).some((kind) => kind === this.#pending[0]?.kind),
    );
    if (!canBePlayed(scenario)) this.#refusal = { lack: 'the grid can cause it only in a simulation' };
  }

  /** Sends the next request. Returns whether there was one, and the server has accepted it. */
  async advance(client: Client): Promise<boolean> {
    const step = this.#pending.shift();
    if (step === undefined || (this.#refusal ?? this.#history.at(-1)?.objection) !== undefined) return false;
    this.#refusal = await this.#perform(step, client);
    if (this.#refusal === undefined) this.#done.push(step);
    return this.#refusal === undefined;
  }

  /** Takes the events so far that belong to it. */
  observe(own: Trace, askedAt: number): void {
    // An unchanged trace keeps its verdicts.
    if (own.events.length === this.trace.events.length && own.losses?.length === this.trace.losses?.length) return;
    this.trace = withAskedCounts(own, this.#done);
    this.sightings.add(own, askedAt);
  }

  /** Whether waiting can add nothing: the pods are there, and each diagram holds, or fails whatever may follow. */
  isWhole(): boolean {
    const { trace } = this;
    // The notification that excuses a timer's sync may still come.
    const mayBeExcused = trace.events.some(({ event }) => awaitsNotification(event));
    const lacksEvents = (contract: Contract): boolean =>
      isFailure(quickCheck(contract, { trace, stuck: null })) &&
      (mayBeExcused || !failsWhateverFollows(contract, trace));
    return (
      trace.events.some(isAboutObject) &&
      hasItsPods(trace, this.#done, { mustRun: this.#pending.length > 0 }) &&
      !this.#contracts.some(lacksEvents)
    );
  }

  /** Ends a step. `busy` says why the trace did not become quiet. */
  endStep(busy: string | undefined): void {
    const { trace } = this;
    const stuck = busy ?? trace.losses?.[0] ?? null;
    const objection = stuck === null ? miscount(trace, this.#done) : doubtObjection(stuck);
    this.#history.push({ done: [...this.#done], trace, stuck, objection });
  }

  /** The result of this scenario, or of one that has only its first steps. */
  resultOf(scenario: Scenario): Recording | NotPlayed {
    const requestCount = scenario.steps.filter(isPlayable).length;
    const notBegun = { done: [], trace: this.trace, stuck: null, objection: undefined };
    const { done, trace, stuck, objection } = this.#history.slice(0, requestCount).at(-1) ?? notBegun;
    const refusal = done.length > 0 && done.length === requestCount ? undefined : this.#refusal;
    if (refusal !== undefined && 'lack' in refusal) return refusal;
    const broken: readonly BrokenInvariant[] = [
      ...(refusal === undefined ? [] : [{ invariant: 'accepts-requests', message: refusal.error } as const]),
      ...brokenInvariants(done, trace),
    ];
    const unused = { diagnostics: [], notChecked: [], held: [], reached: [], firedFaults: [] };
    return {
      scenario: this.#renamed(scenario),
      played: { kind: 'played', trace, stuck, broken, ...unused },
      objection,
    };
  }

  #renamed(scenario: Scenario): Scenario {
    return { ...scenario, steps: scenario.steps.map((step) => ('name' in step ? { ...step, name: this.name } : step)) };
  }

  async #perform(step: PlayableStep, client: Client): Promise<Refusal | undefined> {
    if (step.do !== 'evict') return client.perform({ ...step, history: this.#done });
    const [name] = livePods(this.trace);
    return name === undefined
      ? { lack: 'no pod is left' }
      : client.perform({ ...step, do: 'delete', kind: 'pod', name });
  }
}
