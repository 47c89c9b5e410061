import type { Span, SpanFormat } from '../spans/index.ts';
import { convertAuditLog } from './convert.ts';
import { decodeAuditDocument, isAuditDocument } from './entries.ts';

/** Kubernetes audit logs, alone or joined with the API server's spans by audit ID. */
export const auditLogFormat: SpanFormat = {
  name: 'Kubernetes audit log',
  detect: isAuditDocument,
  decode: decodeAuditDocument,
  convert: convertAuditLog,
};

/** Like `auditLogFormat`, but skips requests in other namespaces, so that gaps in their recording do not count. */
export function auditLogFormatFor(namespace: string): SpanFormat {
  return {
    ...auditLogFormat,
    decode: (document, origin) => {
      const { spans, rejected } = decodeAuditDocument(document, origin);
      const isKept = ({ attributes }: Span): boolean =>
        attributes['k8s.namespace.name'] === namespace || attributes['k8s.verb'] === 'watch';
      return { spans: spans.filter(isKept), rejected };
    },
  };
}
