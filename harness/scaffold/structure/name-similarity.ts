import { foldName, type Lifeline } from '../../contract/index.ts';
import { EXTERNAL_CALLER } from '../../trace/index.ts';
import { likenessOfNames } from '../participants.ts';

/** Kinds of participant, by the words and product names used for them. The first match applies. */
const ROLES = [
  ['cache', /\b(?:cache|redis|valkey|memcached?|session store)\b/u],
  [
    'database',
    /\b(?:db|database|datastore|postgres\w*|\w*sql\w*|maria\w*|mongo\w*|dynamo\w*|cassandra|oracle|etcd)\b/u,
  ],
  ['broker', /\b(?:broker|queue|bus|topic|exchange|\w*mq|kafka|rabbit|nats|sqs|sns|pub ?sub|pulsar)\b/u],
  ['person', /\b(?:user|customer|admin|administrator|developer|visitor|shopper|buyer|guest|human|person)$/u],
  ['client', /\b(?:client|caller|^external|browser|mobile app|spa|ui|cli)$/u],
] as const;

export type Role = (typeof ROLES)[number][0];

const spaced = (name: string): string =>
  name
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

/** The kind of participant that a name suggests, if any. */
export const roleOf = (name: string): Role | undefined => ROLES.find(([, words]) => words.test(spaced(name)))?.[0];

/** Whether the lifeline matches this traced name without a binding. */
export const hasName = ({ traced }: Lifeline, name: string): boolean =>
  traced.some((selector) => foldName(selector.name) === foldName(name));

const withoutSuffix = (name: string): string => spaced(name).replace(/(?<=.) ?(?:service|svc|server|api)$/u, '');
const isCaller = (role: Role | undefined): boolean => role === 'person' || role === 'client';

/** From 0 to 1. `Orders DB` is closer to `postgresql` than to `orders`. */
export function nameSimilarity(lifeline: Lifeline, name: string): number {
  if (hasName(lifeline, name)) return 1;
  const [drawn, traced] = [roleOf(lifeline.label), roleOf(name)];
  const bySpelling =
    name === EXTERNAL_CALLER ? 0 : 0.9 * likenessOfNames(withoutSuffix(lifeline.label), withoutSuffix(name));
  if (isCaller(drawn) && isCaller(traced)) return Math.max(bySpelling, drawn === 'client' ? 0.6 : 0.5);
  if (drawn !== traced) return bySpelling / 2;
  return drawn === undefined ? bySpelling : 0.6 + bySpelling / 3;
}
