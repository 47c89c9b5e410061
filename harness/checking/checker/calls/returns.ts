/** Decides which return arrows allow the way in which a call ended. */
import { mentionsError, readStatusRule, type Contract } from '../../../diagrams/contract/index.ts';
import type { TraceEvent } from '../../../traces/trace/index.ts';
import { groupBy } from '../../../base/collections/index.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { statusFits } from '../matching/status.ts';
import { layersOf } from './layers.ts';

/** An arrow that ends a call. */
export interface ReturnArrow {
  readonly message: number;
  readonly allows: (reply: TraceEvent) => boolean;
}

/** An exception, or an error code such as `OUT_OF_STOCK`. */
const EXCEPTION = /[a-z](?:Error|Exception)\b|^(?:throw|raise|[A-Z]+_[A-Z_]+\b)/u;
/** An exception's name, without an alternative such as `order or NotFoundError`. */
const ONLY_EXCEPTION = /^(?:(?:throws?|raises?)\b|[\w.]*[a-z](?:Error|Exception)\b(?!.*(?:\bor\b|[/|])))/u;

/** By call: the arrows that end it. */
export function returnsOf(contract: Contract): ReadonlyMap<number | undefined, readonly ReturnArrow[]> {
  const arrows = [...layersOf(contract)].flatMap(([message, layer]) =>
    layer.kind === 'return'
      ? [{ message, call: layer.parent, allows: testOfEnd(contract, message, layer.isInErrorBranch) }]
      : [],
  );
  // A normal return fits the reply of an error branch too. It is tried last.
  const isError = ({ message }: ReturnArrow): number =>
    Number(mentionsError(contract.drawn[contract.messages[message]?.drawn ?? -1]?.text ?? ''));
  return groupBy(
    arrows.sort((one, other) => isError(one) - isError(other)),
    ({ call }) => call,
  );
}

/**
 * A drawn status decides for a request. Return values are not recorded, so a function that returns fits any label but
 * an exception's name. One that throws fits only a label, or a branch, that speaks of an error.
 */
function testOfEnd({ messages, drawn }: Contract, index: number, isInErrorBranch: boolean): ReturnArrow['allows'] {
  const message = messages[index];
  const text = drawn[message?.drawn ?? -1]?.text ?? '';
  const rule = message?.match.status ?? readStatusRule(text);
  const status = rule?.kind === 'success' || rule?.kind === 'error' ? undefined : rule;
  const allowsReturn = !ONLY_EXCEPTION.test(text);
  const isErrorPath = status === undefined ? isInErrorBranch : /\b[45](?:\d\d|xx)\b/u.test(text);
  const allowsError = isErrorPath || mentionsError(text) || EXCEPTION.test(text);
  return (reply) => {
    if (reply.status !== undefined && status !== undefined)
      return statusFits({ status, inside: { kind: 'free' } }, reply);
    return isUnsuccessful(reply) ? allowsError : allowsReturn;
  };
}
