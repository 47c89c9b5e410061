/** Says whether the logs or the wire are the trace. */
import type { Contract } from '../../../core/contract/index.ts';
import { hasNote, type SpecVerdict } from '../../../core/verdict/index.ts';
import { quickVerdict } from '../../verdicts.ts';
import { recordingOf, type Observation } from '../recording.ts';
import { mayFollowFault, type System } from '../system.ts';

export type TraceKind = 'logs' | 'wire';

/** One for a whole grid. If the config and the bindings leave it open, the first scenario decides. */
export class TraceChoice {
  #kind: TraceKind | undefined;
  readonly #system: System;
  readonly #contracts: readonly Contract[];

  constructor(system: System, contracts: readonly Contract[]) {
    [this.#system, this.#contracts] = [system, contracts];
    const isOfLogs =
      namesLogs(system) || contracts.some(hasPhrases) || contracts.every((one) => mayFollowFault(one, system));
    this.#kind = system.trace ?? (isOfLogs ? 'logs' : undefined);
  }

  get kind(): TraceKind | undefined {
    return this.#kind;
  }

  /** Has no effect once the choice is made. */
  choose(kind: TraceKind): TraceKind {
    return (this.#kind ??= kind);
  }

  /** Whether more lines could still make the logs the trace. */
  awaitsLogs(observation: Observation): boolean {
    if (this.#kind !== undefined) return this.#kind === 'logs';
    return this.#verdictsOn(observation).some(({ counts }) => counts.taken > 0);
  }

  /** The logs are the trace if their own words decide a diagram, or if they name their senders and receivers. */
  decideBy(observation: Observation): TraceKind {
    const { lines } = observation.history.own.read().trace;
    const isDecided = (verdict: SpecVerdict): boolean =>
      ['conforms', 'violates'].includes(verdict.outcome) && !hasNote(verdict, 'guessed-line', 'unmatched-route');
    const speaks = (verdict: SpecVerdict): boolean =>
      lines === undefined ? verdict.counts.taken > 0 : isDecided(verdict);
    return this.choose(this.#verdictsOn(observation).some(speaks) ? 'logs' : 'wire');
  }

  #verdictsOn(observation: Observation): readonly SpecVerdict[] {
    return this.#contracts.map((one) => quickVerdict(one, recordingOf(observation, one, this.#system)));
  }
}

const namesLogs = ({ roles, client }: System): boolean =>
  client.trace !== undefined || roles.some(({ trace, endpoint }) => typeof (endpoint ?? trace) === 'string');

/** A phrase for an arrow to a node itself serves the wire too. */
const hasPhrases = ({ messages }: Contract): boolean =>
  messages.some(({ from, to, phrases }) => from !== to && phrases !== undefined);
