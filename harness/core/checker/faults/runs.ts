/** The runs of a scenario with faults: their events, their resends and their clients. */
import { groupsOf } from '../../base/collections/index.ts';
import {
  isBetweenClients,
  type FaultClient,
  type FaultFacts,
  type SourcedEvent,
  type TraceEvent,
} from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { keyedByTrace } from '../slicing/slices.ts';
import type { Findings } from '../summary/findings.ts';
import { placeOf, type Attempts } from './attempts.ts';
import { isSameArrow, valuesOf, type Explained } from './explain-run.ts';

/** One send of an arrow, between the nodes that were recorded. */
export interface Sent {
  readonly sourced: SourcedEvent;
  readonly arrow: number;
  /** `resend`: the run has another send of it. `changed`: so it has, but with other values. */
  readonly role: 'step' | 'resend' | 'changed';
}

/** A run that the monitor has been asked about. */
export interface FaultRun extends Explained {
  readonly sends: readonly Sent[];
  /** Undefined if the logs do not have its ID. */
  readonly client: FaultClient | undefined;
}

/** Whether it ran before the faults, or after the recovery. */
export const isCalm = ({ client }: FaultRun): boolean => client?.turn === 'before' || client?.turn === 'after';

/** The events of each run. One without the key is in the run that the monitor has given it to. */
export function eventsByRun({ contract, inside, instances }: Findings): readonly (readonly MatchedEvent[])[] {
  const [key, events] = keyedByTrace(contract, inside);
  const taken = new Map(
    instances.flatMap((run) => (run.steps ?? []).map(({ sourced }) => [placeOf(sourced), run] as const)),
  );
  const nameOf = (run: InstanceVerdict | undefined): unknown =>
    run === undefined || key.length === 0 ? run : key.map((name) => run.key[name]).join('\n');
  const runOf = ({ values, sourced }: MatchedEvent): unknown =>
    hasKey(key, values) ? key.map((name) => values.get(name)).join('\n') : nameOf(taken.get(placeOf(sourced)));
  return groupsOf(
    events.filter((event) => candidatesOfEvent(event).length > 0 && runOf(event) !== undefined),
    runOf,
  );
}

const hasKey = (key: readonly string[], values: MatchedEvent['values']): boolean =>
  key.length > 0 && key.every((name) => values.has(name));

/** The events that do not say which run they are in. */
export function eventsWithoutRun({ contract, inside }: Findings): readonly MatchedEvent[] {
  const [key, events] = keyedByTrace(contract, inside);
  return events.filter((event) => candidatesOfEvent(event).length > 0 && !hasKey(key, event.values));
}

/** Every send of a run, in order. `all` are its events before any was left out. */
export function sendsOf(all: readonly MatchedEvent[], explained: Explained, attempts: Attempts): readonly Sent[] {
  const { contract, events, verdict } = explained;
  const arrows = new Map(verdict.steps?.map(({ sourced, arrow }) => [placeOf(sourced), arrow]));
  return all
    .flatMap((event) => {
      const kept = events.includes(event) ? event : (events.findLast((one) => isSameArrow(one, event)) ?? event);
      const arrow = arrows.get(placeOf(kept.sourced)) ?? messageAt(contract, Number(candidatesOfEvent(event)[0])).drawn;
      const role = roleOf(event, kept);
      return (attempts.sends.get(placeOf(event.sourced)) ?? []).map((recorded, at): Sent => ({
        sourced: asRecorded(event.sourced, recorded),
        arrow,
        role: at > 0 ? 'resend' : role,
      }));
    })
    .sort((one, other) => one.sourced.event.seq - other.sourced.event.seq);
}

function roleOf(event: MatchedEvent, kept: MatchedEvent): Sent['role'] {
  if (event === kept) return 'step';
  return valuesOf(event) === valuesOf(kept) ? 'resend' : 'changed';
}

/** A send as it was recorded, with the values and the kind that the checker has read from its first. */
function asRecorded({ event: read }: SourcedEvent, recorded: SourcedEvent): SourcedEvent {
  const { event } = recorded;
  const kind = [event.kind, read.kind].includes('lost') ? event.kind : read.kind;
  return { ...recorded, event: { ...event, kind, attributes: { ...read.attributes, ...event.attributes } } };
}

/** The words of an event that have the form of a client's ID. */
export const clientIdsIn = (event: TraceEvent): readonly string[] => JSON.stringify(event).match(/r\d+/g) ?? [];

/**
 * The client of each run: the first run with its ID is its own. If the logs have no such ID, the first and the last client
 * are still known, because they ran alone. But a fault between clients starts runs that have no client.
 */
export function clientsOf(
  runs: readonly (readonly MatchedEvent[])[],
  faults: FaultFacts,
): readonly (FaultClient | undefined)[] {
  const { clients } = faults;
  const words = runs.map((events) => events.flatMap(({ sourced }) => clientIdsIn(sourced.event)));
  const places = clients.map(({ run }) => words.findIndex((own) => own.includes(run)));
  const alone: Partial<Record<FaultClient['turn'], number>> = { before: 0, after: runs.length - 1 };
  const known =
    places.some((at) => at >= 0) || isBetweenClients(faults) ? places : clients.map(({ turn }) => alone[turn]);
  return runs.map((_, at) => clients[known.indexOf(at)]);
}
