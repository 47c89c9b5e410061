import type { Diagram } from '../../diagram/index.ts';
import { beginsAtWord, foldLabel, foldName } from '../patterns/names.ts';
import type { Lifeline } from '../types.ts';
import { drawingOf, type Arrow, type Drawing } from './drawing.ts';

/**
 * The arrows that an address selects. An address is the text by which a binding refers to arrows, such as a label or
 * `From -> To`. If two addresses select the same arrow, the higher `rank` wins.
 */
export interface Addressed {
  readonly arrows: readonly number[];
  readonly rank: number;
}

/** Matches `From -> To` or `From --> To`, with an optional `: text`. The style of arrowhead is ignored. */
const ARROW_FORM = /^(.+?)\s(-->>?|->>?|-x|-\))\s+([^:]+?)\s*(?::\s*(.*))?$/su;

/** Finds arrows by address. Labels are normalized once, because every binding entry is compared with all of them. */
export class Addresses {
  readonly #drawing: Drawing;
  readonly #labels: readonly string[];

  constructor(drawing: Drawing) {
    this.#drawing = drawing;
    this.#labels = drawing.arrows.map((arrow) => foldLabel(arrow.text));
  }

  /** Tries the full label, then `From -> To`, then the label's first words, then `line N`. Null if nothing matches. */
  find(address: string): Addressed | null {
    const folded = foldLabel(address);
    const exact = this.#where((index) => this.#labels[index] === folded);
    if (exact.length > 0) return { arrows: exact, rank: 5 };
    const form = ARROW_FORM.exec(address.trim());
    const byArrow = form === null ? null : this.#byArrow(form);
    if (byArrow !== null) return byArrow;
    const prefix = this.#where((index) => beginsAtWord(this.#labels[index] ?? '', folded));
    return prefix.length > 0 ? { arrows: prefix, rank: 3 } : this.#byLine(address);
  }

  /** `line 15` selects one of several arrows that have the same participants and label. */
  #byLine(address: string): Addressed | null {
    const line = Number(/^line (\d+)$/i.exec(address.trim())?.[1]);
    const arrows = this.#where((index) => this.#drawing.arrows[index]?.at.line === line);
    return arrows.length > 0 ? { arrows, rank: 7 } : null;
  }

  #byArrow([, from = '', shaft = '', to = '', text]: RegExpExecArray): Addressed | null {
    const between = this.#where((index) => {
      const arrow = this.#drawing.arrows[index];
      return (
        arrow !== undefined &&
        arrow.line === (shaft.startsWith('--') ? 'dashed' : 'solid') &&
        this.#isCalled(arrow.from, from) &&
        this.#isCalled(arrow.to, to)
      );
    });
    if (text === undefined || text === '') return between.length > 0 ? { arrows: between, rank: 1 } : null;
    const folded = foldLabel(text);
    const exact = between.filter((index) => this.#labels[index] === folded);
    if (exact.length > 0) return { arrows: exact, rank: 6 };
    const prefix = between.filter((index) => beginsAtWord(this.#labels[index] ?? '', folded));
    return prefix.length > 0 ? { arrows: prefix, rank: 4 } : null;
  }

  #where(test: (index: number) => boolean): number[] {
    return this.#drawing.arrows.flatMap(({ index }) => (test(index) ? [index] : []));
  }

  #isCalled(lifeline: number | null, name: string): boolean {
    return lifeline !== null && lifelineNamed([this.#drawing.lifelines[lifeline]], name) === 0;
  }

  /** Valid addresses, to suggest after a typo. */
  get all(): readonly string[] {
    const { arrows, lifelines } = this.#drawing;
    return [
      ...new Set(arrows.map((arrow) => (arrow.text.trim() === '' ? printEnds(arrow, lifelines) : arrow.text.trim()))),
    ];
  }
}

/** Looks up the arrows of a diagram by the keys of a binding. */
export const addressesOf = (diagram: Diagram): Addresses => new Addresses(drawingOf(diagram));

const printEnds = ({ from, to, line }: Arrow, lifelines: readonly Lifeline[]): string =>
  `${nameOf(from, lifelines)} ${line === 'dashed' ? '-->' : '->'} ${nameOf(to, lifelines)}`;

const nameOf = (lifeline: number | null, lifelines: readonly Lifeline[]): string =>
  lifeline === null ? '?' : (lifelines[lifeline]?.label ?? '?');

/** The index of the lifeline with this ID or label, or -1. */
export function lifelineNamed(lifelines: readonly (Lifeline | undefined)[], name: string): number {
  const folded = foldName(name);
  const byId = lifelines.findIndex((lifeline) => lifeline !== undefined && foldName(lifeline.id) === folded);
  if (byId >= 0) return byId;
  return lifelines.findIndex((lifeline) => lifeline !== undefined && foldName(lifeline.label) === folded);
}

/** An address of an arrow that does not depend on its line. */
export function addressOf(diagram: Diagram, arrow: number): string {
  const { from, to, line, text = '' } = diagram.messages[arrow] ?? {};
  const full = `${from} ${line === 'dashed' ? '-->' : '->'} ${to}: ${text.replace(/\s+/gu, ' ').trim()}`;
  return addressesOf(diagram).find(full)?.arrows.includes(arrow) === true ? full : text;
}
