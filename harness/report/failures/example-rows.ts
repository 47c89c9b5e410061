/** Chooses the events that explain a failure. With a rule between runs, they are those of two runs. */
import { eventPlace } from '../../core/base/text/index.ts';
import type { Attribute } from '../../core/trace/index.ts';
import type { Excerpt, InstanceVerdict, QuotedEvent } from '../../core/verdict/index.ts';
import { instanceName, loggedLine, recordedLabel } from '../wording/summary.ts';

const BOTH_RUNS_EVENTS = 5;

/** About `max` events, in their order. The events of another run that prove the violation are never left out. */
export function exampleRows(instance: InstanceVerdict, max: number): readonly Excerpt[] {
  if (!hasOtherRun(instance)) return rowsNearViolation(instance, max);
  const shown = new Set([
    ...rowsNearViolation({ ...instance, excerpt: ownRows(instance) }, Math.ceil(max / 2)),
    ...otherRows(instance, Math.floor(max / 2)),
  ]);
  return instance.excerpt.filter((row) => shown.has(row));
}

/** Whether the instance breaks a rule together with another run. */
export const hasOtherRun = ({ excerpt }: InstanceVerdict): boolean => excerpt.some(({ isOfOtherRun }) => isOfOtherRun);

/** The excerpt without the events of another run. */
export const ownRows = ({ excerpt }: InstanceVerdict): readonly Excerpt[] =>
  excerpt.filter(({ isOfOtherRun }) => isOfOtherRun !== true);

/** Says which of two runs an event belongs to. */
export const runName = ({ isOfOtherRun }: Pick<Excerpt, 'isOfOtherRun'>): string =>
  isOfOtherRun === true ? 'other run' : 'this run';

/** An event of one of the two runs that break a rule. */
export interface RunLine {
  readonly run: string;
  /** Such as `job=2`. Empty if no event of that run has the key. */
  readonly id: string;
  /** `file:line`. */
  readonly place: string;
  readonly text: string;
  /** The violating event is `bad`, and the event of the other run that it conflicts with is `warn`. */
  readonly tone: 'bad' | 'warn' | null;
}

/** The events of both runs, in their order. Empty unless the instance breaks a rule together with another run. */
export function bothRuns(instance: InstanceVerdict): readonly RunLine[] {
  // Reading the excerpt masks it, which takes time.
  if (instance.violations[0]?.rule === undefined || !hasOtherRun(instance)) return [];
  const named = namedRow(instance);
  const [own, other] = [instanceName(instance), otherRunId(instance)];
  return exampleRows(instance, BOTH_RUNS_EVENTS).map((row) => ({
    run: runName(row),
    id: row.isOfOtherRun === true ? other : own,
    place: eventPlace(row.event),
    text: eventText(row.event),
    tone: row.violating ? 'bad' : row === named ? 'warn' : null,
  }));
}

/** The other run has its ID in the field that has this run's. */
function otherRunId({ key, excerpt }: InstanceVerdict): string {
  const fieldsOf = (isOther: true | undefined): (readonly [string, Attribute | undefined])[] =>
    excerpt
      .filter(({ isOfOtherRun }) => isOfOtherRun === isOther)
      .flatMap(({ event: { attributes, traceId } }) => Object.entries({ ...attributes, traceId }));
  const [own, other] = [fieldsOf(undefined), new Map(fieldsOf(true))];
  const parts = Object.entries(key).flatMap(([name, value]) => {
    const fields = own.filter(([, one]) => String(one) === value).map(([field]) => field);
    const found = other.get(fields.includes(name) ? name : String(fields[0]));
    return found === undefined ? [] : `${name}=${String(found)}`;
  });
  return parts.join(' ');
}

const eventText = (event: QuotedEvent): string =>
  loggedLine(event) ?? `${event.from} → ${event.to}: ${recordedLabel(event)}`;

/** The violating event, the event that it should have followed, and those nearest to it. Without one, the last events. */
function rowsNearViolation({ excerpt, violations }: InstanceVerdict, max: number): readonly Excerpt[] {
  const at = excerpt.findIndex(({ violating }) => violating);
  if (at < 0) return excerpt.slice(-max);
  const [violation] = violations;
  const related = violation?.kind === 'out-of-order' ? violation.mustFollow : null;
  const relatedAt = excerpt.findIndex(({ arrow }, index) => index > at && arrow !== null && arrow === related);
  const end = Math.max(at, relatedAt) + 1;
  if (end - at < max) return excerpt.slice(Math.max(0, end - max)).slice(0, max);
  return excerpt.filter((_, index) => index === relatedAt || (index >= at && index < at + max - 1));
}

/** Up to `max` events that end with the named one. An overlap also has the later ones, which leave the section. */
function otherRows(instance: InstanceVerdict, max: number): readonly Excerpt[] {
  const rows = instance.excerpt.filter(({ isOfOtherRun }) => isOfOtherRun);
  const named = namedRow(instance);
  if (named === undefined) return rows;
  const end = rows.indexOf(named) + 1;
  const isOverlap = instance.violations[0]?.kind === 'out-of-order';
  return rows.slice(Math.max(0, end - max), isOverlap ? undefined : end);
}

/** The event of the other run that the violation names. Only its text has that place. */
const namedRow = ({ excerpt, violations: [first] }: InstanceVerdict): Excerpt | undefined =>
  excerpt.findLast(({ isOfOtherRun, event }) => isOfOtherRun && first?.text.includes(`(${eventPlace(event)})`));
