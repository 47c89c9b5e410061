/** Fits span events to a diagram: removes what it leaves out. Planning, checking and `bind` all read the result. */
import type { Contract } from '../../../contract/index.ts';
import type { SourcedEvent } from '../../../trace/index.ts';
import { perContract } from '../../matching/per-contract.ts';
import { arrowIndexOf } from '../arrow-index.ts';
import { collapseBrokers } from './brokers.ts';
import type { Drawing, FittedEvent, FittingPass } from './drawing.ts';

const PASSES: readonly FittingPass[] = [collapseBrokers];

/** Applies every pass to the events of complete traces. Events that were not made from spans are returned as they are. */
export function fitEvents(drawing: Drawing, events: readonly SourcedEvent[]): readonly FittedEvent[] {
  if (events[0]?.event.span === undefined) return events;
  return PASSES.reduce<readonly FittedEvent[]>((fitted, pass) => pass(drawing, fitted), events);
}

/** The drawing of a compiled contract. */
export const drawingOf = perContract((contract: Contract): Drawing => {
  const index = arrowIndexOf(contract);
  return {
    nameOf: (names) => names.find((name) => index.lifelinesNamed(name).length > 0),
    hasArrow: (event, from, to) => index.matching(event, from, to).length > 0,
  };
});
