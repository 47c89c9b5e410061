import { afterAll, describe, expect, test } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { check } from '../../../harness/checking/driver/index.ts';
import { runProgram } from '../../../harness/cli/index.ts';
import { auditLogFormat } from '../../../harness/sources/kubernetes/audit/index.ts';
import { decodeOtlpJson, type Span } from '../../../harness/sources/span-files/index.ts';
import { captureIo } from '../../../harness/testing/cli/capture-io.ts';
import { loadContract } from '../../specs/testing/load-specs.ts';

interface Entry {
  auditID: string;
  stage: string;
  verb: string;
  user: { username: string };
  requestURI: string;
  requestReceivedTimestamp: string;
  stageTimestamp: string;
  objectRef: { resource: string; name?: string; subresource?: string };
  requestObject?: { status?: { phase?: string } } | undefined;
  responseObject?: { metadata?: { name?: string } } | undefined;
}

const ORIGIN = { source: 'audit.log', line: 1 };
const fileOf = (name: string, kind: string) =>
  `tests/control-plane/kubernetes/recordings/1.34/${name}.${kind}.jsonl.gz`;
const textOf = (name: string, kind: string) =>
  gunzipSync(readFileSync(fileOf(name, kind)))
    .toString()
    .trim();
const parse = (text: string) => text.split('\n').map((line) => JSON.parse(line) as Entry);
const entriesOf = (name: string) => parse(textOf(name, 'audit'));
const spansOf = (name: string) => decodeOtlpJson(JSON.parse(textOf(name, 'otlp')), ORIGIN).spans;
const contractsOf = (file: string) => loadContract(file, file.replace(/\.\w+$/, '.audit.bindings.yaml'));

const [pod] = contractsOf('create-pod/diagram.txt');
const [replicaSet, deployment] = contractsOf('k8s-diagram-collection/diagrams.md');
const [steps] = contractsOf('pod-scheduling/steps.md');
const [deletion] = contractsOf('pod-deletion/diagram.mmd');
const CONTRACTS = { deletion, pod, replicaSet, deployment, steps };

function convert(entries: readonly Entry[], spans: readonly Span[] = []) {
  return auditLogFormat.convert!([...auditLogFormat.decode(entries, ORIGIN).spans, ...spans]);
}

function outcomeOf(spec: keyof typeof CONTRACTS, entries: readonly Entry[], spans: readonly Span[] = []) {
  return check(CONTRACTS[spec]!, convert(entries, spans).value).outcome;
}

/** For each pod, the requests that the diagram orders: creation, binding, and the status Running. */
function chainsOf(spec: keyof typeof CONTRACTS, entries: readonly Entry[]): Entry[][] {
  const completed = entries.filter(({ stage }) => stage === 'ResponseComplete');
  const first = completed.find(({ verb }) => verb === 'create')!;
  return completed
    .filter(({ objectRef }) => objectRef.subresource === 'binding')
    .map((binding) => {
      const ofPod = completed.filter(({ responseObject }) => responseObject?.metadata?.name === binding.objectRef.name);
      const running = ofPod.find(({ requestObject }) => requestObject?.status?.phase === 'Running')!;
      return [first, ...(spec === 'replicaSet' ? [ofPod[0]!] : []), binding, running];
    });
}

