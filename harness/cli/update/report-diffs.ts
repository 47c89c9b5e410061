/** The diffs that the reports of a failed `check` show. The search is much smaller than that of `update`. */
import type { ProposedUpdate } from '../../report/index.ts';
import { collectTrace } from '../../traces/trace/index.ts';
import { editLines } from '../../authoring/update/index.ts';
import type { RunVerdict } from '../../checking/verdict/index.ts';
import { limitOptions, type LimitFlags } from '../commands/limit-options.ts';
import { hasLostEvents } from '../input/conclude.ts';
import type { LoadedSpecs, SpecOptions } from '../specs.ts';
import type { OpenedTrace } from '../trace-input.ts';
import type { Gate } from '../write-reports.ts';
import { diffOf, planUpdates } from './plan.ts';

const DIAGRAMS_MAX = 5;
const EVENTS_MAX = 20_000;
/** The most events that the candidates of all diagrams may be checked against, in total. */
const WORK_MAX = 200_000;

/** For each spec, its diff against the files as they are. Null if it has none, or if a limit was reached. */
export async function reportDiffs(
  run: RunVerdict,
  loaded: LoadedSpecs,
  opened: OpenedTrace,
  options: SpecOptions & Gate & LimitFlags & { readonly partial?: boolean },
): Promise<(ProposedUpdate | null)[]> {
  const isFailing = (at: number): boolean =>
    run.specs[at]?.outcome === 'violates' && run.specs[at].waiver === undefined;
  const failing = loaded.specs.filter((_, at) => isFailing(at)).slice(0, DIAGRAMS_MAX);
  if (failing.length === 0 || run.specs.some(({ counts }) => counts.events > EVENTS_MAX)) return [];
  const { value: trace, diagnostics } = await collectTrace(opened.source, EVENTS_MAX + 1);
  if (trace.events.length > EVENTS_MAX || hasLostEvents(diagnostics)) return [];
  const check = { ...limitOptions(options), complete: opened.isOver && options.partial !== true };
  const update = { check, candidatesMax: 200, eventsMax: WORK_MAX / failing.length };
  // The policy checks every diagram again. Only `alternatives`, which sets `listAll`, can still change the result.
  const policy = options.listAll === true ? options.policy : undefined;
  const diffs: (ProposedUpdate | null)[] = [];
  for (const spec of loaded.specs) {
    const [planned] = failing.includes(spec)
      ? await planUpdates(loaded, trace, { ...options, policy, update, selects: (one) => one === spec })
      : [];
    diffs.push(
      planned?.update.kind === 'edited'
        ? { diff: planned.changes.map(diffOf).join(''), notes: editLines(planned.update.edits) }
        : null,
    );
  }
  return diffs;
}
