/** Names a field that would tell overlapping runs apart. This is advice, and changes no outcome. */
import { FIELDS_MARK, LOG_TEXT, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import type { Finding, InstanceVerdict } from '../../verdict/index.ts';
import { withDrawnKinds } from '../matching/drawn-kinds.ts';
import { OVERLAP_REASON, OVERLAPPING } from '../monitor/search/doubts.ts';
import type { Findings } from '../summary/findings.ts';

/** Checks some of the events on their own. */
export type RunCheck = (events: readonly SourcedEvent[]) => readonly InstanceVerdict[];

interface FieldTrial {
  readonly name: string;
  readonly verdicts: readonly InstanceVerdict[];
}

const MESSAGE_FIELDS = ['from', 'to', 'kind', 'label', 'seq', 'receivedSeq', 'point', 'time', 'attributes'];
const FIELDS_TRIED_MAX = 8;
/** What an expression in a binding can spell without quotes. */
const IS_NAME = /^[a-z_][\w.]*$/iu;

/** The instances, with that field in the reason of those that overlap. */
export function withSeparatingField(found: Findings, check: RunCheck): readonly InstanceVerdict[] {
  const { instances } = found;
  const trial = instances.some(overlaps) ? bestField(found, check, instances.length) : undefined;
  if (trial === undefined) return instances;
  const finding: Finding = {
    kind: 'ambiguous',
    text: `${OVERLAP_REASON}; ${adviceOf(trial)}: ${remedyFor(trial, found)}`,
  };
  return instances.map((one) => (overlaps(one) ? { ...one, finding, reason: finding.text } : one));
}

const overlaps = ({ finding }: InstanceVerdict): boolean => finding === OVERLAPPING;

/** Checks the events of each run on their own. */
const checkBy = (
  { contract, trace }: Findings,
  check: RunCheck,
  runOf: (event: TraceEvent, index: number) => unknown,
): readonly InstanceVerdict[] =>
  [...Map.groupBy([...trace.events.entries()], ([index, { event }]) => runOf(event, index))]
    .filter(([run]) => run !== undefined)
    .flatMap(([, entries]) => check(withDrawnKinds(contract, { events: entries.map(([, one]) => one) }).events));

/** Of the fields that separate the events into this many runs, the one with the fewest violations. */
const bestField = (found: Findings, check: RunCheck, runCount: number): FieldTrial | undefined =>
  separatingFields(found, runCount)
    .map((name) => ({ name, verdicts: checkBy(found, check, (event) => fieldsOf(event)[name]) }))
    .filter(({ verdicts }) => areRuns(verdicts, runCount))
    .sort((a, b) => violationCount(a.verdicts) - violationCount(b.verdicts))[0];

/** A field such as `level` may have as many values as there are runs by chance. Its parts are then no runs. */
const areRuns = (verdicts: readonly InstanceVerdict[], count: number): boolean =>
  verdicts.length === count && verdicts.every(({ outcome }) => outcome !== 'inconclusive');

/** The violations of one event count once. */
const violationCount = (verdicts: readonly InstanceVerdict[]): number =>
  new Set(verdicts.flatMap(({ violations }) => violations).map((one) => one.event?.seq ?? one)).size;

/** A native event may have its own fields beside those of the format. */
const fieldsOf = (event: TraceEvent): Readonly<Record<string, unknown>> => ({ ...event.attributes, ...event });

/** The fields that every matched event has, with one value for each run. */
function separatingFields({ inside }: Findings, runCount: number): readonly string[] {
  const all = inside.map(({ sourced }) => fieldsOf(sourced.event));
  // Any counter or ID of an event would do, and it names no run.
  if (all.length === runCount) return [];
  const separates = (name: string): boolean => {
    const values = new Set(all.map((fields) => fields[name]));
    return values.size === runCount && !values.has(undefined);
  };
  return Object.keys(all[0] ?? {})
    .filter((name) => ![...MESSAGE_FIELDS, FIELDS_MARK, LOG_TEXT].includes(name))
    .filter(separates)
    .slice(0, FIELDS_TRIED_MAX);
}

function adviceOf({ name, verdicts }: FieldTrial): string {
  const [violation] = verdicts.flatMap(({ violations }) => violations);
  const result = violation === undefined ? 'without a violation' : `and then ${violation.text}`;
  return `${JSON.stringify(name)} separates them into ${verdicts.length} runs ${result}`;
}

/** A binding can name only an attribute, and a native event may have the field beside its attributes. */
function remedyFor({ name }: FieldTrial, { inside }: Findings): string {
  const isAttribute = inside[0]?.sourced.event.attributes?.[name] !== undefined;
  return isAttribute && IS_NAME.test(name)
    ? `add "parameters: { run: ${name} }" and "instance: run" to the binding`
    : 'record it as "traceId"';
}
