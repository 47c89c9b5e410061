/** Builds the parts of a row that several situations share. */
import type { Evidence } from './types.ts';

/** Any of the phrases, as whole words. `…` is a gap of up to three words, none of which is a negation. */
export const phrases = (...list: readonly string[]): RegExp =>
  new RegExp(String.raw`\b(?:${list.join('|').replaceAll(' … ', String.raw`(?: (?!not? )\w+){0,3} `)})\b`);

/** The evidence of a request that gets one of these statuses. */
export const refusal = (...statuses: readonly number[]): Evidence => ({
  text: `a request that is answered with ${statuses.join(' or ')}`,
  statuses,
});
