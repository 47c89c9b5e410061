import { FAILED_STATUS_WORDS, partsOfName, suggestsError } from '../../base/words/index.ts';
import type { SingleStatusRule, StatusRule } from '../types.ts';
import { plainLabel } from './spellings.ts';
import { GRPC_ERRORS, REASON_PHRASES, statusOfPhrase } from './status-names.ts';

/** Whole words that imply a status, in any case. Other labels, such as `running` or `return pod object`, imply none. */
const SUCCESS =
  /(?<![\p{L}\p{N}_])(ok|okay|success|successful|succeeded|ack|acknowledge|acknowledged|acknowledgement)(?![\p{L}\p{N}_])/iu;
const ERROR = new RegExp(String.raw`(?<![\p{L}\p{N}_])(${FAILED_STATUS_WORDS}|errors|fails)(?![\p{L}\p{N}_])`, 'iu');
const NEGATION = /(?<![\p{L}\p{N}_])(no|not|non|without)(?![\p{L}\p{N}_])/iu;
/**
 * A label such as `Error: no stock`, which is an outcome and its explanation. The `no` in the explanation does not
 * negate the outcome.
 */
const EXPLAINED_OUTCOME = new RegExp(
  String.raw`^(?:returns?\s+)?(ok|success|${FAILED_STATUS_WORDS})(?:\s*[:(]|\s[-–]\s)(?!.*(?:\sor\s|[/|]))`,
  'iu',
);
/** In `Acknowledge write (error)`, the first word only says that this is a reply. */
const ACKNOWLEDGED_ERROR = new RegExp(String.raw`^ack(?:nowledge\w*)?\b[^()]*\((${FAILED_STATUS_WORDS})\)$`, 'iu');
/** Fields such as `success: false` and `error: null`. They describe the body, so their names imply no status. */
const UNSET_FIELD = /\b(?:ok|success|errors?|failed)"?\s*[:=]\s*(?:false|null|nil|none)\b/iu;
/**
 * Statuses whose reason phrase alone implies no error, because a successful lookup can also answer "not found",
 * "conflict", "gone", "locked" or "payment required".
 */
const AMBIGUOUS_PHRASES: ReadonlySet<number> = new Set([402, 404, 409, 410, 423]);

/** Registered HTTP statuses; `user id 123` or `page 250` names none. */
const STATUS = String.raw`(10[0-3]|20[0-8]|226|30[0-8]|4[0-2]\d|431|451|499|50\d|51[01]|52\d)(?![\p{L}\p{N}_.%])`;
const BEFORE = String.raw`(?<![\p{L}\p{N}_./:#-])`;
const NAMED = String.raw`(?:[Hh][Tt][Tt][Pp](?:\/[\d.]+)?|[Ss]tatus(?:\s+[Cc]ode)?|[Cc]ode)\s*[:=]?\s*`;
const WITH_PHRASE = [...REASON_PHRASES].map(([phrase, status]) => String.raw`${status}\s+\(?${phrase}`).join('|');
/** A number that is the value of a field, as in `balance: 500`, or an amount of money. */
const FIELD_VALUE = new RegExp(
  String.raw`(?<=\p{L}"?)(?<!(?:status|code|https?|error|fail(?:ed|ure|s)?|success|response|reply|result|returns?|denied|declined|rejected|invalid|redirect|${[...REASON_PHRASES.keys()].join('|')})"?)\s?[:=]\s*(?!${WITH_PHRASE})\d{3}\b|(?<!(?:status|code|response|result)\s)\b(?:of|is|top|first|last|limit)\s(?!${WITH_PHRASE})\d{3}\b|[$€£]\d+|\b\d{3}\s(?:USD|EUR|GBP)\b`,
  'giu',
);
const GRPC_CODES = new Map([...GRPC_ERRORS].map(([code, { name }]) => [name.replaceAll('_', ''), code]));

/**
 * A number is a status only in certain positions: first, last, in parentheses, after "status" or before a reason
 * phrase.
 */
const STATUS_PLACES: readonly RegExp[] = [
  // `200 approved` and `404 no such user` name a status, `200 rows` counts things.
  new RegExp(String.raw`^\s*${STATUS}(?!\s+\p{Ll}*[^s\s]s(?![\p{L}\p{N}_]))`, 'u'),
  new RegExp(String.raw`[([]\s*(?:${NAMED})?${STATUS}[^)\]]*[)\]]`, 'u'),
  new RegExp(String.raw`${BEFORE}${NAMED}${STATUS}`, 'u'),
  new RegExp(String.raw`${BEFORE}${STATUS}(?:\s+\p{Lu}\p{L}*){1,4}\s*$`, 'u'),
  new RegExp(String.raw`${BEFORE}${STATUS}\s*$`, 'u'),
  new RegExp(String.raw`${BEFORE}${STATUS}\s+(?:error|response|status|redirect)\b`, 'iu'),
  new RegExp(String.raw`${BEFORE}(?=${WITH_PHRASE})${STATUS}`, 'iu'),
  new RegExp(
    String.raw`\b(?:returns?|responds?|repl(?:y|ies)|answers?|fails?|rejects?|redirects?|error)\s+(?:with\s+)?(?:an?\s+)?${STATUS}(?=\s*[,;:+(-]|\s+(?:with|and|if|when|to|for|because|error|response|status)\b)`,
    'iu',
  ),
];

