/** The choice whether a reply is an arrow, or the answer to a call that has no reply arrow. */
import type { Evidence } from './parts/part.ts';
import { unplaced } from './placer.ts';
import type { Placement, Reading } from './reading.ts';
import { isLastEnd, type Balance, type Step } from './steps.ts';

/** The readings after a step, the likeliest first. `place` gives those in which it is an arrow. */
export function withPairings(
  reading: Reading,
  step: Step,
  evidence: Evidence,
  place: (reading: Reading) => Reading[],
): Reading[] {
  const { choice } = step;
  if (choice === undefined) return place(reading);
  const isSpare = choice.kind === 'spare';
  const taken = balanced(reading, step, evidence, isSpare ? -1 : 0).flatMap(place);
  const left = balanced(reading, step, evidence, isSpare ? 0 : 1).flatMap((one) => leftOut(one, step));
  return isSpare ? [...left, ...taken] : [...taken, ...left];
}

function balanceOf({ choice, isReceipt }: Step, { pairsFreely }: Evidence): Balance | undefined {
  if (isReceipt || choice === undefined || choice.kind === 'optional') return undefined;
  return pairsFreely ? choice.ofAll : choice.ofEqual;
}

/** The reading with this change to the step's balance, if that stays within its bounds. */
function balanced(reading: Reading, step: Step, evidence: Evidence, change: number): Reading[] {
  const balance = balanceOf(step, evidence);
  if (balance === undefined) return [reading];
  const count = countOf(reading, balance.name) + change;
  return count < balance.min || count > balance.max ? [] : [withCount(reading, balance.name, count)];
}

/** After a fault, the search goes on as if the earlier replies had their likeliest calls. */
export function withoutBalance(reading: Reading, step: Step, evidence: Evidence): Reading {
  const balance = balanceOf(step, evidence);
  return balance === undefined ? reading : withCount(reading, balance.name, 0);
}

/** For each send that is left out, one receipt of an equal message is. */
function leftOut(reading: Reading, step: Step): Reading[] {
  const name = `in flight ${step.flight}`;
  const inFlight = countOf(reading, name);
  if (step.isReceipt) return inFlight === 0 ? [] : [withCount(reading, name, inFlight - 1)];
  const next = isLastEnd(step) ? reading : withCount(reading, name, inFlight + 1);
  return [step.choice?.kind === 'spare' ? next : unplaced(next, step)];
}

/** A count of zero is not stored, so that equal readings have equal keys. */
const countOf = ({ counts }: Reading, name: string): number => counts.get(name) ?? 0;

function withCount(reading: Reading, name: string, count: number): Reading {
  if (countOf(reading, name) === count) return reading;
  const counts = new Map(reading.counts).set(name, count);
  if (count === 0) counts.delete(name);
  return { ...reading, counts };
}

/** Whether each reply has its likeliest call, and each receipt its likeliest send. */
export function hasLikeliestPairs(placements: readonly Placement[]): boolean {
  const sends = placements.filter(({ step }) => !step.isReceipt);
  const arrows = new Map(sends.map(({ step, candidate }) => [step.event, candidate?.message]));
  return placements.every(
    ({ step, candidate }) =>
      candidate === undefined || (step.choice?.kind !== 'spare' && arrows.get(step.event) === candidate.message),
  );
}
