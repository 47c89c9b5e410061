/** Finds binding entries that no longer describe the system. */
import type { Contract } from '../../../diagrams/contract/index.ts';
import type { SourcedEvent } from '../../../traces/trace/index.ts';
import { EventMatcher } from '../matching/pattern.ts';
import { arrowText } from './arrow-names.ts';
import { countAll, type Findings } from './findings.ts';

/** Warns about `absent` and `erratum` entries that the trace contradicts. */
export function staleEntryWarnings({ contract, unmatched, tally }: Findings): string[] {
  return staleArrows(contract, unmatched).map(({ drawn, kind, events }) => {
    const [first] = events;
    const word = kind === 'absent' ? 'absent' : 'an erratum';
    const times = countAll(events, tally);
    const count = times === 1 ? 'once' : `${times} times`;
    const place = first === undefined ? '' : ` (first in ${first.source}:${first.line})`;
    return `the binding is stale: ${arrowText(contract, contract.drawn[drawn])} is declared ${word}, but occurred ${count}${place}; remove the entry`;
  });
}

/** An arrow that occurred, although the binding removes or replaces it. */
export interface StaleArrow {
  readonly drawn: number;
  readonly kind: 'absent' | 'erratum';
  readonly events: readonly SourcedEvent[];
}

/** Considers only unmatched events, because an event that matches another arrow is no evidence. */
export function staleArrows(contract: Contract, unmatched: readonly SourcedEvent[]): readonly StaleArrow[] {
  const tracedOf = (lifeline: number | null) =>
    lifeline === null ? null : (contract.lifelines[lifeline]?.traced ?? []);
  return (contract.replaced ?? []).flatMap(({ drawn, kind, from, to, match }) => {
    const matcher = new EventMatcher({ from: tracedOf(from), to: tracedOf(to), isReply: false, match });
    const events = unmatched.filter(({ event }) => matcher.match(event) !== null);
    return events.length === 0 ? [] : [{ drawn, kind, events }];
  });
}
