import { getOrCompute } from '../collections/index.ts';
import { customRanges, isCustomSecretName } from './custom.ts';
import { createMasker, MASK } from './mask-text.ts';
import { isHashed, isSecretName, looksGenerated } from './patterns.ts';
import { maskPayload, maskQuotedSql, maskSpanLabels } from './payloads.ts';
import { ellipsized } from '../text/index.ts';
import { FIELDS_WITH_FIELDS, LINE_FIELD } from './convention-fields.ts';
import { hideFields, maskLine } from './line-fields.ts';
import { ShownFields, type UsedNames } from './shown-fields.ts';

/** Fields whose keys are names chosen by the traced system. */
const NAMED_VALUES = new Set(['attributes', 'key', 'headers']);
/** Diagrams, and fields that reports and `merge` interpret. Only credentials are masked in them, never custom patterns or SQL. */
const STRUCTURE = new Set([
  ...['diagram', 'diagrams', 'arrows', 'coverage', 'spec', 'used', 'file', 'runId', 'traceId', 'id', 'replyTo'],
  ...['kind', 'outcome', 'status', 'severity', 'code', 'order', 'protocol'],
]);

/** The events of a run. A report may count thousands of runs and show a few, so these are masked when they are read. */
const ROWS = new Set(['excerpt', 'timeline']);

/** The longest line of a log that a report quotes. */
const LINE_CHARS_MAX = 400;

/** Which values of a trace an output may have. */
export interface Disclosure {
  /** Of each diagram that the data is about. */
  readonly used: readonly UsedNames[];
  /** Lines of a log keep all their fields, and lose only their secrets. */
  readonly hasWholeLines?: boolean | undefined;
}

/**
 * Returns a copy of plain data (an event, trace, diagram or verdict) with its secrets and application data masked. An attribute
 * or key parameter with a secret name is masked entirely, and its value is also masked wherever other strings quote it.
 * With a `disclosure`, every attribute that nothing uses is masked too.
 */
export function maskData<T>(data: T, disclosure?: Disclosure): T {
  const isSecret = memoized((name) => isSecretName(name) || isCustomSecretName(name));
  const shown = new ShownFields(disclosure?.used ?? [EVERYTHING]);
  const masker = createMasker(secretValuesIn(data, isSecret), (text) => shown.isDrawn(text));
  const maskCredentials = memoized(masker);
  const maskAll = memoized((original) => {
    const text = maskQuotedSql(original);
    return masker(text, customRanges(text));
  });
  const hideInside = memoized((text) => ellipsized(maskAll(hideFields(text, shown)), LINE_CHARS_MAX));
  const quoteLine = (disclosure?.hasWholeLines ?? disclosure === undefined) ? maskLine : hideInside;
  const choose = (name: string, value: unknown): unknown => {
    if (name === LINE_FIELD) return quoteLine(String(value));
    if (FIELDS_WITH_FIELDS.has(name) && !shown.has(name)) return hideInside(String(value));
    return shown.has(name) ? value : MASK;
  };
  const maskNamed = (fields: Fields, isChosen: boolean, mask: Mask): Fields => {
    const copy = { ...fields };
    for (const name of Object.keys(copy)) {
      const value = isSecret(name) && !isHashed(fields[name]) ? MASK : maskPayload(name, fields);
      copy[name] = maskValue(isChosen ? choose(name, value) : value, mask);
    }
    return copy;
  };
  const maskField = (name: string, value: unknown, mask: Mask): unknown => {
    const own = STRUCTURE.has(name) ? maskCredentials : mask;
    return NAMED_VALUES.has(name) && isRecord(value)
      ? maskNamed(value, name === 'attributes', own)
      : maskValue(value, own);
  };
  const maskValue = (value: unknown, mask: Mask): unknown => {
    if (typeof value === 'string') return mask(value);
    if (Array.isArray(value)) return value.map((item) => maskValue(item, mask));
    if (!isRecord(value)) return value;
    const copy = { ...value };
    const { span, attributes } = value;
    if (isRecord(span) && isRecord(attributes)) copy['span'] = maskSpanLabels(span, attributes);
    for (const name of Object.keys(copy)) {
      const field = copy[name];
      if (ROWS.has(name)) defineLazily(copy, name, () => maskValue(field, mask));
      else copy[name] = maskField(name, field, mask);
    }
    return copy;
  };
  // The copy has the same shape as the original, which the compiler cannot infer.
  return maskValue(data, maskAll) as T;
}

/** Masks the secrets in the text of a diagram's file. Its SQL and the names that it draws stay. */
export function maskSource(text: string, { used }: Disclosure): string {
  const shown = new ShownFields(used);
  return createMasker([], (one) => shown.isDrawn(one))(text, customRanges(text));
}

type Fields = Record<string, unknown>;
type Mask = (text: string) => string;

const EVERYTHING: UsedNames = { fields: ['*'], texts: [] };

function secretValuesIn(data: unknown, isSecret: (name: string) => boolean): ReadonlySet<string> {
  const secrets = new Set<string>();
  const visit = (value: unknown, hasNames: boolean): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, false);
    if (!isRecord(value)) return;
    for (const name in value) {
      if (!hasNames || !isSecret(name)) visit(value[name], NAMED_VALUES.has(name));
      else
        for (const item of [value[name]].flat())
          if (typeof item === 'string' && looksGenerated(item) && !isHashed(item)) secrets.add(item);
    }
  };
  visit(data, false);
  return secrets;
}

function defineLazily(fields: Fields, name: string, compute: () => unknown): void {
  let value: unknown;
  Object.defineProperty(fields, name, { get: () => (value ??= compute()) });
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Verdicts repeat the same few names and labels many thousands of times. */
function memoized<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => getOrCompute(cache, text, () => compute(text));
}
