import { readPattern } from '../contract/index.ts';
import type { EventClass, Piece } from './event-classes.ts';

/** The parameter, by the attribute that has its value. */
export type ParameterOf = (attribute: string) => string | undefined;

/**
 * A pattern of the binding language that matches the events of a class, and of no other class between the same two
 * participants.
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

/** A class in one line for people: what varies is `*`. */
export const textOf = ({ method, pieces }: EventClass): string => {
  const texts = pieces.map((piece) => (piece.kind === 'text' ? piece.text : '*'));
  return method === null ? texts.join('') : `${method} /${texts.join('/')}`;
};

function segment(piece: Piece, parameterOf: ParameterOf): string {
  // A brace or a star in a path is no pattern: any segment fits there.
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
