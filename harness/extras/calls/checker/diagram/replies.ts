/** Decides which reply arrows allow the way in which a call ended. */
import { EXCEPTION_NAME, mentionsError } from '../../../../core/base/words/index.ts';
import { readStatusRule, type Contract } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { isUnsuccessful } from '../../../../core/checker/matching/outcome.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { statusFits } from '../../../../core/checker/matching/status.ts';
import { layersOf, type Layer } from './layers.ts';

/** An arrow that ends a call. */
export interface Reply extends Layer {
  /** `end` is undefined for a call that replied by calling its continuation. */
  readonly allows: (end: TraceEvent | undefined) => boolean;
}

/** An exception, or an error code such as `OUT_OF_STOCK`. */
const EXCEPTION = new RegExp(String.raw`${EXCEPTION_NAME}|^(?:throw|raise|[A-Z]+_[A-Z_]+\b)`, 'u');
/** An exception's name, without an alternative such as `order or NotFoundError`. */
const ONLY_EXCEPTION = new RegExp(
  String.raw`^(?:(?:throws?|raises?)\b|[\w.]*${EXCEPTION_NAME}(?!.*(?:\bor\b|[/|])))`,
  'u',
);

const repliesByCall = perContract((contract) => {
  const replies = [...layersOf(contract).values()]
    .filter(({ kind }) => kind === 'reply')
    .map((layer): Reply => ({ ...layer, allows: testOfEnd(contract, layer) }));
  // A normal return fits the reply of an error branch too, so that reply is tried last.
  const isError = ({ drawn }: Reply): number => Number(mentionsError(drawn.text));
  return Map.groupBy(
    replies.sort((one, other) => isError(one) - isError(other)),
    ({ parent }) => parent,
  );
});

/** Whether an arrow draws a status such as `409` or `5xx`. */
export const isErrorStatus = ({ drawn }: Layer): boolean => /\b[45](?:\d\d|xx)\b/u.test(drawn.text);

/** The arrows that end a call. */
export const repliesOf = (contract: Contract, call: number | undefined): readonly Reply[] =>
  repliesByCall(contract).get(call) ?? [];

/**
 * A drawn status decides for a request. Return values are not recorded, so a function that returns fits any label but
 * an exception's name. One that throws fits a label, or a branch, that speaks of an error.
 */
function testOfEnd({ fragments = [] }: Contract, { message, drawn: { index, text } }: Layer): Reply['allows'] {
  const rule = message.match.status ?? readStatusRule(text);
  const status = rule?.kind === 'success' || rule?.kind === 'error' ? undefined : rule;
  const branch = fragments.flatMap(({ operands }) => operands).find(({ arrows }) => arrows.includes(index));
  const isErrorPath = status === undefined ? mentionsError(branch?.text ?? '') : /\b[45](?:\d\d|xx)\b/u.test(text);
  const allowsError = isErrorPath || mentionsError(text) || EXCEPTION.test(text);
  const allowsReturn = !ONLY_EXCEPTION.test(text);
  return (end) => {
    if (end?.status !== undefined && status !== undefined) return statusFits({ status, inside: { kind: 'free' } }, end);
    return end !== undefined && isUnsuccessful(end) ? allowsError : allowsReturn;
  };
}
