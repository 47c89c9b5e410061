/** Edits a document line by line, and keeps every other byte. */

/** A line without its line break. `origin` is the 1-based line that it was kept, moved, copied or changed from. */
export interface Line {
  readonly text: string;
  readonly origin?: number;
}

/** Replaces `remove` lines, from the 1-based line `at`. */
export interface Splice {
  readonly at: number;
  readonly remove: number;
  readonly insert: readonly Line[];
  /** It changes only white space, so it does not count toward the size of an edit. */
  readonly isIndentation?: boolean;
}

/** An edited document, with the `origin` of each of its lines. */
export interface Spliced {
  readonly text: string;
  readonly origins: readonly (number | undefined)[];
}

/** In HTML, the tag that closes a diagram may stand on its last line. A tag that the line itself opens is part of a label. */
function withoutClosingTag(text: string): string {
  const tags = [...text.matchAll(/<\/(pre|div|code|script)\b/giu)];
  return text.slice(0, tags.find((tag) => !text.slice(0, tag.index).includes(`<${tag[1] ?? ''}`))?.index);
}

/** The lines of a document. */
export class Lines {
  readonly #texts: readonly string[];
  readonly #breaks: readonly string[];

  constructor(text: string) {
    const parts = text.split(/(\r\n|\n|\r)/u);
    this.#texts = parts.filter((_, at) => at % 2 === 0);
    this.#breaks = parts.filter((_, at) => at % 2 === 1);
  }

  get count(): number {
    return this.#texts.length;
  }

  /** The text of a line, without a closing tag. */
  at(line: number): string {
    return withoutClosingTag(this.#texts[line - 1] ?? '');
  }

  /** The lines from `first` to `last`, inclusive. */
  range(first: number, last: number): Line[] {
    return Array.from({ length: last - first + 1 }, (_, at) => ({ text: this.at(first + at), origin: first + at }));
  }

  /** The first line that matches, from the line `from` on. */
  find(from: number, pattern: RegExp): number | undefined {
    for (let line = from; line <= this.count; line += 1) if (pattern.test(this.at(line))) return line;
    return undefined;
  }

  /** Applies splices that do not overlap. Insertions at one line keep their order. */
  splice(splices: readonly Splice[]): Spliced {
    const first = Math.min(...splices.map(({ at }) => at), this.count);
    const last = Math.max(...splices.map(({ at, remove }) => at + remove - 1), first);
    const start = Math.max(1, first - 1);
    const end = Math.min(last, this.count);
    // A closing tag, or the lack of a final line break, belongs to whichever line ends the edited range.
    const closed = this.range(start, end).findLast(({ text, origin = 0 }) => text !== this.#texts[origin - 1])?.origin;
    const stop = closed ?? end;
    const edited: Line[] = [];
    for (let line = start; line <= stop + 1; line += 1) {
      edited.push(...splices.flatMap(({ at, insert }) => (at === line ? insert : [])));
      if (line <= stop && !splices.some(({ at, remove }) => at <= line && line < at + remove))
        edited.push({ text: this.at(line), origin: line });
    }
    const usual = this.#breaks[start - 1] ?? this.#breaks[0] ?? '\n';
    const body = edited.map(({ text, origin = 0 }, at) =>
      at === edited.length - 1 ? text : text + (this.#breaks[origin - 1] ?? usual),
    );
    const tail = (this.#texts[stop - 1] ?? '').slice(this.at(stop).length) + (this.#breaks[stop - 1] ?? '');
    const numbers = this.#texts.map((_, at) => at + 1);
    return {
      text: this.#join(0, start - 1) + body.join('') + tail + this.#join(stop, this.count),
      origins: [...numbers.slice(0, start - 1), ...edited.map(({ origin }) => origin), ...numbers.slice(stop)],
    };
  }

  #join(from: number, to: number): string {
    return this.#texts
      .slice(from, to)
      .map((text, at) => text + (this.#breaks[from + at] ?? ''))
      .join('');
  }
}
