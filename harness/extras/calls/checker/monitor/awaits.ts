/** Finds the calls that their callers did not wait for. */
import { sentence, type ShownText } from '../../../../core/base/secrets/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { nameArrow } from '../../../../core/checker/violations/messages.ts';
import { endOf, startOf } from '../call-tree.ts';
import type { DrawnCall } from '../cut/run.ts';
import { concurrentWith } from '../diagram/fragments.ts';
import { layersOf, type Layer } from '../diagram/layers.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { CheckedRun, Fault } from './checked-run.ts';

type Checked = Pick<CheckedRun, 'taken'>;

/** A solid call from the project's code, with the steps at which its caller went on. */
interface Wait {
  readonly call: DrawnCall;
  /** Its caller's next drawn call, unless that may overlap with it. */
  readonly next: DrawnCall | undefined;
  /** Its caller's end, unless the work goes on after it. */
  readonly end: TraceEvent | undefined;
  readonly mayOverlap: boolean;
}

/** What is wrong with a call that was not awaited, and whether its drawn reply makes that certain. */
export interface AwaitFinding extends Fault {
  readonly call: DrawnCall;
  readonly isCertain: boolean;
}

const STILL_OPEN = sentence`had not returned when its caller went on, as if an await were missing`;
const NOT_AWAITED = sentence`had not been awaited when its caller went on`;

/** The calls of a conforming run that were not awaited, the earliest first. */
export function unawaitedCalls(contract: Contract, checked: Checked): AwaitFinding[] {
  const waits = contract.unawaited === 'allow' ? [] : waitsOf(contract, checked);
  return waits.flatMap((wait) => {
    const { call } = wait;
    const hasReply = repliesOf(contract, checked.taken.get(call)).length > 0;
    // The engine has checked the place of a drawn reply.
    if (!hasReply && wasOpen(wait)) return { ...awaitFaultOf(contract, checked, call), call, isCertain: false };
    return wasUnawaited(wait)
      ? { ...awaitFaultOf(contract, checked, call, NOT_AWAITED), call, isCertain: hasReply }
      : [];
  });
}

/** The calls that were still open when their callers went on, the earliest first. */
export function overtakenCalls(contract: Contract, checked: Checked): DrawnCall[] {
  return waitsOf(contract, checked, true)
    .filter(wasOpen)
    .map(({ call }) => call);
}

/** The violation of a call that was not awaited. */
export function awaitFaultOf(
  contract: Contract,
  { taken }: Checked,
  call: DrawnCall,
  problem: ShownText = STILL_OPEN,
): Fault {
  const arrow = layersOf(contract).get(taken.get(call))?.drawn.index ?? null;
  return {
    kind: 'out-of-order',
    arrow,
    text: sentence`${nameArrow(contract.drawn, arrow)} ${problem}`,
    isUnawaited: true,
  };
}

/** Unless `isStrict`, the calls that are made while a call with a drawn reply is open count as drawn above that reply. */
function waitsOf(contract: Contract, { taken }: Checked, isStrict = false): Wait[] {
  const layers = layersOf(contract);
  const calls = [...taken.keys()].sort((one, other) => startOf(one.node) - startOf(other.node));
  const waits = [...Map.groupBy(calls, ({ sender }) => sender).values()].flatMap((siblings) =>
    siblings.flatMap((call, at) => {
      const layer = layers.get(taken.get(call));
      if (layer === undefined || !mustBeAwaited(call, layer)) return [];
      const concurrent: (number | undefined)[] = concurrentWith(contract, layer.message.index);
      const hasReply = repliesOf(contract, layer.message.index).length > 0;
      const hasCallsInside = layer.message.from === layer.message.to || (hasReply && !isStrict);
      const from = hasCallsInside ? endOf(call.node) : startOf(call.node);
      const goesOn = (one: DrawnCall): boolean =>
        startOf(one.node) > from && !one.continues.includes(call) && !concurrent.includes(taken.get(one));
      const next = firstAfter(siblings, at, goesOn);
      return { call, next, end: callerEndOf(call, next), mayOverlap: concurrent.length > 0 };
    }),
  );
  return waits.sort((one, other) => startOf(one.call.node) - startOf(other.call.node));
}

const mustBeAwaited = ({ node, sender }: DrawnCall, { message, drawn }: Layer): boolean =>
  sender !== undefined && node.call.callerFile !== undefined && message.oneWay !== true && drawn.style === 'solid';

/** Work that outlives its caller is ordered only within itself, and a call that was handed that work has replied. */
function callerEndOf({ node, sender, hasHandedOn }: DrawnCall, next: DrawnCall | undefined): TraceEvent | undefined {
  const end = sender?.node.end?.event;
  const last = Math.max(...[node, next?.node ?? []].flat().map(startOf));
  return hasHandedOn || (end?.seq ?? 0) < last ? undefined : end;
}

function wasOpen({ call, next, end, mayOverlap }: Wait): boolean {
  const steps = mayOverlap ? [end] : [next?.node.start.event, end];
  return steps.some((step) => step !== undefined && step.seq < endOf(call.node));
}

function wasUnawaited({ call: { node }, next, end }: Wait): boolean {
  const { isUnawaited, awaitedAfterMs = -Infinity } = node.call;
  const awaitedMs = isUnawaited === true ? Infinity : (node.start.event.time ?? 0) + awaitedAfterMs;
  return [next?.node.start.event, end].some((step) => step !== undefined && (step.time ?? 0) < awaitedMs);
}

function firstAfter<Item>(items: readonly Item[], position: number, test: (item: Item) => boolean): Item | undefined {
  for (let at = position + 1; at < items.length; at++) {
    const item = items[at];
    if (item !== undefined && test(item)) return item;
  }
  return undefined;
}
