import { equalJson, textAt } from '../api/index.ts';
import type { Json, JsonObject, Resource } from '../api/index.ts';
import type { MutantName } from './mutants.ts';
import { alreadyExists, notFound, staleUpdate } from './status-error.ts';
import { isReadyToGo, newObject, subjectOf, typedBody, updatedObject } from './strategies.ts';
import type { Target } from './strategies.ts';
import { atRevision, decode, encode } from './stored-object.ts';
import type { StoredObject } from './stored-object.ts';
import type { TracedStore, WriteResult } from './traced-store.ts';
import type { WatchCache } from './watch-cache.ts';
import type { OpenRequest } from './write-gate.ts';

/** Randomness and time for names, UIDs and timestamps. A simulation supplies its own. */
export interface Sources {
  /** In [0, 1). */
  readonly random: () => number;
  /** Milliseconds since the epoch. */
  readonly now: () => number;
}

/** The store action that an update results in. */
export type Wanted =
  | { readonly kind: 'put'; readonly object: JsonObject }
  | { readonly kind: 'delete'; readonly object: JsonObject }
  | { readonly kind: 'keep' };

/** The result of an update. */
export interface Updated {
  /** The new state, or the last state of a deleted object. */
  readonly object: JsonObject;
  readonly deleted: boolean;
}

/** The maximum number of attempts of a write that keeps conflicting. */
const ATTEMPTS_MAX = 10;
/** The maximum number of names to try for an object with `generateName`. */
const NAMES_MAX = 8;
/** As in Kubernetes, there are no vowels and no easily confused characters. */
const SUFFIX_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
const SUFFIX_LENGTH = 5;
const GENERATED_PREFIX_MAX = 58;

/** Reads and writes objects in the store. Every change is one compare-and-swap. */
export class Registry {
  readonly #store: TracedStore;
  readonly #cache: WatchCache;
  readonly #sources: Sources;
  readonly #mutants: ReadonlySet<MutantName>;

  constructor(store: TracedStore, cache: WatchCache, sources: Sources, mutants: ReadonlySet<MutantName>) {
    this.#store = store;
    this.#cache = cache;
    this.#sources = sources;
    this.#mutants = mutants;
  }

