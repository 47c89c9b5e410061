/** Finds out which of a diagram's fields a trace has. */
import {
  asVariable,
  drawnValuesOf,
  foldValueName,
  HAS_TYPE,
  IN_TEXT,
  valueRulesOf,
  WORD_ADVICE,
  type Contract,
  type ValuePlan,
  type ValueRules,
} from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { isConstant } from '../matching/field-values.ts';
import { withMembers } from '../matching/members.ts';
import { sizeOf } from '../matching/numbers.ts';
import { withUsedTexts } from '../matching/used-texts.ts';
import { nameCall } from '../monitor/values/run-values.ts';
import { ValueReader, type EventList, type OperationValues } from './event-values.ts';
import { withoutResends } from './resends.ts';
import { fieldName, fieldTest, hiddenName } from './value-plan.ts';
import type { Counted } from '../summary/counted.ts';
import { isEndOfPath } from '../matching/value-marks.ts';

/** A trace. `examples` has at least one event for each combination of names, label and attribute names. */
export interface ValueTrace extends EventList {
  readonly examples: readonly SourcedEvent[];
  /** Present if its events are operations. */
  readonly operationOf?: OperationValues;
  /** What is known about its fields beforehand, as in `ValuePlan.found`. */
  readonly known?: ValuePlan['found'];
}

export interface Survey {
  readonly drawn: Contract;
  /** With the members that the trace has, and the texts that it uses. */
  readonly contract: Contract;
  readonly found: ValuePlan['found'];
  readonly rules: ValueRules;
  readonly reader: ValueReader;
  readonly events: EventList;
  readonly examples: readonly SourcedEvent[];
  readonly hasTraceIds: boolean;
  /** About the words and arguments that no event has. */
  readonly notes: readonly Omit<Counted, 'count'>[];
}

/** Undefined if no value applies. */
export function surveyOf(drawn: Contract, trace: ValueTrace): Survey | undefined {
  const { examples, operationOf, known = [] } = trace;
  const contract = withUsedTexts(withMembers(drawn, examples), examples);
  const unfiltered = new ValueReader(drawn, contract, () => false, operationOf);
  const { found: own, hasTraceIds, typed } = fieldsFound(unfiltered, examples);
  const fields = [...new Set([...known, ...own])].sort();
  const words = wordsOf(drawn, fields).filter(({ message, text }) => !known.includes(fieldName(message, text)));
  const constants = constantsAmong(words, unfiltered, trace);
  const others = words.filter((word) => !constants.includes(word));
  const variables = variablesAmong(others, unfiltered, examples);
  const found = [
    ...fields,
    ...constants.map(({ message, text }) => fieldName(message, text)),
    ...variables.map(({ message, text }) => fieldName(message, asVariable(text))),
  ];
  const unknownWords = others
    .filter((word) => !variables.includes(word))
    .map(({ message, text }): Omit<Counted, 'count'> => ({
      kind: 'unread-value',
      key: `${text} in ${nameCall(contract, message)} was not checked: ${WORD_ADVICE}`,
      subjects: [text],
    }));
  const hasField = fieldTest(found);
  const rules = valueRulesOf(drawn, hasField);
  const allowsDuplicates = drawn.valueSettings?.allowsDuplicates === true && examples[0]?.event.span === undefined;
  if (rules.calls.length + rules.fragments.length === 0 && !allowsDuplicates) return undefined;
  const reader = new ValueReader(drawn, contract, hasField, operationOf);
  const events = allowsDuplicates ? withoutResends(contract, reader, trace) : trace;
  return {
    drawn,
    contract,
    found,
    rules,
    reader,
    events,
    examples,
    hasTraceIds,
    notes: [
      ...unknownWords,
      ...unseenExampleNotes(drawn, fields, unfiltered, trace),
      ...(operationOf ? [] : absentArgumentNotes(drawn, contract, fields, typed)),
    ],
  };
}

const BY_PLACE = /\([^=]+\)$/u;

function fieldsFound(
  reader: ValueReader,
  examples: readonly SourcedEvent[],
): Pick<Survey, 'found' | 'hasTraceIds'> & { readonly typed: readonly number[] } {
  const byMessage = new Map<number, Set<string>>();
  const hidden = new Set<string>();
  let hasTraceIds = true;
  for (const { event } of examples) {
    const { typed, messages, values } = reader.read(event);
    const fields = reader.fields.names.filter((_, field) => values[field] !== undefined);
    for (const field of fields.filter((one) => typed.length > 0 && isEndOfPath(event, one)))
      hidden.add(hiddenName(field));
    if (event.span === undefined && BY_PLACE.test(event.label)) fields.push(IN_TEXT);
    for (const message of [...typed, ...messages])
      byMessage.set(message, new Set([...(byMessage.get(message) ?? []), ...fields]));
    for (const message of typed.filter((one) => reader.mayHaveRemark(one))) byMessage.get(message)?.add(HAS_TYPE);
    if (messages.length > 0) hasTraceIds &&= (event.traceId ?? event.parent ?? event.replyTo) !== undefined;
  }
  const found = [...byMessage].flatMap(([message, fields]) => [...fields].map((field) => fieldName(message, field)));
  return { found: [...found, ...hidden], hasTraceIds, typed: [...byMessage.keys()] };
}

