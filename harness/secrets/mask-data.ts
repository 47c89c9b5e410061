import { createMasker, MASK } from './mask-text.ts';
import { isSecretName, looksGenerated } from './patterns.ts';

/** Fields whose keys are names chosen by the traced system. */
const NAMED_VALUES = new Set(['attributes', 'key', 'headers']);

/**
 * Returns a copy of plain data (an event, trace, diagram or verdict) with its secrets masked. An attribute or key
 * parameter with a secret name is masked entirely, and its value is also masked wherever other strings quote it.
 */
export function maskData<T>(data: T): T {
  const isSecret = memoized(isSecretName);
  const mask = memoized(createMasker(secretValuesIn(data, isSecret)));
  const maskValue = (value: unknown, hasNames: boolean): unknown => {
    if (typeof value === 'string') return mask(value);
    if (Array.isArray(value)) return value.map((item) => maskValue(item, false));
    if (!isRecord(value)) return value;
    const copy = { ...value };
    for (const name of Object.keys(copy))
      copy[name] = hasNames && isSecret(name) ? MASK : maskValue(copy[name], NAMED_VALUES.has(name));
    return copy;
  };
  // The copy has the same shape as the original, which the compiler cannot infer.
  return maskValue(data, false) as T;
}

function secretValuesIn(data: unknown, isSecret: (name: string) => boolean): ReadonlySet<string> {
  const secrets = new Set<string>();
  const visit = (value: unknown, hasNames: boolean): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, false);
    if (!isRecord(value)) return;
    for (const name of Object.keys(value)) {
      if (!hasNames || !isSecret(name)) visit(value[name], NAMED_VALUES.has(name));
      else
        for (const item of [value[name]].flat())
          if (typeof item === 'string' && looksGenerated(item)) secrets.add(item);
    }
  };
  visit(data, false);
  return secrets;
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Verdicts repeat the same few names and labels many thousands of times. */
function memoized<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    const result = compute(text);
    cache.set(text, result);
    return result;
  };
}
