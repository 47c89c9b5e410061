/** Collects text to insert around nodes. */
import type { Node } from '@babel/types';
import { INSERTION_END, INSERTION_START, type Insertion } from '../rewritten.ts';
import type { Position } from './source.ts';
import { isMember } from './syntax.ts';

/** Insertions at one position keep their order. So open a node before visiting its children, and close it afterwards. */
export class Editor {
  readonly #edits: (Omit<Insertion, 'length'> & { readonly text: string })[] = [];
  readonly #original: string;

  constructor(original: string) {
    this.#original = original;
  }

  /** Inserts before a node, or `shift` characters into it. */
  before({ start, loc }: Node, text: string, shift = 0): void {
    this.#edits.push({ ...placeOf(start, loc?.start, shift), text });
  }

  /** Inserts after a node, or `-shift` characters before its end. */
  after({ end, loc }: Node, text: string, shift = 0): void {
    this.#edits.push({ ...placeOf(end, loc?.end, shift), text });
  }

  afterCallee(callee: Node, text: string): void {
    const name = isMember(callee) ? callee.property : callee;
    const nameColumn = name.type === 'Identifier' ? name.loc?.start.column : undefined;
    this.#edits.push({
      ...placeOf(callee.end, callee.loc?.end, 0),
      text,
      nameColumn,
      startsBranch: text.endsWith('?.'),
    });
  }

  afterSuspension({ end, loc }: Node, text: string): void {
    this.#edits.push({ ...placeOf(end, loc?.end, 0), text, hidesSemicolon: this.#original[end ?? 0] === ';' });
  }

  apply(): { code: string; insertions: Insertion[] } {
    const original = this.#original;
    const edits = this.#edits
      .sort((a, b) => a.offset - b.offset)
      .map((edit) => ({ ...edit, text: INSERTION_START + edit.text + INSERTION_END }));
    const pieces = edits.map(({ offset, text }, index) => original.slice(edits[index - 1]?.offset ?? 0, offset) + text);
    return {
      code: pieces.join('') + original.slice(edits.at(-1)?.offset ?? 0),
      insertions: edits.map(({ text, ...place }) => ({ ...place, length: text.length })),
    };
  }
}

function placeOf(
  offset: number | null | undefined,
  position: Position | undefined,
  shift: number,
): Position & { offset: number } {
  return { offset: (offset ?? 0) + shift, line: position?.line ?? 1, column: (position?.column ?? 0) + shift };
}
