/** Generates logs whose lines differ in slots that some rule reads, and diagrams for them. */
import * as fc from 'fast-check';

const pick = fc.constantFrom;
const hex = (length: number) => fc.stringMatching(new RegExp(`^[\\da-f]{${length}}$`));

/** Gives run `n` an ID of one kind. */
const idKinds = pick<((run: number) => string)[]>(
  (run) => String(run),
  (run) => String(100 + run),
  (run) => `o-${String(run).padStart(3, '0')}`,
  (run) => ((run + 1) * 0x9e3779b1).toString(16).slice(-8),
  (run) => `${((run + 1) * 0x9e3779b1).toString(16).slice(-8)}-ab12-4cde-8f01-${String(run).padStart(12, 'c')}`,
  (run) => ((run + 1) * 0x9e3779b1 * 977).toString(36),
  (run) => `Zq${run % 10}xK${(run * 7) % 10}Lm${run}`,
  // A hash may have no digit.
  (run) => String(1000 + run).replace(/\d/g, (digit) => 'abcdefabce'.charAt(Number(digit))) + 'fade'.charAt(run % 4),
  (run) => `заказ${run}`,
  (run) => `${run % 7}.0`,
);

const remarks = fc.oneof(
  { arbitrary: fc.constant(''), weight: 8 },
  pick('errors=0', 'errors=3', '0 failed', '2 failed', 'took 12ms', 'Error41', 'Error42', 'x1Add9zq', 'x1Fail2zq'),
  pick('注文 12', '注文 34', 'müde=٣', 'p50=7', 'p99=7', 'req-1: ok', 'req-2: ok', '#033[31mred', '#034[31mred'),
  pick('amount=1,500', 'amount=1.500', 'amount=2.50', 'amount=0070', 'amount=9007199254740993', 'amount=null'),
  pick('service=shop-1', 'service=shop-2', 'service=bank-1', 'trace_id=0000', 'trace_id=0012', 'status=500'),
  hex(12).map((digest) => `digest=${digest}`),
);

/** What varies in one line. */
const details = fc.record({
  status: fc.oneof({ arbitrary: fc.constant(200), weight: 6 }, pick(201, 404, 500, 999)),
  level: fc.oneof({ arbitrary: fc.constant(30), weight: 12 }, pick(40, 50)),
  phase: fc.oneof({ arbitrary: fc.constant(2), weight: 6 }, pick(3, 7)),
  amount: pick(0, 5, 7, 42, 99, 120, 750),
  node: pick(1, 2),
  remark: remarks,
  fate: fc.oneof({ arbitrary: fc.constant('kept'), weight: 60 }, pick('lost', 'twice', 'forbidden')),
});

type Details = typeof details extends fc.Arbitrary<infer Value> ? Value : never;
type Statement = (id: string, details: Details) => string;

interface System {
  readonly diagram: string;
  readonly binding: string;
  readonly statements: readonly Statement[];
}

