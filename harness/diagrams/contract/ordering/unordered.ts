import type { Diagram } from '../../diagram/index.ts';
import type { Addresses } from '../arrows/addresses.ts';
import type { Drawing } from '../arrows/drawing.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { ArrowPlan } from '../compile/arrow-plans.ts';
import type { Findings } from '../findings.ts';
import { quoted, suggest } from '../patterns/names.ts';

/** An arrow, and the later arrows that it need not precede. */
export interface Unordered {
  readonly arrow: number;
  readonly others: readonly number[];
  /** Set if the diagram implies it, and not the binding. */
  readonly reason?: string;
}

interface DrawnOrder {
  readonly addresses: Addresses;
  readonly plans: readonly ArrowPlan[];
  readonly mayPrecede: (arrow: number, other: number) => boolean;
}

/**
 * Returns a test for whether one arrow can come before another: it is drawn above it, overtakes it, or shares a loop
 * with it. In a loop, any arrow precedes those of the next iteration.
 */
export function precedence(
  diagram: Diagram,
  drawing: Drawing,
  overtaken: ReadonlyMap<number, ReadonlySet<number>>,
): DrawnOrder['mayPrecede'] {
  const loopsAround = (arrow: number): Set<number> => {
    const found = new Set<number>();
    for (let at = drawing.arrows[arrow]?.within ?? null; at !== null; at = at.outer)
      if (diagram.fragments[at.fragment]?.kind === 'loop') found.add(at.fragment);
    return found;
  };
  return (arrow, other) => {
    if (arrow < other || overtaken.get(other)?.has(arrow) === true) return true;
    const loops = loopsAround(arrow);
    return arrow !== other && [...loopsAround(other)].some((loop) => loops.has(loop));
  };
}

/** Compiles the binding's `unordered` lists. `[a, b, c]` means that a need not precede b or c. */
export function unorderedArrows(
  content: BindingContent,
  { addresses, plans, mayPrecede }: DrawnOrder,
  findings: Findings,
): readonly Unordered[] {
  return (content.unordered ?? []).flatMap((entry, position) => {
    const [first = [], ...rest] = entry.map((address, place) => {
      const found = addresses.find(address);
      const hint = suggest(address, addresses.all, 'arrows');
      if (found === null)
        findings.atValue(['unordered', position, place], {
          code: 'BND121',
          message: `the diagram has no arrow ${quoted(address)}`,
          hint,
        });
      return found?.arrows ?? [];
    });
    for (const [place, others] of rest.entries())
      if (
        first.length > 0 &&
        others.length > 0 &&
        !others.some((other) => first.some((arrow) => mayPrecede(arrow, other)))
      )
        findings.atValue(['unordered', position, place + 1], {
          code: 'BND135',
          message: `${quoted(entry[place + 1] ?? '')} is neither after ${quoted(entry[0] ?? '')} in the diagram nor in a loop with it`,
          hint: 'list the earlier arrow first',
        });
    const all = rest.flat().filter((other) => plans[other] !== undefined);
    return first
      .map((arrow) => ({ arrow, others: all.filter((other) => mayPrecede(arrow, other)) }))
      .filter(({ others }) => others.length > 0);
  });
}
