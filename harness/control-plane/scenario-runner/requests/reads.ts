/** The model of lists and watches: each must agree with a complete list of the same version. */
import { fieldAt } from '../field-at.ts';
import type { UserClient } from '../user-client.ts';
import { keyOf, meets, versionOf } from './cluster.ts';
import { listAt } from './patches.ts';
import type { RequestStep } from './request-step.ts';

const EXPIRED = 410;
const PAGES_MAX = 100;

/** The selectors of a step. Only pods can be selected by other fields than their name. */
function selectorsOf({ resource, labelSelector = '', fieldSelector = '' }: RequestStep) {
  const isSupported = resource === 'pod' || fieldSelector.startsWith('metadata.');
  return { labelSelector, fieldSelector: isSupported ? fieldSelector : '' };
}

const TERM = /^(!?)([\w./-]+)\s*(==?|!=|in|notin)?\s*\(?([^)]*)\)?$/;
const OPERATORS: Readonly<Record<string, string>> = { '=': 'In', '==': 'In', in: 'In', '!=': 'NotIn', notin: 'NotIn' };

function matches(selector: string, valueAt: (key: string) => unknown): boolean {
  return (selector.match(/(?:[^,(]|\([^)]*\))+/g) ?? []).every((term) => {
    const [, not, key = '', operator = '', values = ''] = TERM.exec(term) ?? [];
    return meets(valueAt(key), OPERATORS[operator] ?? (not === '!' ? 'DoesNotExist' : 'Exists'), values.split(','));
  });
}

function selected(step: RequestStep, list: unknown): readonly unknown[] {
  const { labelSelector, fieldSelector } = selectorsOf(step);
  return listAt(list, 'items').filter(
    (object) =>
      matches(labelSelector, (key) => fieldAt(object, 'metadata', 'labels', key)) &&
      matches(fieldSelector, (key) => fieldAt(object, ...key.split('.')) ?? ''),
  );
}

const describe = (objects: Iterable<unknown>): string =>
  [...objects]
    .map((object) => `${keyOf(object)} at version ${versionOf(object)}`)
    .sort()
    .join(', ') || 'nothing';

function compare(what: string, actual: Iterable<unknown>, wanted: readonly unknown[]): string | undefined {
  const [given, right] = [describe(actual), describe(wanted)];
  return given === right ? undefined : `${what} ${given}, but should give ${right}`;
}

const urlOf = (path: string, step: RequestStep, more: Record<string, string>): string =>
  `${path}?${new URLSearchParams({ ...selectorsOf(step), ...more }).toString()}`;

/** Reads all pages of a list, and says what is wrong with them. A version may expire at any time. */
export async function checkList(client: UserClient, path: string, step: RequestStep): Promise<string | undefined> {
  const all = await client.get(path);
  const { limit = 0 } = step;
  const items: unknown[] = [];
  let position: Record<string, string> = { resourceVersion: versionOf(all), resourceVersionMatch: 'Exact' };
  for (let pages = 0; pages < PAGES_MAX; pages++) {
    const { status, text } = await client.exchange('GET', urlOf(path, step, { ...position, limit: String(limit) }));
    if (status !== 200) return status === EXPIRED ? undefined : `the status is ${status}, but should be 200`;
    const page: unknown = JSON.parse(text);
    items.push(...listAt(page, 'items'));
    const token = fieldAt(page, 'metadata', 'continue');
    if (typeof token !== 'string' || token === '') break;
    // Kubernetes lets a server ignore `limit`, but it must then return everything.
    if (limit > 0 && listAt(page, 'items').length > limit)
      return `a page has more than ${limit} items, but is not the last`;
    position = { continue: token };
  }
  return compare('the list gives', items, selected(step, all));
}

/** Applies the events since an earlier list to that list, as an informer does, and says what is wrong with the result. */
export async function checkWatch(
  client: UserClient,
  path: string,
  step: RequestStep,
  earlier: unknown,
): Promise<string | undefined> {
  const later = await client.get(path);
  const query = {
    watch: 'true',
    timeoutSeconds: '1',
    allowWatchBookmarks: 'true',
    resourceVersion: versionOf(earlier),
  };
  const text = await client.send('GET', urlOf(path, step, query));
  const known = new Map(selected(step, earlier).map((object) => [keyOf(object), object]));
  let version = Number(versionOf(earlier));
  for (const event of listAt(JSON.parse(`[${text.trim().split('\n').join()}]`))) {
    const [type, object] = [String(fieldAt(event, 'type')), fieldAt(event, 'object')];
    if (fieldAt(object, 'code') === EXPIRED) return undefined;
    const next = Number(versionOf(object));
    if (type === 'BOOKMARK' || next > Number(versionOf(later))) continue;
    const what = `the watch sends ${type} for ${keyOf(object)}`;
    if (!(next > version)) return `${what} at version ${next}, after version ${version}`;
    if (known.has(keyOf(object)) === (type === 'ADDED'))
      return `${what}, which the watcher ${type === 'ADDED' ? 'has already' : 'does not have'}`;
    version = next;
    if (type === 'DELETED') known.delete(keyOf(object));
    else known.set(keyOf(object), object);
  }
  return compare('the events of the watch give', known.values(), selected(step, later));
}
