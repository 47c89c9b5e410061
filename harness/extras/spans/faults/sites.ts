/** Finds where a run can be faulted: the drawn calls that the injector saw. */
import { TOLERANCES } from '../../../core/trace/index.ts';
import type { ContractMessage } from '../../../core/contract/index.ts';
import type { Fault, FaultKind, ObservedCall, RequestTarget } from '../inject/index.ts';
import {
  ancestorsOf,
  isDrawn,
  isUnsuccessful,
  laterSiblings,
  returnedMs,
  subtreeOf,
  type Call,
  type CallTree,
} from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { isDrawnWrite, timesMade } from './repeats.ts';

/** A place to inject a fault: one drawn call of one request. */
export interface Site extends Place {
  readonly drawing: Drawing;
  readonly message: ContractMessage;
  readonly observed: ObservedCall;
  /** The label of its event. */
  readonly label: string;
  readonly sender: string;
  /** Long enough that a caller which does not wait for the call overtakes it. */
  readonly delayMs: number;
  /** How often its request made the call. */
  readonly times: number;
  /**
   * The request succeeded without faults. If it fails anyway, its reply cannot show whether an injected error was
   * ignored or reported.
   */
  readonly isInSuccess: boolean;
  /** Its caller sent a later message before the call returned. */
  readonly isOverlapped: boolean;
  readonly variant?: Variant;
}

/**
 * A further way to fail a drawn call. Its result goes into the table's cell for the same kind of fault.
 *
 * - `every-attempt`: the call's retries fail too.
 * - `commit`: the fault strikes the undrawn `COMMIT` after a drawn write.
 */
export type Variant = 'every-attempt' | 'commit';

/** The request in which a call site occurs. */
export interface Place {
  /** The request's position in the run. Calls in one trace share it. */
  readonly slot: number;
  /** The faults that make the request reach the call, if it is in an error branch. */
  readonly setup: readonly Shot[];
  /** The request is inconclusive even without faults. */
  readonly isUndecided?: boolean;
}

/** A fault and the request that gets it. */
export interface Shot {
  readonly request: RequestTarget;
  readonly fault: Fault;
}

const DELAY_FACTOR = 1.25;
const DELAY_MARGIN_MS = 150;
/** The longest delay to inject. A longer delay would mostly just make the user's tests time out. */
const DELAY_MAX_MS = 10_000;

/** The sites of one diagram, in trace order. `place` leaves a call out by returning undefined. */
export function sitesIn(
  drawing: Drawing,
  tree: CallTree,
  place: (call: Call, observed: ObservedCall) => Place | undefined,
): Site[] {
  return tree.calls.flatMap((call): Site[] => {
    const { observed } = call;
    const write = writeCommittedBy(call);
    const [message] = (write ?? call).messages;
    if (observed === undefined || message === undefined || !drawing.calls.includes(message)) return [];
    const placed = place(write ?? call, observed);
    if (placed === undefined) return [];
    const { label, from: sender, time = 0 } = call.event;
    const gap = gapMs(call, message, drawing);
    const delayMs = Math.min(DELAY_MAX_MS, Math.ceil(gap * DELAY_FACTOR) + DELAY_MARGIN_MS);
    const isOverlapped = time + gap + TOLERANCES.twoTicksMs < returnedMs(call);
    const times = timesMade(call);
    const isInSuccess = ![call, ...ancestorsOf(call)].some(isUnsuccessful);
    const site = { drawing, message, observed, label, sender, delayMs, times, isInSuccess, isOverlapped, ...placed };
    if (write === undefined) return [site];
    const kinds = observed.kinds.filter((kind) => kind === 'lose-reply');
    return [{ ...site, observed: { ...observed, kinds }, variant: 'commit' }];
  });
}

/** If the call is an undrawn `COMMIT`, the last drawn write of its transaction. */
export function writeCommittedBy(call: Call): Call | undefined {
  if (isDrawn(call) || call.event.label !== 'COMMIT') return undefined;
  return call.siblings.findLast((one) => one.transaction.end === call && isDrawnWrite(one));
}

/**
 * The sites at which to fail every attempt. The injector takes an equal later call for a retry, so this leaves out all
 * but the last iteration of a loop, and all but the last of the calls that no request is linked to.
 */
export function everyAttemptAt(sites: readonly Site[]): Site[] {
  const keyOf = ({ observed: { request, call, isUnlinked = false } }: Site): string =>
    isUnlinked ? request.entry : shapeKey(request, call);
  const last = new Map(sites.map((site) => [keyOf(site), site]));
  return [...last.values()].map((site) => ({ ...site, variant: 'every-attempt' }));
}

/** The time from a call to the next message that must wait for it. For a one-way message, to the end of its trace. */
function gapMs(call: Call, message: ContractMessage, drawing: Drawing): number {
  const { time = 0 } = call.event;
  const next = laterSiblings(call).find(({ messages }) => messages.some((one) => drawing.follows(one, message)));
  const endMs = next?.event.time ?? call.parent?.reply?.time ?? time;
  if (message.kind === 'call') return Math.max(0, endMs - time);
  const own = new Set(subtreeOf(call));
  const others = subtreeOf(ancestorsOf(call).at(-1) ?? call).filter((one) => !own.has(one));
  return others.reduce((gap, { event, reply = event }) => Math.max(gap, (reply.time ?? 0) - time), 0);
}

/** The faults of one kind to inject at a site. `attempts` is how many consecutive tries of the call get the fault. */
export function shotsAt(site: Site, kind: FaultKind, attempts = 1): Shot[] {
  const { observed, delayMs, setup, variant } = site;
  const { request, call } = observed;
  const action = kind === 'delay' ? { kind, delayMs } : { kind };
  const extent = variant === 'every-attempt' && ({ everyAttempt: true } as const);
  const own = Array.from({ length: attempts }, (_, retry) => ({
    request,
    fault: { ...action, ...extent, call: { ...call, occurrence: call.occurrence + retry } },
  }));
  return [...setup, ...own];
}

export const requestKey = ({ entry, ordinal }: RequestTarget): string => `${ordinal} ${entry}`;

/** Equal for the attempts and iterations of one call of one request. */
export const shapeKey = (request: RequestTarget, { service, protocol, label }: Fault['call']): string =>
  JSON.stringify([requestKey(request), service, protocol, label]);

/** Equal for two faults that target the same call. */
export const callKey = ({ request, fault: { call } }: Shot): string => `${shapeKey(request, call)} ${call.occurrence}`;
