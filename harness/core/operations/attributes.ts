/** Reads the values of span attributes. */
import type { Attributes } from './convention.ts';
import { memoizeSharedPair } from './memoize.ts';

/** The first of these attributes that has a value, as text. */
export function firstText(attributes: Attributes, names: readonly string[]): string | undefined {
  for (const name of names) {
    const value = attributes[name];
    if (value !== undefined && value !== '') return String(value);
  }
  return undefined;
}

/** The values of all of these attributes, as text. */
export function allTexts(attributes: Attributes, names: readonly string[]): string[] {
  const texts: string[] = [];
  for (const name of names) {
    const value = attributes[name];
    if (value !== undefined && value !== '') texts.push(String(value));
  }
  return texts;
}

/** The second attributes take priority. */
export const mergeAttributes = memoizeSharedPair<Attributes>((one, more) => ({ ...one, ...more }));

/** The last part of a dotted name. */
export const unqualified = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

const URL_PARTS = /^(?:[a-z][a-z\d+.-]*:\/\/(?:[^/?#]*@)?([^/?#]*)|([\w.-]+:\d+)(?=[/?]|$))?([^?#]*)(?:\?([^#]*))?/iu;

/** Splits a URL, a path, or a bare `host:port`, which says nothing about the path. */
export function urlParts(url: string): Record<'authority' | 'path' | 'query', string | undefined> {
  const [, authority, address, path = '', query] = URL_PARTS.exec(url) ?? [];
  const root = address === undefined ? '/' : undefined;
  return { authority: authority ?? address, path: path === '' ? root : path, query };
}

/** The target in a label such as `INSERT orders`, or the empty string if it has none. */
export const secondWord = (label: string): string => label.split(' ', 2)[1] ?? '';
