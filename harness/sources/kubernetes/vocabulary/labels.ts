/** Looks up each arrow in the vocabulary: first its route, and then its verb. */
import type { Bound } from '../../../core/contract/arrows/bound-arrows.ts';
import type { Arrow } from '../../../core/contract/arrows/drawing.ts';
import type { Action } from '../../../core/contract/flow-types.ts';
import { findRequest, type RequestLine } from '../../../core/contract/patterns/request-line.ts';
import { kindOf, REQUESTS } from './actions.ts';
import { foreignKindOf, nounIn, nounOfLabel, OTHER, wordsOf, type Component } from './names.ts';
import type { Label, Phrase } from './label-types.ts';
import { UNRECORDED_WORK } from './phrases.ts';
import { callOf } from './replies.ts';
import { routeOf, UNREAD, type Reading, type Route } from './routes.ts';
import { clausesOf, hasVerb, splitRemarks, topicsIn, type Clause } from './verbs.ts';

/** Reads the arrows from top to bottom. */
export function readLabels(
  arrows: readonly Arrow[],
  components: readonly Component[],
  bound: ReadonlyMap<number, Bound>,
): readonly Label[] {
  const at = (end: number | null): Component => components.find((_, index) => index === end) ?? OTHER;
  const labels: Label[] = [];
  for (const arrow of arrows) {
    const [from, to] = [at(arrow.from), at(arrow.to)];
    const route = `${from.role}>${arrow.from === arrow.to ? 'self' : to.role}`;
    const text = withCommand(arrow.text, route, labels.at(-1));
    const isBound = bound.has(arrow.index);
    const plain = { arrow, from, to, route, text, words: wordsOf(text), noun: nounOfLabel(text), isBound };
    const label = isBound
      ? plain
      : withoutForeignWrite({ ...plain, ...lookUp(plain, requestIn(arrow.text)) }, labels.at(-1));
    const call = callOf(label, labels);
    labels.push(call === undefined ? label : { ...plain, call });
  }
  return labels;
}

/** `persist Service` directly below `create Pod` is no step of another flow, so it is unread and not outside the trace. */
function withoutForeignWrite(label: Label, previous: Label | undefined): Label {
  const isForeign = label.route === 'api>etcd' && label.noun === 'other' && foreignKindOf(label.text) !== undefined;
  if (!isForeign || previous?.noun === undefined || foreignKindOf(previous.words) !== undefined) return label;
  return kindOf(previous) === 'write' ? { ...label, reason: undefined } : label;
}

/** People write `POST pods/binding`, as RBAC does. */
const requestIn = (text: string): RequestLine | null =>
  findRequest(text.replace(/\bPOST (?=pods\/(?:binding|eviction)\b)/, 'POST /'));

/** What the user tells kubectl also describes the request that kubectl sends. */
const withCommand = (text: string, route: string, previous: Label | undefined): string =>
  route === 'user>api' && previous?.route === 'user>user'
    ? `${text} (${previous.text})`.replace(/^ \((.*)\)$/, '$1')
    : text;

/** Reads the text of an arrow or of an event. `request` is the method and path in that text. */
export function lookUp(label: Phrase, request: RequestLine | null): Phrase {
  const route = routeOf(label.route, label.from, label.to);
  if (route.otherwise?.action !== undefined) return { ...label, ...route.otherwise, noun: 'pods' };
  if (label.route.includes('unknown')) return label;
  return withinScope(request === null ? byWords(label, route) : byRequest(label, route, request));
}

/** A method and a path take precedence over the prose around them. The path may be abbreviated. */
function byRequest(label: Phrase, route: Route, { method, path, query }: RequestLine): Phrase {
  const [, resource = '', rest = path] = /\/(pods?|replicasets?|deployments?|nodes)\b(.*)/.exec(path) ?? [];
  const noun = nounIn(resource) ?? nounIn(wordsOf(path)) ?? label.noun;
  const prose = byWords({ ...label, noun }, route);
  if (prose.reason !== undefined) return prose;
  const line = [`${method} ${rest}`, query].filter(Boolean).join('?');
  const action = REQUESTS.find(([pattern]) => pattern.test(line))?.[1];
  // Only the API server has these paths, so such a write to another receiver is checked, and found missing.
  const isApiWrite = path.startsWith('/api') && kindOf({ action }) === 'write';
  if (label.to.role !== 'api' && !isApiWrite) return byMethod({ ...label, noun }, route, method);
  return action === 'update' && ['scale', 'set image'].includes(String(prose.action))
    ? prose
    : { ...label, noun, action };
}