describe.each([
  ['pod', 'pod-create', ['pod-delete']],
  ['replicaSet', 'replicaset-create-3', ['replicaset-delete']],
  ['deployment', 'deployment-create-3', ['deployment-scale-1', 'deployment-delete']],
  ['steps', 'deployment-create-3', ['deployment-scale-1', 'deployment-delete']],
] as const)('the %s diagram on the recording %s', (spec, recording, later) => {
  const entries = entriesOf(recording);
  const chains = chainsOf(spec, entries);

  describe.each([false, true])('with spans: %s', (hasSpans) => {
    const spans = hasSpans ? spansOf(recording) : [];

    test('conforms, also when the log goes on to the deletion', () => {
      expect(outcomeOf(spec, entries, spans)).toBe('conforms');
      const all = [recording, ...later];
      expect(outcomeOf(spec, all.flatMap(entriesOf), hasSpans ? all.flatMap(spansOf) : [])).toBe('conforms');
    });

    test.each([...new Set(chains.flat())])('dropping $verb $requestURI is a violation', (dropped) => {
      expect(
        outcomeOf(
          spec,
          entries.filter(({ auditID }) => auditID !== dropped.auditID),
          spans,
        ),
      ).toBe('violates');
    });

    test.each(chains.flatMap((chain) => chain.slice(1).map((moved, index) => ({ moved, cause: chain[index]! }))))(
      'moving $moved.requestURI before its cause is a violation',
      ({ moved, cause }) => {
        const ms = Date.parse(cause.requestReceivedTimestamp) - 1;
        const [received, done] = [new Date(ms - 2).toISOString(), new Date(ms).toISOString()];
        const traceId = spans.find(({ attributes }) => attributes['audit-id'] === moved.auditID)?.traceId;
        expect(
          outcomeOf(
            spec,
            entries.map((entry) =>
              entry.auditID === moved.auditID
                ? { ...entry, requestReceivedTimestamp: received, stageTimestamp: done }
                : entry,
            ),
            spans.map((span) => (span.traceId === traceId ? { ...span, startMs: ms - 1, endMs: ms - 1 } : span)),
          ),
        ).toBe('violates');
      },
    );
  });

  /** The outcome after changing the times of a request's etcd call and of its reply. */
  function outcomeWithTimes(request: Entry, call: Partial<Span>, repliedMs: number) {
    const spans = spansOf(recording);
    const { traceId } = spans.find(({ attributes }) => attributes['audit-id'] === request.auditID)!;
    return outcomeOf(
      spec,
      entries.map((entry) =>
        entry === request ? { ...entry, stageTimestamp: new Date(repliedMs).toISOString() } : entry,
      ),
      spans.map((span) => (span.traceId === traceId && span.kind === 'client' ? { ...span, ...call } : span)),
    );
  }

  describe.each(chains[0]!.slice(0, -1).map((request, index) => ({ request, next: chains[0]![index + 1]! })))(
    'the write of $request.requestURI',
    ({ request, next }) => {
      const afterNextArrives = Date.parse(next.requestReceivedTimestamp) + 1;
      const afterNextEnds = Date.parse(next.stageTimestamp) + 1;

      test.each([
        ['arrives', afterNextArrives],
        ['ends', afterNextEnds],
      ])('may be acknowledged after the next request %s', (_, endMs) => {
        expect(outcomeWithTimes(request, { endMs }, endMs + 1)).toBe('conforms');
      });

      test('may not start after the next request', () => {
        expect(outcomeWithTimes(request, { startMs: afterNextEnds, endMs: afterNextEnds }, afterNextEnds + 1)).toBe(
          'violates',
        );
      });

      test('must be acknowledged before the reply, if the diagram has one', () => {
        const repliedMs = Date.parse(request.stageTimestamp);
        expect(outcomeWithTimes(request, { endMs: repliedMs + 1 }, repliedMs)).toBe(
          spec === 'steps' ? 'conforms' : 'violates',
        );
      });
    },
  );

  test.each(chains[0]!)('dropping the etcd write of $requestURI is a violation', ({ auditID }) => {
    const spans = spansOf(recording);
    const { traceId } = spans.find(({ attributes }) => attributes['audit-id'] === auditID)!;
    expect(
      outcomeOf(
        spec,
        entries,
        spans.filter((span) => span.traceId !== traceId || span.kind !== 'client'),
      ),
    ).toBe('violates');
  });
});

