import type { SourcedEvent, TraceEvent } from '../../core/trace/index.ts';

/** The events of one instance, in order. */
export type Run = readonly TraceEvent[];

/** Interleaves runs, keeping the order within each. `picks` selects the next run and is reused cyclically. */
export function interleaved(runs: readonly Run[], picks: readonly number[]): readonly SourcedEvent[] {
  const queues = runs.map((events) => [...events]);
  const merged: SourcedEvent[] = [];
  for (let turn = 0; queues.some((events) => events.length > 0); turn++) {
    const unfinished = queues.filter((events) => events.length > 0);
    const next = unfinished[(picks[turn % picks.length] ?? 0) % unfinished.length]?.shift();
    if (next !== undefined)
      merged.push({ event: { ...next, seq: merged.length + 1 }, source: 'trace', line: merged.length + 1 });
  }
  return merged;
}
