/**
 * Fits span events to a diagram: removes the participants that it leaves out, and adds those that it shows inside a process.
 * Planning, checking and `bind` all read the result.
 */
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import { collapseBrokers } from './brokers.ts';
import { expandComponents } from './components.ts';
import type { Drawing } from '../../../../core/checker/planning/drawing.ts';
import type { FittedEvent, FittingPass } from './drawing.ts';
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
