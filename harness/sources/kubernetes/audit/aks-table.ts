/** Reads the tables AKSAudit and AKSAuditAdmin, whose columns are the fields of an audit entry in other spellings. */
import { textAt, valueAt } from './json.ts';
import { parseOrUndefined } from './parse-json.ts';

/** By field of an entry. From https://learn.microsoft.com/azure/azure-monitor/reference/tables/aksaudit. */
const COLUMNS = Object.entries({
  annotations: 'Annotations',
  auditID: 'AuditId',
  level: 'Level',
  objectRef: 'ObjectRef',
  requestObject: 'RequestObject',
  requestReceivedTimestamp: 'RequestReceivedTime',
  requestURI: 'RequestUri',
  responseObject: 'ResponseObject',
  responseStatus: 'ResponseStatus',
  stage: 'Stage',
  stageTimestamp: 'StageReceivedTime',
  user: 'User',
  userAgent: 'UserAgent',
  verb: 'Verb',
});

/** Recognizes a row of either table. */
export const isAksRow = (value: unknown): boolean => valueAt(value, 'AuditId') !== undefined;

/** The audit entry of a row, or undefined if the JSON in a cell is damaged. */
export function entryOfAksRow(row: unknown): object | undefined {
  const fields = COLUMNS.map(([field, column]) => [field, cellAt(row, column)] as const);
  if (fields.some(([, value]) => value === undefined)) return undefined;
  return { apiVersion: 'audit.k8s.io/v1', ...Object.fromEntries(fields.filter(([, value]) => value !== null)) };
}

/** Null for an empty cell. `az monitor log-analytics query` prints every cell as a string, and an empty one as `None`. */
function cellAt(row: unknown, column: string): unknown {
  const text = textAt(row, column) ?? '';
  if (text === 'None') return null;
  return /^[[{]/.test(text) ? parseOrUndefined(text) : (valueAt(row, column) ?? null);
}
