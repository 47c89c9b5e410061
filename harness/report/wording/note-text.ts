import type { Note } from '../../core/verdict/index.ts';

/** A finding that the binding accepts says so, because its advice would otherwise read as still open. */
export const noteText = ({ kind, text }: Pick<Note, 'kind' | 'text'>): string =>
  kind === 'accepted' ? `accepted: ${text}` : text;
