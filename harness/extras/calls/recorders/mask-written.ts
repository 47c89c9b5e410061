/** Masks the string literals in the text of a call. Any literal may be a password, so only names and routes stay. */
import { hasSecret, isSecretName, MASK } from '../../../core/base/secrets/index.ts';
import { LITERAL, wordsOfLiteral } from './written.ts';

const LITERAL_CHARS_MAX = 60;
const CREDENTIAL =
  /log_?[io]n|auth|(?<!as|de)sign(?!al)|hash|crypt|hmac|cipher|compare|equal|verify|unlock|pwd|(?:set|with)_?key/iu;
const NAMING_KEYWORD = /^(?:name|event|topic|queue|channel|exchange|routing_key|method|action|command|table)$/u;
const ROUTE = /^(?:[A-Z]+ )?(?:https?:\/\/[^/@]*(?=\/|$)|\*?(?=\/))/u;
const DOTTED = /^[a-z_]+(?:\.[a-z_*]+)+$/u;
/** Letters, or something as short as `v2` and `utf8`. */
const WORD = /^(?:\p{L}{1,40}|.{0,4})$/u;

const isCredential = (name: string): boolean => isSecretName(name) || CREDENTIAL.test(name);
const isName = (text: string): boolean =>
  /^[\p{L}\p{N}_$.:/*{}<>[\]-]*$/u.test(text) &&
  !/^[\d-]{4,}$/u.test(text) &&
  text.split(/[^\p{L}\p{N}]/u).every((word) => WORD.test(word));

/** `drawn` has the names of the diagrams' functions, which are no secrets. */
export function maskWritten(written: string | undefined, drawn: readonly string[]): string | undefined {
  if (written === undefined) return undefined;
  const start = written.indexOf('(') + 1;
  const callee = written.slice(0, start - 1).split('.');
  const readable = (text: string, keyword: string, isFirst: boolean): string => {
    if (hasSecret(text) || isCredential(keyword)) return MASK;
    if (isName(text) && wordsOfLiteral(text).some((word) => drawn.includes(word))) return text;
    if (ROUTE.test(text) && !isCredential(callee.at(-1) ?? '')) return maskRoute(text);
    const isNaming = keyword === '' ? isFirst || DOTTED.test(text) : NAMING_KEYWORD.test(keyword);
    return isNaming && isName(text) && !callee.some(isCredential) ? text : MASK;
  };
  return written.replace(LITERAL, (_all, keyword: string | undefined, text: string, offset: number) => {
    const shown = readable(text, keyword ?? '', offset === start);
    const cut = shown.length > LITERAL_CHARS_MAX ? `${shown.slice(0, LITERAL_CHARS_MAX)}…` : shown;
    return `${keyword === undefined ? '' : `${keyword}=`}'${cut}'`;
  });
}

/** Drops the query, and masks each segment that looks generated, as the key in a webhook's URL does. */
const maskRoute = (route: string): string =>
  route.replace(/[?#].*/su, '').replace(/(?<=\/)[^/]+/gu, (part) => (isName(part) ? part : MASK));
