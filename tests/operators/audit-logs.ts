/** Writes audit logs from a shorthand, and checks diagrams against them in memory. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import { check } from '../../harness/checking/driver/index.ts';
import { readBinding } from '../../harness/core/contract/index.ts';
import type { Trace } from '../../harness/core/trace/index.ts';
import { remarksOf, settlementSentences, onlyIfSure, type SpecVerdict } from '../../harness/core/verdict/index.ts';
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

/** A last request, which shows that the log went on while the operator was silent. */
export const LATER = 'u get Namespace/test';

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

export function verdictOf(text: string, auditLog: Trace, binding?: string): SpecVerdict {
  const [diagram] = readDocument(text, 'flow.mmd').value;
  if (diagram === undefined) throw new Error('the text has no diagram');
  const read = binding === undefined ? { value: [], diagnostics: [] } : readBinding(binding, 'flow.bindings.yaml');
  const { value, diagnostics } = compileContract(diagram, read.value, { vocabulary: true, auditLog });
  const error = [...read.diagnostics, ...diagnostics].find(({ severity }) => severity === 'error');
  if (error !== undefined) throw new Error(error.message);
  return check(value, auditLog);
}

/** The outcome, or `unsure` for a pass that `--sure` refuses, or `blocked` if only a note prevents one, and then the texts that explain it. */
export function resultOf(arrows: string, auditLog: Trace, binding?: string): string {
  const verdict = verdictOf(diagramOf(arrows), auditLog, binding);
  const sure = onlyIfSure(verdict).outcome === verdict.outcome ? verdict.outcome : 'unsure';
  const outcome = verdict.settlement === undefined ? sure : 'blocked';
  const violations = verdict.instances.flatMap((one) => one.violations.map(({ text }) => text));
  const reasons = new Set([verdict, ...verdict.instances].map(({ reason }) => reason));
  return [outcome, ...reasons, ...violations.slice(0, 2), ...remarksOf(verdict), ...settlementSentences(verdict)]
    .filter(Boolean)
    .join(' | ');
}

/** Each row has the start of a result, a log, and perhaps a binding. */
export function rule(name: string, arrows: string, rows: readonly (readonly [string, string, string?])[]): void {
  describe(name, () => {
    for (const [result, requests, binding] of rows)
      test([result, requests, binding].filter(Boolean).join(': '), () => {
        expect(resultOf(arrows, traceOf(entriesOf(requests)), binding)).toMatch(new RegExp(`^${result}`));
      });
  });
}

interface Stored {
  apiVersion: string;
  kind: string;
  metadata: Record<string, unknown>;
  spec: Record<string, unknown>;
  status: Record<string, unknown>;
}

/** `Shop` is a custom kind, and so is `Job.example.com`. */
function typeOf(text: string): Pick<Stored, 'apiVersion' | 'kind'> {
  const [kind = '', group] = (text || 'Shop').replace(/^Shop$/, 'Shop.example.com').split(/\.(.+)/);
  return { kind, apiVersion: group === undefined ? 'v1' : `${group}/v1` };
}

/** What each further word of a request does to its object. */
const CHANGES: readonly (readonly [RegExp, (object: Stored, first: string, second: string) => void])[] = [
  [/^\^(?:([\w.]+)\/)?(.+)/, (one, kind, name) => (one.metadata['ownerReferences'] = [{ ...typeOf(kind), name }])],
  [/^([+-])F$/, (one, sign) => (one.metadata['finalizers'] = sign === '+' ? ['example.com/shop'] : [])],
  [/^#(.+)/, (one, value) => (one.metadata['labels'] = { shop: value })],
  [/^phase=(.+)/, (one, phase) => (one.status['phase'] = phase)],
  [/^ready=(\d+)/, (one, count) => (one.status['readyReplicas'] = Number(count))],
  [/^([A-Z]\w+)=(.+)/, (one, type, status) => (one.status['conditions'] = [{ type, status }])],
  [/^spec\.(\w+)=(.+)/, (one, field, value) => (one.spec[field] = Number(value) || value)],
];

const CALLERS: Readonly<Record<string, readonly [user: string, agent: string]>> = {
  u: ['admin', 'kubectl/v1'],
  o: ['system:serviceaccount:ops:shop-operator', 'manager/v0'],
  api: ['system:apiserver', 'kube-apiserver/v1'],
  j: ['system:serviceaccount:kube-system:job-controller', 'kube-controller-manager/v1'],
};

/**
 * Each request is `CALLER VERB KIND/NAME`, then the words of `CHANGES`, a status code, or `bare` for one without bodies.
 * `@NAME` is its namespace, `?TEXT` its label selector, and a word in braces its body. The verb `status` writes that subresource. Any other caller than those of `CALLERS` is a user agent of `admin`.
 */
export function entriesOf(requests: string): Record<string, unknown>[] {
  const store = new Map<string, Stored>();
  return requests.split(/; */).map((line, at) => {
    const [caller = '', verb = '', id = '', ...words] = line.split(' ');
    const [username, userAgent] = CALLERS[caller] ?? ['admin', `${caller}/v0`];
    const code = Number(words.find((word) => /^\d+$/.test(word)) ?? (verb === 'create' ? 201 : 200));
    const key = [id, ...words.filter((word) => word.startsWith('@'))].join();
    const object = changed(code === 201 ? undefined : store.get(key), id, words, at);
    if (code < 400) store.set(key, object);
    const time = new Date(Date.UTC(2026, 0, 1) + at * 10 + (line === LATER ? 6_000 : 0)).toISOString();
    return {
      apiVersion: 'audit.k8s.io/v1',
      auditID: String(at),
      stage: 'ResponseComplete',
      user: { username },
      userAgent,
      ...requestOf(verb, object, words),
      responseStatus: { code },
      ...(code < 400 && verb !== 'deletecollection' && !words.includes('bare') && { responseObject: object }),
      requestReceivedTimestamp: time,
      stageTimestamp: time.replace('0Z', '5Z'),
    };
  });
}

function requestOf(verb: string, { apiVersion, kind, metadata: { name } }: Stored, words: readonly string[]): object {
  const wordAfter = (sign: string): string | undefined => words.find((word) => word.startsWith(sign))?.slice(1);
  const [namespace = 'test', selector = '', body] = ['@', '?', '{'].map(wordAfter);
  const resource = `${kind.toLowerCase()}s`;
  const path = `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}/namespaces/${namespace}/${resource}`;
  return {
    verb: verb.replace('status', body === undefined ? 'update' : 'patch'),
    requestURI: selector === '' ? path : `${path}?labelSelector=${selector}`,
    objectRef: { resource, namespace, name, ...(verb === 'status' && { subresource: 'status' }) },
    ...(body !== undefined && { requestObject: JSON.parse(`{${body}`) as unknown }),
  };
}

function changed(before: Stored | undefined, id: string, words: readonly string[], version: number): Stored {
  const [kind = '', name] = id.split('/');
  const text = JSON.stringify(before ?? { ...typeOf(kind), metadata: { name }, spec: { size: 2 }, status: {} });
  const object = JSON.parse(text) as Stored;
  for (const word of words)
    for (const [pattern, change] of CHANGES) {
      const [found, first = '', second = ''] = pattern.exec(word) ?? [];
      if (found !== undefined) change(object, first, second);
    }
  const hasBody = words.some((word) => word.startsWith('{'));
  if (hasBody || JSON.stringify(object) !== JSON.stringify(before))
    object.metadata['resourceVersion'] = String(version);
  return object;
}
