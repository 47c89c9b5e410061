/** A part of a summary that can be shortened by leaving out whole entries. */
export interface Section {
  /** Printed before the entries, if there are any. */
  readonly head: string;
  readonly entries: readonly string[];
  readonly separator: string;
  readonly entriesMax: number;
  /** The line that stands for the entries that were left out. */
  readonly more: (count: number) => string;
}

/** Room for a section's `more` line and the blank lines around it. */
const OVERHEAD = 200;

/**
 * Renders sections in at most `charactersMax` characters together. The shortest are served first, and each gets an equal
 * share of what is left, so that no section can push another out.
 */
export function fitSections(sections: readonly Section[], charactersMax: number): readonly string[] {
  const sizeOf = (section: Section): number => renderSection(section, Infinity).length;
  const bySize = sections.toSorted((one, other) => sizeOf(one) - sizeOf(other));
  const texts = new Map<Section, string>();
  let left = charactersMax;
  for (const section of bySize) {
    const text = renderSection(section, left / (sections.length - texts.size));
    texts.set(section, text);
    left -= text.length;
  }
  return sections.map((section) => texts.get(section) ?? '');
}

function renderSection({ head, entries, separator, entriesMax, more }: Section, charactersMax: number): string {
  if (entries.length === 0) return '';
  const kept: string[] = [];
  let left = charactersMax - head.length - OVERHEAD;
  for (const entry of entries) {
    const size = entry.length + separator.length;
    if (size > left || kept.length === entriesMax) continue;
    kept.push(entry);
    left -= size;
  }
  const rest = kept.length === entries.length ? '' : `\n\n${more(entries.length - kept.length)}`;
  return (head + kept.join(separator) + rest).trimStart();
}
