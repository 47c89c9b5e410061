// Spans that match their arrows, and still speak against the diagram.
import { describe, expect, test } from '@jest/globals';
import { runForVerdict, scratchFiles } from '../../../../testing/cli/har.ts';

const file = scratchFiles();
let count = 0;

/** `shop` calls the peer with a statement, or with a request and its status. */
type Call = readonly [peer: string, operation: string, status?: number];

function traceOf(calls: readonly Call[], run: number): object[] {
  const [traceId, timestamp] = [String(run + 1).padStart(16, 'a'), 1_772_442_000_000_000 + run * 1e6];
  const common = { traceId, localEndpoint: { serviceName: 'shop' } };
  const root = { ...common, id: 'b'.repeat(16), kind: 'SERVER', name: 'order', timestamp, duration: 900_000 };
  const children = calls.map(([peer, operation, status = 200], at) => {
    const [method, path = ''] = operation.split(' ');
    const tags = path.startsWith('/')
      ? { 'http.method': method, 'http.target': path, 'http.status_code': String(status) }
      : { 'db.system': 'postgresql', 'db.statement': operation };
    const times = { timestamp: timestamp + 20_000 * (at + 1), duration: 5000 };
    const ids = { id: String(at + 1).repeat(16), parentId: root.id };
    return { ...common, ...ids, ...times, kind: 'CLIENT', name: method, remoteEndpoint: { serviceName: peer }, tags };
  });
  return [root, ...children];
}

/** The exit code. Each diagram begins with the request to the shop, and is checked with the others. */
async function codeOf(diagrams: readonly string[], ...runs: (readonly Call[])[]): Promise<number> {
  const files = diagrams.map((text) =>
    file(`flow-${++count}.mmd`, `sequenceDiagram\n${text.replaceAll('; ', '\n')}\n`),
  );
  const trace = file(`spans-${count}.json`, JSON.stringify(runs.flatMap(traceOf)));
  return (await runForVerdict('check', ...files, '--trace', trace, '--no-config')).code;
}

describe('a drawn SQL clause', () => {
  test.each([
    [3, 'SELECT seats FOR UPDATE', 'SELECT * FROM seats WHERE id = $1'],
    [3, 'SELECT seats FOR UPDATE', "SELECT * FROM seats WHERE note = 'for update'"],
    [0, 'SELECT seats FOR UPDATE', 'select * from seats where id = $1\nfor no key update'],
    [3, 'SELECT jobs FOR UPDATE SKIP LOCKED', 'SELECT * FROM jobs FOR UPDATE'],
    [0, 'SELECT seats for update by the clerk', 'SELECT * FROM seats'],
    [3, 'INSERT orders ON CONFLICT DO NOTHING', 'INSERT INTO orders VALUES ($1)'],
    [0, 'INSERT orders ON CONFLICT DO NOTHING', 'INSERT IGNORE INTO orders VALUES (?)'],
    [3, 'UPDATE seats WHERE seatId = ? AND version = ?', 'UPDATE seats SET version = $1 WHERE seat_id = $2'],
    [
      0,
      'UPDATE seats WHERE seatId = ? AND version = ?',
      'UPDATE seats SET a = 1 WHERE s."seat_id" = $2 AND version=$3',
    ],
  ])('exits with %i for %s and %j', async (code, label, statement) => {
    expect(await codeOf([`Web->>Shop: order; Shop->>DB: ${label}`], [['db', statement]])).toBe(code);
  });

  test('is missed in a run that looks like earlier ones', async () => {
    const locked: Call[] = [['db', 'SELECT * FROM seats FOR UPDATE']];
    const diagrams = ['Web->>Shop: order; Shop->>DB: SELECT seats FOR UPDATE', 'Web->>Shop: order'];
    expect(await codeOf(diagrams, locked, locked, locked, [['db', 'SELECT * FROM seats']])).toBe(3);
  });
});

test.each([
  [3, 'Primary', 'replica'],
  [3, 'Read Replica', 'pg-primary-0'],
  [0, 'Primary', 'orders-db'],
  [0, 'Primary', 'primary-replica-set'],
])('exits with %i if %s is assumed to be %s', async (code, name, peer) => {
  const diagram = `participant P as ${name}; Web->>Shop: order; Shop->>P: INSERT orders`;
  expect(await codeOf([diagram], [[peer, 'INSERT INTO orders VALUES ($1)']])).toBe(code);
});

describe('an undrawn write', () => {
  const DIAGRAM = 'Web->>Shop: order; Shop->>Bank: POST /charges';
  const CHARGE: Call = ['bank', 'POST /charges'];

  test.each<[number, Call]>([
    [3, ['bank', 'DELETE /charges/1']],
    [3, ['bank', 'PATCH /charges/1']],
    [3, ['bank', 'POST /refunds']],
    [0, ['bank', 'DELETE /charges/1', 404]],
    [0, ['bank', 'POST /receipts']],
    [0, ['audit', 'DELETE /drafts/1']],
  ])('exits with %i for %j', async (code, write) => {
    expect(await codeOf([DIAGRAM], [CHARGE, write])).toBe(code);
  });

  test('passes if another diagram draws it', async () => {
    const run: Call[] = [CHARGE, ['bank', 'DELETE /holds/1']];
    const other = (label: string): string =>
      `Web->>Shop: order; opt held; Shop->>Bank: ${label}; end; Shop->>Mail: POST /mails`;
    expect(await codeOf([DIAGRAM, other('DELETE /holds/{id}')], [...run, ['mail', 'POST /mails']])).toBe(0);
    expect(
      await codeOf([DIAGRAM, 'Web->>Shop: order; Shop->>Mail: POST /mails'], [...run, ['mail', 'POST /mails']]),
    ).toBe(3);
  });
});
