/**
 * Fits span events to a diagram: removes the participants that it leaves out, and adds those that it shows inside a process.
 * Planning, checking and `bind` all read the result.
 */
import type { Contract } from '../../../../diagrams/contract/index.ts';
import type { SourcedEvent } from '../../../../traces/trace/index.ts';
import { perContract } from '../../matching/per-contract.ts';
import { arrowIndexOf } from '../arrow-index.ts';
import { hasContent, tracedName } from './participants.ts';
import { collapseBrokers } from './brokers.ts';
import { expandComponents } from './components.ts';
import type { Drawing, FittedEvent, FittingPass } from './drawing.ts';
import { nameHosts } from './hosts.ts';
import { collapseProxies } from './proxies.ts';
import { separateTestClients } from './test-clients.ts';

const PASSES: readonly FittingPass[] = [
  nameHosts,
  separateTestClients,
  expandComponents,
  collapseProxies,
  collapseBrokers,
];

/** Applies every pass to the events of complete traces. Events that were not made from spans are returned as they are. */
export function fitEvents(drawing: Drawing, events: readonly SourcedEvent[]): readonly FittedEvent[] {
  if (events[0]?.event.span === undefined) return events;
  return PASSES.reduce<readonly FittedEvent[]>((fitted, pass) => pass(drawing, fitted), events);
}

/** The `Drawing` of a compiled contract. */
export const drawingOf = perContract((contract: Contract): Drawing => {
  const index = arrowIndexOf(contract);
  return {
    nameOf: (names) => names.find((name) => index.lifelinesNamed(name).length > 0),
    isSameParticipant: (one, other) =>
      one !== other && index.lifelinesNamed(one).some((lifeline) => index.lifelinesNamed(other).includes(lifeline)),
    receiverOf(event, from) {
      const named = [from, ...(event.span?.component?.names ?? [])].flatMap((name) => index.lifelinesNamed(name));
      const mayBe = (lifeline: number): boolean =>
        contract.lifelines[lifeline]?.isMapped !== true || named.includes(lifeline);
      const arrow = index
        .matching(event, from, null)
        .find((one) => one.from !== one.to && hasContent(one) && mayBe(one.to ?? -1));
      return tracedName(index, arrow?.to ?? undefined);
    },
    hasArrow: (event, from, to) => index.matching(event, from, to).length > 0,
  };
});
