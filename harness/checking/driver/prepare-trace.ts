/** Turns a trace in memory, as it was read, into the trace that one contract is checked against. */
import { withStatedGroups, type Contract, type StatedGroups } from '../../core/contract/index.ts';
import { readForContract, withMessagesInFlight, type Trace } from '../../core/trace/index.ts';
import { translateControlPlane } from '../../sources/kubernetes/own-words/index.ts';
import { requestsFor } from '../../sources/kubernetes/owners/index.ts';
import { withProvenOrder } from './merged-logs.ts';

/** A trace for one contract, with the earlier stages that the review of a verdict needs. */
export interface PreparedTrace {
  /** In the system's own words. */
  readonly recorded: Trace;
  /** In the words that the contract expects. It is `recorded` itself unless a control plane has other words. */
  readonly translated: Trace;
  /** The trace to check. */
  readonly trace: Trace;
}

/**
 * Each step returns the trace itself if it does not apply. `complete: false` says that the trace may continue. A stream's
 * `complete` may also be a function. That is not called, because an index must know before it reads the trace.
 */
export function prepareTrace(
  contract: Contract,
  given: Trace,
  { complete }: { readonly complete?: unknown } = {},
): PreparedTrace {
  // Of an audit log, keep the requests to the API server, and give the drawn callers their own names.
  const requests = isOfAnyKind(contract) ? requestsFor(contract, given) : given;
  // A field that this diagram draws is a value, even if the reader gave it a role.
  const withFields = readForContract(requests, contract);
  // A send without a receipt is not lost while the trace may continue.
  const recorded = complete === false && !given.ended ? withMessagesInFlight(withFields) : withFields;
  // A control plane's own words become those of the implementers' guide.
  const translated = contract.isOfControlPlane === true ? translateControlPlane(recorded) : recorded;
  // A rule that compares nodes may use only the order that merged logs prove.
  return { recorded, translated, trace: withProvenOrder(contract, translated) };
}

/** Whether the contract was compiled for the kinds and callers of an audit log. */
export const isOfAnyKind = ({ flow }: Contract): boolean => flow?.isOfAnyKind === true;

/** The diagram for a cluster of nodes, which has known members, and one clock since it runs on one machine. */
export const contractOfCluster = (drawn: Contract, groups: StatedGroups): Contract => ({
  skewMs: 0,
  ...withStatedGroups(drawn, groups),
});

/** A record of faults names the members of its cluster. */
export const contractOfTrace = (drawn: Contract, { faults }: Pick<Trace, 'faults'>): Contract =>
  faults === undefined ? drawn : contractOfCluster(drawn, faults.groups);
