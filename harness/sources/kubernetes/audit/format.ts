import type { Span, SpanFormat } from '../../span-files/index.ts';
import { convertAuditLog } from './convert.ts';
import { decodeAuditDocument, isAuditDocument } from './entries.ts';
import { auditExports } from './exports.ts';

/** `conformance` sends invalid requests on purpose, in a namespace whose name starts with this. They follow no diagram. */
export const PROBE_NAMESPACE = 'asdrawn-probe-';

const decodeOnly =
  (isKept: (span: Span) => boolean): SpanFormat['decode'] =>
  (document, origin) => {
    const { spans, rejected } = decodeAuditDocument(document, origin);
    return { spans: spans.filter(isKept), rejected };
  };

/** Kubernetes audit logs, alone or joined with the API server's spans by audit ID. */
export const auditLogFormat: SpanFormat = {
  name: 'Kubernetes audit log',
  detect: isAuditDocument,
  decode: decodeOnly(({ attributes }) => !String(attributes['k8s.namespace.name']).startsWith(PROBE_NAMESPACE)),
  convert: convertAuditLog,
  wrapping: auditExports,
  whenEmpty: {
    message: 'the input contains no valid audit entries',
    hint: 'export whole audit entries, with all their fields or columns',
  },
};

/** Like `auditLogFormat`, but skips requests in other namespaces, so that gaps in their recording do not count. */
export function auditLogFormatFor(namespace: string): SpanFormat {
  return {
    ...auditLogFormat,
    decode: decodeOnly(
      ({ attributes }) => attributes['k8s.namespace.name'] === namespace || attributes['k8s.verb'] === 'watch',
    ),
  };
}
