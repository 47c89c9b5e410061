/** Finds what an audit log lacks, so that a gap in the recording is reported neither as a pass nor as a violation. */
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { ServerSpans } from './etcd-calls.ts';
import { type AuditedRequest, isCreation, isSuccessfulWrite, storeKeyOf } from './requests.ts';

/**
 * Resources that are written continuously. The spans of their newest writes are never exported in time, so missing
 * spans for them are no gap.
 */
export const BACKGROUND_RESOURCE = /^(?:leases|events|\w+reviews)$/;

/** One warning for each kind of missing data. `spans` is undefined if the audit log is checked alone. */
export function findGaps(requests: readonly AuditedRequest[], spans: ServerSpans | undefined): readonly Diagnostic[] {
  const writes = requests.filter(
    (request) => isSuccessfulWrite(request) && !BACKGROUND_RESOURCE.test(String(request.attributes['k8s.resource'])),
  );
  return [
    ...warn(writes.filter(lacksBody), {
      code: 'KUB101',
      message: 'logged without the body that has the name or phase of the pod',
      hint: 'set "level: RequestResponse" for pods and pods/* in the audit policy',
    }),
    ...warn(
      writes.filter((request) => spans?.covers(request) === false),
      {
        code: 'KUB102',
        message: 'not found in the spans, so etcd calls are missing',
        hint: 'set "samplingRatePerMillion: 1000000" and wait for the last spans, or check the audit log alone',
      },
    ),
  ];
}

function lacksBody({ attributes }: AuditedRequest): boolean {
  if (attributes['k8s.resource'] !== 'pods') return false;
  if (attributes['k8s.subresource'] === 'status') return attributes['k8s.audit.level'] === 'Metadata';
  return attributes['k8s.verb'] === 'create' && attributes['k8s.pod.name'] === undefined;
}

function warn(
  requests: readonly AuditedRequest[],
  problem: Pick<Diagnostic, 'code' | 'message' | 'hint'>,
): readonly Diagnostic[] {
  const first = requests[0]?.received;
  if (first === undefined) return [];
  const message = `${requests.length} write ${requests.length === 1 ? 'request was' : 'requests were'} ${problem.message}`;
  return [{ ...problem, message, severity: 'warning', file: first.source, line: first.line, column: 1 }];
}

/**
 * Whether every object that the log touches was created after the log began. Only then is a missing creation request
 * a violation; otherwise the request may be in an earlier file.
 */
export function coversAllCreations(requests: readonly AuditedRequest[]): boolean {
  // Creation times are rounded down to whole seconds.
  const startMs = Math.floor((requests[0]?.received.startMs ?? 0) / 1000) * 1000;
  const created = new Set(requests.filter(isCreation).map(storeKeyOf));
  return requests.every((request) => {
    const key = storeKeyOf(request);
    if (key === undefined || request.status === 404) return true;
    const createdAt = request.attributes['k8s.object.created'];
    return createdAt === undefined ? created.has(key) : Date.parse(String(createdAt)) >= startMs;
  });
}
