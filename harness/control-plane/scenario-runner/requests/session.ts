/** Sends the `request` steps of one scenario, and compares each reply and each settled state with the model. */
import { fieldAt } from '../field-at.ts';
import type { BrokenInvariant, InvariantName } from '../invariant-table.ts';
import { hasCondition, nameOf, nodeOf, numberAt } from '../invariants/snapshot.ts';
import type { Step } from '../scenario.ts';
import type { RunningSystem } from '../types.ts';
import { reasonIn, type UserClient } from '../user-client.ts';
import {
  controlledBy,
  controllerOf,
  isDeleted,
  namespaceOf,
  ownersOf,
  podsOf,
  uidOf,
  versionOf,
  type Cluster,
} from './cluster.ts';
import { goalsOf } from './coverage.ts';
import { Ledger, type Entry } from './ledger.ts';
import { leftovers, lostWrites, needlessWrites, wrongfulDeletions } from './object-model.ts';
import { canonical, listAt, withValue } from './patches.ts';
import { needlessWaits, wrongContainers, wrongPlacements, wrongPodStatuses } from './pod-model.ts';
import { checkList, checkWatch } from './reads.ts';
import type { RequestStep } from './request-step.ts';
import { FIELDS, MISSING_UID, OWNER_KINDS, type Context, type Resource } from './schema.ts';
import { IDLE_MS, statesOf, WAITS, WRITE_IN_FLIGHT, type Wait } from './states.ts';
import { wrongReplicaSets, wrongRevisions, wrongRollouts, wrongWorkloadStatuses } from './workload-model.ts';
import { changedFields, WRITES, type Subject, type Write } from './writes.ts';

/** How often a request is sent if a component changes its object between the read and the request. */
const ATTEMPTS_MAX = 30;

export class RequestSession {
  /** The names of the `API_GOALS` that were reached. */
  readonly covered = new Set<string>();
  readonly #system: RunningSystem;
  readonly #client: UserClient;
  readonly #steps: readonly Step[];
  readonly #ledger = new Ledger();
  /** For each path that a step watches, the list that the watch resumes from. */
  readonly #watched = new Map<string, unknown>();
  readonly #namespaces: string[];
  /** The number of faults that had occurred before the previous request. */
  #faultsSeen = 0;
  /** The number of faults when the simulation last settled. Undefined once a request has followed. */
  #faultsAtRest: number | undefined;
  #lastRead: Cluster | undefined;

  constructor(system: RunningSystem, client: UserClient, steps: readonly Step[]) {
    this.#system = system;
    this.#client = client;
    this.#steps = steps;
    this.#namespaces = [client.namespace];
  }

  async start(): Promise<void> {
    const requests = this.#steps.filter((step) => step.do === 'request');
    if (requests.some(({ elsewhere }) => elsewhere)) {
      const name = `${this.#client.namespace}-2`;
      await this.#client.send('POST', '/api/v1/namespaces', { metadata: { name } });
      this.#namespaces.push(name);
    }
    for (const step of requests.filter(({ verb }) => verb === 'watch'))
      this.#watched.set(this.#scopeOf(step), await this.#client.get(this.#scopeOf(step)));
    this.#ledger.settle(await this.#read());
  }

