import type { Channel, ComponentName, Fault } from '../../harness/control-plane/scenario-runner/index.ts';

type FaultOf<Kind> = Fault & { readonly fault: Kind };

/** Finds the ID of a message's trace event. It is called only if a fault hits the message. */
export type EventId = () => string | undefined;

/** What the `hold` faults do to one request. */
export interface Holds {
  readonly request: FaultOf<'hold'> | undefined;
  readonly reply: FaultOf<'hold'> | undefined;
}

/** The faults that a scenario has injected, each waiting for its opportunity. */
export class FaultSchedule {
  readonly fired: Fault[] = [];
  /** The first trace event that each fault has hit. */
  readonly hits = new Map<Fault, string | undefined>();
  readonly #waiting = new Set<{ readonly fault: Fault; toSkip: number; occurred: number }>();

  /** The longest time for which the injected delays can hold the system up, one after another. */
  delayMs = 0;

  add(fault: Fault): void {
    if ('channel' in fault) this.delayMs += fault.ms + ('forMs' in fault ? fault.forMs : 0);
    this.#waiting.add({ fault, toSkip: fault.skip, occurred: 0 });
  }

  /** Reports an opportunity for a kind of fault. Returns the fault that occurs now, if any. */
  fire<Kind extends Fault['fault']>(
    kind: Kind,
    eventId: EventId,
    target?: ComponentName | Channel,
  ): FaultOf<Kind> | undefined {
    return this.#fire(kind, eventId, (fault) => targetOf(fault) === target);
  }

  /** Reports a request, such as `GET /api/v1/pods`. Its reply is counted now too, because replies may overtake each other. */
  hold(component: ComponentName, request: string, eventId: EventId): Holds {
    const on = (channel: Channel): FaultOf<'hold'> | undefined =>
      this.#fire('hold', eventId, (fault) => fault.channel === channel && fitsPattern(request, fault.request));
    return { request: on(`${component}.request`), reply: on(`${component}.reply`) };
  }

  #fire<Kind>(kind: Kind, eventId: EventId, applies: (fault: FaultOf<Kind>) => boolean): FaultOf<Kind> | undefined {
    for (const entry of this.#waiting) {
      const { fault } = entry;
      if (!isOfKind(fault, kind) || !applies(fault) || entry.toSkip-- > 0) continue;
      if (++entry.occurred === 1) {
        this.fired.push(fault);
        this.hits.set(fault, eventId());
      }
      if (entry.occurred >= timesOf(fault)) this.#waiting.delete(entry);
      return fault;
    }
    return undefined;
  }
}

const isOfKind = <Kind>(fault: Fault, kind: Kind): fault is FaultOf<Kind> => fault.fault === kind;

function fitsPattern(request: string, pattern: string): boolean {
  const [segments, expected] = [request.split('/'), pattern.split('/')];
  return segments.length === expected.length && expected.every((one, at) => one === '*' || one === segments[at]);
}

/**
 * How many times a fault fires. The runtime counts the exits of a crash loop itself, because they all belong to one
 * pod.
 */
const timesOf = (fault: Fault): number => (fault.fault === 'fail-request' ? (fault.times ?? 1) : 1);

function targetOf(fault: Fault): ComponentName | Channel | undefined {
  if ('component' in fault) return fault.component;
  return 'channel' in fault ? fault.channel : undefined;
}