describe('audit logs as clusters write them', () => {
  const entries = entriesOf('pod-create');

  test('the order of lines, duplicates and an omitted RequestReceived stage change no event', () => {
    const { events } = convert(entries).value;
    expect(convert([...entries.toReversed(), ...entries]).value.events).toEqual(events);
    expect(convert(entries.filter(({ stage }) => stage !== 'RequestReceived')).value.events).toEqual(events);
  });

  test('pods with one name in two namespaces are two instances', () => {
    const other = parse(
      textOf('pod-create', 'audit').replaceAll('default', 'other').replaceAll('"auditID":"', '"auditID":"2'),
    );
    expect(outcomeOf('pod', [...entries, ...other])).toBe('conforms');
    expect(outcomeOf('pod', [...entries, ...other.filter(({ verb }) => verb !== 'patch')])).toBe('violates');
  });

  test('a pod that is older than the log is inconclusive', () => {
    const older = parse(
      textOf('pod-create', 'audit').replaceAll('"creationTimestamp":"2026', '"creationTimestamp":"2025'),
    );
    expect(outcomeOf('pod', older.slice(2))).toBe('inconclusive');
  });

  test('a log without bodies is inconclusive', () => {
    const bare = entries.map((entry) => ({
      ...entry,
      level: 'Metadata',
      requestObject: undefined,
      responseObject: undefined,
    }));
    expect(convert(bare).diagnostics).toMatchObject([{ code: 'KUB101' }]);
    expect(outcomeOf('pod', bare)).toBe('inconclusive');
  });

  test('requests that were not sampled are inconclusive', () => {
    expect(convert(entries, spansOf('pod-delete')).diagnostics).toMatchObject([{ code: 'KUB102' }]);
    expect(outcomeOf('pod', entries, spansOf('pod-delete'))).toBe('inconclusive');
  });

  test('a transaction that the API server repeated counts as a retry', () => {
    const spans = spansOf('pod-create');
    const last = spans.findLast(({ name }) => name.endsWith('/Txn'))!;
    const retried = [...spans, { ...last, spanId: '1', startMs: last.startMs - 0.2, endMs: last.startMs - 0.1 }];
    expect(convert(entries, retried).value.events.filter(({ event }) => event.status === 409)).toHaveLength(1);
    expect(outcomeOf('pod', entries, retried)).toBe('conforms');
  });

  test("a recorded binding that overtakes etcd's reply conforms", () => {
    expect(outcomeOf('pod', entriesOf('pod-create-race'), spansOf('pod-create-race'))).toBe('conforms');
  });

  test("a graceful deletion needs the kubelet's request", () => {
    const all = [...entries, ...entriesOf('pod-delete')];
    const spans = ['pod-create', 'pod-delete'].flatMap(spansOf);
    expect(outcomeOf('deletion', all, spans)).toBe('conforms');
    expect(
      outcomeOf(
        'deletion',
        all.filter(({ user }) => user.username === 'admin'),
        spans,
      ),
    ).toBe('violates');
  });

  test('a kubelet may read a pod again while it terminates, as the real kubelet does', () => {
    const deletion = entriesOf('replicaset-delete');
    const reads = deletion
      .filter(({ verb, user }) => verb === 'delete' && user.username.startsWith('system:node:'))
      .map((entry) => ({ ...entry, verb: 'get', auditID: `read-${entry.auditID}` }));
    expect(reads).not.toEqual([]);
    expect(outcomeOf('replicaSet', [...entriesOf('replicaset-create-3'), ...reads, ...deletion])).toBe('conforms');
  });

  test('a graceful deletion marks the pod in etcd, and the kubelet removes it', () => {
    const { events } = convert(entriesOf('pod-delete'), spansOf('pod-delete')).value;
    const writes = events
      .map(({ event }) => `${event.from} ${event.label.split(' ')[0]}`)
      .filter((text) => /PUT|DELETE/.test(text));
    expect(writes).toEqual(['User DELETE', 'ApiServer PUT', 'Kubelet DELETE', 'ApiServer PUT', 'ApiServer DELETE']);
  });
});

describe('asdrawn check', () => {
  const dir = mkdtempSync(join(tmpdir(), 'audit-'));
  afterAll(() => {
    rmSync(dir, { recursive: true });
  });

  async function run(...traces: string[]) {
    const io = captureIo();
    const spec = ['specs/create-pod/diagram.txt', '--binding', 'specs/create-pod/diagram.audit.bindings.yaml'];
    const code = await runProgram(io, ['check', ...spec, ...traces.flatMap((trace) => ['--trace', trace])], '0');
    return { code, text: io.printed() + io.complained() };
  }

  function written(documents: readonly object[]) {
    writeFileSync(join(dir, 'audit.log'), documents.map((one) => `${JSON.stringify(one)}\n`).join(''));
    return join(dir, 'audit.log');
  }

  test('checks 6 arrows in the audit log, and 12 with the spans', async () => {
    const [audit, spans] = [fileOf('pod-create', 'audit'), fileOf('pod-create', 'otlp')];
    expect(await run(audit)).toEqual({ code: 0, text: expect.stringContaining('checked 6 · unobservable 10') });
    expect(await run(audit, spans)).toEqual({ code: 0, text: expect.stringContaining('checked 12 · unobservable 4') });
  });

  test('reads the batches of the webhook backend', async () => {
    const batch = { kind: 'EventList', apiVersion: 'audit.k8s.io/v1', items: entriesOf('pod-create') };
    expect(await run(written([batch]))).toEqual({ code: 0, text: expect.stringContaining('checked 6') });
  });

  test('reports the line of a damaged entry, and does not pass', async () => {
    const entries = entriesOf('pod-create');
    const result = await run(written([...entries, { ...entries[0], stageTimestamp: 'soon' }]));
    expect(result).toEqual({ code: 3, text: expect.stringMatching(/audit\.log:13:.*stageTimestamp/) });
  });
});
