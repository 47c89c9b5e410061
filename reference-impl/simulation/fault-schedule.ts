import type { Channel, ComponentName, Fault } from '../../harness/control-plane/scenario-runner/index.ts';

type FaultOf<Kind> = Fault & { readonly fault: Kind };

/** The faults that a scenario has injected, each waiting for its opportunity. */
export class FaultSchedule {
  readonly fired: Fault[] = [];
  readonly #waiting = new Set<{ readonly fault: Fault; toSkip: number; occurred: number }>();

  /** The longest time for which the injected delays can hold the system up, one after another. */
  delayMs = 0;

  add(fault: Fault): void {
    if ('channel' in fault) this.delayMs += fault.ms + ('forMs' in fault ? fault.forMs : 0);
    this.#waiting.add({ fault, toSkip: fault.skip, occurred: 0 });
  }

  /** Reports an opportunity for a kind of fault. Returns the fault that occurs now, if any. */
  fire<Kind extends Fault['fault']>(kind: Kind, target?: ComponentName | Channel): FaultOf<Kind> | undefined {
    for (const entry of this.#waiting) {
      const { fault } = entry;
      if (!isOfKind(fault, kind) || targetOf(fault) !== target || entry.toSkip-- > 0) continue;
      if (++entry.occurred === 1) this.fired.push(fault);
      if (entry.occurred >= timesOf(fault)) this.#waiting.delete(entry);
      return fault;
    }
    return undefined;
  }
}

const isOfKind = <Kind>(fault: Fault, kind: Kind): fault is FaultOf<Kind> => fault.fault === kind;

/**
 * How many times a fault fires. The runtime counts the exits of a crash loop itself, because they all belong to one
 * pod.
 */
const timesOf = (fault: Fault): number => (fault.fault === 'fail-request' ? (fault.times ?? 1) : 1);

function targetOf(fault: Fault): ComponentName | Channel | undefined {
  if ('component' in fault) return fault.component;
  return 'channel' in fault ? fault.channel : undefined;
}
