/** Reads the values that an event gives to shared placeholders, in a form that can be compared. */
import {
  decoded,
  matchQuery,
  matchTemplate,
  readRequestLine,
  type Contract,
  type ContractMessage,
  type Matcher,
  type PlaceholderUse,
  type SharedPlaceholder,
} from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { memoize } from '../../base/collections/index.ts';
import { capturingContentOf } from './compiled-message.ts';
import { requestOf } from './content.ts';
import { frameValue, isFramed } from './frames.ts';
import { perContract } from './per-contract.ts';
import { valueOf } from './selectors.ts';

/** The value of a placeholder in one event. */
export interface PlaceholderValue {
  /** Index into `Contract.placeholders`. */
  readonly placeholder: number;
  /** The value as it was recorded. */
  readonly text: string;
  /** The normalized value, followed by the parts of it that may be the value: `7` in `7.json` and in `7:cart`. Empty if hidden. */
  readonly forms: readonly string[];
  /**
   * The arrow stands for an operation on several keys, as in a Redis pipeline or an `MGET`, and this value is only the
   * first of them.
   */
  readonly isOneOfSeveral: boolean;
}

/** The values of the placeholders of `message`, for an event that matches it. */
export function placeholderValues(contract: Contract, message: number, event: TraceEvent): readonly PlaceholderValue[] {
  if (contract.placeholders === undefined) return [];
  return (readersOf(contract).get(message) ?? []).flatMap(({ placeholder, read }) => {
    const text = read(event) ?? (contract.placeholders?.[placeholder]?.isRequired === true ? HIDDEN : undefined);
    if (text === undefined) return [];
    const isOneOfSeveral = event.span?.standsForRepeats === true || /^M(?:GET|SET)/iu.test(event.label);
    return [{ placeholder, text, forms: isHidden(text) ? [] : formsOf(text), isOneOfSeveral }];
  });
}

/** The contract with its `uncompared` placeholders after the others, for reading their values. */
export const withUncompared = perContract((contract): Contract =>
  contract.uncompared
    ? { ...contract, placeholders: [...(contract.placeholders ?? []), ...contract.uncompared] }
    : contract,
);

/**
 * Whether the values of a placeholder must be compared. That is unnecessary for a key parameter, because events with
 * different values go to different instances, unless one message uses the placeholder twice.
 */
export const needsComparison = ({ key }: Contract, { name, uses }: SharedPlaceholder): boolean =>
  !key.includes(name) || new Set(uses.map(({ message }) => message)).size < uses.length;

/** Whether two values that are not hidden stand for the same thing. */
export const areSameValue = ({ forms: one }: PlaceholderValue, { forms: other }: PlaceholderValue): boolean =>
  one.includes(other[0] ?? '') || other.includes(one[0] ?? '');

type Reader = (event: TraceEvent) => string | undefined;

const readersOf = perContract(({ placeholders = [], messages }) => {
  const readers = placeholders.flatMap(({ name, uses }, placeholder) =>
    uses.flatMap((use) => {
      const match = messages[use.message]?.match;
      return match === undefined ? [] : [{ message: use.message, placeholder, read: readerOf(name, use, match) }];
    }),
  );
  return Map.groupBy(readers, ({ message }) => message);
});

/** The value that an event has in the place of a label's `{name}`, unless it hides it. */
export function placeholderText(
  name: string,
  { index, match }: ContractMessage,
  event: TraceEvent,
): string | undefined {
  const text = readerOf(name, { message: index }, match)(event);
  return text === undefined || isHidden(text) ? undefined : decoded(text);
}

function readerOf(name: string, { query, field, expression }: PlaceholderUse, match: Matcher): Reader {
  const { template } = match;
  const byExpression = expression === undefined ? undefined : valueOf(expression);
  if (field !== undefined || byExpression !== undefined)
    return (event) => {
      if (field === undefined || !isFramed(event)) return byExpression?.(event) ?? undefined;
      // An object or a list has no value to compare.
      const text = String(frameValue(event, field) ?? '');
      return /^(?:[[{]…[\]}]|null|)$/u.test(text) ? undefined : text;
    };
  if (query !== undefined) return (event) => matchQuery(query, requestOf(event)?.query ?? null)?.get(name) ?? HIDDEN;
  const content = capturingContentOf(match);
  if (template === undefined) return (event) => content(event)?.get(name);
  const byPath = { method: template.method, segments: template.segments, query: [] };
  return (event) => {
    // Behind a proxy, the arrow may have the path that the server saw, which is among the span's labels.
    const requests = [requestOf(event), ...(event.span?.labels ?? []).map(readRequestLine)];
    const values = requests.map((one) => one && matchTemplate(byPath, one.method, one.path, null)?.get(name));
    const inProse = requests[0] === null ? content(event)?.get(name) : undefined;
    return [...values, inProse].find((value) => value != null && !isHidden(value)) ?? HIDDEN;
  };
}

const HIDDEN = '?';
/** A route template such as `{id}` or `:id`, or what SDKs and collectors write in place of a value. */
const NOT_A_VALUE =
  /^(?:\$?\{.*\}|<.*>|\[.*\]|[:$][a-z_][\w-]*\??|[?*]+|x{3,}|\.{3}|…|_*(?:redacted|masked|filtered)_*)$|[*•]{3}|redacted/iu;

/** Whether a text stands where a value would be, but is none. */
export const isHidden = (text: string): boolean => NOT_A_VALUE.test(text);

function formsOf(text: string): readonly string[] {
  const whole = normalizeValue(text);
  const parts = [...whole.split(':'), whole.replace(/\.(?:json|xml|html?|txt|csv|pdf|png|jpe?g)$/u, '')];
  return [...new Set([whole, ...parts.map(normalizeValue)])];
}

/** Ignores percent-encoding, `+` for a space, case, quotes, the dashes of a UUID and leading zeros. */
export const normalizeValue = memoize((text) =>
  decoded(decoded(text))
    .normalize()
    .toLowerCase()
    .replaceAll('+', ' ')
    .replace(/^(["'])(.*)\1$/u, '$2')
    .replace(/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/u, (uuid) => uuid.replaceAll('-', ''))
    .replace(/^0+(?=\d+$)/u, ''),
);
