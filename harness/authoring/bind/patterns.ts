import { readPattern } from '../../diagrams/contract/index.ts';
import type { EventClass, Piece } from './event-classes.ts';

/** Looks up the parameter that reads an attribute. */
export type ParameterOf = (attribute: string) => string | undefined;

/**
 * A binding pattern that matches the events of class `one`, but not those of `rivals`, the other classes between the
 * same participants.
 */
export function patternOf(one: EventClass, rivals: readonly EventClass[], parameterOf: ParameterOf): string {
  if (one.method !== null) return `${one.method} /${one.pieces.map((piece) => segment(piece, parameterOf)).join('/')}`;
  if (one.pieces.every(({ kind }) => kind === 'text')) return exactPattern(one.sample);
  const prefix = prefixOf(one);
  const isOwn = rivals.every((rival) => rival === one || !textOf(rival).startsWith(prefix));
  return prefix.trim().length >= 3 && isOwn
    ? `label.startsWith(${JSON.stringify(prefix)})`
    : `label.matches(${JSON.stringify(`^${one.pieces.map(expression).join('')}$`)})`;
}

/** Prints a class on one line, with `*` for each variable piece. */
export const textOf = ({ method, pieces }: EventClass): string => {
  const texts = pieces.map((piece) => (piece.kind === 'text' ? piece.text : '*'));
  return method === null ? texts.join('') : `${method} /${texts.join('/')}`;
};

function segment(piece: Piece, parameterOf: ParameterOf): string {
  // A pattern cannot express a literal brace or star, so use a wildcard.
  if (piece.kind === 'text') return /[*{}]/u.test(piece.text) ? '*' : piece.text;
  const parameter = piece.attribute === null ? undefined : parameterOf(piece.attribute);
  return parameter === undefined ? '*' : `{${parameter}}`;
}

/** A pattern that matches only this label. */
export const exactPattern = (label: string): string =>
  label.trim() !== '' && readPattern(label).kind === 'label' ? label : `label == ${JSON.stringify(label)}`;

function prefixOf({ pieces }: EventClass): string {
  const end = pieces.findIndex(({ kind }) => kind === 'varies');
  return pieces
    .slice(0, end)
    .map((piece) => (piece.kind === 'text' ? piece.text : ''))
    .join('');
}

const expression = (piece: Piece): string => (piece.kind === 'varies' ? '[^\\s/]+' : escapeRegExp(piece.text));

export const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/gu, '\\$&');
