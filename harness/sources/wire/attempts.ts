/** Makes one message of a request and its resends. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { WIRE_CLIENT } from '../../core/trace/index.ts';
import { repliesTo, type WireDiagram } from './arrows.ts';
import type { Found, WireRun } from './types.ts';

/** A request, with the first reply that any of its attempts got. */
export interface Exchange {
  readonly attempts: readonly [Found, ...Found[]];
  readonly reply: Found | undefined;
}

const deliveryOf = (found: Found | undefined): number => found?.message.deliveredMs ?? Number.MAX_VALUE;

/** Outside a fan-out, an attempt may go to another member. */
export function exchangesOf(run: WireRun, diagram: WireDiagram): readonly Exchange[] {
  const requests = run.found.filter(({ call }) => call === undefined);
  const keyOf = ({ arrow, message }: Found): string =>
    `${arrow.message.index} ${arrow.fanOut && `${message.from} ${message.to}`}`;
  return groupsOf(requests, keyOf).flatMap((own) => {
    const groups: [Found, ...Found[]][] = [];
    for (const request of own) {
      const last = groups.at(-1);
      if (last && isResend(request, { last, count: groups.length }, run, diagram)) last.push(request);
      else groups.push([request]);
    }
    return groups.map((attempts) => ({ attempts, reply: replyTo(attempts, run) }));
  });
}

const replyTo = (attempts: readonly Found[], { found }: WireRun): Found | undefined =>
  found
    .filter(({ call }) => attempts.some((attempt) => attempt === call))
    .sort((one, other) => deliveryOf(one) - deliveryOf(other))[0];

/** The attempts of the latest equal request, and the number of such requests so far. */
interface Earlier {
  readonly last: readonly [Found, ...Found[]];
  readonly count: number;
}

function isResend(request: Found, earlier: Earlier, run: WireRun, diagram: WireDiagram): boolean {
  const { arrow, message } = request;
  if (arrow.isSync) return false;
  const isSpare = earlier.count >= arrow.most;
  // One binary message may have several chunks with the ID.
  if (message.form === 'binary') return isSpare || isUnanswered(request, earlier, run);
  const { rules = [] } = diagram.contract;
  if (rules.some((rule) => rule.kind === 'once' && arrow.target.arrows.includes(rule.arrow))) return false;
  if (isSpare && isProvoked(request, run)) return true;
  const isAwaited = repliesTo(arrow, diagram).length > 0 && (isSpare || run.scenario.isDisturbed);
  return isAwaited && isRetry(request, earlier, run);
}

const isRetry = (request: Found, earlier: Earlier, run: WireRun): boolean =>
  earlier.last[0].message.text === request.message.text &&
  (isUnanswered(request, earlier, run) || followsClientResend(request, run));

/** A node may do all its work again for a client that has asked again. That is no further pass of a loop. */
function followsClientResend({ message }: Found, { found: [first, ...later] }: WireRun): boolean {
  if (first?.arrow.most !== 1 || first.message.form === 'binary' || first.message.from !== WIRE_CLIENT) return false;
  const resends = later.filter((one) => one.arrow === first.arrow && one.message.text === first.message.text);
  return resends.some((one) => one.message.readMs <= message.readMs);
}

const isUnanswered = ({ message }: Found, { last }: Earlier, run: WireRun): boolean =>
  last[0].message.to === message.to && deliveryOf(replyTo(last, run)) > message.readMs;

/** Hardly any time-out is shorter. */
const SLOW_MS = 200;

/** Whether the run has a cause for sending this request again. */
export const isProvoked = (request: Found, run: WireRun): boolean =>
  run.scenario.isDisturbed || followsUndrawnRequest(request, run) || followsSlowAttempt(request, run);

/** A busy machine delays a reply as a hold does. */
function followsSlowAttempt({ arrow, message }: Found, run: WireRun): boolean {
  const equal = run.found.filter((one) => one.arrow === arrow && one.message.text === message.text);
  return equal.some((earlier) => {
    const reply = replyTo([earlier], run);
    const isAwaited = reply !== undefined || message.form === 'http';
    const waitsMs = [message.readMs - earlier.message.readMs, deliveryOf(reply) - earliestStartMs(earlier, run)];
    return isAwaited && Math.min(...waitsMs) > SLOW_MS;
  });
}

/** A sender starts its timer before it connects, so the time-out may have run since it got its latest message. */
function earliestStartMs({ message }: Found, { found }: WireRun): number {
  const receiptsMs = found.filter((one) => one.message.to === message.from).map(deliveryOf);
  const earlierMs = receiptsMs.filter((ms) => ms <= message.readMs);
  return earlierMs.length > 0 ? Math.max(...earlierMs) : message.readMs;
}

/** A read, or a further request of the client which no arrow draws, may cause any message. */
const followsUndrawnRequest = ({ message }: Found, { messages, found, client }: WireRun): boolean =>
  message.readMs > Number(client.readMs) ||
  messages.some(
    (one) =>
      one.from === WIRE_CLIENT &&
      one.form !== 'binary' &&
      one.readMs < message.readMs &&
      !found.some((other) => other.message === one),
  );
