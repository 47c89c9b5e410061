/** Reads the label of a request to the API server as a verb and its objects. */
import { normalizeLabel } from '../../../core/contract/patterns/loop-label.ts';
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import { plainLabel } from '../../../core/contract/patterns/spellings.ts';
import { anyOf, inEnglish, LABEL_LENGTH_MAX } from '../vocabulary/index.ts';
import type { Inventory, Kind } from './inventory.ts';
import { headOf, kindIn, mentionsIn, targetsIn, tokensOf, type Target } from './nouns.ts';
import { statesIn, type States } from './states.ts';

/** What a label asks for. Most are effects of a request in the log. A `bound` arrow has an entry in the binding. */
type Verb =
  | 'create'
  | 'apply'
  | 'update'
  | 'delete'
  | 'status'
  | 'add-finalizer'
  | 'remove-finalizer'
  | 'binding'
  | 'get'
  | 'list'
  | 'create or change'
  | 'wait'
  | 'bound';

/** One request that a label describes. */
export interface Request extends Target {
  readonly verb: Verb;
  readonly states?: States;
  /** The number in `scale Deployment to 0` or `create Deployment with 3 replicas`. */
  readonly replicas?: string | undefined;
  /** Further effects that it must have, such as `spec.replicas`. */
  readonly changes?: readonly string[];
}

/** What the words of a label depend on. */
export interface LabelContext {
  readonly inventory: Inventory;
  /** The kind that is meant if the label names none. */
  readonly implied: Kind | undefined;
}

const startsWith = (words: string): RegExp => new RegExp(`^${anyOf(words).source}`, 'i');

const UPDATES = 'update|patch|put|edit|modify|modifie|change|replace|annotate|label|scale|resize|upgrade|bump|rotate';

/** The first row that fits applies. */
const VERBS: readonly (readonly [Verb, RegExp])[] = [
  ['apply', /^(creates? ?(or|\/) ?(update|patch)s?|get or create)/i],
  ['apply', startsWith('apply|applie|ensure|upsert|reconcile|sync|write|store|save|publish|record|render|set up|ssa')],
  ['create', startsWith('create|re-?create|post|submit|add|provision|generate|deploy|launch|run|start|spawn')],
  ['update', startsWith(`${UPDATES}|set|mark|report`)],
  ['delete', startsWith('delete ?(all ?of|collection)|delete|remove|clean ?up|prune|evict|garbage.collect|tear down')],
  ['binding', startsWith('bind|assign|schedule')],
  ['get', startsWith('get|(re-?)?read|(re-?)?fetch|check|look ?up|load|retrieve|describe')],
  ['list', startsWith('list|watch|wait|poll|subscribe|observe')],
];

/** The words of all verbs, wherever they stand. */
export const VERB_WORDS = new RegExp(VERBS.map(([, { source }]) => source.slice(1)).join('|'));

const BEFORE_VERB =
  /^((kubectl|server.side|merge|json|cascade|cascading|then|finally|client|controllerutil|r)[ .-]+)+/i;
