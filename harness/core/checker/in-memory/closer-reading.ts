/** Compares the findings under two readings of one trace. */
import { violates } from '../correlation/trial.ts';
import type { Findings } from '../summary/findings.ts';

/** A run may have two faults. If a swap removes the first, the second is the one to explain. */
export function isCloser(one: Findings, other: Findings): boolean {
  const difference = violationCount(other) - violationCount(one);
  return difference === 0 ? firstFaultOf(one) > firstFaultOf(other) : difference > 0;
}

/** A fault without an event is at the end of its run. */
const firstFaultOf = ({ instances }: Findings): number =>
  instances.find(violates)?.violations[0]?.event?.seq ?? Infinity;

const violationCount = ({ instances }: Findings): number => instances.filter(violates).length;
