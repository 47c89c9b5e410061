/** Prepares a verdict or other plain data for an output. */
import { customRanges } from './custom.ts';
import { showUsedValue } from './free-text.ts';
import type { Range } from './colours.ts';
import { createMasker, MASK } from './mask-text.ts';
import { wordsOf } from './ordinary-words.ts';
import { looksGenerated } from './patterns.ts';
import {
  isSecretValue,
  showAttributes,
  showEvent,
  showSite,
  type ErrorSite,
  type LabelledEvent,
} from './shown-events.ts';
import { shortSecretsInProse } from './short-secrets.ts';
import { isHiddenName, ShownFields, type UsedNames } from './shown-fields.ts';
import { maskQuotedSql } from './payloads.ts';

/** Fields whose keys are names chosen by the traced system. */
const NAMED_VALUES = new Set(['attributes', 'key', 'headers']);
/** Diagrams, and fields that reports and `merge` interpret. Only credentials are masked in them, never custom patterns or SQL. */
const STRUCTURE = new Set([
  ...['diagram', 'diagrams', 'arrows', 'coverage', 'spec', 'used', 'file', 'runId', 'traceId', 'id', 'replyTo'],
  ...['kind', 'outcome', 'status', 'severity', 'code', 'order', 'protocol'],
]);

/** The events of a run. A report may count thousands of runs and show a few, so these are masked when they are read. */
const ROWS = new Set(['excerpt', 'timeline', 'otherLines']);

/** Which values of a trace an output may have. */
export interface Disclosure {
  /** Of each diagram that the data is about. */
  readonly used: readonly UsedNames[];
  /** Lines, labels and error messages lose only their secrets. */
  readonly hasWholeTexts?: boolean;
}

/** For data that stays on this machine. */
const EVERYTHING: Disclosure = { used: [{ fields: ['*'], texts: [] }], hasWholeTexts: true };

/**
 * Returns a copy of plain data (an event, trace, diagram or verdict) in which each event has only what `disclosure` allows.
 * Secrets are masked in all its strings, also where they quote the value of an attribute with a secret's name.
 */
export function maskData<T>(data: T, disclosure: Disclosure = EVERYTHING): T {
  const isSecretKey = memoized((name) => isSecretValue(name, ''));
  const shown = new ShownFields(disclosure.used, disclosure);
  const masker = createMasker(secretValuesIn(data, isSecretKey), (text) => shown.isDrawn(text));
  const maskCredentials = memoized(masker);
  const findShortSecrets = shortSecretFinder(data, shown);
  const maskAll = memoized((original) => {
    const text = maskQuotedSql(original);
    return masker(text, [...customRanges(text), ...findShortSecrets(text)]);
  });
  const isHiddenKey = memoized((name) => isHiddenName(name) && !shown.has(name));
  const maskNamed = (fields: Fields, scope: Scope): Fields =>
    mapValues(fields, (value, name) =>
      isSecretValue(name, value) || isHiddenKey(name) ? MASK : maskValue(showUsedValue(value, shown), scope),
    );
  const maskField = (name: string, value: unknown, scope: Scope): unknown => {
    const own = STRUCTURE.has(name) ? { ...scope, mask: maskCredentials } : scope;
    return NAMED_VALUES.has(name) && isRecord(value) ? maskNamed(value, own) : maskValue(value, own);
  };
  const maskValue = (value: unknown, outer: Scope): unknown => {
    if (typeof value === 'string') return outer.mask(value);
    if (Array.isArray(value)) return value.map((item) => maskValue(item, outer));
    if (!isRecord(value)) return value;
    const { key } = value;
    const scope = isRecord(key) ? { ...outer, key: Object.values(maskNamed(key, outer)).map(String) } : outer;
    const copy: Fields = { ...chosenFrom(value, shown, scope.key) };
    for (const name of Object.keys(copy)) {
      const field = copy[name];
      if (ROWS.has(name)) defineLazily(copy, name, () => maskValue(field, scope));
      else copy[name] = maskField(name, field, scope);
    }
    return copy;
  };
  // The copy has the same shape as the original, which the compiler cannot infer.
  return maskValue(data, { mask: maskAll, key: [] }) as T;
}

/** Masks the secrets in the text of a diagram's file. The names that it draws stay. */
export function maskSource(text: string, { used }: Disclosure): string {
  const shown = new ShownFields(used);
  return createMasker([], (one) => shown.isDrawn(one))(text, customRanges(text));
}

type Fields = Record<string, unknown>;

/** How the strings of one part of the data are masked, and the key of the run that it belongs to. */
interface Scope {
  readonly mask: (text: string) => string;
  readonly key: readonly string[];
}

/** Text of the trace is in events, and in the name and error message of a span's place in the code. */
function chosenFrom(record: Fields, shown: ShownFields, key: readonly string[]): object {
  if (isEvent(record)) return showEvent(record, shown, key);
  if (isRecord(record['attributes']))
    return { ...record, attributes: showAttributes(record['attributes'], shown, key) };
  return isSite(record) ? showSite(record, shown, key) : record;
}

const isSite = (record: Fields): record is Fields & ErrorSite => hasTexts(record, 'service', 'span');

const isEvent = (record: Fields): record is Fields & LabelledEvent => hasTexts(record, 'label', 'from', 'to');

const hasTexts = (record: Fields, ...names: string[]): boolean =>
  names.every((name) => typeof record[name] === 'string');

const mapValues = (fields: Fields, map: (value: unknown, name: string) => unknown): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, map(value, name)]));

function secretValuesIn(data: unknown, isSecret: (name: string) => boolean): ReadonlySet<string> {
  const secrets = new Set<string>();
  const visit = (value: unknown, hasNames: boolean): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, false);
    if (!isRecord(value)) return;
    for (const name in value) {
      if (!hasNames || !isSecret(name)) visit(value[name], NAMED_VALUES.has(name));
      else
        for (const item of [value[name]].flat())
          if (typeof item === 'string' && looksGenerated(item) && isSecretValue(name, item)) secrets.add(item);
    }
  };
  visit(data, false);
  return secrets;
}

/** A password in a test may be the name of its service, which a diagram or a line to paste needs as it is. */
function shortSecretFinder(data: unknown, shown: ShownFields): (text: string) => Range[] {
  let nodeWords: ReadonlySet<string> | undefined;
  const isOfNode = (secret: string): boolean =>
    (nodeWords ??= new Set([...new Set(nodesIn(data))].flatMap(wordsOf))).has(secret.toLowerCase());
  return (text) => shortSecretsInProse(text, shown).filter((range) => !isOfNode(text.slice(...range)));
}

function nodesIn(data: unknown): string[] {
  if (Array.isArray(data)) return data.flatMap(nodesIn);
  if (!isRecord(data)) return [];
  return isEvent(data) ? [data.from, data.to] : Object.values(data).flatMap(nodesIn);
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
  return (text) => cache.getOrInsertComputed(text, () => compute(text));
}
