/**
 * Lists the arrows that a reply without `replyTo` may be. If `read title` and `read author` are both open, an `OK` may
 * answer either, and the monitor chooses. The likeliest call is closed, but that removes no drawn call's arrow.
 */
import type { Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { callsRepliedTo, type CompiledMessage } from './compiled-message.ts';
import type { MatchResult } from './match-result.ts';
import type { OpenCall } from './open-calls.ts';
import { namesReply } from './reply-texts.ts';

/** An arrow that a reply matches in isolation. */
export interface ReplyArrow {
  readonly message: number;
  /** The messages whose reply it is. */
  readonly calls: readonly number[];
  /** The reply has the arrow's own text, and that is more than a status such as `OK`. */
  readonly isNamed: boolean;
}

/** The arrows that a reply may be, and the call that it closes. */
export interface ReplyReading {
  readonly arrows: readonly ReplyArrow[];
  readonly call: OpenCall | undefined;
  /** The other open calls that it may answer. */
  readonly rivals: readonly OpenCall[];
}

/** The arrows of a match that need a call. */
export function replyArrowsOf(
  contract: Contract,
  possible: readonly CompiledMessage[],
  event: TraceEvent,
  { messages, wrongStatus }: MatchResult,
): readonly ReplyArrow[] {
  const arrows: ReplyArrow[] = [];
  for (const { message } of possible) {
    if (!messages.includes(message.index) && !wrongStatus.includes(message.index)) continue;
    const calls = callsRepliedTo(message, event);
    if (calls !== null) arrows.push({ message: message.index, calls, isNamed: namesReply(contract, message, event) });
  }
  return arrows;
}

/** `open` has the possible calls, the latest first. `likelyId` names the one that the reader of a plain trace chose. */
export function readReply(
  arrows: readonly ReplyArrow[],
  open: readonly OpenCall[],
  likelyId: string | undefined,
): ReplyReading {
  if (open.length === 0) return { arrows, call: undefined, rivals: [] };
  const named = arrows.filter(({ isNamed }) => isNamed);
  const likely = likelyId === undefined ? undefined : open.find(({ id }) => id === likelyId);
  const call = likely ?? likeliestCall(arrows, named, open);
  // A second `text found` is a repeat. It does not vanish as the answer to an open `copy page`.
  if (call === undefined) return { arrows: named, call, rivals: [] };
  const own = arrows.filter((arrow) => answers(arrow, call));
  if (own.length === 0 && call.reply === 'undrawn') return { arrows: own, call, rivals: [] };
  const possible = named.length > 0 ? named : arrows;
  const rivals = open.filter((other) => other !== call && isAnsweredBy(other, possible));
  const others = possible.filter((arrow) => !own.includes(arrow) && rivals.some((other) => answers(arrow, other)));
  return { arrows: [...own, ...others], call, rivals };
}

function likeliestCall(
  arrows: readonly ReplyArrow[],
  named: readonly ReplyArrow[],
  open: readonly OpenCall[],
): OpenCall | undefined {
  const takesReply = (call: OpenCall): boolean => call.reply !== 'drawn' || isAnsweredBy(call, arrows);
  if (named.length === 0) return open.find(takesReply) ?? open[0];
  return open.find((call) => isAnsweredBy(call, named)) ?? open.find((call) => takesReply(call) && !isGivenUp(call));
}

/** The caller went on without an optional reply, so the drawn text of a later reply is not meant for this call. */
const isGivenUp = ({ reply, isFollowed }: OpenCall): boolean => reply === 'optional' && isFollowed;

const answers = ({ calls }: ReplyArrow, { mayBe }: OpenCall): boolean => calls.some((call) => mayBe.includes(call));

const isAnsweredBy = (call: OpenCall, arrows: readonly ReplyArrow[]): boolean =>
  arrows.some((arrow) => answers(arrow, call));
