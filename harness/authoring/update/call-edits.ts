/** Proposes the edits for recorded calls that the search for spans makes too: a moved arrow, an `opt` and a new arrow. */
import type { InstanceVerdict, NewStep, SpecVerdict } from '../../checking/verdict/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { deviationOf } from './deviation.ts';
import type { Draft } from './draft.ts';
import { addArrows, addOptionalArrows, moveArrows } from './edits/arrows.ts';
import { sharedContext, type Context, type Edit } from './edits/edit.ts';
import { addOpt } from './edits/fragments.ts';
import type { Undrawn } from './requests.ts';

/** The most distinct runs for which edits are proposed at a time. */
const RUNS_MAX = 5;

/** The verdict must have timelines. */
export function structuralEdits(draft: Draft, verdict: SpecVerdict, trace: Trace): Edit[] {
  const shared = sharedContext(draft, verdict, trace);
  const contextOf = (run: InstanceVerdict, undrawn: readonly Undrawn[] = []): Context => {
    const deviation = deviationOf({ runs: [run], undrawn });
    return { ...deviation, ...shared, all: [deviation] };
  };
  const failed = verdict.instances.filter(({ outcome, timeline }) => outcome === 'violates' && timeline !== undefined);
  const distinct = new Map(failed.toReversed().map((run) => [run.violations.map(({ text }) => text).join(), run]));
  const contexts = [...distinct.values()].slice(0, RUNS_MAX).map((run) => contextOf(run));
  const added = (verdict.paths?.newSteps ?? []).map((step) => contextOf(step.run, [undrawnOf(step)]));
  // An arrow that no test takes is removed or left alone, and never made optional.
  const isTaken = ({ arrows }: Edit): boolean => arrows.some((arrow) => (verdict.arrows[arrow]?.events ?? 0) > 0);
  return [
    ...contexts.flatMap(moveArrows),
    ...contexts.flatMap(addOpt).filter(isTaken),
    ...added.flatMap(addArrows),
    ...added.flatMap(addOptionalArrows),
  ];
}

const undrawnOf = ({ event, text }: NewStep): Undrawn => ({
  ...{ from: event.from, to: event.to, kind: 'call', label: text },
  ...{ event, isWrite: false, isWanted: true },
});
