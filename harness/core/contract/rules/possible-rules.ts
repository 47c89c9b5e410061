/** Recognizes a text that may be a rule, although it is none of the sentences, and says what to write instead. */
import { partsOfName } from '../../base/words/index.ts';
import { DURATION } from './durations.ts';

const SIX =
  'if it is one, write it as "once per FIELD", "FIELD never decreases per FIELD", "within 300 ms of ARROW", "at least 1 s after ARROW", "no ARROW after this per FIELD" or "critical one at a time per FIELD"';

const word = (source: string): string => String.raw`(?<![\p{L}\p{N}])(?:${source})(?![\p{L}\p{N}])`;

/** The words for units of time begin alike in most languages. A bare `s`, `m` or `h` needs digits, unlike `a minute`. */
const LONG_UNIT = String.raw`(?:mil+i|mi[ck]ro|nano)?(?:se[ck](?:[ou]nd\p{L}*|s)?|segundos?|min(?:ut\p{L}*|s)?|hours?|hrs?|horas?|heures?|stunden?|days?|tagen?|jours?|d[ií]as?|weeks?|months?|(?:милли)?сек\p{L}*|мин\p{L}*|час\p{L}*|дн\p{L}+)`;
const SOME = String.raw`an?|one|two|three|four|five|six|ten|fifteen|twenty|thirty|sixty|few|half an?`;
const ANY_DURATION = new RegExp(
  [
    word(String.raw`\d[\d.,]*[ -]?(?:${LONG_UNIT}|[mµun]s|msecs?|мс|с)|(?![1-5]00s)\d[\d.,]* ?[smh]`),
    word(String.raw`(?:${SOME}) (?:seconds|(?:milli)?second(?=$|\p{P})|milliseconds|minutes?|hours?|days?)`),
    String.raw`[\d一二两三四五六七八九十] ?(?:毫秒|ミリ秒|秒|分钟|分間|分以|小时|時間|초|분|시간)|\d ?(?:ms|s)(?=[\p{sc=Han}\p{sc=Hiragana}\p{sc=Hangul}])`,
  ].join('|'),
  'iu',
);

/** `only once`, in English and some other languages. Elsewhere, the name of an argument gives a rule away. */
const ONCE = String.raw`einmal|(?:una|uma) (?:sola |única |só )?(?:vez|volta)|une (?:seule )?fois|один раз|höchstens|maximal|eindeutig|como máximo|no máximo|au plus|au maximum|únic[oa]|не более`;
const AMOUNT = new RegExp(
  [
    word(
      String.raw`at (?:most|least)|(?:no|not|never) (?:more|fewer|less) than|(?:up to|max(?:imum)?\.?(?: of|:)?|limit(?:ed)?(?: of| to|:)?) \d+|after (?:\d+|two|three|four|five|ten) (?:\w+ )?(?:attempts|tries|retries|failures|errors|times)`,
    ),
    word(
      String.raw`(?:only|exactly|just) (?:one|once|two|twice|three|\d+|a single)|(?:one|once|a single|\d+)(?: \S+){0,3} per|once (?:only|for each|every|an?)`,
    ),
    word(
      String.raw`unique(?:ly|ness)?|single[- ]use|one[- ]time|at a time|one by one|one after (?:another|the other)|${ONCE}`,
    ),
    '一次|唯一|最多|一度|一回|한 ?번',
  ].join('|'),
  'iu',
);