const NEGATION = /^(no|not|never|skip|do(es)?( not|n't))\b|^(?!.*\bstatus\b).*dry.?run/i;
const OF_STATUS = /\b(status|phase|conditions?)\b/i;
const FINALIZERS: readonly (readonly [Verb, RegExp])[] = [
  [
    'remove-finalizer',
    /\b(remov|drop|clear|strip|releas|delet(?!ion))\w* ([\w./-]+ ){0,2}finalizer|finalizers? removed/i,
  ],
  ['add-finalizer', /\b(add|ensur|set|attach|register)\w* ([\w./-]+ ){0,2}finalizer|finalizers? added/i],
];
/** The words that stand for the object which the diagram is about. */
const THE_OBJECT = /^\W*$|\b(cr|custom resource|spec|metadata|annotations?|labels?|replicas|up|down|it)\b|\.ya?ml/i;

/** A label in prose: `POST /apis/batch/v1/jobs` is `POST jobs`, and `createJob()` is `create Job`. */
export function proseOf(label: string): string {
  const text = inEnglish(plainLabel(label.slice(0, LABEL_LENGTH_MAX))).replaceAll('\\n', ' ');
  const { path = '' } = findRequest(text) ?? {};
  const words = path.replace(/^.*\/(v\d\w*|namespaces\/[^/]+)(?=\/)/, '').replaceAll('/', ' ');
  return text
    .replace(path, () => words)
    .replace(/^POST(?=.* binding\b)/, 'bind')
    .replace(/^POST(?=.* eviction\b)/, 'evict')
    .replace(/'s\b|\(\)/g, '')
    .replace(/\.(?=status|spec)/gi, ' ')
    .trim()
    .replace(BEFORE_VERB, '')
    .replace(/^Status\.(\w+)/, '$1 status ')
    .replace(/^(\w+)\((?:ctx, )?([^)]*)\)/, '$1 $2')
    .replace(/^([Cc]reate(?:Or[A-Z][a-z]+)?|[Uu]pdate|[Dd]elete|[Aa]dd|[Rr]emove|[a-z]+)(?=[A-Z])(?!Or[UP])/, '$1 ');
}

/** The requests of a label. Undefined if a part of it is not understood. */
export function requestsIn(text: string, context: LabelContext): readonly Request[] | undefined {
  if (NEGATION.test(text)) return undefined;
  const clauses = clausesOf(text).map((clause) => readClause(clause, context));
  const requests = clauses.flat();
  if (!requests.every((one) => one !== undefined)) return undefined;
  if (requests.some(({ verb, kind }) => verb === 'binding' && kind?.resource !== 'pods')) return undefined;
  // In `update Website, add finalizer`, both clauses describe one request.
  const isRestated = (one: Request): boolean =>
    one.verb === 'update' && requests.some((other) => other.kind === one.kind && other.verb !== 'update');
  return requests.filter((one) => !isRestated(one));
}

const NEXT_CLAUSE =
  /(?:,? and|,? then|[,;+]) (?=(?:create|update|patch|delete|remove|add|set (?=status|phase))\b)(?![^(]*\))/i;

const clausesOf = (text: string): readonly string[] => text.split(NEXT_CLAUSE);

function readClause(text: string, context: LabelContext): readonly (Request | undefined)[] {
  const container = containerIn(text, context.inventory);
  if (container !== undefined)
    return [{ ...container, verb: /^(remove|de|un|update|set)/i.test(text) ? 'update' : 'apply' }];
  const [verb, pattern = /^/] = VERBS.find(([, words]) => words.test(text)) ?? [];
  const rest = text.replace(pattern, '');
  const targets = targetsIn(rest, context.inventory);
  if (verb === 'list') return [{ verb, kind: undefined }];
  const ofPart = verb === 'get' ? undefined : partRequest({ text, rest, verb, target: targets[0] }, context);
  if (ofPart !== undefined) return [ofPart];
  if (verb === undefined) return [undefined];
  return withReplicas(
    withImplied(targets, rest, context).map((target) => target && { ...target, verb }),
    text,
  );
}

const SCALED_TO = /^scal.* to (\d+)\b/;
/** The wordings of an exact count. `at least 2 replicas` and `1 replica per zone` are none. */
const EXACT_REPLICAS =
  /(?:(?:\bwith |\(|, )(\d+) replicas?|(?:\bwith |\(|, )(?:spec[ .])?replicas ?[=:] ?(\d+))(?=$|[,)]| (?:and|from|for|using) \D)/;

/** The exact number of replicas that a text names. */
export const replicasIn = (text: string): string | undefined =>
  EXACT_REPLICAS.exec(normalizeLabel(text))?.slice(1).join('');

/** A scaling is about each of its objects. In `create Service and Deployment with 3 replicas`, only the last has them. */
function withReplicas(requests: readonly (Request | undefined)[], text: string): readonly (Request | undefined)[] {
  const scaled = SCALED_TO.exec(normalizeLabel(text))?.[1];
  const replicasOf = (one: Request): string | undefined =>
    one === requests.at(-1) && ['create', 'apply', 'update'].includes(one.verb) ? replicasIn(text) : undefined;
  return requests.map((one) => one && { ...one, replicas: scaled ?? replicasOf(one) });
}

const OF_CONTENT =
  /^(?:add|remove|(?:de|un)?register|write|store|save|put|persist|publish|record|render|copy|set|update)s? (?!.*(?:finalizer|status|phase|condition))([^(]*?) (?:to|from|in|into|on) (.*)/i;

/** `add an entry to the registry ConfigMap` writes that ConfigMap. `remove Job from Namespace` deletes the Job. */
function containerIn(text: string, inventory: Inventory): Target | undefined {
  const [, content = '', container = ''] = OF_CONTENT.exec(text) ?? [];
  return kindIn(content, inventory)?.isCustom === false ? undefined : targetsIn(container, inventory)[0];
}

/** `kubectl apply` names no object. */
function withImplied(
  targets: readonly (Target | undefined)[],
  text: string,
  { implied }: LabelContext,
): readonly (Target | undefined)[] {
  if (targets[0] === undefined) return [implied && THE_OBJECT.test(headOf(text)) ? { kind: implied } : undefined];
  // What follows a comma is a detail, unless it is spelled like a kind.
  const hasUnknownKind =
    (headOf(text).match(/(and|[,+&]) ([a-z]+ )*[A-Z]/g)?.length ?? 0) >= targets.filter(Boolean).length;
  return hasUnknownKind ? [undefined] : targets.filter(Boolean);
}

interface Clause {
  readonly text: string;
  /** The text after the verb. */
  readonly rest: string;
  readonly verb: Verb | undefined;
  readonly target: Target | undefined;
}

/** A write to the finalizers or the status of an object. */
function partRequest(clause: Clause, { inventory, implied }: LabelContext): Request | undefined {
  const { text, rest, verb, target } = clause;
  const isOfWhole = (verb === 'create' || verb === 'delete') && !/finalizer|condition/i.test(headOf(rest));
  const kind = ownerOfPart(rest, inventory) ?? implied;
  if (isOfWhole || kind === undefined) return undefined;
  const finalizer = FINALIZERS.find(([, words]) => words.test(text))?.[0];
  if (finalizer !== undefined) return { verb: finalizer, kind };
  const states = statesIn(withoutKinds(rest, inventory), kind);
  return isOfStatus(clause, states) ? { ...target, verb: 'status', kind, states } : undefined;
}

/** `update status with the Service IP` is not about a Service, but `update the status of the Job` is about a Job. */
function ownerOfPart(text: string, inventory: Inventory): Kind | undefined {
  const named = /(?:finalizers?(?: \S+)? (?:to|from)|\b(?:of|on)) (.*)/i.exec(text.replace(/\(.*/, ''))?.[1] ?? '';
  const before = / (in|to) (the )?status/.test(text) ? '' : headOf(text).replace(/(status|phase|finalizer).*/i, '');
  return kindIn(`${before} ${named}`, inventory);
}

function isOfStatus({ text, verb }: Clause, states: States): boolean {
  if (/\bstatus (ConfigMap|Secret)/.test(text)) return false;
  if (verb === undefined)
    return /^(\S+ )?(status|phase|condition)|^[A-Z]\w+ (\S+-\S+ )?(is )?[A-Z]\w+$/.test(text) && states.length > 0;
  return OF_STATUS.test(text) || (states.length > 0 && /^(set|mark|report|update)\w* (?!.*\bspec\b|.*\()/i.test(text));
}

const withoutKinds = (text: string, inventory: Inventory): string =>
  mentionsIn(tokensOf(text), inventory).reduce((rest, mention) => rest.replace(mention.text, ''), text);
