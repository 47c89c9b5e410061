/** Reads the run without faults. */
import { checkProject } from '../../../checking/gate/index.ts';
import type { Contract, ContractMessage } from '../../../core/contract/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { CallTree, joinRequests, type Call } from './call-tree.ts';
import { Drawing } from './drawing.ts';
import { callsOf, hasDrawnRoots } from './judge.ts';
import { obstacleOf, type Obstacle, type Variables } from './reach.ts';
import { sitesIn, type Place, type Site } from './sites.ts';
import type { FaultRun } from './types.ts';

/** One diagram in the run without faults. */
export interface Baseline {
  readonly drawing: Drawing;
  readonly verdict: SpecVerdict;
  /**
   * The calls that can get a fault (see `Site`), in conforming or inconclusive instances. Inconclusive instances are
   * included because a delay may reveal an order that their spans leave open.
   */
  readonly sites: readonly Site[];
  /** All calls of the run, including those that `entryStatus` leaves out. */
  readonly calls: readonly Call[];
  /** Explains why a call cannot be faulted. */
  readonly whyNoSite: (message: ContractMessage) => Obstacle;
}

/** `variables` is the command's environment, in which the addresses of callees are looked up. */
export function readBaseline(
  contracts: readonly Contract[],
  { trace, injection }: FaultRun,
  variables: Variables = {},
): readonly Baseline[] {
  const traceIds = [...new Set(injection.calls.map(({ traceId }) => traceId))];
  const slots = new Map(traceIds.map((traceId, slot) => [traceId, slot]));
  const verdicts = checkProject(contracts, trace, { complete: true, timelines: true });
  return contracts.flatMap((contract, at) => {
    const verdict = verdicts[at];
    if (verdict === undefined) return [];
    const drawing = new Drawing(contract);
    const tree = new CallTree(contract, trace, injection.calls);
    // A run with faults is joined in the same way, so that both count the iterations of a loop alike.
    if (hasDrawnRoots(tree, drawing)) for (const instance of verdict.instances) joinRequests(callsOf(instance, tree));
    const doubts = new Map<Call, string>();
    const places = new Map<Call, Place>();
    for (const instance of verdict.instances) {
      const calls = [...callsOf(instance, tree)];
      // The requests of one flow depend on each other, so they share one `slot` and get only one fault between them.
      const slot = Math.min(...calls.map(({ event }) => slots.get(event.traceId) ?? Infinity));
      for (const call of calls)
        if (isUsable(instance)) places.set(call, { slot, setup: [], isUndecided: instance.outcome !== 'conforms' });
        else doubts.set(call, `without faults, its request is ${instance.outcome}: ${instance.reason ?? ''}`);
    }
    const sites = sitesIn(drawing, tree, (call, { traceId }) =>
      doubts.has(call) ? undefined : (places.get(call) ?? { slot: slots.get(traceId) ?? 0, setup: [] }),
    );
    const whyNoSite = (message: ContractMessage): Obstacle => {
      if (verdict.instances.length === 0) return { reason: 'no request of the tests matches this diagram' };
      const call = tree.calls.find(({ messages }) => messages[0] === message);
      if (call === undefined) return { reason: verdict.arrows[message.drawn]?.reason ?? 'no test makes this call' };
      const reason = doubts.get(call);
      return reason === undefined ? obstacleOf(call, drawing.nameOf(message.to), variables) : { reason };
    };
    const { calls } = drawing.unscoped === contract ? tree : new CallTree(drawing.unscoped, trace, injection.calls);
    return { drawing, verdict, sites, calls, whyNoSite };
  });
}

/** Whether the calls of an instance get faults. */
export const isUsable = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms' || outcome === 'inconclusive';
