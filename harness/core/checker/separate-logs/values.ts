/** The search over separate logs does not read drawn values, so its verdict must not rely on them. */
import { drawnValuesOf, foldValueName, splitCall, type Contract } from '../../contract/index.ts';
import type { Trace, TraceEvent } from '../../trace/index.ts';
import { asNotes, type InstanceVerdict, type Note } from '../../verdict/index.ts';
import { Fields, type FieldValues } from '../matching/field-values.ts';
import { textOf } from '../matching/numbers.ts';
import { addByPlace } from '../matching/positional-values.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';

/** The drawn fields that the logs have, apart from the key. `mayTellRunsApart`: one of them has several values. */
export interface DeclinedValues {
  readonly names: readonly string[];
  readonly mayTellRunsApart: boolean;
}

const ADVICE = 'log each message as a "send" and as a "receive", and pass the logs with --trace';

/** Finds the values that a check of one trace would have read. */
export function declinedValues(contract: Contract, logs: Iterable<Trace>): DeclinedValues {
  const fields = new Fields(drawnValuesOf(contract).fields);
  const events = fields.names.length === 0 ? [] : [...logs].flatMap((log) => log.events);
  const rows = events.map(({ event }) => valuesOf(contract, fields, event));
  const found = fields.names
    .map((name, field) => ({ name, count: new Set(rows.flatMap((row) => row[field] ?? []).map(textOf)).size }))
    .filter(({ name, count }) => count > 0 && !contract.key.includes(name));
  return { names: found.map(({ name }) => name), mayTellRunsApart: found.some(({ count }) => count > 1) };
}

function valuesOf(contract: Contract, fields: Fields, event: TraceEvent): FieldValues {
  const values = fields.read(event);
  const call = splitCall(event.label);
  if (call === undefined) return values;
  const drawn = [...drawnValuesOf(contract).calls.values()];
  addByPlace(
    values,
    fields,
    drawn.filter(({ type }) => foldValueName(type) === foldValueName(call.type)),
    call.texts,
  );
  return values;
}

/** The note on those values. */
export const valueNotes = ({ names }: DeclinedValues): readonly Note[] =>
  asNotes('unread-value', names.length === 0 ? [] : [`the values of ${names.join(', ')} were not checked; ${ADVICE}`], {
    subjects: names,
  });

/** Without a key, runs that overlap look like one run with repeated messages. */
export function allowForValues(instance: InstanceVerdict, { mayTellRunsApart }: DeclinedValues): InstanceVerdict {
  if (!mayTellRunsApart || Object.keys(instance.key).length > 0) return instance;
  return downgradeToInconclusive(
    instance,
    `the logs may have several runs that only their values tell apart; ${ADVICE}`,
  );
}