/** An argument that no event has is prose. One that only the events of other arrows have is missing here. */
function absentArgumentNotes(
  drawn: Contract,
  contract: Contract,
  found: ValuePlan['found'],
  typed: readonly number[],
): Omit<Counted, 'count'>[] {
  const hasField = fieldTest(found);
  const free = drawn.valueSettings?.free.map(foldValueName) ?? [];
  const names = [...drawnValuesOf(drawn).calls].flatMap(([message, call]) =>
    call.arguments.flatMap((one) => (one.kind === 'name' ? { ...one, message } : [])),
  );
  const recorded = new Set(
    names.filter(({ message, field }) => hasField(message, field)).map(({ field }) => foldValueName(field)),
  );
  return names
    .filter(
      ({ message, field }) =>
        typed.includes(message) && !hasField(message, field) && recorded.has(foldValueName(field)),
    )
    .filter(({ name }) => !free.includes(foldValueName(name)))
    .map(({ message, field, name }) => ({
      kind: 'changed-value',
      key: `no event of ${nameCall(contract, message)} has ${field}, although the trace records it on other arrows`,
      subjects: [name],
    }));
}

/** An argument such as `role=leader`. */
interface Word {
  readonly message: number;
  readonly text: string;
  readonly field: string;
  readonly value: string;
}

function wordsOf(drawn: Contract, found: ValuePlan['found']): Word[] {
  const all = [...drawnValuesOf(drawn).calls].flatMap(([message, call]) =>
    call.arguments.flatMap((one) =>
      one.kind === 'constant' && one.isWord === true ? { ...one, message, field: foldValueName(one.field ?? '') } : [],
    ),
  );
  return all.filter(({ message, field }) => found.includes(fieldName(message, field)));
}

/** If every request has `days: 14`, only the author can tell whether the drawn `{days: 21}` is an example. */
function unseenExampleNotes(
  drawn: Contract,
  found: ValuePlan['found'],
  reader: ValueReader,
  events: EventList,
): Omit<Counted, 'count'>[] {
  const examples = [...drawnValuesOf(drawn).calls].flatMap(([message, call]) =>
    call.arguments.flatMap((one) =>
      one.kind === 'name' && one.example !== undefined ? { ...one, message, value: one.example } : [],
    ),
  );
  return examples
    .filter(({ message, field }) => fieldTest(found)(message, field))
    .filter((example) => constantsAmong([example], reader, events).length === 0)
    .map(({ message, text, field, value }) => ({
      kind: 'unread-value',
      key: `no event of ${nameCall(drawn, message)} has ${text}; if that is no example, write (${field}=${value})`,
      subjects: [text],
    }));
}

/** The words of a field are constants if some event has one of them. */
function constantsAmong(words: readonly Word[], reader: ValueReader, events: EventList): Word[] {
  let open = words;
  for (let at = 0; at < events.size && open.length > 0; at++) {
    const { typed, values } = reader.read(events.eventAt(at).event);
    const seen = open.find(
      ({ message, field, value }) =>
        typed.includes(message) && isConstant(values[reader.fields.numberOf(field)], value),
    );
    if (seen !== undefined) open = open.filter(({ field }) => field !== seen.field);
  }
  return words.filter((word) => !open.includes(word));
}

/** A letter that several arrows give to a number is a variable. In a log with only `type=MX`, `type=A` is none. */
function variablesAmong(words: readonly Word[], reader: ValueReader, examples: readonly SourcedEvent[]): Word[] {
  const isNumber = ({ message, field }: Word): boolean =>
    examples
      .map(({ event }) => reader.read(event))
      .filter(({ typed }) => typed.includes(message))
      .some(({ values }) => sizeOf(String(values[reader.fields.numberOf(field)])) !== undefined);
  const letters = words.filter(({ value }) => /^\p{L}\d?$/u.test(value)).filter(isNumber);
  return letters.filter(({ message, value }) => letters.some((one) => one.value === value && one.message !== message));
}
