/** Chooses the unmatched events that a picture leaves out until the reader asks for them. */
import type { Mark } from '../sequence/sequence-svg.ts';
import type { Step } from './model.ts';

/** The mark of an event that fits no arrow. */
export const UNMATCHED: Mark = { tone: 'info', text: 'unmatched' };

/** So few rows do not hide the run. */
const UNFOLDED_MAX = 3;

/** An event on the route of a missing message is never folded, because it may be that message under another name. */
export function foldedSteps(steps: readonly Step[]): ReadonlySet<Step> {
  const unmatched = steps.filter(({ mark }) => mark?.text === UNMATCHED.text);
  if (unmatched.length <= UNFOLDED_MAX || unmatched.length === steps.length) return new Set();
  const missing = steps.filter(({ source, mark }) => source === null && mark?.tone === 'bad');
  const isLikeMissing = (step: Step): boolean => missing.some(({ from, to }) => from === step.from && to === step.to);
  const slow = slowExample(steps);
  return new Set(unmatched.filter((step) => step !== slow && !isLikeMissing(step)));
}

/** If no arrow of the run took a slow link: the last event that did before the violation, or else the first. */
function slowExample(steps: readonly Step[]): Step | undefined {
  const isSlow = ({ delay }: Step): boolean => delay !== undefined;
  if (steps.some((step) => isSlow(step) && step.arrow !== null)) return undefined;
  const fault = steps.findIndex(({ mark }) => mark?.tone === 'bad');
  return steps.slice(0, fault + 1).findLast(isSlow) ?? steps.find(isSlow);
}
