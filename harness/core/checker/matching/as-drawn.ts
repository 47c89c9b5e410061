/** Compares an event that a binding gave to an arrow with what the arrow itself says. */
import { FAILED_STATUS_WORDS } from '../../base/words/index.ts';
import {
  findCommand,
  foldName,
  matchDrawnText,
  Parameters,
  readStatusRule,
  statedCommand,
  statedRequest,
  type Contract,
  type ContractMessage,
} from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { contentOf, requestOf } from './content.ts';
import { perContract } from './per-contract.ts';
import { statusFits } from './status.ts';

/** Undefined if the label and the event have nothing to compare, as with prose or a function call. */
type LabelTest = (event: TraceEvent) => boolean | undefined;

/** Whether an event that matches the message agrees with the label of its arrow. */
export const fitsLabel = (contract: Contract, message: number, event: TraceEvent): boolean | undefined =>
  labelTests(contract).get(message)?.(event);

/** Whether the event comes from the binding's relay (`via`) instead of the drawn sender. */
export function isRelayed({ messages }: Contract, message: number, { from }: TraceEvent): boolean {
  const relays = messages[message]?.match.via?.relays;
  return relays !== undefined && relays.flat().some(({ name }) => foldName(name) === foldName(from));
}

/** Keeps events that differ from their arrows apart from those that do not, where one event is an example for many. */
export const differenceKey = (contract: Contract, message: number, event: TraceEvent): string =>
  (fitsLabel(contract, message, event) === false ? `!${message}` : '') +
  (isRelayed(contract, message, event) ? `>${message}` : '');

const labelTests = perContract((contract): ReadonlyMap<number, LabelTest> => {
  const bound = new Set(contract.bound);
  const messages = contract.messages.filter(({ drawn }) => bound.has(drawn));
  return new Map(messages.map((message) => [message.index, labelTest(contract, message)]));
});

const FREE = { kind: 'free' } as const;

function labelTest(contract: Contract, message: ContractMessage): LabelTest {
  const { text = '' } = contract.drawn[message.drawn] ?? {};
  const isErratum = contract.notes.some(({ kind, drawn }) => kind === 'erratum' && drawn === message.drawn);
  const asDrawn = contentOf({ ...matchDrawnText(text, new Parameters(contract.parameters)), inside: FREE });
  const byStatus = statusTest(text);
  const byOperation = operationTest(text, message, contract);
  return (event) => {
    if (event.kind === 'reply') return byStatus(event) ?? (isErratum ? asDrawn(event) !== null : undefined);
    const fits = isErratum ? false : byOperation(event);
    return fits === false ? asDrawn(event) !== null : fits;
  };
}

/** In `list of errors` or `payment failed`, the word may describe the body of a successful reply. */
const ERROR_AS_STATUS = new RegExp(String.raw`(?:^|\()\s*(?:${FAILED_STATUS_WORDS})\s*(?:$|[):])`, 'iu');

function statusTest(text: string): LabelTest {
  const status = readStatusRule(text);
  if (status === undefined || (status.kind === 'error' && !ERROR_AS_STATUS.test(text))) return () => undefined;
  return (event) => statusFits({ status, inside: FREE }, event);
}

function operationTest(text: string, { pattern = '' }: ContractMessage, { parameters }: Contract): LabelTest {
  const byCommand = statedCommand(text, pattern, parameters);
  const test = byCommand ?? statedRequest(text, pattern, parameters);
  if (test === null) return () => undefined;
  return (event) => {
    const sent = byCommand === null ? requestOf(event) : findCommand(event.label);
    return sent === null ? undefined : test(sent);
  };
}
