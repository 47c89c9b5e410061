/** Compares the names in a diagram with those in code, and finds the function that a label names. */
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import {
  namesRead,
  plainLabel,
  readClauses,
  readFunction,
  stringsIn,
  wordsMatcher,
} from '../../../../core/contract/index.ts';
import type { Clause, Contract, ContractMessage, Forbidden } from '../../../../core/contract/index.ts';
import { writeCall, type RecordedCall } from '../../../spans/conventions/index.ts';
import type { CallsFacts, SourceUnit } from '../../../../core/trace/index.ts';
import { testOf } from '../../../../core/checker/matching/selectors.ts';

/** A name without case and separators: `get_user`, `getUser` and `Get user` are the same. */
export const foldIdentifier = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** The words of a name in lower case and in the singular: `HTTPClients` has `http` and `client`. */
export const wordsOfName = (name: string): string[] =>
  name
    .replace(/(\p{Ll}|\p{N})(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll}{2})/gu, '$1$3 $2$4')
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '')
    .map((word) => word.replace(/(?<=..)ies$/u, 'y').replace(/(?<=..[^su])s$/u, ''));

/** Whether a name is spelled as a class. */
export const isClassName = (name: string): boolean => /^\p{Lu}/u.test(name);

/** Whether a drawn name means its receiver's constructor, which is recorded under the name of its class. */
export const isConstructorName = (name: string): boolean => ['__init__', 'constructor'].includes(name);

/** The functions that an arrow may mean. */
export interface DrawnNames {
  /** Names that are written as calls, or that the binding gives. The source must have them. */
  readonly certain: readonly string[];
  /** Words that name a function if the source declares one of that name. */
  readonly possible: readonly string[];
  /** The name before the function's, as `orders` is in `db.orders.find()`. */
  readonly qualifier?: string | undefined;
  /** The words before the arguments, as in `Add Member(name)`. They replace `certain` if the receiver declares them. */
  readonly phrase?: string | undefined;
  /** The quoted arguments, and in a binding also the names among the others. */
  readonly strings?: readonly string[];
  readonly identifiers?: readonly string[];
  /** The label lists calls that are all made, and no alternatives. */
  readonly isList?: boolean;
  /** Several plain words come before the call. */
  readonly isAmidProse?: boolean;
  /** For a glob or an expression: whether it selects a function. */
  readonly selects?: (call: RecordedCall) => boolean;
}

export const SQL =
  /^(?:SELECT|INSERT|UPDATE|DELETE|UPSERT|MERGE|REPLACE|CREATE|ALTER|DROP|TRUNCATE|BEGIN|COMMIT|ROLLBACK)\b/u;
/** The end of a word, such as `orders.find` in `db.orders.find`. A word of another script is prose. */
const LAST_NAMES = /(?:([\w$]+)\.)?(?<![\p{L}\p{N}_$])([A-Za-z_$][\w$]*)$/u;

/** The text that an arrow's events must match: the binding's pattern, or else the drawn label. */
export const textOfMessage = ({ drawn }: Contract, message: ContractMessage): string =>
  plainLabel(message.match.label ?? drawn[message.drawn]?.text ?? '');

const namesByMessage = perContract(() => new WeakMap<ContractMessage, DrawnNames>());

/** `repo.save(order) - store it` names `save`, and `a(x).b()` names `b`. A request or an SQL statement names nothing. */
export const namesOf = (contract: Contract, message: ContractMessage): DrawnNames =>
  namesByMessage(contract).getOrInsertComputed(message, () => readNames(contract, message));

function readNames(contract: Contract, message: ContractMessage): DrawnNames {
  const { match, pattern } = message;
  const text = (match.label ?? (match.words && pattern) ?? contract.drawn[message.drawn]?.text ?? '').trim();
  if (match.template !== undefined || SQL.test(plainLabel(text))) return { certain: [], possible: [] };
  const bound = pattern === undefined || match.label === undefined ? undefined : readFunction(text);
  if (bound !== undefined) return { ...bound, certain: [bound.name], possible: bound.identifiers };
  const drawn = namesInLabel(text);
  const selects = pattern === undefined && drawn.certain.length > 0 ? undefined : selectorOf(message);
  return selects === undefined ? drawn : { certain: [], possible: [], selects };
}

