import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readBinding, readDocument, readTraceText } from '../../../harness/index.ts';
import { PROTOCOLS, simulate } from '../../../harness/testing/replicas/known-protocols.ts';
import { checkOtlp, otlpLine, type SpanSketch } from '../meanings/forms/otlp.ts';

const contractOf = (text: string, file: string, binding = '{}') =>
  compileContract(readDocument(text, file).value[0]!, readBinding(binding, 'flow.bindings.yaml').value).value;
const outcomeOf = (contract: ReturnType<typeof contractOf>, trace: unknown) =>
  check(contract, readTraceText(JSON.stringify(trace), 'trace.json').value, { complete: true }).outcome;

const DIAGRAMS = {
  'flow.puml': `@startuml
Client -> Leader: Write
loop for each follower, until a majority including the leader
  Leader -> Follower: Append
  Follower --> Leader: Stored
end
Leader --> Client: Written
@enduml`,
  'flow.txt': `
 Client              Leader                         Follower
   |    Write          |                               |
   |------------------>|                               |
+-- loop [for each follower, until a majority including the leader] --+
|  |                   |    Append                     |              |
|  |                   |------------------------------>|              |
|  |                   |    Stored                     |              |
|  |                   |<- - - - - - - - - - - - - - - |              |
+---------------------------------------------------------------------+
   |    Written        |                               |
   |<- - - - - - - - - |                               |
`,
};

describe.each(Object.entries(DIAGRAMS))('a fan-out in %s', (file, text) => {
  test.each([2, 4, 5])('counts the answers of %i members', (size) => {
    const contract = contractOf(text, file);
    expect(outcomeOf(contract, simulate(PROTOCOLS['replication']!, size, 'one answer too few'))).toBe('violates');
    expect(outcomeOf(contract, simulate(PROTOCOLS['replication']!, size))).toBe('conforms');
  });
});

describe('spans whose members have one service name', () => {
  const diagram = `sequenceDiagram
    Client->>Router: PUT /keys
    loop for each shard, until a majority
      Router->>Shard: POST /store
      Shard-->>Router: 200
    end
    Router-->>Client: 204`;
  const span = { service: 'router', isError: false };
  const served = { 'http.request.method': 'PUT', 'url.path': '/keys', 'http.response.status_code': 204 };
  /** The router answers at 100, and each shard at its own time. */
  const lineOf = (answers: number[]) => {
    const calls = answers.map((end, at): SpanSketch => {
      const attributes = {
        'http.request.method': 'POST',
        'url.full': `http://10.0.0.${at + 1}/store`,
        'peer.service': 'shard',
        'server.address': `10.0.0.${at + 1}`,
        'http.response.status_code': 200,
      };
      return { ...span, name: 'POST', kind: 'client', id: at + 2, parent: 1, start: at + 2, end, attributes };
    });
    const root = { name: 'PUT', kind: 'server', id: 1, parent: undefined, start: 1, end: 100 } as const;
    return otlpLine([{ ...span, ...root, attributes: served }, ...calls], 0);
  };

  test('are counted by an attribute', async () => {
    const contract = contractOf(diagram, 'flow.mmd', 'groups: { Shard: { by: server.address } }');
    expect((await checkOtlp(contract, [lineOf([50, 150, 160])])).instances[0]?.violations[0]?.text).toContain(
      '1 of 3 (10.0.0.1); a majority is 2',
    );
    expect((await checkOtlp(contract, [lineOf([50, 150, 60])])).outcome).toBe('conforms');
  });
});
