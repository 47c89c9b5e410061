/** Finds out which of a diagram's fields a trace has. */
import {
  drawnValuesOf,
  foldValueName,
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
import { withUsedTexts } from '../matching/used-texts.ts';
import { nameCall } from '../monitor/values/run-values.ts';
import { ValueReader, type EventList } from './event-values.ts';
import { withoutResends } from './resends.ts';
import { fieldName, fieldTest } from './value-plan.ts';

/** A trace. `examples` has at least one event for each combination of names, label and attribute names. */
export interface ValueTrace extends EventList {
  readonly examples: readonly SourcedEvent[];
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
  /** A note for each word that no event has as its value. */
  readonly unknownWords: readonly string[];
}

/** Undefined if no value applies. */
export function surveyOf(drawn: Contract, trace: ValueTrace): Survey | undefined {
  const { examples } = trace;
  const contract = withUsedTexts(withMembers(drawn, examples), examples);
  const unfiltered = new ValueReader(drawn, contract, () => false);
  const { found: fields, hasTraceIds } = fieldsFound(unfiltered, examples);
  const words = wordsOf(drawn, fields);
  const constants = constantsAmong(words, unfiltered, trace);
  const found = [...fields, ...constants.map(({ message, text }) => fieldName(message, text))];
  const unknownWords = words
    .filter((word) => !constants.includes(word))
    .map(({ message, text }) => `${text} in ${nameCall(contract, message)} was not checked: ${WORD_ADVICE}`);
  const hasField = fieldTest(found);
  const rules = valueRulesOf(drawn, hasField);
  const allowsDuplicates = drawn.valueSettings?.allowsDuplicates === true && examples[0]?.event.span === undefined;
  if (rules.calls.length + rules.fragments.length === 0 && !allowsDuplicates) return undefined;
  const reader = new ValueReader(drawn, contract, hasField);
  const events = allowsDuplicates ? withoutResends(contract, reader, trace) : trace;
  return { drawn, contract, found, rules, reader, events, examples, hasTraceIds, unknownWords };
}

const BY_PLACE = /\([^=]+\)$/u;

function fieldsFound(reader: ValueReader, examples: readonly SourcedEvent[]): Pick<Survey, 'found' | 'hasTraceIds'> {
  const byMessage = new Map<number, Set<string>>();
  let hasTraceIds = true;
  for (const { event } of examples) {
    const { typed, messages, values } = reader.read(event);
    const fields = reader.fields.names.filter((_, field) => values[field] !== undefined);
    if (BY_PLACE.test(event.label)) fields.push(IN_TEXT);
    for (const message of [...typed, ...messages])
      byMessage.set(message, new Set([...(byMessage.get(message) ?? []), ...fields]));
    if (messages.length > 0) hasTraceIds &&= (event.traceId ?? event.parent ?? event.replyTo) !== undefined;
  }
  const found = [...byMessage].flatMap(([message, fields]) => [...fields].map((field) => fieldName(message, field)));
  return { found: found.sort(), hasTraceIds };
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
