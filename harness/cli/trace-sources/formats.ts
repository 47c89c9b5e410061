import { auditLogFormat } from '../../control-plane/audit/index.ts';
import { spanFormats, type SpanFormat } from '../../traces/spans/index.ts';

/** The formats that `--trace` recognizes by content. Anything else is read as native or plain events. */
export const formats: readonly SpanFormat[] = [...spanFormats, auditLogFormat];
