/** The texts about a run: what could not be told apart, and what happened in place of a missing request. */
import { append, groupsOf } from '../../../core/base/collections/index.ts';
import type { Contract, Flow } from '../../../core/contract/index.ts';
import { eventPlace, type SourcedEvent } from '../../../core/trace/index.ts';
import { wordsIn } from '../audit/index.ts';
import { objectsOf, type Claims, type Strays } from './claims.ts';
import { did, lineageOf, type ApiObject, type ObjectRequest } from './objects.ts';
import { choicesOf, rivalsOf } from './siblings.ts';

/** What a pass of this run does not prove. */
export function notesOf(contract: Contract, claims: Claims): readonly string[] {
  const isOfSeveral = (message: number): boolean => objectsOf(claims[message] ?? []).length > 1;
  const alike = claims.flatMap((own, message) =>
    (isOfSeveral(message) ? rivalsOf(own, message, claims) : [])
      .filter((other) => other > message && isOfSeveral(other))
      .map((other) => [message, other].map((one) => lineOf(contract, one)).join(' and ')),
  );
  return alike.map(
    (lines) => `lines ${lines} match the same requests, so their order was not checked; add the names of the objects`,
  );
}

/** One note on all arrows whose requests may have counted for any run. */
export function strayNotes(contract: Contract, strays: Strays): readonly string[] {
  const arrows = [...strays].map(([message, own]) => {
    const names = [...new Set(own.map(({ object }) => nameOf(object)))];
    return `line ${lineOf(contract, message)} (${names.slice(0, EXAMPLES_MAX).join(', ')})`;
  });
  const advice =
    'name them after their owner, or log their bodies, which have the owner and a generated name; if runs share them, check a log with one run';
  const note = `the objects of ${arrows.join(' and ')} show neither an owner nor its name, so the request of one run may have counted for another; ${advice}`;
  return arrows.length === 0 ? [] : [note];
}

const lineOf = ({ messages, drawn }: Contract, message: number): string =>
  String(drawn.find(({ index }) => index === messages[message]?.drawn)?.line);

const nameOf = ({ name }: ApiObject): string => name || 'no logged name';

const EXAMPLES_MAX = 4;

/** A note for each arrow that draws one object, and happened to several. */
export function surplusNotes(contract: Contract, passes: readonly Claims[], { steps }: Flow): readonly string[] {
  return steps.flatMap(({ request }, message) => {
    const objects = passes
      .map((claims) => choicesOf(claims[message] ?? [], message, claims))
      .find(({ length }) => length > 1);
    if (objects === undefined || request?.isSingle !== true) return [];
    const names = objects.map(nameOf);
    return `line ${lineOf(contract, message)} draws one object, but a run has ${names.length} (${names.slice(0, EXAMPLES_MAX).join(', ')}); if that is no bug, draw their number or a loop`;
  });
}

/** The first row that a write fits gives the words with which an arrow would draw it. */
const VERBS = [
  ['create', 'create'],
  ['delete', 'delete'],
  ['add-finalizer', 'add finalizer to'],
  ['remove-finalizer', 'remove finalizer from'],
  ['status', 'update status of'],
  ['update', 'update'],
] as const;

function labelOf(request: ObjectRequest): string {
  const { kind, resource } = request.object;
  const verb = VERBS.find(([effect]) => did(request, effect))?.[1];
  return `${verb} ${kind ?? resource}`;
}

/** The file and line of a request. */
export const placeOf = ({ index }: ObjectRequest, events: readonly SourcedEvent[]): string =>
  events
    .slice(index, index + 1)
    .map(eventPlace)
    .join();

/** Each kind of write as a label, with its first example. Empty if there are none. */
export function listWrites(writes: readonly ObjectRequest[], events: readonly SourcedEvent[]): string {
  const texts = groupsOf(writes, labelOf).map(([first]) => {
    const details = [first.object.name, placeOf(first, events), did(first, 'failed') && 'which was refused'];
    return `"${labelOf(first)}" (${details.filter(Boolean).join(', ')})`;
  });
  return texts.join(', ');
}

/** Returns a function that lists the writes of a run's objects of the kind that a message is about. */
export function insteadOf(
  requests: readonly ObjectRequest[],
  { steps }: Flow,
): (root: ApiObject, message: number) => string | undefined {
  let byOwner: ReadonlyMap<ApiObject, readonly ObjectRequest[]> | undefined;
  const logged = new Set(requests.map(({ object }) => object.resource));
  const written = new Set(
    requests.filter((one) => !did(one, 'failed', 'get', 'list', 'watch')).map(({ object }) => object.resource),
  );
  return (root, message) => {
    const resource = steps[message]?.request?.resource;
    if (resource === undefined) return undefined;
    if (!logged.has(resource))
      return `the log has no request at all for ${resource}, so check that the audit policy records them`;
    if (!written.has(resource)) return `no write of ${resource} in the log has succeeded`;
    byOwner ??= groupByOwners(requests);
    const writes = (byOwner.get(root) ?? []).filter(
      (one) => one.object.resource === resource && !did(one, 'get', 'unchanged'),
    );
    const texts = new Set(
      writes.map(
        ({ caller, effects, object }) => `${wordsIn(effects).slice(0, 3).join(' ')} (${object.name}, by ${caller})`,
      ),
    );
    return texts.size === 0 ? undefined : `its ${resource} had: ${[...texts].slice(0, EXAMPLES_MAX).join(', ')}`;
  };
}

function groupByOwners(requests: readonly ObjectRequest[]): ReadonlyMap<ApiObject, readonly ObjectRequest[]> {
  const groups = new Map<ApiObject, ObjectRequest[]>();
  for (const request of requests) for (const owner of lineageOf(request.object)) append(groups, owner, request);
  return groups;
}
