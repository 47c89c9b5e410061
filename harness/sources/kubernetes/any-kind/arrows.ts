/** Reads each arrow of a diagram: first its route, and then its label. */
import { operandsAround, type Arrow } from '../../../core/contract/arrows/drawing.ts';
import { EVENT_WORDS, INTERNAL, routeOf, wordsOf } from '../vocabulary/index.ts';
import { asInput } from './inputs.ts';
import type { Inventory, Kind } from './inventory.ts';
import { proseOf, requestsIn, type Request } from './labels.ts';
import { kindIn, mentionsIn, tokensOf } from './nouns.ts';
import type { Party } from './parties.ts';
import { awaitedStates } from './states.ts';

/** What an arrow means. One that is `unrecorded` could be checked with another audit policy. */
export type Meaning =
  | { readonly is: 'requests'; readonly requests: readonly Request[] }
  | { readonly is: 'reply'; readonly call: Arrow }
  | { readonly is: 'impossible' }
  | { readonly is: 'outside' | 'unread' | 'unrecorded' | 'not running'; readonly reason: string };

/** An arrow between two participants. `text` is its label as prose. */
interface Route {
  readonly arrow: Arrow;
  readonly from: Party;
  readonly to: Party;
  readonly text: string;
}

export type ReadArrow = Route & Meaning;

/** The requests that an arrow stands for. */
export const requestsOf = (one: ReadArrow): readonly Request[] => (one.is === 'requests' ? one.requests : []);

/** Those of its requests with which its sender changes an object. */
export const writesOf = (one: ReadArrow): readonly Request[] =>
  requestsOf(one).filter(({ verb }) => !['get', 'wait'].includes(verb));

interface Context {
  readonly inventory: Inventory;
  /** The kind that the diagram is about. */
  readonly subject: Kind | undefined;
  readonly above: readonly ReadArrow[];
}

/** Reads the arrows from top to bottom. A found or lost message is left as it is drawn. */
export function readArrows(arrows: readonly Arrow[], parties: readonly Party[], inventory: Inventory): ReadArrow[] {
  const routes = arrows.flatMap((arrow) => {
    const [from, to] = [arrow.from, arrow.to].map((end) => parties.find((_, index) => index === end));
    return from === undefined || to === undefined ? [] : { arrow, from, to, text: proseOf(arrow.text) };
  });
  const above: ReadArrow[] = [];
  const context = { inventory, above, subject: subjectOf(routes, parties, inventory) };
  for (const route of routes) above.push({ ...route, ...meaningOf(route, context) });
  return above;
}

/** The first custom kind of the diagram, or else the first kind. */
function subjectOf(routes: readonly Route[], parties: readonly Party[], inventory: Inventory): Kind | undefined {
  const inLabels = routes.flatMap(({ text }) => mentionsIn(tokensOf(text), inventory));
  const kinds = [...inLabels, ...parties].flatMap(({ kind }) => kind ?? []).filter((kind) => !isBackground(kind));
  const [custom, ...others] = new Set([...inventory.kinds.values()].filter(({ isCustom }) => isCustom));
  const saysCustom = others.length === 0 && routes.some(({ text }) => /\bCR\b|custom resource/i.test(text));
  return kinds.find(({ isCustom }) => isCustom) ?? (saysCustom ? custom : kinds[0]);
}

const isBackground = (kind: Kind | undefined): boolean => ['events', 'leases'].includes(String(kind?.resource));

/** The meaning of an arrow that no audit log can show. */
export const outside = (reason: string): Meaning => ({ is: 'outside', reason });

const NO_REQUEST = outside('an audit log has only the requests to the API server');

function meaningOf(route: Route, context: Context): Meaning {
  const { from, to } = route;
  if (isImpossible(route)) return { is: 'impossible' };
  const known = waitOf(route, context) ?? replyOf(route, context.above);
  if (known !== undefined) return known;
  if (from === to) return outside(INTERNAL);
  if (from.role === 'api' || from.component.role === 'etcd') return NO_REQUEST;
  if (to.role === 'api') return requestOf(route, context);
  return to.role === 'object' ? requestToObject(route, context) : NO_REQUEST;
}

/** Kubernetes' components talk to a controller only through the API server. */
function isImpossible({ from, to }: Route): boolean {
  const isInner = ({ role, lifeline }: Party): boolean => role === 'component' || /^etcd$/i.test(lifeline.label);
  if (from.role === 'controller') return isInner(to);
  if (!isInner(from) && !isInner(to)) return false;
  if ([from, to].some(({ role }) => ['api', 'object'].includes(role)) || from === to) return false;
  if (['component', 'controller'].includes(to.role) && from.role === 'component') return true;
  const key = `${from.component.role}>${to.component.role}`;
  return routeOf(key, from.component, to.component).otherwise?.action === 'message';
}

