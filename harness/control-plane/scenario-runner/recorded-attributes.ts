/** Finds the parts of a spec that cannot be checked, because the system does not record an attribute that they need. */
import { namesDemanded, namesRead, type Contract, type Matcher } from '../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { isTranslated } from '../../sources/kubernetes/own-words/index.ts';
import { Evidence } from './evidence.ts';
import type { NotChecked } from './invariant-table.ts';

type IsCarrier = (event: TraceEvent, parent: TraceEvent | undefined) => boolean;

interface AttributeRow {
  /** The events that have the attribute in a system that records it, in words and as a test. */
  readonly on: string;
  readonly isCarrier: IsCarrier;
  /** A fuzz run may pass without it, and then lists what was not checked. */
  readonly isOptional?: true;
}

const labelled =
  (pattern: RegExp): IsCarrier =>
  ({ label }) =>
    pattern.test(label);

const nameOn = (resource: string, noun: string): AttributeRow => ({
  on: `every event about a ${noun} or its dependents`,
  isCarrier: labelled(new RegExp(`^PUT /registry/(?:apps/)?${resource}/`)),
});

const ON_WATCH_EVENTS: AttributeRow = {
  on: 'watch events',
  isCarrier: ({ kind, from, to }) =>
    ['async', 'call'].includes(kind) && /^api[ _-]?server$/i.test(from) && /scheduler|kubelet|controller/i.test(to),
};

const isOfOwnReplicaSet = ({ attributes = {} }: TraceEvent): boolean =>
  'k8s.replicaset.name' in attributes && !('k8s.deployment.name' in attributes);

