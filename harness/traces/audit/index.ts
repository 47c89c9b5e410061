export { auditLogFormat, auditLogFormatFor } from './format.ts';
export { listAt, textAt, valueAt } from './json.ts';
