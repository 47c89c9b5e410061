/** Compares the names in a diagram with those in code, and finds the function that a label names. */
import { plainLabel, type Contract, type ContractMessage, type Forbidden } from '../../../diagrams/contract/index.ts';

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

/** The functions that an arrow may mean. */
export interface DrawnNames {
  /** Names that are written as calls, or that the binding gives. The source must have them. */
  readonly certain: readonly string[];
  /** Words that name a function if the source declares one of that name. */
  readonly possible: readonly string[];
  /** The name before the function's, as `orders` is in `db.orders.find()`. */
  readonly qualifier?: string | undefined;
}

const NO_NAMES: DrawnNames = { certain: [], possible: [] };
export const SQL = /^(?:SELECT|INSERT|UPDATE|DELETE|UPSERT|MERGE|CREATE|BEGIN|COMMIT|ROLLBACK)\b/u;
/** `a.b()` or `a().b()`, with the arguments removed. A word of another script before `(` is prose. */
const CALL_CHAIN =
  /(?<![\p{L}\p{N}_$])(?:[A-Za-z_$][\w$]*(?:\(\))?(?:\??\.#?|::|->))*([A-Za-z_$][\w$]*)\(\)(?!\??\.[A-Za-z_$][\w$.]*\()/gu;
const IDENTIFIER = /(?:[A-Za-z_$][\w$]*\.)*([A-Za-z_$][\w$]*)/gu;
export const LOOKS_LIKE_CODE = /[a-z][A-Z]|\w_\w|^_|\w\.\w/u;

/** The text that an arrow's events must match: the binding's pattern, or else the drawn label. */
export const textOfMessage = ({ drawn }: Contract, message: ContractMessage): string =>
  plainLabel(message.match.label ?? drawn[message.drawn]?.text ?? '');

/** `repo.save(order) - store it` names `save`, and `a(x).b()` names `b`. A request or an SQL statement names nothing. */
export function namesOf(contract: Contract, message: ContractMessage): DrawnNames {
  const text = textOfMessage(contract, message);
  if (message.match.template !== undefined || SQL.test(text)) return NO_NAMES;
  const bare = withoutArguments(text.replaceAll('(s)', 's'));
  const certain = [...bare.matchAll(CALL_CHAIN)].flatMap(([, name]) => name ?? []);
  const qualifierOf = (name = ''): string | undefined =>
    bare
      .split(`.${name}`)
      .at(-2)
      ?.match(/[\w$]+$/u)?.[0];
  if (certain.length > 0) return { certain, possible: [], qualifier: qualifierOf(certain[0]) };
  const words = [...bare.matchAll(IDENTIFIER)];
  const [only] = words;
  if (message.pattern !== undefined && only?.[0] === text)
    return { certain: only.slice(1), possible: [], qualifier: qualifierOf(only[1]) };
  const code = words.flatMap(([whole, name = '']) => (LOOKS_LIKE_CODE.test(whole) ? [name] : []));
  return { certain: [], possible: [bare.replace(/^(?:calls?|await|new) /iu, ''), ...code] };
}

function withoutArguments(text: string): string {
  let depth = 0;
  let bare = '';
  for (const character of text) {
    if (character === ')' && depth > 0) depth--;
    if (depth === 0) bare += character;
    if (character === '(') depth++;
  }
  return depth === 0 ? bare : `${bare})`;
}

/** The function that a `forbid` rule names, if it names one. */
export const forbiddenName = ({ match: { label = '' } }: Forbidden): string | undefined =>
  SQL.test(label) ? undefined : /^(?:[\w$]+\.)*([\w$]+)$/u.exec(label)?.[1];
