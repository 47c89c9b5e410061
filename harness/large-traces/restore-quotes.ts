import type { IndexedTrace } from './indexing/index.ts';
import type { InstanceVerdict } from '../core/verdict/index.ts';
import { quotesOf } from '../core/checker/results/quotes.ts';

/** An index keeps only the attributes that contracts read. This reads the others, and the column, back into the events that verdicts quote. */
export function restoreQuotes<Done>(
  instances: readonly InstanceVerdict[],
  { reread, hasOneEventPerLine }: IndexedTrace<Done>,
): Done | undefined {
  const byPlace = Map.groupBy(instances.flatMap(quotesOf), ({ source, line, seq }) =>
    hasOneEventPerLine ? line : `${source} ${line} ${seq}`,
  );
  if (byPlace.size === 0) return undefined;
  return reread(
    new Set([...byPlace.values()].map(([quote]) => quote?.line ?? 0)),
    ({ source, line, column, event }) => {
      const { seq, from, to, label, attributes } = event;
      for (const quote of byPlace.get(hasOneEventPerLine ? line : `${source} ${line} ${seq}`) ?? []) {
        if (quote.from !== from || quote.to !== to || quote.label !== label) continue;
        if (column !== undefined) Object.assign(quote, { column });
        if (attributes === undefined) Reflect.deleteProperty(quote, 'attributes');
        else Object.assign(quote, { attributes });
      }
    },
  );
}
