/** Groups requests by the values that they share, without a diagram to say where a run ends. */
import { groupsInSample, type SampleRequest, type SharedValue } from '../../extras/spans/runs/index.ts';
import type { Request } from './discover.ts';
import type { EntryPoint } from './entry-points.ts';

/** A request, and its entry point unless no diagram draws it. An undrawn request may still connect others. */
export interface Visit extends SampleRequest {
  readonly request: Request;
  readonly entry: EntryPoint | undefined;
}

/** The requests of one run, in the order of their start. */
export type Group = readonly Visit[];

/** Fewer equal runs may be a coincidence. */
export const RUNS_MIN = 3;

export const entriesIn = (visits: Group): EntryPoint[] => [...new Set(visits.flatMap(({ entry }) => entry ?? []))];

/**
 * The runs of each flow. Cookies and tokens may outlive a run, so the requests are grouped both with and without them.
 * The grouping that connects the most entry points wins, and a grouping whose runs recur beats a grouping whose runs do
 * not.
 */
export function clustersOf(visits: Group): readonly (readonly Group[])[] {
  const choices: readonly ((value: SharedValue) => boolean)[] = [
    ({ varies, value }) => varies && !value.isAmbient,
    ({ varies }) => varies,
    ({ varies, issuer }) => varies || issuer !== undefined,
  ];
  // A value that one entry point returns repeatedly, such as the signature of a deleted cookie, identifies no run.
  const groupings = choices.map((isChosen) =>
    byEntryPoints(
      groupsInSample(visits, (one) => isChosen(one) && !one.isReissued)
        .map((group) => group.filter(({ entry }) => entry !== undefined))
        .filter(({ length }) => length > 1),
    ),
  );
  const repeating = groupings.filter((clusters) => clusters.some(({ length }) => length >= RUNS_MIN));
  const reachOf = (clusters: readonly (readonly Group[])[]): number =>
    entriesIn(clusters.flat(2)).length - clusters.length / visits.length;
  return (repeating.length > 0 ? repeating : groupings).reduce((best, one) =>
    reachOf(one) > reachOf(best) ? one : best,
  );
}

/** Groups that have an entry point in common are runs of one flow. */
function byEntryPoints(groups: readonly Group[]): (readonly Group[])[] {
  const flowOf = new Map<EntryPoint, ReadonlySet<EntryPoint>>();
  for (const group of groups) {
    const flow = new Set(entriesIn(group).flatMap((entry) => [...(flowOf.get(entry) ?? [entry])]));
    for (const entry of flow) flowOf.set(entry, flow);
  }
  const flows = groups.map(([first]) => first?.entry && flowOf.get(first.entry));
  return [...new Set(flows)].map((flow) => groups.filter((_, at) => flows[at] === flow));
}
