/** Collects text to insert around nodes. */
import type { Node } from '@babel/types';
import type { Insertion } from '../rewritten.ts';

/** Insertions at one position keep their order. So open a node before visiting its children, and close it afterwards. */
export class Editor {
  readonly #edits: (Insertion & { readonly text: string })[] = [];

  /** Inserts before a node, or `shift` characters into it. */
  before({ start, loc }: Node, text: string, shift = 0): void {
    this.#add(start ?? 0, loc?.start, ` ${text}`, shift);
  }

  /** Inserts after a node, or `-shift` characters before its end. */
  after({ end, loc }: Node, text: string, shift = 0): void {
    this.#add(end ?? 0, loc?.end, text, shift);
  }

  #add(offset: number, position: { line: number; column: number } | undefined, text: string, shift: number): void {
    const { line = 1, column = 0 } = position ?? {};
    this.#edits.push({ offset: offset + shift, line, column: column + shift, length: text.length, text });
  }

  apply(original: string): { code: string; insertions: Insertion[] } {
    const edits = this.#edits.sort((a, b) => a.offset - b.offset);
    const pieces = edits.map(({ offset, text }, index) => original.slice(edits[index - 1]?.offset ?? 0, offset) + text);
    return {
      code: pieces.join('') + original.slice(edits.at(-1)?.offset ?? 0),
      insertions: edits.map(({ offset, line, column, length }) => ({ offset, line, column, length })),
    };
  }
}
