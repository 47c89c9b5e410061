/** A trace that repeats the text of a diagram's arrows can be checked word for word, which needs no inference. */
import { foldName, NEEDS_REVIEW, type Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { allowancesUsed } from './differences.ts';
import { translationOf } from './translate.ts';

/** Whether to prefer that to this contract, which the vocabulary has read. */
export function isReadAsDrawn(contract: Contract, trace: Trace): boolean {
  const translation = translationOf(trace);
  if (translation === undefined || !hasDrawnTexts(contract, trace)) return false;
  const pods = translation.messages.filter(({ names }) => names.pod !== undefined);
  if (pods.length === 0 && translation.unplaced.length > 0) return true;
  if (contract.binding !== null) return false;
  // Only the vocabulary knows what threads and timers may do.
  if (allowancesUsed(contract, translation.messages).length > 0) return false;
  // Only the vocabulary knows that the arrows of one pod repeat for each replica.
  const hasReplicas = pods.some(({ names }) => Object.keys(names).length > 1);
  return !hasReplicas || contract.notes.some(({ reason }) => reason === NEEDS_REVIEW);
}

/** Most are enough, because a faulty system may never send some. */
function hasDrawnTexts({ drawn }: Contract, { events }: Trace): boolean {
  const sent = new Set(events.map(({ event }) => [event.from, event.to, event.label].map(foldName).join()));
  const calls = drawn.filter(({ style }) => style === 'solid');
  const found = calls.filter(({ from, to, text }) => sent.has([from, to, text].map(foldName).join()));
  return found.length > calls.length / 2;
}
