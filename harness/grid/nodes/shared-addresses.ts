/** What a result says about shared addresses. */
import { hasSharedAddresses, peerPortsIn, templatesOf } from './placeholders.ts';
import { UNKNOWN_SENDER } from './proxy-types.ts';
import type { Counts } from './scenarios.ts';
import type { System } from './system.ts';

export const NEEDS_SHARED =
  'the first scenario fails if each sender has its own address for a node, and passes if they share one; if the nodes compare addresses, add "addresses: shared" beside "nodes"';

/** Whether two nodes know a third by different addresses. */
export function hasSeveralAddresses(system: System, counts: Counts): boolean {
  const receivers = system.roles.flatMap((sender) =>
    Array.from({ length: Number(counts[sender.id]) }).flatMap(() => [
      ...new Set(peerPortsIn(templatesOf(sender), system).map(({ role }) => role)),
    ]),
  );
  return !hasSharedAddresses(system) && new Set(receivers).size < receivers.length;
}

/** By what the messages on these routes were delayed. Empty unless addresses are shared. */
export function sharingLines(system: System, routes: readonly string[]): readonly string[] {
  if (!hasSharedAddresses(system) || routes.length === 0) return [];
  const { role } = UNKNOWN_SENDER;
  return routes.some((route) => route.split(':').includes(role))
    ? [
        `addresses are shared, and some senders were not identified, so their messages were delayed by receiver, as from "${role}"`,
      ]
    : ['addresses are shared; each sender was identified by its process, so delays were by sender and receiver'];
}
