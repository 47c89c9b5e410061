import { createMasker, MASK } from './mask-text.ts';
import { isSecretName, looksGenerated } from './patterns.ts';

/** Fields whose keys are names chosen by the traced system. */
const NAMED_VALUES = new Set(['attributes', 'key', 'headers']);

/**
 * Returns a copy of plain data (an event, trace, diagram or verdict) with its secrets masked. An attribute or key
 * parameter with a secret name is masked entirely, and its value is also masked wherever other strings quote it.
 */
export function maskData<T>(data: T): T {
  const known = new Set<string>();
  collectSecrets(data, false, known);
  const mask = createMasker(known);
  // Verdicts repeat the same few labels many thousands of times.
  const cache = new Map<string, string>();
  const maskCached = (text: string): string => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    const masked = mask(text);
    cache.set(text, masked);
    return masked;
  };
  // The copy has the same shape as the original, which the compiler cannot infer.
  return maskValue(data, false, maskCached) as T;
}

function collectSecrets(value: unknown, hasNames: boolean, known: Set<string>): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [name, inner] of Object.entries(value) as [string, unknown][]) {
    if (!hasNames || !isSecretName(name)) collectSecrets(inner, NAMED_VALUES.has(name), known);
    else
      for (const secret of [inner].flat()) if (typeof secret === 'string' && looksGenerated(secret)) known.add(secret);
  }
}

function maskValue(value: unknown, hasNames: boolean, mask: (text: string) => string): unknown {
  if (typeof value === 'string') return mask(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => maskValue(item, false, mask));
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [
      name,
      hasNames && isSecretName(name) ? MASK : maskValue(inner, NAMED_VALUES.has(name), mask),
    ]),
  );
}
