/** Joins requests into runs: by the values that they echo, in time order where runs do not overlap, and then by time. */
import { attachByTime, attachToOnlyActiveRun, byStart, isFailed, overlappingRuns } from './by-time.ts';
import { absorb, groupByValue, groupWith, isJoined, linksOf, merged, type Group, type Link } from './by-value.ts';
import { isCommonItem, lackingIn, missingIn, segmentsOf, spansRuns, type Segment } from './in-sequence.ts';
import { joiningFieldsOf, type JoiningFields } from './other-values.ts';
import type { JoinOptions, RequestSummary, Run, Step } from './types.ts';
import { uncertainSteps } from './uncertain.ts';

/** What the ways of dividing one recording have in common. */
interface Evidence extends JoiningFields {
  readonly groups: readonly Group[];
  readonly shared: readonly Link[];
  readonly anchor: Step;
}

/** One way to divide the groups. */
interface Split {
  readonly runs: readonly Group[];
  readonly left: readonly Group[];
  /** The requests that values put into their run. */
  readonly certain: ReadonlySet<RequestSummary>;
}

/** The runs that have a step, in the order of their start. The requests that joined none come last, as one run. */
export function joinRuns(unsorted: readonly RequestSummary[], options: JoinOptions = {}): Run[] {
  const requests = unsorted.toSorted(byStart);
  const segments = segmentsOf(requests, options);
  const links = linksOf(requests, options.names).filter((link) => !isCommonItem(link, segments));
  const { groups, shared } = groupByValue(requests, links);
  const anchor = anchorOf(groups);
  if (anchor === undefined) return [];
  // Without values, a cut needs a step that marks a run. It also cannot place the undrawn request for a first page.
  const mayStartWithPage = requests[0]?.steps.length === 0 && [...segments.values()].every(({ isRun }) => isRun);
  if (!groups.some(isJoined) && (!isOnce(anchor) || mayStartWithPage))
    return [{ requests, joinedBy: [], guessed: [], uncertain: [], isUnjoined: true }];
  const fields = joiningFieldsOf(groups, shared);
  const split = chooseSplit({ groups, shared, anchor, ...fields }, segments);
  const overlapping = overlappingRuns(split.runs);
  // Runs that overlap without any value cannot be separated.
  const mixed = new Set(overlapping.filter((runs) => !runs.some(isJoined)).flat());
  const [isRun, isGuessed] = [new Set(split.runs), new Set(overlapping.flat())];
  const guessedIn = (group: Group): RequestSummary[] =>
    isGuessed.has(group) ? group.requests.filter((request) => !split.certain.has(request)) : [];
  const unplaced = overlapping.length === 0 ? [] : split.left.filter((group) => !fields.isStray(group));
  const uncertain = uncertainSteps(split, [...split.runs.flatMap(guessedIn), ...merged(unplaced).requests]);
  const steps = [...merged(groups).counts.keys()];
  // A leftover lacks all other steps, so none of its violations is certain.
  const isMisplaced = (group: Group): boolean => !isRun.has(group) && uncertain.some((step) => group.counts.has(step));
  // A value that a response issued is evidence. Any other may be common to two runs by chance.
  const isDisputed = (link: Link): boolean =>
    options.names === undefined && link.issuer === undefined && spansRuns(link, segments);
  const runOf = (group: Group): Run => ({
    requests: group.requests.sort(byStart),
    joinedBy: group.links.sort((one, other) => other.requests.length - one.requests.length).map(({ value }) => value),
    guessed: guessedIn(group),
    uncertain: isMisplaced(group) ? steps : uncertain,
    disputed: group.links.find(isDisputed)?.value,
  });
  const found = [...split.runs.filter((run) => !mixed.has(run)), ...split.left.filter(isJoined)]
    .map(runOf)
    .sort(({ requests: [one] }, { requests: [other] }) => (one?.startMs ?? 0) - (other?.startMs ?? 0));
  const rest = merged([...mixed, ...split.left.filter((group) => !isJoined(group))]);
  return rest.counts.size === 0
    ? found
    : [...found, { ...runOf(rest), ...(mixed.size > 0 && { uncertain: steps }), isUnjoined: true }];
}

/**
 * The step that marks a run. It is one that every run has exactly once, if possible, so that the items of a loop do not
 * start runs. Among those, it is the one that most joined groups have.
 */
function anchorOf(groups: readonly Group[]): Step | undefined {
  const uses = groups.flatMap((group) => [...group.counts.keys()].map((step) => ({ step, group })));
  return [...Map.groupBy(uses, ({ step }) => step)]
    .map(([step, own]) => ({ step, joined: own.filter(({ group }) => isJoined(group)).length }))
    .sort(
      (a, b) =>
        Number(isOnce(b.step)) - Number(isOnce(a.step)) ||
        Number(a.step.max > 1) - Number(b.step.max > 1) ||
        b.joined - a.joined ||
        a.step.first - b.step.first,
    )[0]?.step;
}

