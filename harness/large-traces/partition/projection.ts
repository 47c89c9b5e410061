import { conditionFieldsOf } from '../../core/checker/summary/unread-rules.ts';
import { answerFieldsOf } from '../../core/checker/summary/unchosen-answers.ts';
import { similarFieldsOf } from '../../core/checker/summary/misspelt-fields.ts';
import { ruleFieldsOf } from '../../core/checker/rules/runs.ts';
import { compileExpression, conditionExpressionsIn, namesRead, type Contract } from '../../core/contract/index.ts';
import { FIELDS_MARK, hashOfAttributes, type TraceEvent } from '../../core/trace/index.ts';
import { READ_IN, type Projection } from '../indexing/index.ts';
import { isPairedInOrder } from '../../core/checker/monitor/search/flights.ts';
import { MATCHED_ATTRIBUTES } from '../../core/checker/matching/content.ts';
import { ALARMS_MARK, alarmsOf, mayAlarm } from '../../core/checker/matching/failure-fields.ts';
import {
  branchLabelsOf,
  isOutcomeField,
  OUTCOMES_MARK,
  outcomesOf,
} from '../../core/checker/matching/outcome-fields.ts';
import { frameAttributes } from '../../core/checker/matching/frames.ts';
import { mayUseValues } from '../../core/checker/values/read-by-values.ts';
import type { Fields } from '../../core/checker/matching/field-values.ts';
import { fieldsOf } from '../../core/checker/values/event-values.ts';
import { HISTORY_ATTRIBUTES } from '../../sources/kubernetes/objects/index.ts';
import { OBJECT_ATTRIBUTES } from '../../sources/kubernetes/owners/index.ts';

const EVENT_FIELDS: readonly string[] = ['seq', 'from', 'to', 'kind', 'label', 'status', 'time'];

/** Whether an expression is just the name of an attribute. */
export const isAttributeName = (expression: string): boolean =>
  namesRead(expression)[0]?.name === expression && !EVENT_FIELDS.includes(expression);

/** The attributes that link the hops of relayed messages. */
export const relayLinksOf = ({ messages }: Contract): readonly string[] => [
  ...new Set(messages.flatMap(({ match }) => match.via?.link ?? [])),
];

/** The attributes that checking these contracts can read. An index that keeps them gives the same verdicts as the trace. */
export function projectionOf(contracts: readonly Contract[]): Projection {
  const { identifiers, prefixes, ...read } = attributesRead(contracts);
  const frames = contracts.flatMap(({ messages }) => messages.flatMap(({ match }) => match.frame ?? []));
  const drawnFields = [...contracts.filter(mayUseValues).map(fieldsOf), ...contracts.flatMap(fieldsInWords)];
  const followed = contracts.some(({ flow }) => flow !== undefined)
    ? [...HISTORY_ATTRIBUTES, ...OBJECT_ATTRIBUTES]
    : [];
  const labels = new Set(contracts.flatMap((contract) => [...branchLabelsOf(contract)]));
  const matched = new Set([...MATCHED_ATTRIBUTES, ...followed, ...frames.flatMap(frameAttributes), ...read.matched]);
  return {
    isMatched: (attribute) => matched.has(attribute) || prefixes.some((prefix) => attribute.startsWith(prefix)),
    identifiers: [...identifiers],
    isKept: (attribute) => attribute === FIELDS_MARK || drawnFields.some((fields) => fields.isRead(attribute)),
    attributesOf: (event) => withDerivedFields(event, labels),
    readersOf: (attribute) => (isOutcomeField(attribute) ? READ_IN.any : Number(mayAlarm(attribute)) * READ_IN.replies),
    readsPosition: ['seq', 'time', 'traceId'].some((field) => matched.has(field)),
  };
}

/** An index keeps few attributes, so it gets what the checker would derive from the others. */
function withDerivedFields(event: TraceEvent, labels: ReadonlySet<string>): TraceEvent['attributes'] {
  const alarms = event.kind === 'reply' || event.isKindInferred === true ? alarmsOf(event) : [];
  const attributes = withMark(
    withMark(event.attributes, ALARMS_MARK, alarms),
    OUTCOMES_MARK,
    outcomesOf(event, labels),
  );
  return isPairedInOrder(event) ? { ...attributes, [FIELDS_MARK]: hashOfAttributes(event) } : attributes;
}

const withMark = (
  attributes: TraceEvent['attributes'],
  mark: string,
  found: readonly object[],
): TraceEvent['attributes'] => (found.length === 0 ? attributes : { ...attributes, [mark]: JSON.stringify(found) });

/** What the bindings read: values that they test, values that they only compare or look for, and groups of attributes. */
export function attributesRead(contracts: readonly Contract[]): {
  readonly matched: ReadonlySet<string>;
  readonly identifiers: ReadonlySet<string>;
  readonly prefixes: readonly string[];
} {
  const parameters = contracts.flatMap((contract) => contract.parameters.flatMap(({ from }) => from ?? []));
  const identifiers = new Set([...parameters.filter(isAttributeName), ...contracts.flatMap(relayLinksOf)]);
  const matched = new Set<string>();
  const prefixes: string[] = [];
  for (const expression of [
    ...parameters.filter((from) => !isAttributeName(from)),
    ...conditionExpressionsIn(contracts),
  ]) {
    const compiled = compileExpression(expression);
    const readsPrefixes = 'error' in compiled || compiled.readsPrefixes;
    for (const { name, isOnlyAskedFor } of namesRead(expression)) {
      (isOnlyAskedFor && !readsPrefixes ? identifiers : matched).add(name);
      if (readsPrefixes) prefixes.push(`${name}.`);
    }
  }
  return { matched, identifiers, prefixes };
}

/** The fields that the rules, counts and unread conditions of a diagram name, and misspellings of its arguments. */
export const fieldsInWords = (contract: Contract): readonly Pick<Fields, 'isRead'>[] => [
  ruleFieldsOf(contract),
  conditionFieldsOf(contract),
  answerFieldsOf(contract),
  similarFieldsOf(contract),
];
