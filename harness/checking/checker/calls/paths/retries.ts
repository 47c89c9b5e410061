/** Reduces the attempts of a retried call to the last one. */
import { effectOfName } from '../../../../traces/conventions/index.ts';
import { groupBy } from '../../../../base/collections/index.ts';
import { NO_RULES } from '../../matching/rule-match.ts';
import { excessAttemptText, repeatedWriteText } from '../../violations/messages.ts';
import { hasFailed } from '../call-tree.ts';
import type { Fault } from '../code-sites.ts';
import type { CallDiagram } from '../diagram.ts';
import type { DrawnCall, Run } from '../steps.ts';

/** The failed attempts of a run, and the first way in which a retry breaks the rules. */
export interface Retries {
  readonly attempts: readonly DrawnCall[];
  readonly fault: Fault | undefined;
}

/** A call is an attempt if it failed, and its sender's next drawn call repeats it. */
export function retriesIn(diagram: CallDiagram, { calls }: Run): Retries {
  const attempts: DrawnCall[] = [];
  let fault: Fault | undefined;
  for (const siblings of groupBy(calls, ({ sender }) => sender).values()) {
    let chain: DrawnCall[] = [];
    for (const call of siblings) {
      const failed = chain.at(-1);
      if (failed !== undefined && isRetryOf(diagram, failed, call)) {
        attempts.push(failed);
        fault ??= faultOf(diagram, calls, chain, call);
        chain.push(call);
      } else if (!call.isOptional || hasFailed(call.node)) chain = [call];
    }
  }
  return { attempts, fault };
}

/** Whether a call was made, at any depth, while `outer` was handled. */
export const isInside = ({ sender }: DrawnCall, outer: DrawnCall): boolean =>
  sender !== undefined && (sender === outer || isInside(sender, outer));

function isRetryOf({ contract, isExample }: CallDiagram, failed: DrawnCall, { node, messages }: DrawnCall): boolean {
  const { retry, isNeverRetried = false } = contract.messages[messages[0] ?? -1] ?? {};
  const { status, seq = Infinity } = failed.node.end?.event ?? {};
  const isRepeated = failed.messages[0] === messages[0] && failed.node.start.event.label === node.start.event.label;
  const isAllowed =
    retry === undefined ? isExample && !isNeverRetried : status === undefined || retry.on.includes(status);
  return isRepeated && isAllowed && hasFailed(failed.node) && seq < node.start.event.seq;
}

/** A retry may exceed its limit, or repeat a call that had succeeded inside an earlier attempt. */
function faultOf(
  { contract }: CallDiagram,
  calls: readonly DrawnCall[],
  earlier: readonly DrawnCall[],
  retry: DrawnCall,
): Fault | undefined {
  const [message = -1] = retry.messages;
  if (earlier.length > (contract.messages[message]?.retry?.max ?? Infinity))
    return { call: retry, kind: 'repeated', text: excessAttemptText(contract, message, NO_RULES) };
  const writesIn = (attempt: DrawnCall): DrawnCall[] =>
    calls.filter(
      (call) =>
        isInside(call, attempt) &&
        !call.isOptional &&
        !hasFailed(call.node) &&
        effectOfName(call.node.start.event.label.split(' ')[0] ?? '') !== 'read' &&
        contract.messages[call.messages[0] ?? -1]?.idempotent !== true,
    );
  const done = new Set(earlier.flatMap(writesIn).map(({ messages }) => messages[0]));
  const call = writesIn(retry).find(({ messages }) => done.has(messages[0]));
  const text = repeatedWriteText(contract, { message: call?.messages[0] ?? -1, call: message, isCertain: true });
  return call && { call, kind: 'repeated', text };
}