  /** Reads from the store rather than the cache, so that a client sees its own writes. */
  async get(target: Target): Promise<JsonObject> {
    return (await this.#read(target)).object;
  }

  /** Creates an object. Only a mutant passes `replyEarly`, which runs before the object is written. */
  async create(
    { resource, namespace, body }: { resource: Resource; namespace: string | undefined; body: Json | undefined },
    request: OpenRequest,
    replyEarly?: (object: JsonObject) => Promise<void>,
  ): Promise<JsonObject> {
    const typed = typedBody(body, resource, namespace);
    await this.#checkNamespace(resource, namespace);
    const given = textAt(typed, 'metadata', 'name') ?? '';
    const prefix = textAt(typed, 'metadata', 'generateName') ?? '';
    for (let attempt = 1; ; attempt++) {
      const name = given === '' && prefix !== '' ? this.#generate(prefix) : given;
      const target = { resource, namespace, name };
      const object = newObject(resource, typed, { name, uid: this.#uid(), now: this.now() });
      if (replyEarly !== undefined) await replyEarly(atRevision(object, this.#cache.revision + 1));
      const result = await this.#put(target, object, 0, request);
      if (result.kind === 'written') return atRevision(object, result.revision);
      if (given !== '' || attempt === NAMES_MAX) throw alreadyExists(subjectOf(target));
    }
  }

  /** Replaces everything except the status. Without a resourceVersion, the update is unconditional. */
  replace(target: Target, body: Json | undefined, request: OpenRequest): Promise<Updated> {
    const desired = typedBody(body, target.resource, target.namespace);
    const cached = this.#mutants.has('conflict-from-cache') ? this.#cache.get(this.#key(target)) : undefined;
    if (cached !== undefined) this.checkVersion(target, cached.object, desired);
    return this.update(target, request, (current) => {
      this.checkVersion(target, current, desired);
      return this.toWrite(current, updatedObject(target, current, desired));
    });
  }

  /** Decides whether a changed object is written, deleted or left alone. */
  toWrite(current: JsonObject, object: JsonObject): Wanted {
    if (equalJson(object, current)) return { kind: 'keep' };
    return isReadyToGo(object) ? { kind: 'delete', object } : { kind: 'put', object };
  }

  /** Rejects a change that was made from an old version. */
  checkVersion(target: Target, current: JsonObject, desired: JsonObject): void {
    const given = textAt(desired, 'metadata', 'resourceVersion') ?? '';
    const isStale = given !== '' && given !== textAt(current, 'metadata', 'resourceVersion');
    if (isStale && !this.#mutants.has('accept-stale-update')) throw staleUpdate(subjectOf(target));
  }

  /**
   * Updates an object by compare-and-swap. `change` first gets the cached state. If it throws, changes nothing or
   * conflicts, it runs again on the stored state, so a stale cache never decides the result.
   */
  async update(target: Target, request: OpenRequest, change: (current: JsonObject) => Wanted): Promise<Updated> {
    const cached = this.#cache.get(this.#key(target));
    let state = cached ?? (await this.#read(target));
    let isLive = cached === undefined;
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      const wanted = isLive ? change(state.object) : attemptOf(change, state.object);
      if (wanted === undefined || (wanted.kind === 'keep' && !isLive)) {
        state = await this.#read(target);
        isLive = true;
        continue;
      }
      if (wanted.kind === 'keep') return { object: state.object, deleted: false };
      const result = await this.#carryOut(target, wanted, state.modRevision, request);
      if (result.kind === 'written') {
        return { object: atRevision(wanted.object, result.revision), deleted: wanted.kind === 'delete' };
      }
      if (result.current === undefined) throw notFound(subjectOf(target));
      if (this.#mutants.has('ignore-write-conflict')) return { object: wanted.object, deleted: false };
      state = decode(result.current);
      isLive = true;
    }
    throw staleUpdate(subjectOf(target));
  }

  now(): Date {
    return new Date(this.#sources.now());
  }

  /** Creates the default namespace, unless it exists. */
  async createDefaultNamespace(resource: Resource): Promise<void> {
    const target: Target = { resource, namespace: undefined, name: 'default' };
    const body = { apiVersion: resource.apiVersion, kind: resource.kind, metadata: {} };
    const object = newObject(resource, body, { name: target.name, uid: this.#uid(), now: this.now() });
    await this.#store.put(this.#key(target), encode(object), object, 0);
  }

  #carryOut(
    target: Target,
    wanted: Exclude<Wanted, { kind: 'keep' }>,
    modRevision: number,
    request: OpenRequest,
  ): Promise<WriteResult> {
    if (wanted.kind === 'put') return this.#put(target, wanted.object, modRevision, request);
    return this.#written(request, this.#store.delete(this.#key(target), wanted.object, modRevision));
  }

  #put(target: Target, object: JsonObject, modRevision: number, request: OpenRequest): Promise<WriteResult> {
    return this.#written(request, this.#store.put(this.#key(target), encode(object), object, modRevision));
  }

  async #written(request: OpenRequest, writing: Promise<WriteResult>): Promise<WriteResult> {
    request.writing();
    let revision: number | undefined;
    try {
      const result = await writing;
      if (result.kind === 'written') revision = result.revision;
      return result;
    } finally {
      request.wrote(revision);
    }
  }

  async #read(target: Target): Promise<StoredObject> {
    const kv = await this.#store.get(this.#key(target));
    if (kv === undefined) throw notFound(subjectOf(target));
    return decode(kv);
  }

  async #checkNamespace(resource: Resource, namespace: string | undefined): Promise<void> {
    if (!resource.namespaced || namespace === undefined) return;
    const key = `/registry/namespaces/${namespace}`;
    const known = this.#cache.get(key) ?? (await this.#store.get(key));
    if (known === undefined) throw notFound({ name: namespace, resource: 'namespaces', group: '' });
  }

  #key({ resource, namespace, name }: Target): string {
    return this.#store.keyOf(resource, namespace, name);
  }

  #generate(prefix: string): string {
    const letters = Array.from({ length: SUFFIX_LENGTH }, () =>
      SUFFIX_ALPHABET.charAt(Math.floor(this.#sources.random() * SUFFIX_ALPHABET.length)),
    );
    return prefix.slice(0, GENERATED_PREFIX_MAX) + letters.join('');
  }

  /** A random version 4 UUID (RFC 9562). */
  #uid(): string {
    const digit = (values: number, first = 0): string =>
      (first + Math.floor(this.#sources.random() * values)).toString(16);
    return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (letter) =>
      letter === 'x' ? digit(16) : digit(4, 8),
    );
  }
}

/** Returns undefined if the change was rejected, possibly because the state is stale. */
function attemptOf(change: (current: JsonObject) => Wanted, current: JsonObject): Wanted | undefined {
  try {
    return change(current);
  } catch {
    return undefined;
  }
}
