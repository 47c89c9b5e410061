/** Says whether the logs or the wire are the trace. */
import type { Contract } from '../../../core/contract/index.ts';
import { mayFollowFault, type System } from '../system.ts';

export type TraceKind = 'logs' | 'wire';

/** One for a whole grid. If the config and the bindings leave it open, the first scenario decides. */
export class TraceChoice {
  #kind: TraceKind | undefined;

  constructor(system: System, contracts: readonly Contract[]) {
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
}

const namesLogs = ({ roles, client }: System): boolean =>
  client.trace !== undefined || roles.some(({ trace, endpoint }) => typeof (endpoint ?? trace) === 'string');

/** A phrase for an arrow to a node itself serves the wire too. */
const hasPhrases = ({ messages }: Contract): boolean =>
  messages.some(({ from, to, phrases }) => from !== to && phrases !== undefined);