  /** Sends the request of the step with this index. */
  async send(step: RequestStep, index: number, timeoutMs: number): Promise<readonly BrokenInvariant[]> {
    this.#faultsAtRest = undefined;
    // A report of the kubelet that is in flight would overwrite the phase.
    if (step.phase !== undefined) await this.#system.simulation?.runUntilIdle(timeoutMs);
    const cluster = await this.#read();
    const subject = this.#subjectOf(step, cluster);
    const states = statesOf(step.resource, subject.before, cluster);
    for (const goal of goalsOf(step, states, this.#waitsBefore(index))) this.covered.add(goal);
    const problem = await this.#perform(subject, ATTEMPTS_MAX);
    if (problem === undefined) return [];
    const what = `${step.verb} ${step.resource} ${subject.context.name} (${states.join(', ')})`;
    return [{ invariant: 'api-rules', message: `step ${index + 1}, ${what}: ${problem}` }];
  }

  /** Compares the cluster with the model. The first invariant that is broken is the likely cause. */
  async check(): Promise<readonly BrokenInvariant[]> {
    const [cluster, ledger] = [await this.#read(), this.#ledger];
    const containers = await this.#system.containers?.();
    const isDetailed = containers?.every(({ name }) => name !== undefined) === true;
    const checks: readonly (readonly [InvariantName, Iterable<string>])[] = [
      ['no-lost-update', lostWrites(cluster, ledger)],
      ['owned-objects-kept', wrongfulDeletions(cluster, ledger)],
      ['no-orphans', leftovers(cluster, ledger)],
      ['node-fits', wrongPlacements(cluster, ledger)],
      ['replicas-running', needlessWaits(cluster)],
      ['replicas-running', wrongReplicaSets(cluster, ledger)],
      ['containers-match', isDetailed ? wrongContainers(cluster, containers) : []],
      ['status-accurate', wrongPodStatuses(cluster, ledger, containers ?? [])],
      ['status-accurate', wrongWorkloadStatuses(cluster)],
      ['replicas-running', wrongRollouts(cluster, ledger)],
      ['revisions-tracked', wrongRevisions(cluster, ledger)],
      ['settles', this.#isQuiet() ? needlessWrites(cluster, ledger) : []],
    ];
    for (const [invariant, [message]] of checks) if (message !== undefined) return [{ invariant, message }];
    return [];
  }

  /** Makes the cluster that passed the last check the start for the next one. */
  settle(): void {
    if (this.#lastRead !== undefined) this.#ledger.settle(this.#lastRead);
    this.#faultsAtRest = this.#system.simulation?.firedFaults().length;
  }

  /** Whether a simulation has had no request and no fault since it settled, and no node is about to recover. */
  #isQuiet(): boolean {
    const isHealthy = this.#ledger.settled.node.every((node) => hasCondition(node, 'Ready'));
    return isHealthy && this.#faultsAtRest === (this.#system.simulation?.firedFaults().length ?? -1);
  }

  async #read(): Promise<Cluster> {
    const listAll = async (resource: Resource): Promise<readonly unknown[]> => {
      const objects: unknown[] = [];
      for (const namespace of this.#namespaces)
        objects.push(...listAt(await this.#client.get(this.#client.path(resource, undefined, namespace)), 'items'));
      return objects;
    };
    this.#lastRead = {
      node: await this.#client.list('node'),
      deployment: await listAll('deployment'),
      replicaset: await listAll('replicaset'),
      pod: await listAll('pod'),
    };
    this.#ledger.see(this.#lastRead);
    return this.#lastRead;
  }

  #namespaceOf({ elsewhere }: RequestStep): string | undefined {
    return this.#namespaces[elsewhere ? 1 : 0];
  }

  /** The path that a list or a watch reads. */
  #scopeOf(step: RequestStep): string {
    const path = this.#client.path(step.resource, undefined, this.#namespaceOf(step));
    return step.scope === 'cluster' ? path.replace(/\/namespaces\/[^/]+/, '') : path;
  }

  #subjectOf(step: RequestStep, cluster: Cluster): Subject {
    const namespace = this.#namespaceOf(step);
    const other = this.#namespaces.find((one) => one !== namespace) ?? '';
    const find = (resource: Resource, name: unknown, within = namespace): unknown =>
      cluster[resource].find((one) => nameOf(one) === name && namespaceOf(one) === within);
    const nodeAt = (index: number): unknown => cluster.node[index % cluster.node.length];
    const owner = find('deployment', step.object) ?? find('replicaset', step.object);
    const members = step.resource === 'pod' ? podsOf(owner, cluster) : controlledBy(owner, cluster.replicaset);
    const named = typeof step.object === 'number' ? nodeAt(step.object) : find(step.resource, step.object);
    const before = (step.member && owner !== undefined ? members[0] : undefined) ?? named;
    const context: Context = {
      name: before === undefined ? String(step.object) : nameOf(before),
      images: this.#client.images,
      nodeAt: (index) => nameOf(nodeAt(index)),
      referenceTo: (resource, name, where) => ({
        apiVersion: 'apps/v1',
        kind: OWNER_KINDS[resource],
        name,
        uid: uidOf(find(resource, name, where === 'other' ? other : namespace)) ?? `${MISSING_UID}-${name}`,
      }),
    };
    return { step, before, context, collection: this.#client.path(step.resource, undefined, namespace) };
  }

  /** What happened since the previous request. */
  #waitsBefore(index: number): readonly Wait[] {
    const earlier = this.#steps.slice(0, index);
    const between = earlier.slice(earlier.findLastIndex((step) => step.do === 'request') + 1);
    const waitedMs = between.reduce((sum, step) => sum + (step.do === 'wait' ? step.ms : 0), 0);
    const faults = this.#system.simulation?.firedFaults() ?? [];
    const fired = faults.slice(this.#faultsSeen).map(({ fault }): string => fault);
    this.#faultsSeen = faults.length;
    const isSettled = between.some((step) => step.do === 'settle');
    const short = waitedMs === 0 ? 'no wait' : 'a short wait';
    const timed = waitedMs >= IDLE_MS ? 'an idle time' : isSettled ? 'settling' : short;
    const overlap = this.#system.simulation?.hasWriteInFlight?.() === true ? [WRITE_IN_FLIGHT] : [];
    return WAITS.filter((wait) => [timed, ...overlap, ...fired].includes(wait));
  }

  /** Says what is wrong with the reply. */
  async #perform(subject: Subject, attempts: number): Promise<string | undefined> {
    const { step } = subject;
    if (step.verb === 'list') return checkList(this.#client, this.#scopeOf(step), step);
    if (step.verb === 'watch') return this.#watch(step);
    const write = WRITES[step.verb](subject);
    const body = write.body === undefined ? undefined : JSON.stringify(write.body);
    const { status, text } = await this.#client.exchange(write.method, write.path, body, write.mediaType);
    if (status < 300) return this.#accept(subject, write, JSON.parse(text));
    if (write.refusals.some(([expected]) => expected === status)) return undefined;
    const again = this.#subjectOf(step, await this.#read());
    if (attempts > 1 && versionOf(again.before) !== versionOf(subject.before))
      return this.#perform(again, attempts - 1);
    const [expected, reason] = write.refusals[0] ?? [];
    const wanted = expected === undefined ? 'succeed' : `get ${expected}, because ${reason ?? ''}`;
    return `${this.#client.describe(write.method, write.path)} got ${status} (${reasonIn(text)}), but should ${wanted}`;
  }

  /** A restart of the API server ends a watch early, so its result then says nothing. */
  async #watch(step: RequestStep): Promise<string | undefined> {
    const restarts = (): number =>
      this.#system.simulation?.firedFaults().filter(({ fault }) => fault === 'api-restart').length ?? 0;
    const [before, path] = [restarts(), this.#scopeOf(step)];
    const problem = await checkWatch(this.#client, path, step, this.#watched.get(path));
    return restarts() === before ? problem : undefined;
  }

  #accept(subject: Subject, write: Write, reply: unknown): string | undefined {
    const { step, before } = subject;
    // A component may have removed the object that had the name.
    const mayBeGone =
      step.verb === 'create' && (isDeleted(before) || step.resource === 'pod' || ownersOf(before).length > 0);
    const [status, reason] = write.refusals.find(([code]) => code !== 409 || !mayBeGone) ?? [];
    if (status !== undefined)
      return `${this.#client.describe(write.method, write.path)} succeeded, but should get ${status}, because ${reason ?? ''}`;
    this.#record(subject, reply);
    const problem = write.check(reply).find((one) => one !== undefined);
    return problem && `in the reply to ${this.#client.describe(write.method, write.path)}, ${problem}`;
  }

  #record({ step, before, context }: Subject, reply: unknown): void {
    const { verb, resource } = step;
    const ledger = this.#ledger;
    if (verb === 'bind') ledger.placed.set(uidOf(before), context.nodeAt(step.node ?? 0));
    if (verb === 'delete') {
      ledger.deleted.add(uidOf(before));
      ledger.disturbed.push([resource, before]);
    }
    if (verb === 'bind' || verb === 'delete') return;
    const scaled = withValue(before, ['spec', 'replicas'], numberAt(reply, 'spec', 'replicas'));
    const after = verb === 'scale' ? scaled : reply;
    ledger.written.set(uidOf(after), [resource, after]);
    ledger.see({ [resource]: [after] });
    if (verb === 'create' && nodeOf(after) !== undefined) ledger.placed.set(uidOf(after), nodeOf(after));
    if (resource !== 'node' && (verb === 'create' || mayCostPods(resource, before, after)))
      ledger.disturbed.push([resource, before ?? after], [resource, after]);
    if (resource === 'replicaset') ledger.disturbed.push(...redirectedDeployments(before, after, ledger));
  }
}

/** A ReplicaSet's template decides whether it is the current one, so a change of it can scale its siblings down. */
function redirectedDeployments(before: unknown, after: unknown, ledger: Ledger): readonly Entry[] {
  const templateOf = (replicaSet: unknown): string => canonical(fieldAt(replicaSet, 'spec', 'template'));
  if (templateOf(before) === templateOf(after)) return [];
  return ledger.seen('deployment').flatMap((one) => (uidOf(one) === controllerOf(after) ? [['deployment', one]] : []));
}

/** A change of its labels, owners, phase or image can take a pod out of its ReplicaSet's count, or make it unavailable. */
function mayCostPods(resource: Resource, before: unknown, after: unknown): boolean {
  const isOwnGrowth =
    ownersOf(after).length === 0 && numberAt(after, 'spec', 'replicas') > numberAt(before, 'spec', 'replicas');
  const isHarmless = (name: keyof typeof FIELDS): boolean =>
    FIELDS[name].keepsPods === true || (name === 'replicas' && resource === 'replicaset' && isOwnGrowth);
  return !changedFields(resource, before, after).every(isHarmless);
}
