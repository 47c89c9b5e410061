/** Reads what the label of a branch or of a prose reply says about an outcome. */
import { FAILED_STATUS_WORDS } from '../../base/words/index.ts';
import type { SingleStatusRule, StatusRule } from '../types.ts';
import { plainLabel } from './spellings.ts';
import { REASON_PHRASES } from './status-names.ts';
import { readStatusRule } from './status-rule.ts';

/** Whether a loop repeats one call until it gets the reply that it wants. */
export const isRetryLabel = (text: string): boolean =>
  /\b(?:re-?tr(?:y|ies|ying)|poll\w*|until|while|attempts?|tries|again|back-?off|wait\w*|ready|pending|every \d)/iu.test(
    text,
  );

/** Whether a loop ends at the first success. A poll does not, and neither does a loop over items. */
export const endsAtSuccess = (text: string): boolean =>
  /\b(?:re-?tr(?:y|ies|ying)|attempts?|tries|back-?off)\b/iu.test(text) &&
  !/\b(?:poll\w*|while|wait\w*|ready|pending|each|foreach|per|all|every(?! \d)|parallel|concurrent\w*|until(?! (?:(?:it|the \w+) )?(?:succe|works|ok\b|2\d\d|2xx)))\b/iu.test(
    text,
  );

/** The status in the label of a branch. */
export interface BranchStatus {
  readonly rule: StatusRule;
  /** Only this status leads to the branch. False for `404 or empty`. */
  readonly isNecessary: boolean;
  /** This status always leads to the branch. False for `401 and token expired`. */
  readonly isSufficient: boolean;
  /** Statuses that no branch names, and that may lead here despite `isNecessary`. */
  readonly also?: readonly SingleStatusRule[];
}

const PHRASES = [...REASON_PHRASES.keys()].join('|');
const CODE = String.raw`[1-5](?:\d\d|xx)\b`;
/** Conditions often contain other numbers, as in `total > 500` and `100 or more items`, so a status needs context. */
const HAS_STATUS = new RegExp(
  [
    String.raw`^(?:(?:on|if|when)\s+)?${CODE}(?:$|\s*[:(,/|-]\s*(?!\d{3}\s+[a-z]+s\b)|\s+or\s+(?!more|less|fewer)|\s+(?!or\b)\p{L}*[^s\s]\b)`,
    String.raw`\b(?:status|https?|code|returns?|returned|responds?|repl(?:y|ies)|response|answers?|error|with)[\s:=]+(?:is\s+)?${CODE}(?!\s+\p{Ll}+s\b)`,
    String.raw`\(${CODE}\)|\b[1-5]xx\b|\b${CODE}\s+(?:${PHRASES})\b`,
  ].join('|'),
  'iu',
);
const GRPC_NAME = /\b[A-Z]+(?:_[A-Z]+)+\b|^(?:UNAVAILABLE|UNAUTHENTICATED|UNIMPLEMENTED)$/u;
const OUTCOME_WORD = new RegExp(
  String.raw`^(?:(?:on|if|an?|any|the|call|request|response)\s+)*(ok|success|${FAILED_STATUS_WORDS}|fails)$`,
  'iu',
);
const COMPARISON = /[<>≤≥≠]|!=|\b(?:except|unless|other than|ms|seconds?)\b/iu;
/** `not 200` negates the status, while `403 not cleared` and `not cleared (403)` explain it. */
const NEGATED_STATUS =
  /\b(?:not(?! found| allowed| modified)|non|no(?! content))\b[^(]*?(?:\d(?:\d\d|xx)|[A-Z]_[A-Z])/iu;
const CONJUNCTION = /&|\b(?:and|but|after|while|first|again|once|retr\w+|attempts?)\b/iu;
const FILLER = new RegExp(
  String.raw`${CODE}|\b(?:${PHRASES}|on|if|when|is|or|status|https?|code|returns?|response|success)\b|[^\p{L}]`,
  'giu',
);

/** Reads `402`, `status 404`, `declined (402)`, `4xx`, `NOT_FOUND`, or a word such as `success` on its own. */
export function readBranchStatus(label: string): BranchStatus | undefined {
  const text = plainLabel(label.slice(0, 200))
    .replace(/^\[|\]$/gu, '')
    .replace(/=+/gu, ' ')
    .trim();
  // Ignore a label that `record` wrote (`… seen in 3 requests`). Its status may be that of any reply in the branch, and
  // is also drawn on that reply.
  if (/\bseen in \d+ /u.test(text)) return undefined;
  const word = OUTCOME_WORD.exec(text)?.[1];
  const hasStatus =
    (HAS_STATUS.test(text) || GRPC_NAME.test(text)) && !COMPARISON.test(label) && !NEGATED_STATUS.test(label);
  const rule = word !== undefined || hasStatus ? readStatusRule(word ?? text) : undefined;
  if (rule === undefined) return undefined;
  if (word !== undefined) return { rule, isNecessary: false, isSufficient: true };
  const choices = text.split(/\s+or\s+|\|\|?|\s\/\s/iu);
  return {
    rule,
    isNecessary: choices.every((choice) => /\d\d\d|\dxx|[A-Z]_[A-Z]|^[A-Z]+$/u.test(choice)),
    // Extra words after an error only explain it. After a success they narrow it: not every 200 leads to `200 cached`.
    isSufficient: !CONJUNCTION.test(text) && (rulesIn(rule).every(isErrorRule) || text.replace(FILLER, '') === ''),
  };
}

/** The alternatives of a rule. */
export const rulesIn = (rule: StatusRule | undefined): readonly SingleStatusRule[] =>
  rule === undefined ? [] : rule.kind === 'anyOf' ? rule.rules : [rule];

/** Whether only errors satisfy the rule. Codes below 100 are those of gRPC. */
export function isErrorRule(rule: SingleStatusRule): boolean {
  if (rule.kind === 'exact') return rule.status >= 400 || (rule.status > 0 && rule.status < 100);
  return rule.kind === 'class' ? rule.hundreds >= 4 : rule.kind === 'error';
}

/** Whether only HTTP 5xx satisfies the rule. */
export const isServerError = (rule: SingleStatusRule): boolean => covers({ kind: 'class', hundreds: 5 }, rule);

/** Whether every status that satisfies `inner` satisfies `outer` too. */
export function covers(outer: SingleStatusRule, inner: SingleStatusRule): boolean {
  switch (outer.kind) {
    case 'exact':
      return inner.kind === 'exact' && inner.status === outer.status;
    case 'class':
      if (inner.kind === 'class') return inner.hundreds === outer.hundreds;
      return inner.kind === 'exact' && Math.floor(inner.status / 100) === outer.hundreds;
    case 'success':
    case 'error':
      return isErrorRule(inner) === (outer.kind === 'error');
  }
}

/** Whether some status may satisfy both rules. */
export const overlaps = (one: StatusRule, other: StatusRule): boolean =>
  rulesIn(one).some((a) => rulesIn(other).some((b) => covers(a, b) || covers(b, a)));