const isOnce = ({ min, max, places }: Step): boolean =>
  min === 1 && max < Infinity && (max === 1 || places.length === 1);

/**
 * Takes each segment that is a correct run and agrees with the values, and assigns the other requests by time. If that
 * completes no more runs, and nothing suggests an overlap, the faulty segments are runs too.
 */
function chooseSplit(evidence: Evidence, segments: ReadonlyMap<RequestSummary, Segment>): Split {
  const { groups } = evidence;
  const bySegment = Map.groupBy(groups, ({ requests: [first] }) => first && segments.get(first));
  const [settled, open]: [Group[][], Group[][]] = [[], []];
  let [missing, agree] = [0, true];
  for (const [segment, own] of bySegment) {
    const { requests } = merged(own);
    const isWhole =
      requests.length === segment?.requests.length && requests.every((one) => segments.get(one) === segment);
    // An undrawn request may be part of a chain of redirects. Where values join a run, they join those requests too.
    const members = own.some(isJoined) ? own.filter(({ counts }) => counts.size > 0) : [...own];
    const agrees = isWhole && agreesWithValues(members, evidence);
    (agrees && segment.isRun ? settled : open).push(members);
    [missing, agree] = [missing + (segment?.missing ?? 0), agree && agrees];
  }
  const byTime = splitByTime(evidence, settled, open.flat());
  const { counts } = merged(groups);
  const steps = [...counts.keys()];
  const isComplete = byTime.left.length === 0 && byTime.runs.every((run) => missingIn(run.counts, steps) === 0);
  // Where runs overlap, the segments lack more requests than the recording as a whole does.
  const mayOverlap = !agree || missing > lackingIn(counts) || (isComplete && overlappingRuns(byTime.runs).length > 0);
  return mayOverlap ? byTime : splitByTime(evidence, [...settled, ...open], []);
}

/** Whether these groups may be one run: values identify at most one run among them, and none has another run's ID. */
function agreesWithValues(groups: readonly Group[], { anchor, accepts }: Evidence): boolean {
  const run = merged([]);
  const hasOneName = groups.filter((group) => isJoined(group) && group.counts.has(anchor)).length < 2;
  for (const group of groups) {
    if (!accepts(run, group)) return false;
    absorb(run, group);
  }
  return hasOneName;
}

/** Makes a run of each of the `settled` lists and of each of the `others` that can start one, and adds the rest by time. */
function splitByTime(evidence: Evidence, settled: readonly (readonly Group[])[], others: readonly Group[]): Split {
  const { anchor, accepts, isStray } = evidence;
  const startsRun = (group: Group): boolean =>
    group.counts.has(anchor)
      ? isJoined(group) || (isOnce(anchor) && !isFailed(group))
      : isJoined(group) && isStray(group);
  const drawn = others.filter(({ counts }) => counts.size > 0);
  const lists = [...settled, ...drawn.filter(startsRun).map((group) => [group])];
  const runs = lists.map(merged);
  const certain = new Set(
    lists.flatMap((list) => (list.find(({ counts }) => counts.has(anchor)) ?? list[0])?.requests ?? []),
  );
  const candidates = drawn.filter((group) => !startsRun(group));
  const lent = lendIssuers(runs, evidence.shared, candidates);
  for (const request of lent) certain.add(request);
  const parts = candidates.filter(({ requests }) => !requests.some((request) => lent.has(request)));
  const left = attachToOnlyActiveRun(runs, attachByTime(runs, parts, anchor, accepts), accepts);
  return { runs, left, certain };
}

/**
 * A request that issued a shared value, such as a token that the client keeps, counts in each run that uses the value.
 * Returns those requests.
 */
function lendIssuers(runs: readonly Group[], shared: readonly Link[], parts: readonly Group[]): Set<RequestSummary> {
  const groupOf = new Map(
    [...runs, ...parts].flatMap((group) => group.requests.map((request) => [request, group] as const)),
  );
  const isRun = new Set(runs);
  const lent = new Set<RequestSummary>();
  // If there is such a request for every run, the value reached a second run by mistake, and each run keeps its own.
  const { counts } = merged([...runs, ...parts]);
  const isScarce = (step: Step): boolean => (counts.get(step) ?? 0) < runs.length;
  for (const { issuer, requests, isReissued } of shared) {
    const home = issuer && groupOf.get(issuer);
    if (issuer === undefined || home === undefined || !issuer.steps.some(isScarce) || isReissued) continue;
    const lender = isRun.has(home) ? groupWith(issuer) : { ...home, links: [] };
    for (const run of new Set(requests.flatMap((request) => groupOf.get(request) ?? []))) {
      if (!isRun.has(run) || [...lender.counts.keys()].some((step) => run.counts.has(step))) continue;
      absorb(run, lender);
      for (const request of lender.requests) lent.add(request);
    }
  }
  return lent;
}
