/**
 * Divides a recorded trace into parts that the invariants can check one at a time. A family is a bare pod, a node, or a
 * workload with everything that it has owned, together with the events about them.
 */
import { countWhile } from '../../../core/base/collections/index.ts';
import { DisjointSets, IntColumn, NO_EVENT, SHAPE, type TraceIndex } from '../../../large-traces/indexing/index.ts';
import type { SourcedEvent, TraceEvent } from '../../../core/trace/index.ts';
import { excusesKubelet } from './containers.ts';
import { isStoreWrite, writtenBy } from './history.ts';
import { isFailure, SPAN_MIN_MS } from './retries.ts';

/** The numbers of some events of an index, in ascending order. */
export type Part = readonly number[];

/** The parts of a trace, and what they need to know about each other. Parts are built as they are asked for. */
export interface Families {
  readonly hasStore: boolean;
  readonly namespaces: readonly string[];
  readonly ofNodes: Iterable<Part>;
  readonly ofWorkloads: Iterable<Part>;
  /** The events about no object, such as lists, in parts of about this size. */
  readonly others: (eventsMin: number) => Iterable<Part>;
}

/** Finds the families of a trace, without the events of the namespaces to leave out. */
export function findFamilies(index: TraceIndex, isLeftOut: (namespace: string) => boolean): Families {
  const linker = new Linker(index, isLeftOut);
  for (let at = 0; at < index.size; at++) linker.add(at, index.contentAt(at));
  const { sets, subjects, excuses, failures } = linker;
  // Each family is a linked list that starts at its root. The root gets the family's highest subject.
  const next = new Int32Array(index.size);
  for (let at = index.size - 1; at >= 0; at--) {
    const root = sets.rootOf(at);
    if (root === at) continue;
    next[at] = next[root] ?? 0;
    next[root] = at;
    subjects.set(root, Math.max(subjects.get(root), subjects.get(at)));
  }
  function* about(subject: number): Generator<Part> {
    for (let root = 0; root < index.size; root++)
      if (subjects.get(root) === subject && sets.rootOf(root) === root) yield membersOf(root, next);
  }
  return {
    hasStore: linker.hasStore,
    namespaces: [...linker.namespaces.keys()],
    ofNodes: about(SUBJECT.node),
    ofWorkloads: withExcuses(about(SUBJECT.workload), excuses),
    others: (eventsMin) => packed(about(SUBJECT.none), eventsMin, { index, failures }),
  };
}

/** The namespace that an event is about. */
export function namespaceOf({ event: { attributes, label } }: Pick<SourcedEvent, 'event'>): string | undefined {
  const named = attributes?.['k8s.namespace.name'];
  return named === undefined
    ? /\/namespaces\/([a-z\d-]+)/.exec(String(attributes?.['url.path'] ?? label))?.[1]
    : String(named);
}

const SUBJECT = { none: 0, workload: 1, node: 2, leftOut: 3 } as const;
const KINDS = ['pod', 'replicaset', 'deployment'].map((kind) => ({
  kind,
  name: `k8s.${kind}.name`,
  uid: `k8s.${kind}.uid`,
}));

/** Joins the events that an invariant may have to see together. */
class Linker {
  readonly sets = new DisjointSets();
  /** What each event is about, as a `SUBJECT`. */
  readonly subjects = new IntColumn();
  /** The events that matter to every pod that exists at the time. */
  readonly excuses: number[] = [];
  /** 1 for an event that shows a failed request. */
  readonly failures = new IntColumn();
  /** The interned text of each namespace. */
  readonly namespaces = new Map<string, number>();
  hasStore = false;
  readonly #index: TraceIndex;
  readonly #isLeftOut: (namespace: string) => boolean;
  /** The interned namespace of each event, or that of the event which it answers or follows from. */
  readonly #namespaceAt = new IntColumn();
  /** For each kind and name: an event about it in each namespace, and the namespace in which it was last used. */
  readonly #objects = new Map<string, { readonly events: Map<number, number>; namespace: number }>();
  /** The last event that gave each UID a name. */
  readonly #byUid = new Map<unknown, number>();

  constructor(index: TraceIndex, isLeftOut: (namespace: string) => boolean) {
    this.#index = index;
    this.#isLeftOut = isLeftOut;
  }

