/** Ranks entry points by how many participants and tests they involve. */
import { groupsOf } from '../../../base/collections/index.ts';
import { candidatesOf, type Candidate } from './candidates.ts';
import type { Entries, Entry } from './entries.ts';
import { Flow } from './flow.ts';
import { distinct } from './recorded.ts';
import { WEIGHT_MIN } from './weights.ts';

/** An entry point, and the functions and operations that matter in it. */
export interface Ranked {
  readonly entry: Entry;
  readonly callees: ReadonlySet<string>;
  readonly score: number;
}

/** More participants or calls than a diagram can show make it no better. */
const PARTICIPANTS_MAX = 7;
const CALLS_MAX = 25;
/** So many different calls of an entry point are enough to rank it. */
const SAMPLE_CALLS = 30;
const OVERLAP_MAX = 0.8;
const ROUTE_FACTOR = 1.5;
const PRIVATE_FACTOR = 0.2;

/** The entry points that make a call which can be drawn, the best first. */
export function rank(wanted: readonly Entry[], entries: Entries): Ranked[] {
  const groups = groupsOf(
    wanted.map((entry) => scored(entry, entries)),
    ({ entry }) => (entry.dispatcher ?? entry).name,
  );
  // If the routes of one function do the same, their own code is in the tests, and that function is the flow.
  const ranked = groups.flatMap((routes) => {
    const { dispatcher } = routes[0].entry;
    const alike = routes.filter((one) =>
      routes.some((other) => other !== one && sharedBy(one, other) > OVERLAP_MAX * one.callees.size),
    );
    return dispatcher !== undefined && 2 * alike.length > routes.length ? [scored(dispatcher, entries)] : routes;
  });
  return ranked
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score || (one.entry.name < other.entry.name ? -1 : 1));
}

/** Whether two entry points make nearly the same calls. */
export const isAlike = (one: Ranked, other: Ranked): boolean =>
  sharedBy(one, other) > OVERLAP_MAX * Math.max(one.callees.size, other.callees.size);

const sharedBy = (one: Ranked, other: Ranked): number =>
  [...one.callees].filter((key) => other.callees.has(key)).length;

const allCandidatesOf = (entry: Entry, entries: Entries): Candidate[] =>
  candidatesOf(new Flow({ ...entry, calls: distinct(entry.calls).slice(0, SAMPLE_CALLS) }, entries), {
    folded: new Set(),
    hasSelfCalls: true,
  });

const isBetweenTwo = ({ sending }: Candidate): boolean => sending.from !== sending.to;

/** Whether an entry point calls only its own participant. */
export const staysInside = (entry: Entry, entries: Entries): boolean =>
  !allCandidatesOf(entry, entries).some(isBetweenTwo);

function scored(entry: Entry, entries: Entries): Ranked {
  const candidates = allCandidatesOf(entry, entries);
  const heavy = candidates.filter((one) => isBetweenTwo(one) && one.weight >= WEIGHT_MIN);
  const participants = new Set(heavy.map(({ sending }) => sending.to));
  const callees = new Set(heavy.map(({ sending }) => sending.call.callee.key));
  const size = Math.min(participants.size, PARTICIPANTS_MAX) + Math.min(callees.size, CALLS_MAX) / 3;
  const light = Math.min(candidates.length, 3) / 10;
  const factor = entry.kind === 'route' ? ROUTE_FACTOR : entry.label.startsWith('_') ? PRIVATE_FACTOR : 1;
  return { entry, callees, score: factor * (size + light) * Math.log2(4 + entry.testCount) };
}
