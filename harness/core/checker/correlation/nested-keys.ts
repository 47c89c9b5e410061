import { holdsConcurrent, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { Background } from './background.ts';
import { sharedChoicesOf } from './shared-choices.ts';
import { commitTrial, conforms, runTrial, type Trial, type SliceMonitor } from './trial.ts';

/**
 * Checks instances with a nested key, such as [replicaset, pod], when every event has at least the outer key. An event of a
 * ReplicaSet then belongs to all of its pods: assigning it to one would leave a pod that is created in one sync and deleted in
 * another with only one of the two. Returns null, with `facts` untouched, if the events must be assigned after all.
 */
export function checkNestedInstances(
  contract: Contract,
  slices: readonly Slice[],
  monitor: SliceMonitor,
  facts: TraceFacts,
): InstanceVerdict[] | null {
  const [outer, inner] = contract.key;
  if (outer === undefined || inner === undefined || facts.order !== null) return null;
  if (!slices.every(({ events }) => events.every(({ values }) => values.has(outer)))) return null;
  // Concurrent loops already accept the iterations for other instances. So an instance that fails with all shared
  // events would fail with fewer too, and no assignment needs to be searched.
  const isFailureFinal = holdsConcurrent(contract.term);
  const trials: Trial[] = [];
  const backgrounds = new Map<string | undefined, Background>();
  const run = (slice: Slice): Trial => runTrial(slice, { monitor, facts, recordsSkips: false });
  for (const slice of slices) {
    const isFull = isFailureFinal && contract.key.length === 2 && slice.key.size === 2;
    const background = isFull ? backgrounds.get(slice.key.get(outer)) : undefined;
    const trial = (background && runReduced(slice, background, run)) ?? run(slice);
    const [verdict, ...further] = trial.verdicts;
    if (further.length > 0 || !consumesSharedEvents(trial)) return null;
    if (verdict?.outcome !== 'conforms' && (!isFailureFinal || verdict?.outcome === 'inconclusive')) return null;
    if (isFull && background === undefined && verdict?.outcome === 'conforms')
      backgrounds.set(slice.key.get(outer), new Background(contract, slice));
    trials.push(trial);
  }
  for (const trial of trials) commitTrial(trial, facts);
  const covered = new Map<Trial | undefined, InstanceVerdict['sharedChoices']>();
  for (const family of isFailureFinal ? Map.groupBy(trials, ({ slice }) => slice.key.get(outer)).values() : []) {
    if (!family.every(({ verdicts }) => verdicts.every(conforms))) continue;
    const events = [...new Set(family.flatMap(({ slice }) => slice.events))].sort((a, b) => a.index - b.index);
    covered.set(family[0], sharedChoicesOf(contract, events));
  }
  return trials.flatMap((trial) => {
    const sharedChoices = covered.get(trial) ?? [];
    return sharedChoices.length === 0
      ? trial.verdicts
      : trial.verdicts.map((verdict) => ({ ...verdict, sharedChoices }));
  });
}

/**
 * Checks an instance without the shared iterations that are unrelated to it (see `Background`). Returns undefined
 * unless it conforms; the caller then checks it with all events.
 */
function runReduced(slice: Slice, background: Background, run: (slice: Slice) => Trial): Trial | undefined {
  const reduced = background.reduce(slice);
  if (reduced === null) return undefined;
  const trial = run(reduced.slice);
  const isAccepted = trial.verdicts.length === 1 && trial.verdicts.every(conforms) && consumesSharedEvents(trial);
  return isAccepted ? { ...trial, verdicts: trial.verdicts.map(reduced.restore) } : undefined;
}

function consumesSharedEvents({ slice, accounted }: Trial): boolean {
  return slice.events.every(
    (event) =>
      accounted.has(event.index) || hasFullKey(slice, event) || event.messages.length + event.wrongStatus.length === 0,
  );
}