/** A status class such as `4xx`, anywhere in the label, unless it is negated: `non-2xx`, `no 5xx`. */
const CLASS = /(?<![\p{L}\p{N}_.:#-]|(?:no|not|without|except)\s+)([1-5])[xX]{2}(?![\p{L}\p{N}_.%])/gu;
/**
 * A slash between alternatives, as in `200/404` or `401 Unauthorized/403 Forbidden`, but not `HTTP/1.1` or
 * `/orders/404`.
 */
const SLASH = String.raw`(?<=[1-5](?:\d\d|xx)(?:\s+\p{L}+){0,4})\s*\/\s*(?=[1-5](?:\d\d|xx)(?![\p{L}\p{N}_.%]))`;
const CHOICES = new RegExp(String.raw`\s+or\s+|\s+\/\s+|\s*\|\s*|${SLASH}`, 'iu');
const LISTED = /\s*[,;]\s*/u;
/** An alternative that is a single outcome word, such as `error` in `200 or error`. */
const WORD_ALONE = new RegExp(
  String.raw`^\s*(?:an?\s+|any\s+)?(ok|okay|success|${FAILED_STATUS_WORDS})\s*[.!]?\s*$`,
  'iu',
);
const HAS_CODE = /\b[1-5](?:\d\d|xx)\b/iu;
/** Alternatives are looked for only in this many characters at the start of a label. */
const CHOICES_WITHIN = 500;

/**
 * The status that a reply's label requires, or undefined if it names none. If it names several, any of them matches.
 */
export function readStatusRule(label: string): StatusRule | undefined {
  const plain = plainLabel(label);
  // Compiling the patterns for numbers takes longer than a small check, and most labels have no digit.
  const hasDigit = /\d/.test(plain);
  const text = hasDigit ? plain.replace(FIELD_VALUE, '') : plain;
  const numbers = hasDigit ? numbersIn(text) : [];
  const rules = numbers.length > 0 ? numbers : grpcNamesIn(text);
  if (rules.length === 0) return ruleOfWords(text);
  const distinct = [...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values()];
  const [only] = distinct;
  return distinct.length === 1 ? only : { kind: 'anyOf', rules: distinct };
}

/**
 * The status of a label that is only a capitalized HTTP reason phrase, such as `Not Found`. `not found` and `Locked` do
 * not count, since they may be prose.
 */
export function readHttpOnlyStatus(label: string): number | undefined {
  const phrase = /^(?:[Rr]eturns? )?(Not Found|NOT FOUND|Payment Required)[.!]?$/u.exec(plainLabel(label))?.[1];
  return phrase === undefined ? undefined : statusOfPhrase(phrase);
}

/**
 * The status codes and classes in a label, and any outcome words listed as alternatives. Empty if it has no code or
 * class.
 */
function numbersIn(text: string): SingleStatusRule[] {
  const first = numberIn(text);
  const classes = [...text.matchAll(CLASS)].map(([, hundreds]): SingleStatusRule => ({
    kind: 'class',
    hundreds: Number(hundreds),
  }));
  if (first === null && classes.length === 0) return [];
  const choices = text.slice(0, CHOICES_WITHIN).split(CHOICES);
  const listed = choices.flatMap((choice) => choice.split(LISTED)).flatMap((one) => numberIn(one) ?? []);
  const others = choices.length > 1 ? choices.flatMap((choice, at) => ruleOfAlternative(choice, at, text) ?? []) : [];
  return [...(first === null ? [] : [first]), ...classes, ...listed, ...others];
}

/**
 * The status of an alternative without a code. Prose stands for success in `the user or 401` and `404 or the user`, but
 * explains the code in `401 missing or expired token`.
 */
function ruleOfAlternative(choice: string, at: number, text: string): SingleStatusRule | undefined {
  if (WORD_ALONE.test(choice)) return ruleOfWords(choice);
  if (HAS_CODE.test(choice) || suggestsError(choice)) return undefined;
  const choices = text.split(CHOICES);
  const coded = choices.findIndex((one) => HAS_CODE.test(one));
  const isApart =
    at < coded
      ? /^\W*(?:(?:an?|HTTP|status|error|returns?|throws?|raises?|else)\s+)*[45]/iu.test(choices[coded] ?? '')
      : /^\W*(?:HTTP\s+)?[45]\w\w\W*$/iu.test(choices[at - 1] ?? '');
  return isApart ? { kind: 'success' } : undefined;
}

/**
 * The gRPC statuses in a label. `NOT_FOUND` counts anywhere, but `NotFound` or a one-word name only if it stands alone:
 * `order CANCELLED` is not a status.
 */
function grpcNamesIn(text: string): SingleStatusRule[] {
  const choices = text.slice(0, CHOICES_WITHIN).split(/\s+or\s+|[/|,]/u);
  const rules = choices.map((choice): SingleStatusRule | undefined => {
    const alone = choice.replace(/\b(?:grpc|status|codes?|error|returns?|\d+)\b|[().:]/giu, ' ').trim();
    const name = /\b[A-Z]+(?:_[A-Z]+)+\b/u.exec(choice)?.[0] ?? (/^[A-Z][a-z]*[A-Z]/u.test(alone) ? alone : '');
    const status = GRPC_CODES.get(name.replaceAll('_', '').toUpperCase());
    return status === undefined ? undefined : { kind: 'exact', status };
  });
  if (rules.every((rule) => rule === undefined)) return [];
  // In `user or NOT_FOUND`, the other alternative is the successful result.
  const others: SingleStatusRule[] = /\sor\s|[/|]/u.test(text) ? [{ kind: 'success' }] : [];
  return rules.flatMap((rule, index) => rule ?? ruleOfWords(choices[index] ?? '') ?? others);
}

/** The rule as it would be written on an arrow. */
export function printStatusRule(rule: StatusRule): string {
  switch (rule.kind) {
    case 'exact':
      return GRPC_ERRORS.get(rule.status)?.name ?? String(rule.status);
    case 'class':
      return `${rule.hundreds}xx`;
    case 'success':
      return 'OK';
    case 'error':
      return 'error';
    case 'anyOf':
      return rule.rules.map(printStatusRule).join(' or ');
  }
}

/** What may stand around a status without saying more. */
const AROUND_STATUS = ['or', 'http', 'grpc', 'status', 'code', 'return', 'returns'];

/** Whether a text says no more than this status does, as `Created` and `HTTP 201` do for 201. */
export function namesStatus(text: string, rule: StatusRule): boolean {
  const known = new Set([...AROUND_STATUS, ...(rule.kind === 'anyOf' ? rule.rules : [rule]).flatMap(wordsOfStatus)]);
  const isSuccess = known.has('ok');
  const isKnown = (word: string): boolean => known.has(word) || (isSuccess ? SUCCESS : ERROR).test(word);
  return partsOfName(text.replace(/(?<=\d)XX/gu, 'xx')).every(isKnown);
}

/** Its code and its phrase. Any phrase of an error may have been read as `error`. */
function wordsOfStatus(rule: SingleStatusRule): string[] {
  const code = rule.kind === 'exact' ? rule.status : undefined;
  const phrases = [...REASON_PHRASES].filter(([, status]) => (rule.kind === 'error' ? status >= 400 : status === code));
  const outcome = /^2/u.test(printStatusRule(rule)) ? 'ok' : '';
  return partsOfName([printStatusRule(rule), code, outcome, ...phrases.map(([phrase]) => phrase)].join(' '));
}

function numberIn(text: string): SingleStatusRule | null {
  for (const place of STATUS_PLACES) {
    const digits = place.exec(text)?.[1];
    if (digits !== undefined) return { kind: 'exact', status: Number(digits) };
  }
  return null;
}

/** An unknown word may be another error, as in `rate limited or error`. So a result is a thing, or a known state. */
const RESULT_OR_ERROR = new RegExp(
  String.raw`^((?:an?|the)\s.+|running|started|ready|created|done|found)\sor\s(?:an?\s)?(?:${FAILED_STATUS_WORDS})$`,
  'iu',
);

/** Whether the label names a result or an error, as `running or failed` does. `a timeout or error` names two errors. */
function isResultOrError(label: string): boolean {
  const result = RESULT_OR_ERROR.exec(label)?.[1];
  return result !== undefined && !suggestsError(result);
}

function ruleOfWords(label: string): SingleStatusRule | undefined {
  if (UNSET_FIELD.test(label) || isResultOrError(label)) return undefined;
  const phrase = statusOfPhrase(label.replace(/^returns?\s/iu, '')) ?? 0;
  // Any error fits: authors write "Unauthorized" for 401, 403 and gRPC's PERMISSION_DENIED alike.
  if (phrase >= 400 && !AMBIGUOUS_PHRASES.has(phrase)) return { kind: 'error' };
  const text = (EXPLAINED_OUTCOME.exec(label) ?? ACKNOWLEDGED_ERROR.exec(label))?.[1] ?? label;
  const isError = ERROR.test(text);
  const isSuccess = SUCCESS.test(text);
  // A label such as "no error" or "success or failed" does not clearly name one outcome, so it requires none.
  if (NEGATION.test(text) || isError === isSuccess) return undefined;
  return { kind: isError ? 'error' : 'success' };
}
