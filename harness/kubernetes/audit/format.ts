import type { SpanFormat } from '../../spans/index.ts';
import { convertAuditLog } from './convert.ts';
import { decodeAuditDocument, isAuditDocument } from './entries.ts';

/** Kubernetes audit logs, alone or joined with the API server's spans by audit ID. */
export const auditLogFormat: SpanFormat = {
  name: 'Kubernetes audit log',
  detect: isAuditDocument,
  decode: decodeAuditDocument,
  convert: convertAuditLog,
};