/** The store has keys in place of paths, so only the method tells what is done. */
const byMethod = (label: Phrase, route: Route, method: string): Phrase =>
  label.to.role === 'etcd' ? { ...byWords({ ...label, text: method, words: '' }, route), words: '' } : label;

const ON_NODE = /^((kubelet|node|runtime|pod|self)>?){2}$/;
const NOTHING = /(?!)/;
const STATUS_CODE = /^\W*(HTTP )?[2-5]0\d\b/;

function byWords(label: Phrase, route: Route): Phrase {
  const ignored = ON_NODE.test(label.route) ? UNRECORDED_WORK : NOTHING;
  const { main, remarks } = splitRemarks(label.text);
  const readings = [main, remarks]
    .map((text) => readingsOf(text, label, route, ignored))
    .find(({ length }) => length > 0);
  const parts = [...new Set(readings?.flatMap(({ action }) => action ?? []))];
  if (STATUS_CODE.test(main)) return { ...label, ...route.otherwise };
  if (readings?.includes(UNREAD) === true) return { ...label, ...route.otherwise };
  if (parts.length > 0) return withActions(label, parts);
  return { ...label, ...(readings?.[0] ?? unrecordedWork(label, ignored) ?? route.otherwise) };
}

/** What the clauses of a text mean on this route. Empty if the text says nothing, so that its brackets may. */
function readingsOf(text: string, { words }: Phrase, route: Route, ignored: RegExp): readonly Reading[] {
  const clauses = clausesOf(text, ignored);
  const readingOf = ({ verb, words: own }: Clause, rest: string): Reading | undefined => {
    const keys = [...topicsIn(own), ...topicsIn(rest.replace(ignored, ''))].map((topic) => `${verb} ${topic}`);
    const [found] = [...keys, String(verb)].flatMap((key) => route.messages[key] ?? []);
    return typeof found === 'string' ? { action: found } : found;
  };
  const stated = clauses.filter(hasVerb).map((clause) => readingOf(clause, words) ?? route.otherwise ?? UNREAD);
  if (stated.length > 0) return stated;
  if (clauses.some(({ verb }) => verb === undefined)) return [unrecordedWork({ words }, ignored) ?? UNREAD];
  return [readingOf({ verb: 'is', words: wordsOf(text).replace(ignored, '') }, '') ?? []].flat();
}

const unrecordedWork = ({ words }: Pick<Phrase, 'words'>, ignored: RegExp): Reading | undefined =>
  words.search(ignored) < 0 ? undefined : { reason: 'sandboxes, probes, hooks and volumes are not recorded' };

/** Only an arrow to the runtime can stand for several calls. It is about a pod, whatever its container is called. */
function withActions(label: Phrase, parts: readonly Action[]): Phrase {
  if (kindOf({ action: parts[0] }) !== 'runtime') return parts.length === 1 ? { ...label, action: parts[0] } : label;
  const isOfWorkload = ['deployments', 'replicasets'].includes(String(label.noun));
  return isOfWorkload ? label : { ...label, action: parts.at(-1), parts, noun: 'pods' };
}

/** Nodes can be listed and watched, but no run follows one. */
function withinScope(label: Phrase): Phrase {
  const { action, noun, route } = label;
  const isOutside = noun === 'other' || (noun === 'nodes' && action !== undefined);
  if (!isOutside || label.reason !== undefined) return label;
  if (`${action} ${noun}` === 'bind nodes') return { ...label, noun: 'pods' };
  if (/^nodes scheduler>api (get|list|watch)$/.test(`${noun} ${route} ${action}`)) return { ...label, action: 'list' };
  const foreignKind = tracedKindOf(label);
  if (foreignKind !== undefined) return { ...label, foreignKind };
  return { ...label, action: undefined, reason: 'only pods, ReplicaSets and Deployments are followed' };
}

/** The trace has every deletion of a node, and every write of a single controller, a scheduler or a kubelet. */
function tracedKindOf(label: Phrase): string | undefined {
  const { action, noun, from, to, text } = label;
  if (`${action} ${noun}` === 'delete nodes') return 'nodes';
  const isTraced = to.role !== 'api' || from.manages !== undefined;
  return kindOf(label) === 'write' && isTraced ? foreignKindOf(text) : undefined;
}