function namesInLabel(label: string): DrawnNames {
  const clauses = readClauses(label.replaceAll('(s)', 's')).filter(([first]) => first?.isInner !== true);
  const words = clauses.flat();
  const calls = words
    .flatMap(({ text, isCall }) => (isCall ? [LAST_NAMES.exec(text) ?? []] : []))
    .filter(([whole]) => whole);
  const whole = words
    .map(({ text }) => text)
    .join(' ')
    .replace(/^(?:calls?|await|new) /iu, '');
  const [[path = '', qualifier] = [], another] = calls;
  if (path === '') {
    const code = words.flatMap(({ text, isCode }) => (isCode ? (LAST_NAMES.exec(text)?.[2] ?? []) : []));
    const isList = code.length > 1 && isConjunction(label, words, 'isCode');
    return { certain: [], possible: [whole, ...code], isList };
  }
  const phrase = another === undefined && whole.includes(' ') && words.at(-1)?.isCall === true ? whole : undefined;
  return {
    // The underscores of `__init__` were read as emphasis.
    certain: calls.flatMap(([, , name]) => (label.includes(`__${name}__(`) ? `__${name}__` : (name ?? []))),
    possible: phrase === undefined ? [] : [phrase],
    phrase,
    isAmidProse:
      words
        .slice(
          0,
          words.findIndex(({ isCall }) => isCall),
        )
        .filter(isPlain).length > 1,
    // In `a().b()`, the receiver has no name.
    qualifier: label.includes(path) ? qualifier : undefined,
    strings: another === undefined ? stringsIn(label.slice(label.indexOf('('), label.lastIndexOf(')'))) : [],
    isList: isConjunction(label, words, 'isCall'),
  };
}

const isPlain = ({ text, isCode }: Clause[number]): boolean =>
  !isCode && !/^(?:calls?|await|new|const|let)$/iu.test(text);

/** Whether a label has only such words, and offers no choice between them. */
const isConjunction = (label: string, words: Clause, kind: 'isCall' | 'isCode'): boolean =>
  !/[/|]/u.test(label.replace(/<br\s*\/>/giu, '')) &&
  words.every((word) => word[kind] || /^(?:and|then|concurrently|in|parallel)$/u.test(word.text));

function selectorOf({ match: { words, when }, pattern }: ContractMessage): DrawnNames['selects'] {
  if (pattern !== undefined && words?.length === 1) {
    const matches = wordsMatcher(words);
    return (call) =>
      ['', ...holdersOf(call).map((one) => `${one}.`)].some((one) => matches(`${one}${call.name}`) !== null);
  }
  const test = testOf(when);
  if (test === null || !namesRead(when ?? '').some(({ name }) => /^(?:label$|code\.|asdrawn\.call\.)/u.test(name)))
    return undefined;
  return (call) =>
    test({ seq: 0, from: '', to: '', kind: 'call', label: call.name ?? '', attributes: writeCall(call) });
}

/** The names that may stand before a function's: its variable, its classes, its file and its library. */
export const holdersOf = ({ receiver = [], owners = [], file, module, library }: RecordedCall): string[] => [
  ...receiver.slice(-1),
  ...owners,
  // `prisma.create` is not `prisma.order.create`.
  ...[file, ...(receiver.length > 1 ? [] : [module, library])].flatMap((path) =>
    path === undefined ? [] : stemOf(path),
  ),
];

/** A file's name without its folder and extensions. */
export const stemOf = (path: string): string => /([^/.]+)[^/]*$/u.exec(path)?.[1] ?? '';

/** The function that a `forbid` rule names, if it names one. */
export const forbiddenName = ({ match: { label = '' } }: Forbidden): string | undefined =>
  SQL.test(label) ? undefined : /^(?:[\w$]+\.)*([\w$]+)$/u.exec(label)?.[1];

/** Each function of a source file, as a call. The source does not say which of its classes has it. */
export const functionsOf = ({ file, owners, functions }: SourceUnit): (RecordedCall & { readonly name: string })[] =>
  functions.map((name) => ({ role: 'function', name, file, owners }));

/** The files that mention a name. Undefined if the source was not searched for it. */
export function filesWith({ mentions = [] }: CallsFacts, name: string): readonly string[] | undefined {
  const searches = mentions.filter((one) => one.name === name);
  return searches.length === 0 ? undefined : searches.flatMap(({ files }) => files);
}
