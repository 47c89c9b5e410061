import { append } from '../../../core/base/collections/index.ts';
import type { Span } from '../../span-files/index.ts';
import { type AuditedRequest, storeKeyOf } from './requests.ts';

/** One call from the API server to etcd. */
export interface EtcdCall {
  readonly span: Span;
  readonly operation: 'PUT' | 'DELETE' | 'GET' | 'RANGE';
  readonly key: string;
  /** 409 for a transaction whose comparison failed, and 500 for a gRPC error. */
  readonly status: 200 | 409 | 500;
}

const ETCD_SPAN = /^etcdserverpb\.KV\/(?:Txn|Range)$/;

/** The API server's spans, indexed by audit ID. */
export class ServerSpans {
  readonly #byAuditId = new Map<string, Span[]>();
  readonly #children = new Map<string, Span[]>();

  constructor(spans: readonly Span[]) {
    const distinct = new Map(spans.map((span) => [span.traceId + span.spanId, span]));
    for (const span of [...distinct.values()].sort((a, b) => a.startMs - b.startMs)) {
      const auditId = span.attributes['audit-id'];
      if (auditId !== undefined) append(this.#byAuditId, String(auditId), span);
      if (span.parentSpanId !== undefined && span.kind === 'client' && ETCD_SPAN.test(span.name)) {
        append(this.#children, span.traceId + span.parentSpanId, span);
      }
    }
  }

  /** Whether the request was sampled and exported. */
  covers(request: AuditedRequest): boolean {
    return this.#spansOf(request).length > 0;
  }

  /** The etcd calls made for a request. Each is a child of a span that carries the request's audit ID. */
  etcdCallsOf(request: AuditedRequest): readonly EtcdCall[] {
    return this.#spansOf(request).flatMap((parent) => {
      const calls = this.#children.get(parent.traceId + parent.spanId) ?? [];
      const key = parent.attributes['key'] ?? storeKeyOf(request);
      // Spans do not record a transaction's result, but the API server repeats a transaction only after a failed
      // comparison. So only the last can have committed.
      const isRejected = request.status === 409 || request.status === 404;
      const committed = isRejected ? undefined : calls.findLast(isTransaction);
      return calls.map((span): EtcdCall => {
        const isConflict = key !== undefined && isTransaction(span) && span !== committed;
        return {
          span,
          operation: operationOf(span, parent),
          key: `/registry${key ?? ''}`,
          status: span.status === 'error' ? 500 : isConflict ? 409 : 200,
        };
      });
    });
  }

  #spansOf({ attributes }: AuditedRequest): readonly Span[] {
    return this.#byAuditId.get(String(attributes['k8s.audit.id'])) ?? [];
  }
}

/**
 * Creations and updates have a storage span with the key. A deletion is a direct child of the request handler's span.
 */
function operationOf(call: Span, parent: Span): EtcdCall['operation'] {
  if (!isTransaction(call)) return parent.name.includes('List') ? 'RANGE' : 'GET';
  return /^(?:Create|GuaranteedUpdate) etcd3/.test(parent.name) ? 'PUT' : 'DELETE';
}

const isTransaction = (span: Span): boolean => span.name.endsWith('/Txn');
