/**
 * The passes over the drafts of one trace or run, in order. They follow those of `fitting/passes.ts`, which need no plan,
 * and the renaming of participants.
 */
import type { Batch, Draft } from './batch.ts';
import { noteContradictions } from './scope/contradictions.ts';
import { applyExplicitEntries } from './scope/explicit-entries.ts';
import { findGaps } from './scope/gaps.ts';
import { advanceBackgroundSends } from './time/background-sends.ts';
import { countEarlyReplies } from './time/early-replies.ts';
import { delayHandOffs } from './time/hand-offs.ts';
import { markOmissions, markUntimedMessages } from './scope/omissions.ts';
import type { Presence } from './fitting/participants.ts';
import { delayPausedReplies } from './time/paused-replies.ts';
import { markRetriedWrites } from './scope/retried-writes.ts';
import { scopeSpans } from './scope/scope.ts';
import { noteStatedGaps } from './scope/stated-gaps.ts';
import { delayStreamReplies, excludeStreamHeaders } from './time/streams.ts';
import { adjustTimes } from './time/ties.ts';

type ScopePass = (batch: Batch, drafts: readonly Draft[], presence: Presence) => void;
/** Returns whether it moved an event. */
type TimePass = (batch: Batch, drafts: readonly Draft[]) => boolean;

const SCOPE_PASSES: readonly ScopePass[] = [scopeSpans, applyExplicitEntries, markOmissions];
/** These run only if some event is in scope. */
const GAP_PASSES: readonly ScopePass[] = [
  excludeStreamHeaders,
  markUntimedMessages,
  findGaps,
  noteContradictions,
  noteStatedGaps,
  markRetriedWrites,
];
const TIME_PASSES: readonly TimePass[] = [
  countEarlyReplies,
  delayStreamReplies,
  delayHandOffs,
  advanceBackgroundSends,
  adjustTimes,
  delayPausedReplies,
];

/** Scopes the drafts, and notes their gaps and retries. Returns whether any of them is in scope. */
export function inspect(batch: Batch, presence: Presence, drafts: readonly Draft[]): boolean {
  for (const pass of SCOPE_PASSES) pass(batch, drafts, presence);
  if (drafts.every(({ entry }) => entry === undefined)) return false;
  for (const pass of GAP_PASSES) pass(batch, drafts, presence);
  return true;
}

/** Moves replies and receipts whose recorded time is misleading. Returns whether the events need `resequence`. */
export const correctTimes: TimePass = (batch, drafts) => TIME_PASSES.filter((pass) => pass(batch, drafts)).length > 0;
