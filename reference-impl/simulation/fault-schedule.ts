import type { Channel, ComponentName, Fault } from '../../harness/system/index.ts';

/** The faults that a scenario has injected, each waiting for its opportunity. */
export class FaultSchedule {
  readonly fired: Fault[] = [];
  readonly #waiting = new Set<{ readonly fault: Fault; toSkip: number }>();

  add(fault: Fault): void {
    this.#waiting.add({ fault, toSkip: fault.skip });
  }

  /** Reports an opportunity for a kind of fault. Returns the fault that occurs now, if any. */
  fire(kind: Fault['fault'], target?: ComponentName | Channel): Fault | undefined {
    for (const entry of this.#waiting) {
      const { fault } = entry;
      if (fault.fault !== kind || targetOf(fault) !== target || entry.toSkip-- > 0) continue;
      this.#waiting.delete(entry);
      this.fired.push(fault);
      return fault;
    }
    return undefined;
  }
}

function targetOf(fault: Fault): ComponentName | Channel | undefined {
  if ('component' in fault) return fault.component;
  return 'channel' in fault ? fault.channel : undefined;
}
