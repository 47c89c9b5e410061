/** Says what each write did, by comparing its object with the version before. */
import type { Attribute } from '../../../core/trace/index.ts';
import { BOOKKEEPING } from './patches.ts';
import type { Snapshot } from './snapshots.ts';

/**
 * The attribute that lists the effects of a request:
 *
 * - `get`, `create`, `update`, `delete`, or a subresource such as `status`
 * - `add-finalizer` and `remove-finalizer`
 * - `spec`, with each changed field as in `spec.replicas`, and `up` or `down` if it is a number
 * - each state that the object has entered, as in `phase=ready`
 * - `bookkeeping` alone, if only a framework's record of its progress has changed
 * - `same`, if it has a new version with the `spec` and the metadata of the last one
 * - `unchanged`, or `failed`, with `needless` if the object was already created or deleted
 */
export const EFFECTS = 'k8s.request.effects';

/** The attribute that lists the states of an object after a write. It is absent if the body was not logged. */
export const STATES = 'k8s.object.states';

/** A list as an attribute. Each word has a space on both sides, so that a condition can search for a whole word. */
export const wordList = (words: readonly string[]): string => ['', ...new Set(words), ''].join(' ');

/** The words of such an attribute. */
export const wordsIn = (list: Attribute = ''): readonly string[] => String(list).split(' ').filter(Boolean);

/** A request whose attributes are still being completed. */
export interface DraftRequest {
  readonly status: number | undefined;
  readonly snapshot: string | undefined;
  attributes: Record<string, Attribute>;
}

interface Version extends Snapshot {
  readonly states: readonly string[];
}

const UNKNOWN: Version = { version: undefined, finalizers: [], spec: undefined, states: [] };

/** Adds the effects to all requests about one object. */
export function addEffects(requests: readonly DraftRequest[]): void {
  for (const request of requests) request.attributes[EFFECTS] = wordList(attemptOf(request));
  const writes = requests.flatMap(({ snapshot, attributes }) =>
    // `entries.ts` has written this JSON.
    snapshot === undefined ? [] : { attributes, after: JSON.parse(snapshot) as Snapshot },
  );
  // Concurrent writes may be stored in another order than they were received.
  writes.sort((one, other) => Number(one.after.version) - Number(other.after.version));
  let before = UNKNOWN;
  for (const { attributes, after } of writes) {
    const version = nextVersion(before, after, wordsIn(attributes[STATES]));
    const attempt = wordsIn(attributes[EFFECTS]);
    if (!['create', 'delete', BOOKKEEPING].some((effect) => attempt.includes(effect)))
      attributes[EFFECTS] = wordList([...attempt, ...changesBetween(before, version)]);
    before = version;
  }
}

function nextVersion(before: Version, after: Snapshot, states: readonly string[]): Version {
  const { version, finalizers, metadata, spec = before.spec, scale } = after;
  if (scale === undefined) return { version, finalizers, metadata, spec, states };
  return { ...before, version, spec: spec && { ...spec, replicas: scale } };
}

const VERBS: ReadonlyMap<unknown, string> = new Map([
  ['patch', 'update'],
  ['deletecollection', 'delete'],
]);

const SUBRESOURCES: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['scale', ['scale', 'update', 'spec', 'spec.replicas']],
  ['eviction', ['eviction', 'delete']],
]);

/** What a request asked for. A server-side apply is a patch that may create its object. */
function attemptOf({ attributes, status }: DraftRequest): readonly string[] {
  const { 'k8s.verb': verb, 'k8s.subresource': subresource } = attributes;
  if (attributes['k8s.dry_run'] === true) return [];
  if (attributes[EFFECTS] === BOOKKEEPING) return [BOOKKEEPING];
  const outcome = Number(status) < 400 ? wordsIn(attributes[EFFECTS]) : failureOf([verb, status].join(' '));
  if (subresource !== undefined && verb !== 'get')
    return [...(SUBRESOURCES.get(subresource) ?? [String(subresource)]), ...outcome];
  return [VERBS.get(verb) ?? String(verb), ...(status === 201 ? ['create'] : outcome)];
}

const failureOf = (attempt: string): readonly string[] =>
  ['create 409', 'delete 404'].includes(attempt) ? ['failed', 'needless'] : ['failed'];

function changesBetween(before: Version, after: Version): readonly string[] {
  const entered = after.states.filter((state) => !before.states.includes(state));
  const hasMore = (one: Version, other: Version): boolean =>
    one.finalizers.some((name) => !other.finalizers.includes(name));
  const changes = [...entered, ...specChanges(before.spec, after.spec)];
  if (hasMore(after, before)) changes.push('add-finalizer');
  if (hasMore(before, after)) changes.push('remove-finalizer');
  // A custom resource may have no status subresource.
  if (entered.length > 0 && before !== UNKNOWN) changes.push('status');
  return changes.length > 0 ? changes : samenessOf(before, after);
}

/** The content of an object without a `spec`, such as a Secret, is not compared. */
function samenessOf(before: Version, after: Version): readonly string[] {
  if (after.version !== undefined && after.version === before.version) return ['unchanged'];
  const isKnown = [before.spec, before.metadata].every((part) => part !== undefined);
  return isKnown && before.metadata === after.metadata ? ['same'] : [];
}

function specChanges(before: Snapshot['spec'], after: Snapshot['spec']): readonly string[] {
  if (before === undefined || after === undefined) return [];
  return Object.keys({ ...before, ...after })
    .filter((field) => before[field] !== after[field])
    .flatMap((field) => ['spec', `spec.${field.toLowerCase()}`, ...directionOf(before[field], after[field])]);
}

function directionOf(before: unknown, after: unknown): readonly string[] {
  if (typeof before !== 'number' || typeof after !== 'number') return [];
  return [after > before ? 'up' : 'down'];
}
