/** Finds the parts of a spec that cannot be checked, because the system does not record an attribute that they need. */
import { namesDemanded, namesRead, type Contract, type Matcher } from '../../diagrams/contract/index.ts';
import type { Trace, TraceEvent } from '../../traces/trace/index.ts';
import type { NotChecked } from './invariant-table.ts';

type IsCarrier = (event: TraceEvent, parent: TraceEvent | undefined) => boolean;

const isReplicaRequest: IsCarrier = ({ from, label }) =>
  from === 'ReplicaSetController' && /^(?:POST .*\/pods|DELETE .*\/pods\/[^/]+)$/.test(label);

/**
 * Attributes that a system may leave out. Each has a test for the events that carry it in a system that does record it.
 */
const OPTIONAL_ATTRIBUTES: Readonly<Record<string, IsCarrier>> = {
  'k8s.replicas.desired': ({ label }) => /^PUT \/registry\/(?:deployments|replicasets)\//.test(label),
  'k8s.replicas.current': isReplicaRequest,
  'k8s.deletion.started': ({ label }, parent) =>
    label.startsWith('PUT /registry/pods/') && parent?.label.startsWith('DELETE ') === true,
};

/** The parts of the specs that a trace lacks the attributes to check. */
export interface UncheckedParts {
  readonly notChecked: readonly NotChecked[];
  /** The specs with an arrow that no event of this system can match. Checking them would give false violations. */
  readonly skipped: ReadonlySet<Contract>;
}

/** An attribute counts as not recorded if the trace has events that should have it, and none of them does. */
export function uncheckedParts(contracts: readonly Contract[], trace: Trace): UncheckedParts {
  const events = trace.events.map(({ event }) => event);
  const byId = new Map(events.map((event) => [event.id, event]));
  const unrecorded = Object.entries(OPTIONAL_ATTRIBUTES).flatMap(([name, isCarrier]) => {
    const carriers = events.filter((event) => isCarrier(event, byId.get(event.parent ?? '')));
    return carriers.length > 0 && carriers.every(({ attributes }) => attributes?.[name] === undefined) ? [name] : [];
  });
  const among = (names: readonly string[]): string[] => unrecorded.filter((name) => names.includes(name));
  const read = (cel = ''): string[] => namesRead(cel).map(({ name }) => name);
  const notChecked: NotChecked[] = [];
  const skipped = new Set<Contract>();
  for (const contract of unrecorded.length === 0 ? [] : contracts) {
    const add = (part: string, needs: readonly string[]): void => {
      if (needs.length > 0) notChecked.push({ name: specName(contract.spec) + part, needs });
    };
    const demanded = among(contract.messages.flatMap(({ match }) => demandedBy(match)));
    add('', demanded);
    if (demanded.length > 0) skipped.add(contract);
    else {
      for (const { text, when } of contract.guards ?? []) add(`, the condition "${text}"`, among(read(when)));
      for (const { reason, after } of contract.exceptions ?? [])
        if (after.every(({ match }) => among(read(match.when)).length > 0))
          add(`, the cause of the exception "${reason}"`, among(after.flatMap(({ match }) => read(match.when))));
    }
  }
  return { notChecked, skipped };
}

const demandedBy = ({ when = '' }: Matcher): readonly string[] => namesDemanded(when);

/** The name of a spec in the output of a run. */
export const specName = ({ file, name }: Contract['spec']): string =>
  file.endsWith(name) ? file : `${file} "${name}"`;
