/**
 * Without trace IDs, the monitor expects one run after another. With a clock for each node, nothing shows that the last
 * one-way message of a request arrived before the next request began. But `parent` and `replyTo` may show whose it is.
 */
import { comparesRuns } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { conforms, violates } from '../correlation/trial.ts';
import type { Findings } from '../summary/findings.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { RunCheck } from './separating-field.ts';

/** Replaces undecided instances by the trees of linked events, if each tree is one run that conforms. */
export function acceptLinkedRuns(found: Findings, check: RunCheck): readonly InstanceVerdict[] {
  const { instances, inside, trace } = found;
  if (!isUndecided(instances) || !hasIndependentRuns(found)) return instances;
  const roots = linkedGroups(trace.events);
  const drawnRoots = new Set(inside.map(({ index }) => roots[index]));
  const trees = [...Map.groupBy([...trace.events.entries()], ([index]) => roots[index])];
  if (drawnRoots.size < 2) return instances;
  const runs: InstanceVerdict[] = [];
  for (const [, tree] of trees.filter(([root]) => drawnRoots.has(root))) {
    const [run, ...others] = tree.length > 1 ? check(tree.map(([, sourced]) => sourced)) : [];
    if (run === undefined || others.length > 0 || !conforms(run)) return instances;
    runs.push({ ...run, run: runs.length + 1 });
  }
  return runs;
}

const isUndecided = (instances: readonly InstanceVerdict[]): boolean =>
  instances.some(({ outcome }) => outcome === 'inconclusive') && !instances.some(violates);

/** Whether nothing else says what a run is, and no rule relates one run to another. */
const hasIndependentRuns = ({ contract, trace }: Findings): boolean =>
  contract.key.length === 0 &&
  contract.runs !== 'once' &&
  !comparesRuns(contract) &&
  trace.events.every(({ event }) => event.traceId === undefined);

/** For each event, the index of the first event to which `replyTo` and `parent` link it. */
function linkedGroups(events: readonly SourcedEvent[]): readonly number[] {
  const groups = new Map<string | undefined, number>();
  return events.map(({ event }, index) => {
    const group = groups.get(event.replyTo ?? event.parent) ?? index;
    if (event.id !== undefined) groups.set(event.id, group);
    return group;
  });
}
