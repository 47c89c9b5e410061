/** Reduces the attempts of a retried call to the last one. */
import type { ContractMessage } from '../../../../core/contract/index.ts';
import { effectOfName } from '../../../../core/operations/index.ts';
import { NO_RULES } from '../../../../core/checker/matching/rule-match.ts';
import { excessAttemptText, repeatedWriteText } from '../../../../core/checker/violations/messages.ts';
import { endOf, hasFailed, startOf } from '../call-tree.ts';
import { isInside, type DrawnCall, type Run } from '../cut/run.ts';
import type { Resolution } from '../resolve/resolution.ts';
import type { Fault } from './checked-run.ts';

/** The failed attempts of a run, and the first way in which a retry breaks the rules. */
export interface Retries {
  readonly attempts: readonly DrawnCall[];
  readonly broken: { readonly call: DrawnCall; readonly fault: Fault } | undefined;
}

/** A call is an attempt if it failed, and its sender's next drawn call repeats it. */
export function retriesIn(resolution: Resolution, { calls }: Run): Retries {
  const attempts: DrawnCall[] = [];
  let broken: Retries['broken'];
  for (const siblings of Map.groupBy(calls.slice(1), ({ sender }) => sender).values()) {
    let chain: DrawnCall[] = [];
    for (const call of siblings) {
      const failed = chain.at(-1);
      if (failed !== undefined && isRetryOf(resolution, failed, call)) {
        attempts.push(failed);
        broken ??= brokenRule(resolution, calls, chain, call);
        chain.push(call);
      } else if (!call.isOptional || hasFailed(call.node)) chain = [call];
    }
  }
  return { attempts, broken };
}

const messageOf = ({ matches }: DrawnCall): ContractMessage | undefined => matches[0]?.arrow.message;

function isRetryOf({ policy }: Resolution, failed: DrawnCall, call: DrawnCall): boolean {
  const { retry, isNeverRetried = false } = messageOf(call) ?? {};
  const status = failed.node.end?.event.status;
  const isRepeated =
    messageOf(failed) === messageOf(call) && failed.node.start.event.label === call.node.start.event.label;
  const isAllowed =
    retry === undefined
      ? policy.allowsOtherPaths && !isNeverRetried
      : status === undefined || retry.on.includes(status);
  return isRepeated && isAllowed && hasFailed(failed.node) && endOf(failed.node) < startOf(call.node);
}

/** A retry may exceed its limit, or repeat a call that had succeeded inside an earlier attempt. */
function brokenRule(
  { contract }: Resolution,
  calls: readonly DrawnCall[],
  earlier: readonly DrawnCall[],
  retry: DrawnCall,
): Retries['broken'] {
  const { index = 0, drawn = null, retry: limit } = messageOf(retry) ?? {};
  if (earlier.length > (limit?.max ?? Infinity))
    return {
      call: retry,
      fault: { kind: 'repeated', arrow: drawn, text: excessAttemptText(contract, index, NO_RULES) },
    };
  const writesIn = (attempt: DrawnCall): DrawnCall[] =>
    calls.filter((call) => isInside(call, attempt) && isCompletedWrite(call));
  const done = new Set(earlier.flatMap(writesIn).map(messageOf));
  const call = writesIn(retry).find((one) => done.has(messageOf(one)));
  const write = call && messageOf(call);
  if (call === undefined || write === undefined) return undefined;
  const text = repeatedWriteText(contract, { message: write.index, call: index, isCertain: true });
  return { call, fault: { kind: 'repeated', arrow: write.drawn, text } };
}

function isCompletedWrite(call: DrawnCall): boolean {
  const isRead = effectOfName(call.node.start.event.label.split(' ')[0] ?? '') === 'read';
  return !call.isOptional && !hasFailed(call.node) && !isRead && messageOf(call)?.idempotent !== true;
}