/** A controller can only hear that its Job is complete after some request has written that state. */
function waitOf({ from, to, text }: Route, { inventory, above }: Context): Meaning | undefined {
  const isNews = ['api', 'object'].includes(from.role) && ['controller', 'component'].includes(to.role);
  const isWaiting = from.role !== 'user' && /^(wait|poll|requeue until)/i.test(text);
  if (!(isNews || isWaiting) || /\b(created|20\d)\b/i.test(text)) return undefined;
  const kind = kindIn(text.replace(/\bevent\b/gi, ''), inventory);
  const last = above.flatMap(requestsOf).findLast((one) => one.kind === kind && !['get', 'binding'].includes(one.verb));
  // A status update that is drawn above it is that very request.
  if (kind === undefined || !['create', 'apply', undefined].includes(last?.verb)) return undefined;
  const states = awaitedStates(text, kind);
  return states.length === 0 ? undefined : { is: 'requests', requests: [{ verb: 'wait', kind, states: [states] }] };
}

const STATUS_CODE = /^\W*(HTTP )?[2-5]\d\d\b/;
const LATER_RESULT =
  /\b(ready|running|available|completed?|succeeded|reconcile|changed?|gone|status|is|was|has|failed|deleted|terminating)\b/;

/** A reply follows its request directly, or has a status code. Any other arrow back is a watch event. */
function replyOf({ from, to, text, arrow }: Route, above: readonly ReadArrow[]): Meaning | undefined {
  const call = above.findLast((one) => one.from === to && one.to === from && isOnPath(one.arrow, arrow));
  if (call === undefined || from.role !== 'api' || arrow.isOneWay) return undefined;
  const since = above
    .slice(above.indexOf(call) + 1)
    .filter((one) => isOnPath(one.arrow, arrow) || isOnPath(arrow, one.arrow));
  if (since.some((one) => one.to === to && one.is === 'reply')) return undefined;
  const isNews = [EVENT_WORDS, LATER_RESULT].some((words) => words.test(wordsOf(text)));
  const isDirect = !isNews && since.every(({ is }) => is !== 'requests');
  return isDirect || STATUS_CODE.test(text) ? { is: 'reply', call: call.arrow } : undefined;
}

/** Whether every fragment around the earlier arrow is around the later one too. */
const isOnPath = (earlier: Arrow, later: Arrow): boolean =>
  [...operandsAround(earlier)].every(([fragment, operand]) => operandsAround(later).get(fragment) === operand);

const UNREAD: Meaning = {
  is: 'unread',
  reason:
    'write a verb and a kind that Kubernetes or the log has, as in "create ConfigMap" or "update status to Ready"',
};
const BACKGROUND = outside('events and leases are written in the background');

function requestOf(route: Route, { inventory, subject, above }: Context): Meaning {
  const { from, text } = route;
  if (/^(emit|record|post|publish|send|create|log) (\S+ ){0,3}events?\b|^event\b|\b(lease|leader)\b/i.test(text))
    return BACKGROUND;
  const isOfKind = from.role === 'component' || from.kind?.isCustom === true;
  const requests = requestsIn(text, { inventory, implied: isOfKind ? (from.kind ?? subject) : subject });
  if (requests === undefined) return UNREAD;
  if (requests.some(({ verb }) => verb === 'list')) return outside('a list or a watch is about no single object');
  if (from.role !== 'user') return { is: 'requests', requests };
  if (requests.some(({ verb }) => verb === 'get')) return outside('it only inspects the cluster');
  return { is: 'requests', requests: requests.map((one) => asInput(one, text, above.flatMap(writesOf))) };
}

/** `Operator->>Deployment: create` is a request about that object. `Operator->>Database: create user` is not. */
function requestToObject(route: Route, context: Context): Meaning {
  const { from, to, text } = route;
  if (['object', 'other'].includes(from.role)) return NO_REQUEST;
  const hasKind = kindIn(text, context.inventory) !== undefined;
  const named = hasKind ? text : text.replace(/^\S+(?= *($|\())/, (verb) => `${verb} ${to.lifeline.label}`);
  const meaning = requestOf({ ...route, text: named }, { ...context, subject: to.kind });
  const isOfOther = meaning.is === 'requests' && meaning.requests.some(({ kind }) => kind !== to.kind);
  return isOfOther ? UNREAD : meaning;
}
