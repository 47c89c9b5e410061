/** Describes where a scenario got stuck. */
import type { Stall, Step } from '../../scenario-runner/index.ts';
import { describeFields } from '../scenario-view.ts';

/** `step 12 of 16 (scale replicaset shop replicas=1): REASON; no change for 20 s`. */
export function stallText(steps: readonly Step[], reason: string, stall: Stall | undefined): string {
  if (stall === undefined) return reason;
  const index = awaitedIndex(steps, stall.step);
  const silence =
    stall.unchangedMs === undefined ? '' : `; no change for ${Math.round(stall.unchangedMs / 100) / 10} s`;
  return `step ${index + 1} of ${steps.length} (${describeFields(steps[index] ?? {})}): ${reason}${silence}`;
}

/** An `await` waits for the last operation on its object. Any other step stands for itself. */
function awaitedIndex(steps: readonly Step[], stuckAt: number): number {
  const waiting = steps[stuckAt];
  if (waiting?.do !== 'await') return stuckAt;
  const index = steps
    .slice(0, stuckAt)
    .findLastIndex(
      (one) => one.do !== 'await' && 'kind' in one && one.kind === waiting.kind && one.name === waiting.name,
    );
  return index < 0 ? stuckAt : index;
}
