import { partsOfName } from '../../../core/base/words/index.ts';
import { foldName, type Lifeline } from '../../../core/contract/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import { stem, wordsOf } from '../words.ts';

/** Kinds of participant, by the words and product names used for them. The first match applies. */
const ROLES = [
  ['cache', /\b(?:cache|redis|valkey|memcached?|session store)\b/u],
  [
    'database',
    /\b(?:db|database|datastore|postgres\w*|\w*sql\w*|maria\w*|mongo\w*|dynamo\w*|cassandra|oracle|etcd)\b/u,
  ],
  ['broker', /\b(?:broker|queue|bus|topic|exchange|\w*mq|kafka|rabbit|nats|sqs|sns|pub ?sub|pulsar)\b/u],
  [
    'model',
    /\b(?:llm|(?<=^|language |chat |ai |ml |foundation |embedding |the )model|gpt\w*|open ?ai|anthropic|claude|gemini|\w*llama\w*|mistral|bedrock)\b/u,
  ],
  ['tool', /\btool(?:s|box|kit|set)?\b|^functions$/u],
  ['proxy', /\b(?:proxy|load balancer|lb|ingress|nginx|envoy|traefik|haproxy|caddy|kong)\b/u],
  ['person', /\b(?:user|customer|admin|administrator|developer|visitor|shopper|buyer|guest|human|person)$/u],
  ['client', /\b(?:client|caller|^external|browser|mobile app|spa|ui|cli)$/u],
] as const;

export type Role = (typeof ROLES)[number][0];

const spaced = (name: string): string => partsOfName(name).join(' ');

/** The kind of participant that a name suggests, if any. */
export function roleOf(name: string): Role | undefined {
  const text = spaced(name);
  return ADAPTER.test(text) ? undefined : ROLES.find(([, words]) => words.test(text))?.[0];
}

/**
 * Names of classes that wrap an external system, such as `OrderRepository`. A diagram may draw that system too, or let
 * the class stand for it.
 */
const ADAPTER =
  /\b(?:repo|repository|dao|orm|adapter|sdk|template|publisher|producer|driver)$|(?<!\b(?:web|mobile|desktop|browser|test|api|http|rest|grpc|external|mcp)) client$/u;
const COMPONENT =
  /\b(?:controller|handler|view|resolver|routes?|middleware|filter|interceptor|guard|validator|mapper|serializer|parser|factory|builder|helper|utils?|manager|facade|use ?case|interactor|domain|entity|aggregate|listener|consumer|executor|runner|planner|calculator|formatter|encoder|hasher|generator|renderer|model|memory|checkpointer|guardrails?|checker|layer|module|impl)$|^(?:service|in memory .*|local cache)$/u;

/** Whether the name suggests a class or module, not a process of its own. */
export const isComponent = (name: string): boolean =>
  (COMPONENT.test(spaced(name)) && roleOf(name) !== 'model') || isAdapter(name);

export const isAdapter = (name: string): boolean => ADAPTER.test(spaced(name));

/** Whether the name suggests a user interface or a proxy, whose callees are other processes. */
export const isFrontTier = (name: string): boolean =>
  roleOf(name) === 'client' || roleOf(name) === 'proxy' || /\b(?:front ?end|web ?app|gateway|cdn)$/u.test(spaced(name));

/** Whether the name stands for an agent's tools in general, such as `Tools` or `Tool Registry`, and not for one of them. */
export const isToolbox = (name: string): boolean =>
  /^(?:(?:the|agent|available|local|mcp) )?(?:tool(?:s|box|kit|set)?|functions)(?: (?:s|node|executor|registry|runner|runtime|layer|functions?|calls?))?$/u.test(
    spaced(name),
  );

/** The usual instrumentation records no spans for mail, files and logs. */
export const isRarelyTraced = (name: string): boolean =>
  /\b(?:smtp|e?mail (?:server|relay)|file ?system|disk|log|logs|logger|console|metrics)\b/u.test(spaced(name));

/** Whether the lifeline matches this traced name without a binding. */
export const hasName = ({ traced }: Lifeline, name: string): boolean =>
  foldedNames
    .getOrInsertComputed(traced, () => new Set(traced.map((selector) => foldName(selector.name))))
    .has(foldName(name));

/** A group may have thousands of names. */
const foldedNames = new WeakMap<Lifeline['traced'], ReadonlySet<string>>();

/** Whether the traced name is the lifeline's, with or without a namespace or domain, as `reviews.shop.svc.cluster.local` is. */
const hasQualifiedName = (lifeline: Lifeline, name: string): boolean =>
  [name, name.replace(/\..*/su, '')].some((one) => hasName(lifeline, one));

/** The one service among these names that is the lifeline with a namespace or domain, in its shortest form. */
export function qualifiedNameOf(lifeline: Lifeline, names: Iterable<string>): string | undefined {
  const [shortest, ...others] = [...names]
    .filter((name) => hasQualifiedName(lifeline, name))
    .sort((one, other) => one.length - other.length);
  return others.every((name) => name.startsWith(`${String(shortest)}.`)) ? shortest : undefined;
}

const withoutSuffix = (name: string): string => spaced(name).replace(/(?<=.) ?(?:service|svc|server|api|tool)$/u, '');
const isCaller = (role: Role | undefined): boolean => role === 'person' || role === 'client';

/**
 * The similarity of a lifeline and a traced name, from 0 to 1. `Orders DB` is closer to `postgresql` than to `orders`.
 */
export function nameSimilarity(lifeline: Lifeline, name: string): number {
  if (hasName(lifeline, name)) return 1;
  return hasQualifiedName(lifeline, name) ? 0.95 : similarityOfOtherName(lifeline, name);
}

function similarityOfOtherName(lifeline: Lifeline, name: string): number {
  // In `participant Pay as 決済`, only the ID can resemble a traced name.
  const label = /\p{Script=Latin}/u.test(lifeline.label) || lifeline.id.length < 3 ? lifeline.label : lifeline.id;
  const [drawn, traced] = [roleOf(label), roleOf(name)];
  const bySpelling = name === EXTERNAL_CALLER ? 0 : 0.9 * likenessOfNames(withoutSuffix(label), withoutSuffix(name));
  if (isCaller(drawn) && isCaller(traced)) return Math.max(bySpelling, drawn === 'client' ? 0.6 : 0.5);
  // A tool's traced name, such as `get_weather`, suggests no role, so only its spelling counts. A gateway fits any
  // proxy.
  if (drawn === 'tool' && traced === undefined) return bySpelling;
  if (traced === 'proxy' && isFrontTier(label) && drawn === undefined) return Math.max(bySpelling, 0.4);
  if (drawn !== traced || isAdapter(label)) return bySpelling / 2;
  return drawn === undefined ? bySpelling : 0.6 + bySpelling / 3;
}

/** The similarity of two names, from 0 to 1: by shared words, by one containing the other, or by initials. */
export function likenessOfNames(one: string, other: string): number {
  const [a, b] = [foldName(one), foldName(other)];
  if (a === b) return 1;
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  if (short.length >= 3 && long.includes(short)) return 0.8;
  const [words, others] = [wordsOf(one), wordsOf(other)];
  const common = words.filter((word) => others.map(stem).includes(stem(word))).length;
  if (common > 0) return 0.4 + (0.4 * common) / Math.max(words.length, others.length);
  const initials = (text: string): string =>
    partsOfName(text)
      .map((word) => word.charAt(0))
      .join('');
  if (short.length >= 2 && [one, other].some((name) => initials(name) === short)) return 0.7;
  return 0;
}