  add(at: number, event: TraceEvent): void {
    const index = this.#index;
    const cause = index.eventOf(index.replyTo.get(at) || index.parent.get(at));
    const namespace = this.#noteNamespace(at, event, cause);
    if (this.#isLeftOut(namespace)) {
      this.subjects.set(at, SUBJECT.leftOut);
      return;
    }
    if (this.#belongsWith(cause, at, event)) this.sets.join(at, cause);
    this.#joinObjects(at, event);
    this.hasStore ||= isStoreWrite(event);
    if (excusesKubelet(event)) this.excuses.push(at);
    if (isFailure(event)) this.failures.set(at, 1);
  }

  #noteNamespace(at: number, event: TraceEvent, cause: number): string {
    const { texts } = this.#index;
    const namespace = namespaceOf({ event }) ?? texts.stringOf(this.#namespaceAt.get(cause));
    this.#namespaceAt.set(
      at,
      this.namespaces.getOrInsertComputed(namespace, () => texts.numberOf(namespace)),
    );
    return namespace;
  }

  /**
   * A reply belongs with its call, a store call with its request, and a controller's request with the job that it
   * serves. Other parents are not followed: a chain of them can lead through every object of the cluster.
   */
  #belongsWith(cause: number, at: number, { to }: TraceEvent): boolean {
    if (cause === NO_EVENT || this.subjects.get(cause) === SUBJECT.leftOut) return false;
    const { replyTo, texts, shapes, shape } = this.#index;
    const sender = texts.stringOf(shapes.at(shape.get(cause), SHAPE.from));
    return replyTo.get(at) !== 0 || to === 'Etcd' || sender === 'ControllerManager';
  }

  #joinObjects(at: number, event: TraceEvent): void {
    const { attributes = {} } = event;
    const written = writtenBy(event);
    if (written.kind === 'node') {
      this.#joinName(at, `node/${written.name ?? String(attributes['k8s.node.name'])}`, SUBJECT.node);
      return;
    }
    if (written.name !== undefined) this.#joinName(at, `${String(written.kind)}/${written.name}`, SUBJECT.workload);
    this.#joinUid(at, attributes['k8s.owner.uid']);
    for (const { kind, name, uid } of KINDS) {
      const value = attributes[name] ?? (written.kind === kind ? written.name : undefined);
      if (value === undefined) this.#joinUid(at, attributes[uid]);
      else {
        this.#joinName(at, `${kind}/${value}`, SUBJECT.workload);
        this.#byUid.set(attributes[uid], at);
      }
    }
  }

  /** A name is unique only in its namespace. An event without a namespace means the object that was mentioned last. */
  #joinName(at: number, name: string, subject: number): void {
    const object = this.#objects.getOrInsertComputed(name, () => ({ events: new Map<number, number>(), namespace: 0 }));
    object.namespace = subject === SUBJECT.node ? 0 : this.#namespaceAt.get(at) || object.namespace;
    this.sets.join(
      at,
      object.events.getOrInsertComputed(object.namespace, () => at),
    );
    this.subjects.set(at, Math.max(subject, this.subjects.get(at)));
  }

  #joinUid(at: number, uid: unknown): void {
    const named = uid === undefined ? undefined : this.#byUid.get(uid);
    if (named !== undefined) this.sets.join(at, named);
  }
}

function membersOf(root: number, next: Int32Array): Part {
  const members = [root];
  for (let at = next[root] ?? 0; at !== 0; at = next[at] ?? 0) members.push(at);
  return members;
}

const ascending = (a: number, b: number): number => a - b;

function* withExcuses(families: Iterable<Part>, excuses: Part): Generator<Part> {
  for (const family of families) {
    const [from, to] = [family[0], family.at(-1)].map((end = 0) => countWhile(excuses, (at) => at < end));
    yield from === to ? family : [...new Set([...family, ...excuses.slice(from, to)])].sort(ascending);
  }
}

/** Packs requests into parts. A part does not end soon after a failure, which could cut a series of retries in two. */
function* packed(
  requests: Iterable<Part>,
  eventsMin: number,
  { index, failures }: { readonly index: TraceIndex; readonly failures: IntColumn },
): Generator<Part> {
  let part: number[] = [];
  let failedAtMs = -Infinity;
  for (const request of requests) {
    const timeMs = index.time.get(request[0] ?? 0);
    if (part.length >= eventsMin && timeMs - failedAtMs >= SPAN_MIN_MS) {
      yield part.sort(ascending);
      part = [];
    }
    for (const at of request) part.push(at);
    // Without times, no series of retries is too fast.
    if (timeMs !== 0 && request.some((at) => failures.get(at) === 1)) failedAtMs = timeMs;
  }
  yield part.sort(ascending);
}
