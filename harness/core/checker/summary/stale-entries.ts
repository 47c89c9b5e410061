/** Finds binding entries that no longer describe the system. */
import { eventPlace } from '../../trace/index.ts';
import { EventMatcher } from '../matching/pattern.ts';
import { arrowText, timesText } from './arrow-names.ts';
import { countAll, type Findings } from './findings.ts';

/**
 * Warns about `absent` and `erratum` entries that the trace contradicts. Considers only unmatched events, because an
 * event that matches another arrow is no evidence.
 */
export function staleEntryWarnings({ contract, unmatched, tally }: Findings): string[] {
  const tracedOf = (lifeline: number | null) =>
    lifeline === null ? null : (contract.lifelines[lifeline]?.traced ?? []);
  return (contract.replaced ?? []).flatMap(({ drawn, kind, from, to, match }) => {
    const matcher = new EventMatcher({ from: tracedOf(from), to: tracedOf(to), isReply: false, match });
    const events = unmatched.filter(({ event }) => matcher.match(event) !== null);
    const [first] = events;
    if (first === undefined) return [];
    const word = kind === 'absent' ? 'absent' : 'an erratum';
    const count = timesText(countAll(events, tally));
    return `the binding is stale: ${arrowText(contract, contract.drawn[drawn])} is declared ${word}, but occurred ${count} (first in ${eventPlace(first)}); remove the entry`;
  });
}
