/** The fields that say how a step ended, by the last word of their names. */
import { partsOfName } from './names.ts';

/**
 * `status`: an HTTP status, if it has the form of one. `exit`: an exit code. `errors`: their number. `success`: a flag or
 * a count.
 */
export type OutcomeKind = 'status' | 'exit' | 'errors' | 'success' | 'none';

/** A setting says what may happen, and a postal code is no outcome. */
const NO_OUTCOME =
  /^(?:max|min|ignore|allow|allowed|expected|previous|prev|old)\b|\b(?:on|if|zip|postal|post|area|country|dial|region|product|item|promo|discount|room|sort|op|key|char|security|verification) \S+$/u;

const KINDS: readonly (readonly [RegExp, OutcomeKind])[] = [
  [NO_OUTCOME, 'none'],
  [/(?:\bexit|\breturn) ?(?:code|status)$/u, 'exit'],
  [/(?:status|code|result)$/u, 'status'],
  [/errors?(?: count)?$/u, 'errors'],
  [/success$|^ok$/u, 'success'],
];

/** What kind of outcome a field is. */
export function outcomeKindOf(field: string): OutcomeKind {
  const words = partsOfName(field).join(' ');
  return KINDS.find(([name]) => name.test(words))?.[1] ?? 'none';
}

const FAILING: Readonly<Partial<Record<OutcomeKind, RegExp>>> = {
  status: /^[45]\d\d$/u,
  exit: /^-?0*[1-9]\d*$/u,
  errors: /^(?:0*[1-9]\d*|true)$/iu,
  success: /^(?:false|0)$/iu,
};

/** Whether the value is an HTTP error, an exit code or a count of errors other than zero, or a success that is none. */
export const isFailingOutcome = (kind: OutcomeKind, value: unknown): boolean =>
  FAILING[kind]?.test(String(value)) ?? false;

/** The digits of a line that may be the status in such a field, as the source of a regular expression. */
export const OUTCOME_DIGITS = String.raw`(?<!\d)(?=[1-9]\d\d(?!\d))(?<=(?:[sS]tatus|STATUS|[cC]ode|CODE|[rR]esult|RESULT)["']? ?[=:]\s{0,20}["']?)\d{3}`;
