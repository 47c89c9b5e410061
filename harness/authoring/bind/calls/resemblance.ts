/** Measures how much a label resembles an operation, and a participant a piece of code. */
import type { CallArrow } from '../../../extras/calls/checker/index.ts';
import type { Lifeline } from '../../../core/contract/index.ts';
import { areOpposed, effectOfName, effectOfVerb, type Effect } from '../../../core/operations/index.ts';
import { storeNamed } from '../../../extras/spans/conventions/index.ts';
import { hasWord, likenessOfLabel, wordsOf as allWordsOf } from '../words.ts';
import type { Operation } from './operations.ts';

const TESTS_MAX = 20;
const SQL = /^(?:SELECT|INSERT|UPDATE|DELETE) /u;
const VERBS: Readonly<Record<string, string>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'update',
  DELETE: 'delete',
  GET: 'get',
};

const withVerb = (label: string): string => label.replace(/^[A-Z]+(?= \/)/u, (method) => VERBS[method] ?? method);

const PATH_WORD = /^(?:src|lib|index|[cm]?[jt]sx?|py|java|\d+)$/u;

/** The words of a text, without those that only make up the paths of files. */
const wordsOf = (text: string): readonly string[] => allWordsOf(text).filter((word) => !PATH_WORD.test(word));

const nameOf = ({ pattern }: Operation): string => pattern.replace(/^[\w$]+\.(?=[\w$]+$)/u, '');

/** From this likeness on, the words of a label are evidence by themselves. A verb alone does not reach it. */
export const SURE_LIKENESS = 0.5;

/** From 0 to 1. The model in `prisma.transfer.create` counts as part of the name, and a class or file only helps. */
export function labelLikeness(label: string, operation: Operation): number {
  const { kind, pattern, first } = operation;
  const name = nameOf(operation);
  if (/[a-z][A-Z_]/u.test(name) && label.split(/[^\w$]+/u).includes(name)) return 1;
  const drawn = wordsOf(withVerb(label));
  const isModel = kind === 'foreign' && (first.call.receiver?.length ?? 0) > 1;
  const own = wordsOf(withVerb(isModel ? pattern : name));
  const around = wordsAround(operation);
  const likeness = likenessOfLabel(drawn, own, around);
  const hasNoun = drawn.some((word) => effectOfVerb(word) === 'unknown' && hasWord(around, word));
  return hasNoun ? likeness : Math.min(likeness, SURE_LIKENESS - 0.1);
}

/** From 0 to 1. Tests are often named in the diagram's language, although the code is not. */
export function testLikeness(label: string, { tests }: Operation): number {
  const drawn = wordsOf(label);
  const shares = [...tests].slice(0, TESTS_MAX).map((test) => {
    const given = wordsOf(test);
    return drawn.filter((word) => hasWord(given, word)).length;
  });
  const shared = Math.max(0, ...shares);
  return shared < 2 ? 0 : shared / drawn.length;
}

const wordsAround = ({ pattern, place }: Operation): readonly string[] =>
  wordsOf(`${withVerb(pattern)} ${place.split('/').at(-1)}`);

/** Whether an arrow that `check` does not match with the operation may still stand for it. */
export function mayMean(
  { kind, verb, drawnName, isDeclared, absent }: CallArrow,
  text: string,
  operation: Operation,
): boolean {
  const isTechnical = operation.kind !== 'code' && operation.kind !== 'foreign';
  const around = wordsAround(operation);
  const hasAll = (name: string): boolean => wordsOf(name).every((word) => hasWord(around, word));
  // A drawn statement is never another statement, but an ORM or a mock may hide it.
  const isAlike =
    (operation.kind === 'code' || effectOf(operation) === effectOfVerb(verb)) && !contradicts(verb, operation);
  if (kind === 'prose' && SQL.test(text)) return !isTechnical && isAlike;
  if (kind === 'prose') return operation.kind === 'code' || !contradicts(verb, operation);
  // `createUser()` is shorthand for `CreateUserUseCase.execute()`. A name that git knows was removed.
  if (kind !== 'request')
    return !isTechnical && !isDeclared && absent?.commit === undefined && drawnName !== '' && hasAll(drawnName);
  // A route may have a prefix, and a unit test calls its handler directly.
  const [, method = '', path = ''] = /\b([A-Z]+) (\/[^\s?]*)/u.exec(text) ?? [];
  const fixed = path.replace(/\/(?:[:{<$][^/]*)/gu, '');
  const route = operation.pattern.replaceAll('/*', '');
  if (isTechnical) return route.startsWith(`${method} `) && route.endsWith(fixed) && route !== `${method} ${fixed}`;
  const last = wordsOf(fixed).at(-1);
  return (
    operation.kind === 'code' && last !== undefined && hasAll(last) && !contradicts(VERBS[method] ?? '', operation)
  );
}

/** Whether the operation reads or writes, as far as its name tells. */
export const effectOf = (operation: Operation): Effect =>
  effectOfName(withVerb(nameOf(operation)).replace(/_?or_?(?:throw|fail|404).*| .*/iu, ''));

/** Whether the label's verb rules the operation out, as "Store the order" does a `find`. */
export const contradicts = (verb: string, operation: Operation): boolean =>
  operation.kind !== 'request' &&
  operation.kind !== 'outgoing' &&
  areOpposed(verb, { label: nameOf(operation), effect: effectOf(operation) });

/** From 0 to 1. A word of the class or file counts more than one of a folder. */
export function placeLikeness(names: readonly string[], { place, kind, first }: Operation): number {
  const parts = place.split('/');
  const held = kind === 'foreign' ? (first.call.receiver ?? []) : [];
  const [own, folders] = [wordsOf([parts.pop(), ...held].join(' ')), wordsOf(parts.join(' '))];
  const worthOf = (word: string): number => (hasWord(own, word) ? 1 : hasWord(folders, word) ? 0.5 : 0);
  const likeness = (words: readonly string[]): number =>
    Math.min(1, words.reduce((sum, word) => sum + worthOf(word), 0) / Math.max(1, Math.min(2, words.length)));
  return Math.max(...names.map((name) => likeness(wordsOf(name))));
}

const ADAPTER = /^(?:repo|repositor.*|dao|model|store|query|crud|persistence)$/u;

/** Whether the operation is a repository's, and stands for a drawn database because no repository is drawn. */
export function isAdapterOf(
  lifelines: readonly Lifeline[],
  lifeline: number | null,
  { place, first }: Operation,
): boolean {
  const names = lifelines.map(({ id, label }) => wordsOf(`${id} ${label}`));
  const isAdapter = (words: readonly string[]): boolean => words.some((word) => ADAPTER.test(word));
  const isDatabase = names[lifeline ?? -1]?.some((word) => storeNamed(word) === 'database') === true;
  const holders = wordsOf([...place.split('/').slice(-2), ...(first.call.receiver ?? [])].join(' '));
  return isDatabase && isAdapter(holders) && !names.some(isAdapter);
}
