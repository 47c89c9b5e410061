/** Describes how replies decide branches. */
import { repliesAfterLoops } from '../compile/error-branches.ts';
import { printStatusRule } from '../patterns/status-rule.ts';
import type { BranchCondition, Contract, Guard } from '../types.ts';
import { clean, lineName, placeName } from '../walk-term.ts';

/** `status 402`, `not status 402 or 404`, `no error other than 404`. */
export const conditionText = ({ only, except, isSuccess }: BranchCondition): string =>
  [
    ...(only === undefined ? [] : [`status ${printStatusRule(only)}`]),
    ...(except === undefined ? [] : [`any status but ${printStatusRule(except)}`]),
    ...(isSuccess === true ? ['no error other than 404'] : []),
  ].join(', ');

/** What a guard requires. Nothing for a branch that any reply may lead to. */
export function guardLines(contract: Contract, { text, when, reply, status, unless = [], ...at }: Guard): string[] {
  if (reply === undefined) return [`"${clean(text)}" requires that its first event satisfies ${clean(when)}`];
  const fragment = contract.fragments?.[at.fragment];
  const name =
    at.operand < (fragment?.operands.length ?? 0)
      ? `"${clean(text) || 'else'}"`
      : `skipping the ${fragment?.kind ?? ''} in ${placeName(contract, fragment)}`;
  const conditions = [
    ...(when === 'true' ? [] : [`satisfies ${clean(when)}`]),
    ...unless.map((other) => `does not satisfy ${clean(other)}`),
    ...(status === undefined ? [] : [`has ${conditionText(status)}`]),
  ];
  const subject = `the reply ${contract.messages[reply]?.kind === 'reply' ? 'in' : 'to'} ${lineName(contract, reply)}`;
  return conditions.length === 0 ? [] : [`${name} requires that ${subject} ${conditions.join(' and ')}`];
}

/** The replies that are drawn after the loop of their call. */
export const lastAttemptLines = (contract: Contract): string[] =>
  [...repliesAfterLoops(contract)]
    .filter(([reply]) => contract.messages[reply]?.entry === undefined)
    .map(
      ([reply, { call }]) =>
        `${lineName(contract, reply)} is the reply to the last call of ${lineName(contract, call)}`,
    );
