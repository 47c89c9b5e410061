import type { Participant } from './types.ts';

/** Encodes a character as a Mermaid entity code, which has no special meaning in any context. */
const entity = (character: string): string => `#${character.codePointAt(0) ?? 0};`;

/** Words that Mermaid reads as a keyword at the start of a name. */
const KEYWORD =
  /^(?:participant|actor|create|destroy|activate|deactivate|note|over|left of|right of|loop|rect|opt|alt|else|par|par_over|and|critical|option|break|box|end|links|link|properties|details|title|accTitle|accDescr|sequenceDiagram|autonumber|off)(?!\w)/i;

/**
 * Escapes the text of a message, note, guard or label. Mermaid would end the text at `#` or `;`, trim spaces, read a
 * leading `wrap:` as an instruction and `%%` as a comment, and rewrite `="` inside a tag. Control characters and
 * direction overrides are escaped because a terminal would interpret them.
 */
export function mermaidText(text: string): string {
  return text
    .replace(/[#;\n\r\uFDD0\uFDD1]|^\s+|\s+$|(?<==)"|%(?=%)|(?<=%)%/g, (found) => found.replace(/[^]/g, entity))
    .replace(/(?!\t)[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, entity)
    .replace(/^(?=:?(?:no)?wrap:)./, entity);
}

/**
 * Like `mermaidText`, for a diagram that a page renders. It also escapes the start of a tag or an entity, the `$$` of KaTeX, a code
 * fence, and the `ﬂ` and `¶` with which Mermaid marks entity codes internally. Nothing else is escaped, because Mermaid
 * measures an entity code as seven characters. A line break becomes `<br/>`, and an empty text a no-break space.
 */
export const mermaidTextToRender = (text: string): string =>
  (text || '\u00a0')
    .split('\n')
    .map((line) => mermaidText(line).replace(/<(?=[a-z/!?])|&(?=[a-z]{2})|\$(?=\$)|`(?=`)|[ﬂ¶]/gi, entity))
    .join('<br/>');

/**
 * A character that needs no escaping in a name. A single dash inside a word is safe unless `x` follows (`-x` is an
 * arrow).
 */
const SAFE = /[\p{L}\p{N}_.= ]|(?<=[\p{L}\p{N}_])-(?=[\p{L}\p{N}_])(?!x)/giu;

/**
 * Escapes a participant's name, in the same way for its declaration and its uses. Spaces are kept unless Mermaid would
 * trim them or lose the label: it reads `participant API Server as X` as one long name.
 */
export function mermaidName({ id, label, kind }: Pick<Participant, 'id' | 'label' | 'kind'>): string {
  const typed = kind !== 'participant' && kind !== 'actor';
  const glued = typed || label !== id || /^\s|\s$|\sas(?:\s|$)/i.test(id);
  const safe = new Set<number>();
  for (const match of id.matchAll(SAFE)) {
    const plain = !(glued && match[0] === ' ') && !(typed && /[-=]/.test(match[0]));
    // A letter outside the Basic Multilingual Plane has two code units. Both are safe.
    if (plain) for (let unit = 0; unit < match[0].length; unit += 1) safe.add(match.index + unit);
  }
  if (KEYWORD.test(id) || /^\d+(?:\.\d+)?\s/.test(id)) safe.delete(0);
  let name = '';
  let unit = 0;
  // Iterate by code point, because a browser cannot display half of a surrogate pair.
  for (const character of id) {
    name += safe.has(unit) ? character : entity(character);
    unit += character.length;
  }
  return name;
}

/**
 * Escapes `style` and `classDef`. Mermaid drops a `;` from any line that resembles a flowchart's `style a: #…;`, which
 * would break an entity code.
 */
export function protectLine(line: string): string {
  if (!/style|classDef/.test(line) || !line.includes('#')) return line;
  // The split must not leave a keyword behind: `linkstyle` must not become `links` plus an entity code.
  return line.replaceAll('style', `st${entity('y')}le`).replaceAll('classDef', `class${entity('D')}ef`);
}
