import { checkRuns } from '../../checking/driver/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';

/**
 * Detects traces that depend on earlier scenarios. A system that has gone silent would pass every remaining run, and a trace
 * that is never cleared would make every scenario fail after the first failure. Either pattern can also be correct for one
 * scenario, so an earlier scenario is played again to decide.
 */
export class IsolationCheck {
  readonly #contracts: readonly Contract[];
  readonly #replay: (scenario: unknown) => Promise<Trace>;
  /** The latest run that had events. */
  #previous: { readonly scenario: unknown; readonly trace: Trace } | undefined;
  #isTraceCleared = false;

  constructor(contracts: readonly Contract[], replay: (scenario: unknown) => Promise<Trace>) {
    this.#contracts = contracts;
    this.#replay = replay;
  }

  /** Call after each run. Throws `FuzzError`. */
  async verify(scenario: unknown, trace: Trace): Promise<void> {
    const previous = this.#previous;
    if (trace.events.length > 0) this.#previous = { scenario, trace };
    if (previous === undefined) return;
    if (
      trace.events.length === 0 &&
      this.#hasInstance(previous.trace) &&
      (await this.#replay(previous.scenario)).events.length === 0
    )
      throw new FuzzError(
        'the system stopped sending events: a scenario that had events earlier now has none',
        'check whether a service or its exporter has stopped, and reset any shared state in play()',
      );
    if (this.#isTraceCleared || !continues(trace, previous.trace)) return;
    if (continues(await this.#replay(previous.scenario), trace))
      throw new FuzzError(
        'the trace still contains the events of earlier scenarios',
        'clear the recorded events at the start of play()',
      );
    this.#isTraceCleared = true;
  }

  /**
   * Whether the trace has an instance of some diagram. Only such events are expected again in a replay, unlike health
   * checks and the like.
   */
  #hasInstance(trace: Trace): boolean {
    return this.#contracts.some((contract) => checkRuns(contract, trace).outcome !== 'vacuous');
  }
}

const continues = ({ events }: Trace, earlier: Trace): boolean =>
  events.length > earlier.events.length &&
  earlier.events.every(({ event }, index) => JSON.stringify(event) === JSON.stringify(events[index]?.event));