const SYSTEMS: readonly System[] = [
  {
    diagram: 'Shop->>Bank: add item (orderId)\nShop->>Bank: phase 2 commit (orderId)\nShop-)Mail: send mail (orderId)',
    binding: '',
    statements: [
      (id) => `add item orderId=${id}`,
      (id, { phase }) => `phase ${phase} commit orderId=${id}`,
      (id) => `send mail orderId="${id}"`,
    ],
  },
  {
    diagram: 'Client->>Shop: POST /orders/{id}\nShop-->>Client: 200\nClient->>Shop: GET /v1/orders/{id}',
    binding: '',
    statements: [
      (id, { status }) => `"POST /orders/${id} HTTP/1.1" ${status} 17`,
      (id, { status, node }) => `GET /v${node}/orders/${id} status=${status}`,
    ],
  },
  {
    diagram:
      'Shop-)Bank: charge (order, amount)\nopt amount > 50\nShop-)Risk: review (order)\nend\nShop-)Mail: done (order)',
    binding: [
      "messages: { charge: { line: 'charging {order} with {amount}' }, review: { line: '{order}: flagged' } }",
      "forbid: { lost: { line: 'lock lost' } }",
    ].join('\n'),
    statements: [
      (id, { amount }) => `charging ${id} with ${amount}`,
      (id, { status }) => (status === 200 ? `${id}: flagged` : `review failed for ${id}`),
      (id) => `done order=${id}`,
    ],
  },
  {
    diagram: 'Shop->>Bank: vote (jobId, round=2)\nBank-->>Shop: counted (jobId)\nShop-)Mail: close (jobId, amount)',
    binding: "messages: { close: { line: 'closed by {sender} in {traceId} job {jobId} for {amount}' } }",
    statements: [
      (id, { phase }) => `vote jobId=${id} round=${phase}`,
      (id, { status }) => `counted jobId: ${id} error=${status === 200 ? 0 : 7}`,
      (id, { node, amount }) => `closed by shop-${node} in t${id} job ${id} for ${amount}`,
    ],
  },
  {
    diagram: 'Shop-)Bank: open (jobId)\nShop-)Bank: pay (jobId, amount)\nShop-)Mail: close (jobId, total < amount)',
    binding: '',
    statements: [
      (id) => `open jobId=${id}`,
      (id, { amount }) => `pay jobId=${id} amount=${amount}`,
      (id, { phase }) => `close jobId=${id} total=${phase}`,
    ],
  },
  {
    diagram: 'Shop-)Bank: write (jobId, lsn)\nShop-)Mail: flushed (jobId, upTo >= lsn)',
    binding: "messages: { write: { line: 'write {jobId} at {lsn:hex}' } }",
    statements: [
      (id, { amount, node }) => `write ${id} at 0x${amount}${node === 1 ? '1' : 'a'}0`,
      (id, { amount, status }) => `flushed jobId=${id} upTo=${status === 200 ? '' : 'v'}${amount}999999`,
    ],
  },
];

type Format = (text: string, time: Date, details: Details) => string;

const plain: Format = (text, time, { level }) => `${time.toISOString()} ${level === 50 ? 'ERROR' : 'INFO'} ${text}`;

const FORMATS: readonly Format[] = [
  plain,
  (text, time, { level, amount }) =>
    JSON.stringify({ level, time: time.getTime(), msg: text, ctx: { ids: [amount, 1], [`k${level}`]: amount } }),
  (text, time, { level }) =>
    `<${level === 50 ? 11 : 14}>${time.toISOString().replace('Z', '+01:00')} host app: ${text}`,
  (text, time, one) => JSON.stringify({ log: `${plain(text, time, one)}\n`, stream: 'stdout', time }),
  (text, time, one) => `shop-${one.node}  | ${plain(text, time, one)}`,
  (text, time) => `${time.toISOString().slice(11, 19)} ${text}`,
];

const OVERLAP = 3;

/** A diagram, its binding, and a log of runs that overlap. In half of the logs, every line is an ordinary one. */
export const shapedLogs = fc
  .record({
    system: pick(...SYSTEMS),
    format: pick(...FORMATS),
    idOf: idKinds,
    all: fc.array(details, { minLength: 150, maxLength: 150 }),
    isCalm: fc.boolean(),
  })
  .map(({ system: { diagram, binding, statements }, format, idOf, all, isCalm }) => {
    const perBatch = OVERLAP * statements.length;
    const lines = all.slice(0, all.length - (all.length % perBatch)).flatMap((wild, at) => {
      const one: Details = isCalm ? { ...wild, status: 200, level: 30, phase: 2, remark: '', fate: 'kept' } : wild;
      const run = OVERLAP * Math.floor(at / perBatch) + (at % OVERLAP);
      const said = statements[Math.floor((at % perBatch) / OVERLAP)]?.(idOf(run), one);
      const text = one.fate === 'forbidden' ? 'lock lost' : `${said} ${one.remark}`.trim();
      const line = format(text, new Date(1.79e12 + 1111 * at), one);
      return one.fate === 'lost' ? [] : Array<string>(one.fate === 'twice' ? 2 : 1).fill(line);
    });
    return { diagram: `sequenceDiagram\n${diagram}\n`, binding, log: `${lines.join('\n')}\n` };
  });
