import type { Addresses } from '../arrows/addresses.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { quoted, suggest } from '../patterns/names.ts';
import type { DrawnOrder } from './drawn-order.ts';

interface DrawnOvertaking {
  readonly addresses: Addresses;
  /** Maps an arrow to the later arrows that are sent before it is received. */
  readonly overtaken: ReadonlyMap<number, ReadonlySet<number>>;
  readonly drawnOrder: DrawnOrder;
}

/** If an `ordered` entry covers more pairs of arrows than this, it is not compared with the diagram's order. */
const PAIRS_MAX = 1_000;

/** Compiles the binding's `ordered` lists into pairs of arrows, with the earlier arrow first. */
export function orderedArrows(
  content: BindingContent,
  { addresses, overtaken, drawnOrder }: DrawnOvertaking,
  findings: Findings,
): readonly (readonly [number, number])[] {
  return (content.ordered ?? []).flatMap((entry, position) => {
    const places = entry.map((address, place) => {
      const found = addresses.find(address);
      if (found === null)
        findings.atValue(['ordered', position, place], {
          code: 'BND121',
          message: `the diagram has no arrow ${quoted(address)}`,
          hint: suggest(address, addresses.all, 'arrows'),
        });
      return found?.arrows ?? [];
    });
    const pairs = places.slice(1).flatMap((laters, index) => pairsOf(places[index] ?? [], laters));
    if (pairs.some(([earlier, later]) => earlier === later))
      findings.atValue(['ordered', position], {
        code: 'BND125',
        message: 'an arrow cannot come before itself',
        hint: 'two entries of the list select the same arrow: write From -> To: text',
      });
    if (pairs.some(([earlier, later]) => overtaken.get(earlier)?.has(later) === true))
      findings.atValue(['ordered', position], {
        code: 'BND139',
        message: 'in the diagram, an arrow of this list is still in flight when a later one is sent',
        hint: 'remove the entry, or list the two arrows under unordered',
      });
    for (const [index, laters] of places.slice(1).entries()) {
      const asked = pairsOf(places[index] ?? [], laters).filter(([earlier, later]) => earlier !== later);
      if (
        asked.length === 0 ||
        asked.length > PAIRS_MAX ||
        !asked.every(([earlier, later]) => drawnOrder.demands(later, earlier))
      )
        continue;
      findings.atValue(['ordered', position, index + 1], {
        code: 'BND139',
        message: `the diagram requires ${quoted(entry[index + 1] ?? '')} before ${quoted(entry[index] ?? '')}, which contradicts this entry`,
        hint: 'list the earlier message first; if the diagram is wrong, correct it or list the two arrows under unordered',
      });
    }
    return pairs.filter(([earlier, later]) => earlier !== later);
  });
}

const pairsOf = (earlier: readonly number[], later: readonly number[]): (readonly [number, number])[] =>
  earlier.flatMap((one) => later.map((other) => [one, other] as const));
