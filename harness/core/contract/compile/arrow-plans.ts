import { omissionOf, type Bound, type Omission } from '../arrows/bound-arrows.ts';
import type { Arrow, Drawing } from '../arrows/drawing.ts';
import type { Pairing } from '../arrows/pairing.ts';
import { ITS_CALL_IS, NEEDS_REVIEW, NOT_A_CALL } from '../arrows/unsettled.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { quoted } from '../patterns/names.ts';
import type { ContractMessage } from '../types.ts';
import type { Bounds } from './term.ts';

/** How an arrow is compiled: its messages, or the reason why it has none. */
export interface ArrowPlan {
  readonly arrow: Arrow;
  readonly bound: Bound | null;
  readonly kind: 'call' | 'reply' | 'send';
  /** For a reply, the arrow of its call. Below an `alt`, that of the last branch. */
  readonly replyOf: number | null;
  readonly omitted: Omission | null;
  /** The indexes of the arrow's messages in the contract. A `fold` has several. */
  readonly messages: readonly number[];
  readonly times: Bounds | null;
  readonly retry: NonNullable<ContractMessage['retry']> | null;
}

/** The statuses after which clients usually retry. */
const RETRY_ON: readonly number[] = [409, 429, 502, 503, 504];

/** The note on a reply that cannot be paired with one call. */
export const AMBIGUOUS_REPLY = {
  kind: 'unobservable',
  reason: 'it replies to different calls on different paths',
} as const;

const TIMES = {
  '0..1': { min: 0, max: 1 },
  '1+': { min: 1, max: null },
  '0+': { min: 0, max: null },
} as const;

/** Decides each arrow's kind, whether it is omitted, and how many messages it has. */
export function planArrows(
  drawing: Drawing,
  bound: ReadonlyMap<number, Bound>,
  pairing: Pairing,
  content: BindingContent,
  findings: Findings,
): readonly ArrowPlan[] {
  const plans: ArrowPlan[] = [];
  let first = 0;
  for (const arrow of drawing.arrows) {
    const entry = bound.get(arrow.index) ?? null;
    const calls = answeredCalls(pairing.callsOf.get(arrow.index) ?? [], entry, plans);
    const replyOf = calls.at(-1) ?? null;
    const omittedCall = calls.map((call) => plans[call]).find((call) => call?.omitted != null);
    const kind = replyOf !== null ? 'reply' : pairing.answered.has(arrow.index) ? 'call' : 'send';
    const omitted =
      omissionOf(entry?.details ?? {}) ??
      omissionByCall(entry, omittedCall, findings) ??
      (pairing.ambiguous.includes(arrow.index) ? AMBIGUOUS_REPLY : null);
    const count = omitted === null ? (entry?.details.fold?.length ?? 1) : 0;
    const messages = Array.from({ length: count }, (_, part) => first + part);
    const times = timesOf(entry, kind, findings);
    const retry = retryOf(arrow, entry, kind, content, findings);
    plans.push({ arrow, bound: entry, kind, replyOf, omitted, messages, times, retry });
    if (kind === 'call' && entry?.details.lost === true)
      findings.atValue([...entry.path, 'lost'], {
        code: 'BND136',
        message: 'this call cannot be lost, because the diagram has a reply to it',
        hint: 'mark the reply as absent, or remove lost',
      });
    if (kind === 'reply' && entry?.details.fold !== undefined)
      findings.atKey([...entry.path, 'fold'], {
        code: 'BND128',
        message: 'fold cannot be used on a reply',
        hint: 'put fold on the call; its reply arrow then matches the reply to the last part',
      });
    first += count;
  }
  return plans;
}

/** Many logs have only the outcome of a call. A reply with a `line`, or an `untested` one, is then a message of its own. */
const answeredCalls = (calls: readonly number[], entry: Bound | null, plans: readonly ArrowPlan[]): readonly number[] =>
  (entry?.details.line ?? entry?.details.untested) === undefined
    ? calls
    : calls.filter((call) => plans[call]?.omitted?.kind !== 'unobservable');

/** The messages of these arrows. */
export const messagesOf = (plans: readonly ArrowPlan[], arrows: readonly number[]): number[] =>
  arrows.flatMap((arrow) => plans[arrow]?.messages ?? []);

/** The arrows that have a binding entry, as indexes into `Drawing.drawn`. */
export const boundDrawn = (plans: readonly ArrowPlan[]): number[] =>
  plans.flatMap(({ arrow, bound }) => (describesArrow(bound) ? arrow.drawn : []));

/** `untested` says nothing about the meaning of an arrow. */
const describesArrow = (bound: Bound | null): boolean =>
  bound !== null && Object.keys(bound.details).join() !== 'untested';

function omissionByCall(entry: Bound | null, call: ArrowPlan | undefined, findings: Findings): Omission | null {
  if (call?.omitted == null) return null;
  const { kind, reason } = call.omitted;
  if (entry !== null && reason !== NEEDS_REVIEW && reason !== NOT_A_CALL)
    findings.atKey(entry.path, {
      code: 'BND129',
      message: `this is the reply to ${quoted(call.arrow.text)}, which is ${kind}`,
      hint: `a reply cannot be matched without its call: mark it ${kind} too, or bind the call`,
    });
  return { kind, reason: `${ITS_CALL_IS}${kind}: ${reason}` };
}

/** Only calls can be retried. An arrow's own `retry` overrides the binding's top-level setting. */
function retryOf(
  arrow: Arrow,
  entry: Bound | null,
  kind: ArrowPlan['kind'],
  { retry, retryOn }: BindingContent,
  findings: Findings,
): ArrowPlan['retry'] {
  const own = entry?.details.retry;
  const isCall = kind !== 'reply' && arrow.line === 'solid' && !arrow.isOneWay;
  if (entry !== null && own !== undefined && !isCall)
    findings.atValue([...entry.path, 'retry'], {
      code: 'BND137',
      message: 'retry can be used only on a call',
      hint: 'move retry to the entry of the call',
    });
  const max = own ?? retry;
  if (max === undefined || !isCall || entry?.details.lost === true) return null;
  return { max, on: entry?.details.retryOn ?? retryOn ?? RETRY_ON };
}

function timesOf(entry: Bound | null, kind: ArrowPlan['kind'], findings: Findings): Bounds | null {
  const times = entry?.details.times;
  if (entry === null || times === undefined || times === 1) return null;
  if (kind !== 'send')
    findings.atValue([...entry.path, 'times'], {
      code: 'BND127',
      message: 'times cannot be used on a call with a reply arrow, or on its reply',
      hint: 'draw a loop around both, or select one call with `when`',
    });
  return TIMES[times];
}
