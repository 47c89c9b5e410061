/** Tries what `bind` would do, so that `check` names that command only if it helps. */
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { Outcome } from '../../core/verdict/index.ts';
import { bindingFor, type BindingText } from './first-binding.ts';
import { sampleOf } from './sample.ts';
import { bindScenarios, emptyBinding } from './scenarios.ts';

/** The search checks each run many times. If the check found no run, the flow may begin late, so more is read. */
const EVENTS_MAX = { withRuns: 2_000, withoutRuns: 20_000 };

/** The search grows with the cube of the arrows. With more than this, it would take many times as long as the check. */
const ARROWS_MAX = 60;

/** Whether `check` may search for a binding of its own accord. */
export const isQuickToBind = ({ messages }: Diagram): boolean => messages.length <= ARROWS_MAX;

/** Whether the trace, whose check had this outcome, conforms only with the binding that `bind` would write. */
export function isSolvedByBind(diagram: Diagram, trace: Trace, outcome: Outcome): boolean {
  if (!isQuickToBind(diagram)) return false;
  const sample = sampleOf(trace, outcome === 'vacuous' ? EVENTS_MAX.withoutRuns : EVENTS_MAX.withRuns);
  // If the events alone conform, the cause is in their recording, as when some were dropped.
  if (holds(emptyBinding(diagram, sample.trace))) return false;
  const bound = bindScenarios(diagram, sample.trace, (part) => bindingFor(part, sample, { isOneOfSeveral: false }));
  // A scenario that the trace does not show may stay untested.
  const tested = bound.map(({ binding }) => binding).filter(({ matched }) => matched > 0);
  return tested.length > 0 && tested.every(holds);
}

/** A sample may end in the middle of its last runs. */
const holds = ({ sample }: BindingText): boolean =>
  sample?.outcome === 'conforms' || (sample?.outcome === 'incomplete' && sample.conforming > 0);