/** English wordings of a rule that have no duration, amount or argument. */
const WORDINGS: readonly RegExp[] = [
  /\b(?:never|not)\b.*\b(?:twice|more than once|a second time)\b|\bno (?:duplicate|double)/iu,
  /\bmutual(?:ly)? exclusi|\bexclusive(?:ly)?\b|\b(?:never|no) (?:two|overlap)/iu,
  /(?:\bnever|not|n't|\bnon)[ -](?:decreas|regress|rewind|shrink|\w+ (?:back(?:wards?)?|down|lower|smaller)\b)|\bmonotonic|\b(?:always|strictly|only|must) (?:increas|grow|\w+ (?:forwards?|upwards?)\b)/iu,
  /\b(?:must|may|shall) (?:never|not)\b|\b(?:no|nothing|never)\b.*\bafter\b|\bafter\b.*\b(?:nothing|never|no (?:more|further|other|new))\b/iu,
];

const SUBJECT = String.raw`(?:(?:an?|the|each|every) )?[\p{L}_-]+(?: [\p{L}_-]+)?`;

/** Whole wordings that mean what one sentence means. A part of a text is not enough: `at most once a second` is a wait. */
const SAME_MEANING: readonly (readonly [RegExp, string])[] = (
  [
    [
      String.raw`${SUBJECT} (?:(?:can|may) (?:be \w+ only|only be \w+) once|is (?:\w+ (?:only|at most) once|single[- ]use)|(?:is never|must not be|cannot be) \w+ twice)`,
      'write "once per FIELD"',
    ],
    [
      String.raw`(?:(?:must |should )?(?:respond|reply|answer|finish|complete|arrive)s? )?(?:within|in (?:under|less than)|no later than|(?:deadline|SLA|SLO)(?: of|:)?|[<≤]=?) ?${DURATION}`,
      'write "within 300 ms of ARROW"',
    ],
    [
      String.raw`(?:only |at most )?one(?: [\p{L}-]+){0,2} at a time(?: per \S+)?|mutual(?:ly)? exclusi(?:on|ve)|exclusive (?:lock|access)`,
      'write "critical one at a time per FIELD" above the arrow that grants access, and "end" below the one that gives it up',
    ],
    [
      String.raw`${SUBJECT} (?:must (?:never|not) (?:decrease|go back(?:wards?)?)|is non-decreasing)`,
      'write "FIELD never decreases per FIELD"',
    ],
  ] as const
).map(([source, advice]) => [new RegExp(`^(?:${source})$`, 'iu'), advice]);

/** Whether a text has a length of time, in any language. */
export const hasDuration = (text: string): boolean => ANY_DURATION.test(text);

const COMPARED = String.raw`(?<![-=])>|<(?!-)|[=≤≥≠]|\b(?:than|below|under|above|over|exceeds?|reaches|equals?|is)\b`;
const COMPARED_NUMBER = new RegExp(String.raw`(?:${COMPARED}) ?-?\d|\d ?[<>=!≤≥≠]`, 'u');

/** Whether a label in lower case compares something with a number, as `n < 3` and `fewer than 3 failed` do. */
export const comparesNumber = (label: string): boolean => COMPARED_NUMBER.test(label);

const phraseOf = (name: string): string =>
  partsOfName(
    name.replace(
      /(?<=[\p{L}\p{N}])(?=\p{sc=Latin})(?<!\p{sc=Latin}|\p{N})|(?<=\p{sc=Latin})(?=\p{L})(?!\p{sc=Latin})/gu,
      ' ',
    ),
  ).join(' ');

/** A single letter is too often a word, and `etc.` only ends a list. */
const NO_NAME = /^(?:.|etc\.*)$/iu;

/** `coupons` and `coupon code` name `coupon`. */
function namesArgument(text: string, names: readonly string[]): boolean {
  const said = ` ${phraseOf(text)} `;
  const isUnspaced = (name: string): boolean => /[\p{sc=Han}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]/u.test(name);
  return names.some(
    (name) =>
      !NO_NAME.test(name) &&
      (isUnspaced(name) ? text.includes(name) : [' ', 's '].some((end) => said.includes(` ${phraseOf(name)}${end}`))),
  );
}

const LIMITING = /\b(?:within|under|less than|(?:later|longer) than|deadline|SL[AO])\b|[<≤]/iu;

/** Whether English words say that a text limits something. `30 seconds pass` only has a duration. */
export const statesLimit = (text: string): boolean =>
  [AMOUNT, ...WORDINGS].some((sign) => sign.test(text)) || (hasDuration(text) && LIMITING.test(text));

/** What to write instead of a text that may be a rule. Undefined for prose. `names` are the diagram's arguments. */
export function adviceFor(text: string, names: readonly string[]): string | undefined {
  const mayBeRule = hasDuration(text) || statesLimit(text) || namesArgument(text, names);
  return mayBeRule ? (SAME_MEANING.find(([wording]) => wording.test(text))?.[1] ?? SIX) : undefined;
}