/** The attributes that the shipped diagrams read. A system that never sends the events does not lack their attribute. */
const ATTRIBUTES: Readonly<Record<string, AttributeRow>> = {
  status: { on: 'every reply, beside `label` and not under `attributes`', isCarrier: ({ kind }) => kind === 'reply' },
  'k8s.pod.name': { ...nameOn('pods', 'pod'), on: 'every event about a pod' },
  'k8s.replicaset.name': nameOn('replicasets', 'ReplicaSet'),
  'k8s.deployment.name': nameOn('deployments', 'Deployment'),
  'k8s.resource': {
    ...ON_WATCH_EVENTS,
    on: 'watch events from ApiServer, under `attributes`; none of those has it there',
  },
  'k8s.watch.type': ON_WATCH_EVENTS,
  'etcd.revision': {
    on: ON_WATCH_EVENTS.on,
    // Only the ReplicaSet's diagram has watch events from etcd, and a system may send them directly, as drawn.
    isCarrier: (event, parent) => ON_WATCH_EVENTS.isCarrier(event, parent) && isOfOwnReplicaSet(event),
  },
  'db.operation.name': { on: 'calls to Etcd', isCarrier: labelled(/^(?:PUT|DELETE) \/registry\//) },
  'k8s.pod.phase': {
    on: "updates of a pod's status",
    isCarrier: ({ from, label }) => from !== 'Scheduler' && /^PATCH .*\/pods\/[^/]+\/status$/.test(label),
  },
  'k8s.replicas.desired': {
    on: "writes of a workload, and the ReplicaSet controller's requests",
    isCarrier: labelled(/^PUT \/registry\/(?:apps\/)?(?:deployments|replicasets)\//),
    isOptional: true,
  },
  'k8s.replicas.current': {
    on: "the ReplicaSet controller's requests",
    isCarrier: ({ from, label }) =>
      from === 'ReplicaSetController' && /^(?:POST .*\/pods|DELETE .*\/pods\/[^/]+)$/.test(label),
    isOptional: true,
  },
  'k8s.deletion.started': {
    on: 'the write that sets deletionTimestamp, and its watch event',
    isCarrier: ({ label }, parent) =>
      label.startsWith('PUT /registry/pods/') && parent?.label.startsWith('DELETE ') === true,
    isOptional: true,
  },
};

/** Finds the attributes that a system does not record: the trace has events that should have one, and none does. */
export class AttributeSurvey {
  readonly #evidence = new Evidence();

  /** Adds a part of the trace. It must have the request that each write belongs to. */
  add(events: readonly TraceEvent[]): this {
    const open = Object.entries(ATTRIBUTES).filter(([name]) => !this.#evidence.has(name));
    // The diagrams ask nothing of a translated event that its system did not record.
    const asRecorded = events.filter((event) => !isTranslated(event));
    const byId = new Map(open.length === 0 ? [] : events.map((event) => [event.id, event]));
    for (const [name, { isCarrier, isOptional }] of open)
      for (const event of isOptional === true ? events : asRecorded)
        if (isCarrier(event, byId.get(event.parent ?? '')))
          this.#evidence.expect(name, (name === 'status' ? event.status : event.attributes?.[name]) !== undefined);
    return this;
  }

  unrecorded(): readonly string[] {
    return Object.keys(ATTRIBUTES).filter((name) => this.#evidence.lacks(name));
  }
}

/**
 * Why a failure of this diagram would say nothing about the system: it selects, groups or matches events by an attribute
 * that is not recorded. Undefined if it does not.
 */
export function attributeCause(contract: Contract, unrecorded: readonly string[]): string | undefined {
  const needed = unrecorded.length === 0 ? [] : attributesNeededBy(contract, unrecorded);
  const lacking = unrecorded.filter((name) => needed.includes(name));
  if (lacking.length === 0) return undefined;
  const causes = lacking.map((name) => `${name}, which belongs on ${ATTRIBUTES[name]?.on ?? 'its events'}`);
  return `the trace lacks the ${lacking[0] === 'status' ? 'field' : 'attribute'} ${causes.join('; and ')}`;
}

function attributesNeededBy(contract: Contract, unrecorded: readonly string[]): readonly string[] {
  const { only, parameters, messages, guards = [] } = contract;
  // A condition on counts is off without the one that it tests for. With that one, it needs the others.
  const isOff = (when: string): boolean => unrecorded.some((name) => when.includes(`!has(${name})`));
  const counts = guards.filter(({ when }) => !isOff(when)).map(({ when }) => read(when));
  return [
    ...read(only),
    ...parameters.flatMap(({ from }) => read(from)),
    ...messages.flatMap(({ match: { when, via } }) => [...read(when?.replace(ABSENCE_TEST, 'true')), via?.link ?? '']),
    ...counts.flat(),
  ];
}

const ABSENCE_TEST = /!\s*has\([^()]*\)/g;
const read = (cel = ''): string[] => namesRead(cel).map(({ name }) => name);

/** The parts of the specs that a trace lacks the attributes to check. */
export interface UncheckedParts {
  readonly notChecked: readonly NotChecked[];
  /** The specs with an arrow that no event of this system can match. Checking them would give false violations. */
  readonly skipped: ReadonlySet<Contract>;
  /** All attributes that the system does not record, for `attributeCause`. */
  readonly unrecorded: readonly string[];
}

/** Lists the diagrams, conditions and exceptions that need an optional attribute which the system does not record. */
export function uncheckedParts(contracts: readonly Contract[], trace: Trace): UncheckedParts {
  const unrecorded = new AttributeSurvey().add(trace.events.map(({ event }) => event)).unrecorded();
  const among = (names: readonly string[]): string[] =>
    unrecorded.filter((name) => names.includes(name) && ATTRIBUTES[name]?.isOptional === true);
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
  return { notChecked, skipped, unrecorded };
}

const demandedBy = ({ when = '' }: Matcher): readonly string[] => namesDemanded(when);

/** The name of a spec in the output of a run. */
export const specName = ({ file, name }: Contract['spec']): string =>
  file.endsWith(name) ? file : `${file} "${name}"`;
