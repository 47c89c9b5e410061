/** Reads a request of OTLP logs, as the Collector's file exporter writes it. */
import { isObject, type JsonObject } from '../../validate-record.ts';
import { writerIn } from './writers.ts';

/** One record of a request. */
export interface OtlpLogRecord {
  readonly body: string;
  readonly writer?: string;
  readonly host?: string;
  readonly stamp: string | undefined;
  readonly around: JsonObject;
}

const listIn = (holder: unknown, name: string): readonly JsonObject[] =>
  isObject(holder) && Array.isArray(holder[name]) ? holder[name].filter(isObject) : [];

/** A request lists its records by logger, so only their times give their order. */
export function otlpLogRecordsOf(request: JsonObject): readonly OtlpLogRecord[] | undefined {
  if (!Array.isArray(request['resourceLogs'])) return undefined;
  return listIn(request, 'resourceLogs')
    .flatMap((logs) => {
      const resource = fieldsOf(listIn(logs['resource'], 'attributes'));
      const records = listIn(logs, 'scopeLogs').flatMap((scope) => listIn(scope, 'logRecords'));
      return records.map((record) => recordOf(record, resource));
    })
    .sort((one, other) => String(one.stamp).localeCompare(String(other.stamp)));
}

function recordOf(record: JsonObject, resource: JsonObject): OtlpLogRecord {
  const { body, attributes, timeUnixNano, observedTimeUnixNano, ...others } = record;
  const message = valueOf(body);
  return {
    body: typeof message === 'string' ? message : JSON.stringify(message),
    ...writerIn(resource),
    stamp: [timeUnixNano, observedTimeUnixNano].map(String).find((time) => /^[1-9]/.test(time)),
    around: { ...resource, ...others, ...fieldsOf(listIn({ attributes }, 'attributes')) },
  };
}

const fieldsOf = (pairs: readonly JsonObject[]): JsonObject =>
  Object.fromEntries(pairs.map(({ key, value }) => [String(key), valueOf(value)]));

/** An `AnyValue` has one field, whose name says its type. */
function valueOf(any: unknown): unknown {
  const [[type, value] = ['', '']] = Object.entries(isObject(any) ? any : {});
  if (type === 'kvlistValue') return fieldsOf(listIn(value, 'values'));
  if (type === 'arrayValue') return listIn(value, 'values').map(valueOf);
  return type === 'intValue' && Number.isSafeInteger(Number(value)) ? Number(value) : value;
}
