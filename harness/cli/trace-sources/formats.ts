import { auditLogFormat } from '../../kubernetes/index.ts';
import { spanFormats, type SpanFormat } from '../../spans/index.ts';

/** The formats that `--trace` recognizes by content. Anything else is read as a native trace. */
export const formats: readonly SpanFormat[] = [...spanFormats, auditLogFormat];
