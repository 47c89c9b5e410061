/** Adds to a finished scenario the events about its object that arrived while others were played. */
import type { SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { doubtObjection } from '../count-run.ts';
import type { Recording } from '../types.ts';
import { brokenInvariants } from './live-scenario.ts';
import { isAboutObject, messageOf, progressIn } from './own-events.ts';
import { livePods, miscount, podOf, withAskedCounts } from './pods.ts';

/** The messages that no deletion needs. */
const STARTS_POD = /^(?:CreateContainer|StartContainer|docker run)|\/binding$/;

/** What has become of a scenario's object. */
export interface Aftermath {
  /** All its events up to now. */
  readonly history: Trace;
  readonly isDeleted: boolean;
  /** When the record at this position was read, in milliseconds. */
  readonly arrivalOf: (line: number) => number;
}

/** Undefined if nothing of interest has happened since the scenario's end. */
export function withLateEvents(recording: Recording, aftermath: Aftermath): Recording | undefined {
  const { trace } = recording.played;
  const end = trace.events.reduce((last, { line }) => Math.max(last, line), 0);
  const longer = { ...trace, events: ownEvents(trace, aftermath.history, end) };
  if (progressIn(longer) <= progressIn(trace)) return undefined;
  const late = longer.events.filter(({ line }) => line > end);
  // A deletion that has failed may have had some effect.
  const isDeleted = aftermath.isDeleted || late.some(({ event }) => event.from === 'User');
  const telling = isDeleted ? revivalIn(late, recording, longer) : lastNews(late);
  if (telling === undefined) return undefined;
  const lateMs = aftermath.arrivalOf(telling.line) - aftermath.arrivalOf(end);
  return { ...(isDeleted ? withRevival(recording, telling) : continued(recording, longer)), lateMs };
}

/** The scenario's events, and the later ones that name its object or belong to a call that does. */
function ownEvents({ events }: Trace, history: Trace, end: number): readonly SourcedEvent[] {
  const lines = new Set(events.map(({ line }) => line));
  const ids = new Set<string | undefined>();
  return history.events.filter((one) => {
    const { id, replyTo, parent } = one.event;
    const isOwn = one.line <= end ? lines.has(one.line) : isAboutObject(one) || ids.has(replyTo ?? parent);
    if (isOwn && id !== undefined) ids.add(id);
    return isOwn;
  });
}

/** The last event that does not repeat an earlier one of these, as a periodic message does. */
function lastNews(late: readonly SourcedEvent[]): SourcedEvent | undefined {
  const firsts = new Map(late.toReversed().map((one) => [messageOf(one.event), one]));
  return late.findLast((one) => isAboutObject(one) && firsts.get(messageOf(one.event)) === one);
}

const isRollout = ({ scenario }: Recording): boolean => scenario.steps.some((step) => step.do === 'rollout');

/** The object still exists, so the scenario is checked as if it had lasted until now. */
function continued(recording: Recording, longer: Trace): Recording {
  const steps = recording.scenario.steps.filter((step) => step.do !== 'settle');
  const trace = withAskedCounts(longer, steps);
  return {
    ...recording,
    played: { ...recording.played, trace, broken: brokenInvariants(steps, trace) },
    // A rollout that has gone on may have a pod more or less at this moment.
    objection: isRollout(recording) ? undefined : miscount(trace, steps),
  };
}

/** The first event that starts a pod again, or that is about a new pod which then remains. */
function revivalIn(late: readonly SourcedEvent[], recording: Recording, longer: Trace): SourcedEvent | undefined {
  const { events } = recording.played.trace;
  const starts = new Set(events.flatMap(({ event }) => (STARTS_POD.test(event.label) ? messageOf(event) : [])));
  const known = new Set(events.map(podOf));
  const surplus = isRollout(recording) ? [] : livePods(longer).filter((pod) => !known.has(pod));
  return late.find((one) => starts.has(messageOf(one.event)) || surplus.includes(podOf(one)));
}

/** No diagram draws the clean-up, so only a replay that keeps the object can tell whether this is a violation. */
function withRevival(recording: Recording, revival: SourcedEvent): Recording {
  const { from, to, label } = revival.event;
  const text =
    `a pod was created or started again after its scenario had ended: ${from} → ${to} ${label} ` +
    `(${podOf(revival)}, event ${revival.line}); the grid had deleted the workload by then, so replay the scenario`;
  return { ...recording, objection: doubtObjection(text) };
}
