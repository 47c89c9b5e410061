/** Says what a diagram no longer requires after an edit. */
import type { Diagram, FragmentKind, Item } from '../../core/diagram/index.ts';
import type { Draft } from './draft.ts';
import { nameLabels, type Edit } from './edits/edit.ts';
import { lostWaits } from './lost-waits.ts';
import { Lines } from './text/lines.ts';

/** What an arrow may do, because of the fragments around it or its head. `gone`: it is not drawn. */
type Freedom = 'gone' | 'optional' | 'repeating' | 'unordered' | 'unawaited';

const FREEDOMS: Partial<Record<FragmentKind, Freedom>> = {
  opt: 'optional',
  alt: 'optional',
  break: 'optional',
  loop: 'repeating',
  par: 'unordered',
};

const LOSSES: Readonly<Record<Freedom, (names: string) => string>> = {
  gone: (names) => names,
  optional: (names) => `that every run has ${names}`,
  repeating: (names) => `the count of ${names}`,
  unordered: (names) => `the order of ${names}`,
  unawaited: (names) => `that the caller waits for ${names}`,
};

/** Each completes the phrase "no longer checked:". */
export function lossesOf(before: Draft, { splices, stopsChecking }: Edit, after: Draft): string[] {
  const own = stopsChecking === undefined ? [] : [stopsChecking];
  if (splices.length === 0) return own;
  const { origins } = new Lines(before.texts.document).splice(splices);
  const now = arrowsOf(after.diagram);
  const gained = arrowsOf(before.diagram).flatMap((old) => {
    const copies = now.filter(({ line }) => origins[line - 1] === old.line);
    return freedomsGained(old, copies).map((freedom) => ({ freedom, text: old.text }));
  });
  const losses = [...Map.groupBy(gained, ({ freedom }) => freedom)].map(([freedom, arrows]) =>
    LOSSES[freedom](nameLabels(arrows.map(({ text }) => text))),
  );
  return [...own, ...losses, ...lostWaits(before, after, origins)];
}

interface PlacedArrow {
  readonly line: number;
  readonly text: string;
  readonly freedoms: readonly Freedom[];
}

/** A second copy of an arrow lets it repeat, unless each run must take both. */
function freedomsGained(old: PlacedArrow, copies: readonly PlacedArrow[]): Freedom[] {
  const [first, ...others] = copies;
  if (first === undefined) return ['gone'];
  const repeats = others.some(({ freedoms }) => freedoms.length > first.freedoms.length);
  const now: Freedom[] = [...first.freedoms, ...(repeats ? (['repeating'] as const) : [])];
  const countIn = (list: readonly Freedom[], one: Freedom): number => list.filter((other) => other === one).length;
  return [...new Set(now)].filter((one) => countIn(now, one) > countIn(old.freedoms, one));
}

/** The arrows of the document itself, without replies, which follow their calls. */
function arrowsOf({ items: top, messages, fragments }: Diagram): PlacedArrow[] {
  const placed = (items: readonly Item[], around: readonly Freedom[]): PlacedArrow[] =>
    items.flatMap((item) => {
      if ('message' in item) {
        const message = messages[item.message];
        if (message === undefined || message.at.file !== undefined || message.line === 'dashed') return [];
        const freedoms: Freedom[] = message.head === 'open' ? [...around, 'unawaited'] : [...around];
        return { line: message.at.line, text: message.text, freedoms };
      }
      const { kind = 'group', operands = [] } = fragments[item.fragment] ?? {};
      const inside = [...around, ...[FREEDOMS[kind] ?? []].flat()];
      return operands.flatMap((operand) => placed(operand.items, inside));
    });
  return placed(top, []);
}
