/** What a broken promise still means if the run is read back, or if its recovery could not be recorded. */
import type { Trace } from '../../trace/index.ts';
import type { Broken } from './promises.ts';
import type { FaultRun } from './runs.ts';

const ADD_READ = 'draw that recovery, or add "read" beside "client", which shows whether the run was kept';

/** A run that stops was not confirmed, so its read may find it or not. */
export function afterExcuses(broken: Broken, { sends }: FaultRun, { reads, unreadableRuns }: Trace): Broken {
  const notes = broken.notes.filter(({ kind }) => reads === undefined || kind !== 'stopped-run');
  const [cause] = sends.flatMap(({ sourced }) => unreadableRuns?.get(String(sourced.event.traceId)) ?? []);
  if (cause === undefined || broken.violations.length + notes.length === 0) return { ...broken, notes };
  const note =
    reads === undefined
      ? ({ kind: 'lost-arrow', cases: [], key: cause, fix: ADD_READ } as const)
      : ({ kind: 'unrecorded', key: `${cause}, so a run was only read back` } as const);
  return { violations: [], notes: [note] };
}
