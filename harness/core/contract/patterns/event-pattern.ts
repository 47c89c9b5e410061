import { selectorsNamed } from '../arrows/addresses.ts';
import type { EventBinding, Path } from '../binding/binding.ts';
import { patternMatch } from '../compile/messages.ts';
import type { Sources } from '../compile/sources.ts';
import type { EventPattern, Forbidden } from '../types.ts';

/** `From -> To: pattern`; without the arrow the whole text is the pattern. */
export interface ArrowPattern {
  readonly ends: { readonly from: string; readonly to: string; readonly isReply: boolean } | null;
  readonly pattern: string;
  /** Where the pattern begins in the text. */
  readonly offset: number;
}

const ARROW = /^\s*(\S[^:]*?)\s(-->>|-->|->>|->|-x|-\))\s+(\S[^:]*?)\s*:\s*/u;

/** Splits a `forbid` or `ends` entry into arrow and pattern. No CEL expression has an arrow before its first colon. */
export function readArrowPattern(text: string): ArrowPattern {
  const [head, from, shaft, to] = ARROW.exec(text) ?? [];
  if (head === undefined || from === undefined || to === undefined) return { ends: null, pattern: text, offset: 0 };
  const ends = { from, to, isReply: shaft?.startsWith('--') === true };
  return { ends, pattern: text.slice(head.length), offset: head.length };
}

/** Compiles a pattern for an event outside the diagram's arrows. */
export function eventPattern(binding: EventBinding, path: Path, sources: Sources): EventPattern {
  const { match, when } = typeof binding === 'string' ? { match: binding } : binding;
  const { ends = null, pattern } = match === undefined ? {} : readArrowPattern(match);
  const place = typeof binding === 'string' ? path : [...path, 'match'];
  return {
    from: ends && selectorsNamed(sources.lifelines, ends.from),
    to: ends && selectorsNamed(sources.lifelines, ends.to),
    isReply: ends?.isReply ?? null,
    match: { ...patternMatch(pattern, [when], place, sources), inside: { kind: 'free' } },
  };
}

/** What an entry of `forbid` demands of its message. */
export const forbiddenRule = (rule: Forbidden | undefined): string =>
  rule?.unlessDrawn === true ? 'must match an arrow of the diagram' : 'must never occur';
