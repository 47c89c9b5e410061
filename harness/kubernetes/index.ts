export { auditLogFormat } from './audit/format.ts';
