import type { Diagram } from '../../diagram/index.ts';
import type { Path } from '../binding/binding.ts';
import type { Findings, Told } from '../findings.ts';
import { beginsAtWord, foldLabel, foldName, quoted, suggest } from '../patterns/names.ts';
import type { Lifeline, Selector } from '../types.ts';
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
  readonly #byLabel: ReadonlyMap<string | undefined, readonly Arrow[]>;

  constructor(drawing: Drawing) {
    this.#drawing = drawing;
    this.#labels = drawing.arrows.map((arrow) => foldLabel(arrow.text));
    this.#byLabel = Map.groupBy(drawing.arrows, ({ index }) => this.#labels[index]);
  }

  /** Null if nothing matches. */
  find(address: string): Addressed | null {
    return this.#byText(address) ?? this.#byOrdinal(address) ?? this.#byLine(address);
  }

  /** Tries the full label, then `From -> To`, then the label's first words. */
  #byText(address: string): Addressed | null {
    const folded = foldLabel(address);
    const form = ARROW_FORM.exec(address.trim());
    return ranked(5, this.#labelled(folded)) ?? (form && this.#byArrow(form)) ?? ranked(3, this.#startingWith(folded));
  }

  /** `2nd write` selects one of the arrows of `write`, wherever the diagram is in its file. */
  #byOrdinal(address: string): Addressed | null {
    const [, ordinal, rest] = /^(\d+)(?:st|nd|rd|th) (.+)$/su.exec(address.trim()) ?? [];
    const arrow = rest === undefined ? undefined : this.#byText(rest)?.arrows[Number(ordinal) - 1];
    return arrow === undefined ? null : { arrows: [arrow], rank: 7 };
  }

  /** `line 15` selects one of several arrows that have the same participants and label. */
  #byLine(address: string): Addressed | null {
    const line = Number(/^line (\d+)$/i.exec(address.trim())?.[1]);
    return ranked(
      7,
      this.#where(({ at }) => at.line === line),
    );
  }

  #byArrow([, from = '', shaft = '', to = '', text]: RegExpExecArray): Addressed | null {
    const line = shaft.startsWith('--') ? 'dashed' : 'solid';
    const isBetween = (arrow: Arrow): boolean =>
      arrow.line === line && this.#isCalled(arrow.from, from) && this.#isCalled(arrow.to, to);
    if (text === undefined || text === '') return ranked(1, this.#where(isBetween));
    const folded = foldLabel(text);
    return (
      ranked(6, this.#labelled(folded).filter(isBetween)) ?? ranked(4, this.#startingWith(folded).filter(isBetween))
    );
  }

  #where(test: (arrow: Arrow) => boolean): readonly Arrow[] {
    return this.#drawing.arrows.filter(test);
  }

  #labelled(folded: string): readonly Arrow[] {
    return this.#byLabel.get(folded) ?? [];
  }

  #startingWith(folded: string): readonly Arrow[] {
    return this.#where(({ index }) => beginsAtWord(this.#labels[index] ?? '', folded));
  }

  #isCalled(lifeline: number | null, name: string): boolean {
    return lifeline !== null && lifelineNamed([this.#drawing.lifelines[lifeline]], name) === 0;
  }

  /** The arrows that the value at this path of the binding selects. It is an error if there are none. */
  require(address: string, path: Path, findings: Findings): readonly number[] {
    const found = this.find(address);
    if (found === null) findings.atValue(path, this.notFound(address));
    return found?.arrows ?? [];
  }

  /** The error for an address that selects no arrow. Its hint suggests valid addresses. */
  notFound(address: string): Told {
    const { arrows, lifelines } = this.#drawing;
    const all = new Set(arrows.map((arrow) => arrow.text.trim() || printEnds(arrow, lifelines)));
    const hint = suggest(address, [...all], 'arrows');
    return { code: 'BND121', message: `the diagram has no arrow ${quoted(address)}`, hint };
  }
}

const ranked = (rank: number, arrows: readonly Arrow[]): Addressed | null =>
  arrows.length > 0 ? { arrows: arrows.map(({ index }) => index), rank } : null;

const known = new WeakMap<Diagram, Addresses>();

/** Looks up the arrows of a diagram by the keys of a binding. */
export const addressesOf = (diagram: Diagram): Addresses =>
  known.getOrInsertComputed(diagram, () => new Addresses(drawingOf(diagram)));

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

/** The traced names of a participant. One that is not in the diagram is traced by this name. */
export const selectorsNamed = (lifelines: readonly Lifeline[], name: string): readonly Selector[] =>
  lifelines[lifelineNamed(lifelines, name)]?.traced ?? [{ name }];

/** An address of an arrow that does not depend on its line. */
export function addressOf(diagram: Diagram, arrow: number): string {
  const { from, to, line, text = '' } = diagram.messages[arrow] ?? {};
  const full = `${from} ${line === 'dashed' ? '-->' : '->'} ${to}: ${text.replace(/\s+/gu, ' ').trim()}`;
  return addressesOf(diagram).find(full)?.arrows.includes(arrow) === true ? full : text;
}
