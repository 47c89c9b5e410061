/** Writes audit logs from a shorthand, and checks diagrams against them in memory. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { check } from '../../harness/checking/driver/index.ts';
import type { Trace } from '../../harness/core/trace/index.ts';
import { onlyIfSure, type SpecVerdict } from '../../harness/core/verdict/index.ts';
import { readDocument } from '../../harness/notations/index.ts';
import { compileContract } from '../../harness/sources/index.ts';
import { auditLogFormat } from '../../harness/sources/kubernetes/audit/index.ts';

const PARTICIPANTS: Readonly<Record<string, string>> = {
  U: 'User',
  A: 'API Server',
  O: 'Shop Operator',
  S: 'Scheduler',
  K: 'Kubelet',
};

/** Lines are separated by `;`. `O: create Job` is a request, and `A-->>O: OK` any other arrow. */
export function diagramOf(arrows: string): string {
  const lines = arrows.split(/; */).map((line) => line.replace(/^([\w ]+):/, '$1->>A:'));
  const named = lines.map((line) =>
    line.replace(/^[^:]+:/, (ends) => ends.replace(/\b[A-Z]\b/g, (id) => PARTICIPANTS[id] ?? id)),
  );
  return ['sequenceDiagram', ...named].join('\n');
}

/** Converts the entries of a log. */
export function traceOf(entries: readonly unknown[]): Trace {
  const spans = entries.flatMap(
    (entry, at) => auditLogFormat.decode(entry, { source: 'audit.log', line: at + 1 }).spans,
  );
  const read = auditLogFormat.convert?.(spans);
  if (read === undefined) throw new Error('the format of audit logs has its own conversion');
  return read.value;
}

export function recordedLog(file: string): Trace {
  const lines = gunzipSync(readFileSync(file)).toString().trim().split('\n');
  return traceOf(lines.map((line): unknown => JSON.parse(line)));
}

export function verdictOf(text: string, auditLog: Trace): SpecVerdict {
  const [diagram] = readDocument(text, 'flow.mmd').value;
  if (diagram === undefined) throw new Error('the text has no diagram');
  const { value, diagnostics } = compileContract(diagram, [], { vocabulary: true, auditLog });
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) throw new Error(error.message);
  return check(value, auditLog);
}

/** The outcome, or `unsure` for a pass that `--sure` refuses, and then the texts that explain it. */
export function resultOf(arrows: string, auditLog: Trace): string {
  const verdict = verdictOf(diagramOf(arrows), auditLog);
  const outcome = onlyIfSure(verdict).outcome === verdict.outcome ? verdict.outcome : 'unsure';
  const violations = verdict.instances.flatMap((one) => one.violations.map(({ text }) => text));
  return [outcome, verdict.reason, ...violations.slice(0, 2), ...verdict.remarks].filter(Boolean).join(' | ');
}

interface Stored {
  kind: string;
  metadata: Record<string, unknown>;
  spec: Record<string, unknown>;
  status: Record<string, unknown>;
}

/** What each further word of a request does to its object. */
const CHANGES: readonly (readonly [RegExp, (object: Stored, first: string, second: string) => void])[] = [
  [/^\^(?:(\w+)\/)?(.+)/, (one, kind, name) => (one.metadata['ownerReferences'] = [{ kind: kind || 'Shop', name }])],
  [/^([+-])F$/, (one, sign) => (one.metadata['finalizers'] = sign === '+' ? ['example.com/shop'] : [])],
  [/^#(.+)/, (one, value) => (one.metadata['labels'] = { shop: value })],
  [/^phase=(.+)/, (one, phase) => (one.status['phase'] = phase)],
  [/^([A-Z]\w+)=(.+)/, (one, type, status) => (one.status['conditions'] = [{ type, status }])],
  [/^spec\.(\w+)=(.+)/, (one, field, value) => (one.spec[field] = Number(value) || value)],
];

const CALLERS: Readonly<Record<string, readonly [user: string, agent: string]>> = {
  u: ['admin', 'kubectl/v1'],
  o: ['system:serviceaccount:ops:shop-operator', 'manager/v0'],
  j: ['system:serviceaccount:kube-system:job-controller', 'kube-controller-manager/v1'],
};

/**
 * Each request is `CALLER VERB KIND/NAME`, then the words of `CHANGES`, a status code, or `bare` for one without bodies.
 * The verb `status` writes that subresource. Any other caller than those of `CALLERS` is a user agent of `admin`.
 */
export function entriesOf(requests: string): Record<string, unknown>[] {
  const store = new Map<string, Stored>();
  return requests.split(/; */).map((line, at) => {
    const [caller = '', verb = '', id = '', ...words] = line.split(' ');
    const [username, userAgent] = CALLERS[caller] ?? ['admin', `${caller}/v0`];
    const code = Number(words.find((word) => /^\d+$/.test(word)) ?? (verb === 'create' ? 201 : 200));
    const object = changed(code === 201 ? undefined : store.get(id), id, words, at);
    if (code < 400) store.set(id, object);
    const time = new Date(Date.UTC(2026, 0, 1) + at * 10).toISOString();
    return {
      apiVersion: 'audit.k8s.io/v1',
      auditID: String(at),
      stage: 'ResponseComplete',
      user: { username },
      userAgent,
      ...requestOf(verb, object),
      responseStatus: { code },
      ...(code < 400 && !words.includes('bare') && { responseObject: object }),
      requestReceivedTimestamp: time,
      stageTimestamp: time.replace('0Z', '5Z'),
    };
  });
}

function requestOf(verb: string, { kind, metadata: { name } }: Stored): object {
  const resource = `${kind.toLowerCase()}s`;
  return {
    verb: verb === 'status' ? 'update' : verb,
    requestURI: `${kind === 'Shop' ? '/apis/example.com' : '/api'}/v1/namespaces/test/${resource}`,
    objectRef: { resource, namespace: 'test', name, ...(verb === 'status' && { subresource: 'status' }) },
  };
}

function changed(before: Stored | undefined, id: string, words: readonly string[], version: number): Stored {
  const [kind = '', name] = id.split('/');
  const text = JSON.stringify(before ?? { kind, metadata: { name }, spec: { size: 2 }, status: {} });
  const object = JSON.parse(text) as Stored;
  for (const word of words)
    for (const [pattern, change] of CHANGES) {
      const [found, first = '', second = ''] = pattern.exec(word) ?? [];
      if (found !== undefined) change(object, first, second);
    }
  if (JSON.stringify(object) !== JSON.stringify(before)) object.metadata['resourceVersion'] = String(version);
  return object;
}
