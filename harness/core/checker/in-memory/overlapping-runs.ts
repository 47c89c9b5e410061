/**
 * Without trace IDs or a declared key, the monitor expects one run after another, so requests that overlap look like
 * repeated messages. Such a violation stands only if no split of the events into runs fits the diagram.
 */
import { groupBy } from '../../base/collections/index.ts';
import { foldName, type Contract } from '../../contract/index.ts';
import { FIELDS_MARK, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { decide, withFinding, type Finding, type InstanceVerdict, type ViolationKind } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import { splitRuns, SPLITS_MAX, type SplitStep } from '../correlation/split-runs.ts';
import { violates } from '../correlation/trial.ts';
import { withDrawnKinds } from '../matching/drawn-kinds.ts';
import { TraceMatcher, type MatchedEvent } from '../matching/matcher.ts';
import { lettersOf } from '../monitor/instance-letters.ts';
import type { Findings } from '../summary/findings.ts';
import { ASSIGNMENT_DEPENDENT_KINDS } from '../violations/downgrade.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { hasFanOuts } from '../monitor/members/layout.ts';
import { runsMayOverlap } from '../slicing/slices.ts';
import { withExcerpt } from '../violations/excerpt.ts';

/** Checks some of the events on their own. */
export type RunCheck = (events: readonly SourcedEvent[]) => readonly InstanceVerdict[];

interface FieldTrial {
  readonly name: string;
  readonly verdicts: readonly InstanceVerdict[];
}

/** With overlap, a reply may also be paired with the wrong call. */
const SPLIT_DEPENDENT_KINDS: readonly ViolationKind[] = [...ASSIGNMENT_DEPENDENT_KINDS, 'wrong-status', 'wrong-value'];
const MESSAGE_FIELDS = ['from', 'to', 'kind', 'label', 'seq', 'receivedSeq', 'point', 'time', 'attributes'];
const FIELDS_TRIED_MAX = 8;

/** Returns the instances, with the violations that overlapping runs can explain made inconclusive. */
export function allowForOverlap(found: Findings, check: RunCheck): readonly InstanceVerdict[] {
  if (hasFanOuts(found.contract)) return withFieldAdvice(found, check);
  if (!found.instances.some(dependsOnSplit) || !isUncorrelated(found)) return found.instances;
  return partsByKey(found).flatMap((part) => splitInstances(part, check));
}

/** With fan-outs, the monitor has tried overlapping runs itself. It does not know which field would separate them. */
function withFieldAdvice(found: Findings, check: RunCheck): readonly InstanceVerdict[] {
  const { instances } = found;
  const isAmbiguous = ({ finding }: InstanceVerdict): boolean => finding?.kind === 'ambiguous';
  if (instances.length < 2 || !instances.some(isAmbiguous) || !isUncorrelated(found)) return instances;
  const trial = bestField(found, check, instances.length);
  if (trial === undefined) return instances;
  const finding: Finding = { kind: 'ambiguous', text: `${REASONS.fits}; ${adviceOf(trial)}` };
  return instances.map((one) => (isAmbiguous(one) ? withFinding(one, finding) : one));
}

/** If every event has its key, runs can be confused only with runs of the same key. */
function partsByKey(found: Findings): readonly Findings[] {
  const { contract, inside, instances, trace } = found;
  const byKey = groupBy(inside, ({ values }) => JSON.stringify(contract.key.map((name) => values.get(name))));
  const haveKeys = inside.every(({ values }) => contract.key.every((name) => values.has(name)));
  if (byKey.size < 2 || !haveKeys || hasLooseReply(found)) return [found];
  const runsByKey = groupBy(instances, ({ key }) => JSON.stringify(contract.key.map((name) => key[name])));
  return [...runsByKey].map(([key, runs]) => {
    const own = (byKey.get(key) ?? []).map((one, index) => ({ ...one, index }));
    return { ...found, instances: runs, inside: own, trace: { ...trace, events: own.map(({ sourced }) => sourced) } };
  });
}

const isUnpaired = (event: TraceEvent): boolean => event.kind === 'reply' && event.replyTo === undefined;

/** Whether an unmatched reply might answer a call of any key. */
function hasLooseReply({ inside, trace }: Findings): boolean {
  const matched = new Set(inside.map(({ index }) => index));
  return trace.events.some(({ event }, index) => isUnpaired(event) && !matched.has(index));
}

function splitInstances(found: Findings, check: RunCheck): readonly InstanceVerdict[] {
  const { contract, instances, trace } = found;
  if (!instances.some(dependsOnSplit)) return instances;
  const groups = linkedGroups(trace.events);
  const split = withinLimits(() => splitRuns(cachedMachine(contract, 'split'), stepsOf(found, groups), trace.ended));
  if (split === undefined || split instanceof LimitExceeded) return instances;
  const runCount = new Set(split.runs.values()).size;
  const trial = bestField(found, check, runCount);
  const { result } = split;
  if (result !== 'fails') {
    const reason = `${REASONS[result]}; ${adviceOf(trial)}`;
    return instances.map((one) => undecided(one, reason));
  }
  // The violation is certain. Separate runs usually show it better than "the first message was repeated".
  const separate = trial?.verdicts ?? checkBy(found, check, (_, index) => split.runs.get(groups[index] ?? index));
  return areRuns(separate, runCount) && isClearer(separate, instances) ? numbered(separate) : instances;
}

/** Checks the events of each run on their own. */
const checkBy = (
  { contract, trace }: Findings,
  check: RunCheck,
  runOf: (event: TraceEvent, index: number) => unknown,
): readonly InstanceVerdict[] =>
  [...groupBy([...trace.events.entries()], ([index, { event }]) => runOf(event, index))]
    .filter(([run]) => run !== undefined)
    .flatMap(([, entries]) => check(withDrawnKinds(contract, { events: entries.map(([, one]) => one) }).events));

/** Of the fields that separate the events into this many runs, the one with the fewest violations. */
const bestField = (found: Findings, check: RunCheck, runCount: number): FieldTrial | undefined =>
  separatingFields(found, runCount)
    .map((name) => ({ name, verdicts: checkBy(found, check, (event) => fieldsOf(event)[name]) }))
    .filter(({ verdicts }) => areRuns(verdicts, runCount))
    .sort((a, b) => violationCount(a.verdicts) - violationCount(b.verdicts))[0];

/** The runs of each key count from 1. */
const numbered = (verdicts: readonly InstanceVerdict[]): readonly InstanceVerdict[] =>
  [...groupBy(verdicts, ({ key }) => JSON.stringify(key)).values()].flatMap((runs) =>
    runs.map((verdict, at) => ({ ...verdict, run: at + 1 })),
  );

/** A field such as `level` may have as many values as there are runs by chance. Its parts are then no runs. */
const areRuns = (verdicts: readonly InstanceVerdict[], count: number): boolean =>
  verdicts.length === count && verdicts.every(({ outcome }) => outcome !== 'inconclusive');

const REASONS = {
  fits: 'runs overlap, and their events have no trace ID',
  unknown: `limit exceeded: overlapping runs can be split in more than ${SPLITS_MAX} ways`,
};

const dependsOnSplit = (verdict: InstanceVerdict): boolean =>
  violates(verdict) && verdict.violations.every(({ kind }) => SPLIT_DEPENDENT_KINDS.includes(kind));

function undecided(verdict: InstanceVerdict, reason: string): InstanceVerdict {
  if (!dependsOnSplit(verdict)) return verdict;
  const { key, run, events, taken } = verdict;
  const excerpt = withExcerpt(verdict).excerpt.map((line) => ({ ...line, violating: false }));
  return {
    key,
    run,
    events,
    taken,
    ...decide([{ kind: 'ambiguous', text: reason }]),
    violations: [],
    expected: [],
    excerpt,
  };
}

/** The violations of one event count once. */
const violationCount = (verdicts: readonly InstanceVerdict[]): number =>
  new Set(verdicts.flatMap(({ violations }) => violations).map((one) => one.event?.seq ?? one)).size;

const isClearer = (separate: readonly InstanceVerdict[], together: readonly InstanceVerdict[]): boolean =>
  separate.some(violates) &&
  violationCount(separate) < violationCount(together) &&
  together.filter(violates).every(dependsOnSplit);

/** Whether neither the binding nor the events say what a run is. A rule that is broken is broken in any run. */
function isUncorrelated({ contract, inside }: Findings): boolean {
  return runsMayOverlap(contract, inside) && inside.every(({ rules }) => rules?.failed[0] === undefined);
}

/** For each event, the index of the first event to which `replyTo` and `parent` link it. */
export function linkedGroups(events: readonly SourcedEvent[]): readonly number[] {
  const groups = new Map<string | undefined, number>();
  return events.map(({ event }, index) => {
    const group = groups.get(event.replyTo ?? event.parent) ?? index;
    if (event.id !== undefined) groups.set(event.id, group);
    return group;
  });
}

/** The matcher gave some replies without `replyTo` to undrawn calls. Here they may answer any call. */
function stepsOf({ contract, trace: { events }, inside }: Findings, groups: readonly number[]): readonly SplitStep[] {
  const matcher = new TraceMatcher(contract, { hasParents: false });
  const matched = new Map(inside.map((one) => [one.index, one]));
  const rematched = events.flatMap((sourced, index): readonly MatchedEvent[] => {
    const known = matched.get(index) ?? { index, sourced, messages: [], wrongStatus: [], values: new Map() };
    const others = isUnpaired(sourced.event) ? matcher.candidates(sourced.event) : [];
    const messages = [
      ...known.messages,
      ...others.filter(({ isAsDrawn }) => isAsDrawn).map(({ message }) => message.index),
    ];
    return messages.length + known.wrongStatus.length > 0 ? [{ ...known, messages }] : [];
  });
  const undrawnReplies = new Set(
    events
      .filter(({ event }, index) => event.kind === 'call' && !hasReplyArrow(contract, matched.get(index)))
      .map(({ event }) => channelOf(event.to, event.from)),
  );
  return lettersOf(rematched, null, contract).map(
    ({
      end,
      matchedEvent: {
        index,
        messages,
        values,
        sourced: { event },
      },
    }) => ({
      end,
      messages,
      group: groups[index] ?? index,
      isOptional: isUnpaired(event) && undrawnReplies.has(channelOf(event.from, event.to)),
      key: contract.key.map((name) => values.get(name)).at(-1),
    }),
  );
}

const channelOf = (from: string, to: string): string => `${foldName(from)}>${foldName(to)}`;

const hasReplyArrow = ({ messages }: Contract, call: MatchedEvent | undefined): boolean =>
  call?.messages.some((index) => messages[index]?.kind === 'call') === true;

/** A native event may have its own fields beside those of the format. */
const fieldsOf = (event: TraceEvent): Readonly<Record<string, unknown>> => ({ ...event.attributes, ...event });

/** The fields that every matched event has, with one value for each run. */
function separatingFields({ inside }: Findings, runCount: number): readonly string[] {
  const all = inside.map(({ sourced }) => fieldsOf(sourced.event));
  const separates = (name: string): boolean => {
    const values = new Set(all.map((fields) => fields[name]));
    return values.size === runCount && !values.has(undefined);
  };
  return Object.keys(all[0] ?? {})
    .filter((name) => !MESSAGE_FIELDS.includes(name) && name !== FIELDS_MARK)
    .filter(separates)
    .slice(0, FIELDS_TRIED_MAX);
}

function adviceOf(trial: FieldTrial | undefined): string {
  if (trial === undefined) return 'give the events of each request the same "traceId", or send one request at a time';
  const { name, verdicts } = trial;
  const [violation] = verdicts.flatMap(({ violations }) => violations);
  const result = violation === undefined ? 'without a violation' : `and then ${violation.text}`;
  return `${JSON.stringify(name)} separates them into ${verdicts.length} runs ${result}: record it as "traceId"`;
}
