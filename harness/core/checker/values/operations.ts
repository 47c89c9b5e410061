/** Applies values to spans and HTTP exchanges. Their source has found the runs, and given events the diagram's names. */
import { isHashed } from '../../base/secrets/index.ts';
import { drawnValuesOf, foldValueName, type Contract, type ContractMessage } from '../../contract/index.ts';
import { suppliedFields } from '../../operations/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { asOperations } from '../matching/as-operations.ts';
import type { FieldValues } from '../matching/field-values.ts';
import { isFramed } from '../matching/frames.ts';
import { matcherOptions, TraceMatcher, type MatchResult } from '../matching/matcher.ts';
import { placeholderText } from '../matching/placeholder-values.ts';
import { fieldsOf, type OperationValues } from './event-values.ts';
import { applyValues, listOf, type WithValues } from './in-memory.ts';
import type { ValueTrace } from './survey.ts';
import { hiddenName } from './value-plan.ts';

/** `planned` is the contract of the source's plan. Any other events stay as they are. */
export function applyOperationValues(planned: Contract, events: readonly SourcedEvent[]): WithValues {
  if (!suppliesFields(planned, events)) return { contract: planned, events };
  const applied = applyValues(asOperations(planned), events, () => operationsOf(planned, events));
  return applied.reading === undefined ? { contract: planned, events } : applied;
}

/** Whether these are operations, and one of them has a field that the diagram names. */
export function suppliesFields(planned: Contract, events: readonly SourcedEvent[]): boolean {
  if (events[0]?.event.span === undefined) return false;
  const fields = fieldsOf(asOperations(planned));
  return fields.names.length > 0 && suppliedNames(events).some((name) => fields.isRead(name));
}

/** All diagrams ask this of one batch. */
const knownNames = new WeakMap<readonly SourcedEvent[], readonly string[]>();

const suppliedNames = (events: readonly SourcedEvent[]): readonly string[] =>
  knownNames.getOrInsertComputed(events, () => {
    const distinct = new Set(events.map(({ event }) => suppliedFields(event)));
    return [...new Set([...distinct].flatMap((fields) => Object.keys(fields)))];
  });

/** The events as values read them. `known` has the fields that earlier batches had. */
export function operationsOf(
  planned: Contract,
  events: readonly SourcedEvent[],
  known: readonly string[] = [],
): ValueTrace {
  const contract = asOperations(planned);
  const matcher = new TraceMatcher(planned, matcherOptions({ begun: false, events }));
  const operations = new Map(events.map(({ event }) => [event, operationOf(contract, event, matcher.label(event))]));
  const hidden = [...operations].flatMap(([event, { values }]) => nestedFields(contract, event, values));
  return {
    ...listOf(events),
    operationOf: (event) => operations.get(event) ?? UNMATCHED,
    known: [...known, ...new Set(hidden.map(hiddenName))],
  };
}

const UNMATCHED: ReturnType<OperationValues> = { typed: [], others: [], values: [] };

/** An arrow with another status stays a candidate, so that a violation can name the status. */
function operationOf(contract: Contract, event: TraceEvent, match: MatchResult): ReturnType<OperationValues> {
  if (match.messages.length + match.wrongStatus.length === 0) return UNMATCHED;
  // The matcher compares a stream message with the JSON on its arrow.
  const isCompared = (message: number): boolean =>
    isFramed(event) && contract.messages[message]?.match.frame !== undefined;
  const { calls } = drawnValuesOf(contract);
  const typed = match.messages.filter((message) => calls.has(message) && !isCompared(message));
  const values = fieldsOf(contract).read(event);
  for (const message of typed.flatMap((one) => contract.messages[one] ?? []))
    complete(contract, message, event, values);
  return { typed, others: [...match.messages.filter((one) => !typed.includes(one)), ...match.wrongStatus], values };
}

/** Adds the placeholders of a label. The hash of a credential can only be compared with another hash. */
function complete(contract: Contract, message: ContractMessage, event: TraceEvent, values: FieldValues): void {
  for (const { kind, field = '', text } of drawnValuesOf(contract).calls.get(message.index)?.arguments ?? []) {
    const number = fieldsOf(contract).numberOf(field);
    if (text === `{${field}}`) values[number] = placeholderText(field, message, event) ?? values[number];
    if (kind !== 'name' && isHashed(values[number])) values[number] = undefined;
  }
}

/** The fields that an exchange has only deeper in a body, or in a header. */
function nestedFields(contract: Contract, event: TraceEvent, values: FieldValues): string[] {
  if (values.length === 0 || event.span?.isExchange !== true) return [];
  const fields = fieldsOf(contract);
  const names = Object.keys(suppliedFields(event));
  const whole = new Set(names.map(foldValueName));
  const nested = fields.read(event);
  return fields.names.filter((name, number) => nested[number] !== undefined && !whole.has(foldValueName(name)));
}
