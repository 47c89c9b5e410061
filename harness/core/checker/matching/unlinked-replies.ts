/**
 * Lists the arrows that a reply without `replyTo` may be. If `read title` and `read author` are both open, an `OK` may
 * answer either, and the monitor chooses. The likeliest call is closed, but that removes no drawn call's arrow.
 */
import { foldedTypeOf, plainLabel, type Contract } from '../../contract/index.ts';
import { isSentBeforeReceipt, type TraceEvent } from '../../trace/index.ts';
import { callsRepliedTo, type CompiledMessage } from './compiled-message.ts';
import type { MatchResult } from './match-result.ts';
import type { OpenCall, OtherCalls } from './open-calls.ts';
import { perContract } from './per-contract.ts';
import { isGeneric, repeatsText } from './reply-texts.ts';
import { readStatus } from './status.ts';

/** An arrow that a reply matches in isolation. */
export interface ReplyArrow {
  readonly message: number;
  /** The messages whose reply it is. */
  readonly calls: readonly number[];
  /** The reply has the arrow's own text, and not only as the phrase of its status code. */
  readonly isNamed: () => boolean;
  /** Whether one of its calls has this text, apart from the arguments. */
  readonly hasCall: (text: string) => boolean;
}

/** The arrows that a reply may be, and the call that it closes. */
export interface ReplyReading extends OtherCalls {
  readonly arrows: readonly ReplyArrow[];
  readonly call: OpenCall | undefined;
}

/** The arrows of a match that need a call. */
export function replyArrowsOf(
  contract: Contract,
  possible: readonly CompiledMessage[],
  event: TraceEvent,
  { messages, wrongStatus }: MatchResult,
): readonly ReplyArrow[] {
  const arrows: ReplyArrow[] = [];
  const hasText = (): boolean => readStatus(event) === undefined || !isGeneric(event);
  for (const { message } of possible) {
    if (!messages.includes(message.index) && !wrongStatus.includes(message.index)) continue;
    const calls = callsRepliedTo(message, event);
    if (calls === null) continue;
    arrows.push({
      message: message.index,
      calls,
      isNamed: () => hasText() && repeatsText(contract, message, event),
      hasCall: (text) => calls.some((call) => typesOf(contract)[call] === typeOf(text)),
    });
  }
  return arrows;
}

const typeOf = (text: string): string => foldedTypeOf(plainLabel(text));

const typesOf = perContract(({ messages, drawn }) =>
  messages.map((one) => typeOf(one.pattern ?? drawn[one.drawn]?.text ?? '')),
);

/** `open` has the possible calls, the latest first. */
export function readReply(arrows: readonly ReplyArrow[], open: readonly OpenCall[], event: TraceEvent): ReplyReading {
  const isCertain = open.length < 2 && open.every((call) => arrows.every((arrow) => answers(arrow, call)));
  if (isCertain) return { arrows, call: open[0], rivals: [], undrawn: [] };
  const named = arrows.filter(({ isNamed }) => isNamed());
  const plausible = named.length === 0 || isGeneric(event) ? arrivedCalls(open, event) : open;
  const likely = plausible.find(({ id }) => id !== undefined && id === event.likelyReplyTo);
  const call = likely ?? likeliestCall(arrows, plausible, event);
  // A second `text found` is a repeat. It does not vanish as the answer to an open `copy page`.
  if (call === undefined) return { arrows: named, call, rivals: [], undrawn: [] };
  const own = arrows.filter((arrow) => answers(arrow, call));
  if (own.length === 0 && call.reply === 'undrawn') return { arrows: own, call, rivals: [], undrawn: [] };
  const possible = named.length > 0 ? named : arrows;
  const rivals = open.filter((other) => other !== call && isAnsweredBy(other, possible));
  const undrawn = isGeneric(event) ? plausible.filter(({ reply }) => reply === 'undrawn') : [];
  const others = possible.filter((arrow) => !own.includes(arrow) && mayBeOpen(arrow, { rivals, undrawn }));
  return { arrows: [...own, ...others], call, rivals, undrawn };
}

/** After `ping`, `read title`, `OK`, the title may still be due. */
const mayBeOpen = (arrow: ReplyArrow, { rivals, undrawn }: OtherCalls): boolean =>
  rivals.some((other) => answers(arrow, other)) ||
  undrawn.some(({ mayLeaveOpen }) => arrow.calls.some((call) => mayLeaveOpen.includes(call)));

/** The `OK` of a heartbeat may cross a call that is on its way. If no call has arrived, the monitor reports the reply. */
function arrivedCalls(open: readonly OpenCall[], event: TraceEvent): readonly OpenCall[] {
  const arrived = open.filter(({ receipt }) => !isSentBeforeReceipt(event, receipt));
  return arrived.length > 0 ? arrived : open;
}

function likeliestCall(
  arrows: readonly ReplyArrow[],
  open: readonly OpenCall[],
  event: TraceEvent,
): OpenCall | undefined {
  const named = arrows.filter(({ isNamed }) => isNamed());
  const takesReply = (call: OpenCall): boolean => call.reply !== 'drawn' || isAnsweredBy(call, arrows);
  if (named.length === 0) return open.find(takesReply) ?? open[0];
  // The text of a drawn reply never answers another message: after `Motion`, `Ballot`, `Ping`, a `Ballot` is a repeat.
  // But `Motion(urgent=true)` is the drawn message with other values, and any call may get an `OK`.
  const mayShareText = ({ text }: OpenCall): boolean => isGeneric(event) || named.some(({ hasCall }) => hasCall(text));
  return open.find((call) => isAnsweredBy(call, named)) ?? open.find((call) => takesReply(call) && mayShareText(call));
}

const answers = ({ calls }: ReplyArrow, { mayBe }: OpenCall): boolean => calls.some((call) => mayBe.includes(call));

const isAnsweredBy = (call: OpenCall, arrows: readonly ReplyArrow[]): boolean =>
  arrows.some((arrow) => answers(arrow, call));
