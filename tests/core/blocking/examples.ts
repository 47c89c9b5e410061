/** For each kind of finding that blocks: a faulty trace, and a correct one that only its author can tell from it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BlockingKind } from '../../../harness/core/contract/index.ts';
import { entriesOf, diagramOf as operatorDiagram } from '../../operators/audit-logs.ts';

export interface Example {
  readonly diagram: string;
  readonly binding?: string;
  /** The records of each trace. */
  readonly faulty: readonly object[];
  readonly correct: readonly object[];
  /** The key of the line that settles it. */
  readonly key: string;
  /** Default: plain events in `flow.mmd`. */
  readonly source?: 'spans' | 'audit' | 'document' | 'log';
  readonly file?: string;
}

const diagram = (arrows: string): string => `sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`;

/** `A>B save item n=1` goes from A to B, has the text `save item`, and the field `n`. */
export const events = (text: string): object[] =>
  text.split('; ').map((one) => {
    const [ends = '', ...words] = one.split(' ');
    const [from, to] = ends.split('>');
    const fields = words.filter((word) => word.includes('=')).map((word) => word.split('='));
    return {
      from,
      to,
      message: words.filter((word) => !word.includes('=')).join(' '),
      ...Object.fromEntries(
        fields.map(([name = '', value = '']) => [name, /^\d+$/.test(value) ? Number(value) : value]),
      ),
    };
  });

const START_MS = Date.UTC(2027, 0, 1);

/** Events of two clocks. */
const timed = (shipMs: number): object[] => [
  { seq: 1, from: 'Web', to: 'Shop', kind: 'send', label: 'order', id: '1', domain: 'web', time: START_MS },
  {
    seq: 1,
    from: 'Shop',
    to: 'Depot',
    kind: 'send',
    label: 'ship',
    causes: ['1'],
    domain: 'shop',
    time: START_MS + shipMs,
  },
];

const timedLines = (captureTime: string): object[] => [
  { time: '10:00:01.000', msg: 'order received', id: 7 },
  { time: captureTime, msg: 'calling capture', id: 7 },
  { time: '10:00:02.000', msg: 'calling ship', id: 7 },
];

const plain = (key: string, arrows: string, [faulty, correct]: [string, string], binding?: string): Example => ({
  key,
  diagram: diagram(arrows),
  faulty: events(faulty),
  correct: events(correct),
  ...(binding !== undefined && { binding }),
});

const operator = (key: string, arrows: string, [faulty, correct]: [string, string]): Example => ({
  key,
  source: 'audit',
  diagram: operatorDiagram(arrows),
  faulty: entriesOf(faulty),
  correct: entriesOf(correct),
});

/** A request to the shop, in which its call to the bank has no status. */
function spansWithoutStatus(bankEndMs: number): object[] {
  const span = (id: number, kind: number, path: string, [start, end]: number[], status?: number): object => ({
    traceId: 'a'.repeat(32),
    spanId: String(id).repeat(16),
    ...(id > 1 && { parentSpanId: String(id - 1).repeat(16) }),
    name: `POST ${path}`,
    kind,
    startTimeUnixNano: `${1_760_000_000_000 + Number(start)}000000`,
    endTimeUnixNano: `${1_760_000_000_000 + Number(end)}000000`,
    attributes: [
      { key: 'http.request.method', value: { stringValue: 'POST' } },
      { key: 'url.path', value: { stringValue: path } },
      ...(status === undefined ? [] : [{ key: 'http.response.status_code', value: { intValue: String(status) } }]),
    ],
  });
  const service = (name: string, ...spans: object[]): object => ({
    resource: { attributes: [{ key: 'service.name', value: { stringValue: name } }] },
    scopeSpans: [{ scope: { name: 'by hand' }, spans }],
  });
  const shop = service('shop', span(1, 2, '/orders', [0, 900], 201), span(2, 3, '/charges', [5, 15]));
  return [{ resourceSpans: [shop, service('bank', span(3, 2, '/charges', [6, bankEndMs], 200))] }];
}

/** A request to the shop, which writes to the database with this name. */
function spansOfWrite(peer: string): object[] {
  const common = { traceId: 'a'.repeat(16), timestamp: 1_760_000_000_000_000, localEndpoint: { serviceName: 'shop' } };
  const tags = { 'db.system': 'postgresql', 'db.statement': 'INSERT INTO orders VALUES ($1)' };
  const request = { ...common, id: '1'.repeat(16), kind: 'SERVER', name: 'order', duration: 9000 };
  const write = { ...common, id: '2'.repeat(16), parentId: request.id, kind: 'CLIENT', name: 'INSERT', duration: 5000 };
  return [[request, { ...write, tags, remoteEndpoint: { serviceName: peer } }]];
}

const CHARGE = 'Web-)Shop: order; Shop->>Bank: charge; Shop-)Depot: ship';
const charged = (reply: string): string => `Web>Shop order; Shop>Bank charge; Bank>Shop ${reply}; Shop>Depot ship`;
const ORDER = 'Web>Shop order';
const SHIP = 'Shop>Depot ship';
const unawaited = (call: string): string =>
  `${ORDER} kind=call id=1; Shop>Db ${call} kind=call id=2 parent=1; Shop>Web 201 kind=reply replyTo=1; Db>Shop OK kind=reply replyTo=2`;
const debits = (second: string): string =>
  [
    'Shop>Wallet POST /debits kind=call id=1; Wallet>Db INSERT debits kind=call id=2 parent=1; Db>Wallet 200 kind=reply replyTo=2',
    'Wallet>Db INSERT debits kind=call id=3 parent=1; Db>Wallet 500 kind=reply replyTo=3; Wallet>Shop 503 kind=reply replyTo=1',
    `Shop>Wallet POST /debits kind=call id=4; Wallet>Db INSERT debits kind=call id=5 parent=4 item=${second}`,
    'Db>Wallet 200 kind=reply replyTo=5; Wallet>Shop 201 kind=reply replyTo=4',
  ].join('; ');
const copied = (...mirrors: string[]): string =>
  mirrors.map((one) => `Main>mirror-${one} copy; mirror-${one}>Main copied`).join('; ');
const KEYED = 'parameters: { order: order }\ninstance: order\n';
const [NEW, JOB, READY] = ['u create Shop/a', 'o create Job/x2 ^a', 'o status Shop/a phase=Ready'];
const document = (second: string): string =>
  `# Order\n\n\`\`\`mermaid\n${diagram('Web-)Shop: order; Shop-)Depot: ship')}\`\`\`\n\n# Refund\n\n\`\`\`sequence\n${second}\n\`\`\`\n`;

const sentTwice = (id: string): string =>
  ['send', 'send', 'recv'].map((event) => `Web>Shop order kind=${event} orderId=${id}`).join('; ');
const asked = (...nodes: string[]): string =>
  [...nodes.map((node) => `Leader>${node} prepare`), 'Leader>Log commit'].join('; ');
const caused = (...parents: string[]): string =>
  [
    ...['1', '2'].map((id) => `${ORDER} kind=async id=o${id} orderId=${id}`),
    ...parents.map((parent, at) => `${SHIP} kind=async parent=o${parent} orderId=${at + 1}`),
  ].join('; ');

/** These kinds need a system or recorded calls, and have their own tests. */
type TestedElsewhere =
  | 'refused-operation'
  | 'unplayed-scenario'
  | 'stopped-run'
  | 'lost-arrow'
  | 'early-arrow'
  | 'changed-path'
  | 'early-return'
  | 'guessed-call'
  | 'running-process';

export const EXAMPLES: Readonly<Record<Exclude<BlockingKind, TestedElsewhere>, Example>> = {
  'undrawn-error': plain('errors', CHARGE, [charged('declined'), charged('409 Conflict')]),
  'unawaited-call': plain('unawaited', 'Web->>Shop: order; Shop->>Db: save; Shop-->>Web: 201', [
    unawaited('save'),
    unawaited('save'),
  ]),
  'cancelled-call': {
    key: 'accept',
    source: 'spans',
    diagram: diagram('User->>Shop: POST /orders; Shop->>Bank: POST /charges; Shop-->>User: 201'),
    faulty: spansWithoutStatus(300),
    correct: spansWithoutStatus(200),
  },
  'opposite-peer': {
    key: 'participants',
    source: 'spans',
    diagram: diagram('Web->>Shop: order; Shop->>Primary: INSERT orders'),
    faulty: spansOfWrite('orders-replica'),
    correct: spansOfWrite('promoted-standby'),
  },
  'repeated-write': plain(
    'messages',
    'Shop->>Wallet: POST /debits; loop each item; Wallet->>Db: INSERT debits; end; Wallet-->>Shop: 201',
    [debits('first'), debits('second')],
    'retry: 1\n',
  ),
  'other-words': plain('messages', 'Shop->>Bank: charge; Bank-->>Shop: granted; Shop-)Depot: ship', [
    `Shop>Bank charge; Bank>Shop Fehler; ${SHIP}`,
    `Shop>Bank charge; Bank>Shop yes; ${SHIP}`,
  ]),
  'guessed-line': {
    key: 'messages',
    source: 'log',
    diagram: diagram('Web-)Shop: order; Shop-)Bank: capture'),
    faulty: ['order received', 'capture disabled'].map((msg) => ({ level: 'info', msg })),
    correct: ['order received', 'capture queued'].map((msg) => ({ level: 'info', msg })),
  },
  'alarming-line': {
    key: 'accept',
    source: 'log',
    diagram: diagram('Web-)Shop: order; Shop-)Bank: capture'),
    binding: 'messages:\n  order: { line: order }\n  capture: { line: capture }\n',
    faulty: ['order received', 'capture not sent'].map((msg) => ({ level: 'info', msg })),
    correct: ['order received', 'capture sent, not yet settled'].map((msg) => ({ level: 'info', msg })),
  },
  'swapped-times': {
    key: 'accept',
    source: 'log',
    diagram: diagram('Web-)Shop: order (id); Shop-)Bank: capture (id); Shop-)Depot: ship (id)'),
    faulty: timedLines('10:00:09.000'),
    correct: timedLines('10:00:02.003'),
  },
  'spare-reply': plain('accept', 'Shop->>Bank: charge; Bank-->>Shop: OK', [
    'Shop>Bank ping; Bank>Shop pong; Shop>Bank charge; Shop>Bank ping; Bank>Shop OK; Bank>Shop OK; Bank>Shop pong',
    'Shop>Bank ping; Bank>Shop pong; Shop>Bank charge; Bank>Shop OK; Shop>Bank ping; Bank>Shop OK; Bank>Shop pong',
  ]),
  'changed-value': plain('parameters', 'Web-)Shop: order(orderId, amount); Shop-)Bank: charge(orderId, amount)', [
    `${ORDER} orderId=1 amount=500; Shop>Bank charge orderId=1`,
    `${ORDER} orderId=1 amount=500; Shop>Bank charge orderId=1 amount=505; ${ORDER} orderId=2 amount=500; Shop>Bank charge orderId=2 amount=505`,
  ]),
  'unknown-value': plain('accept', 'Web-)Shop: order(sku); Shop-)Depot: ship(sku)', [
    `${ORDER} sku=a; ${SHIP} sku=a; ${ORDER} sku=b; ${SHIP} sku=b; ${SHIP} sku=z`,
    `${ORDER} sku=a; ${SHIP} sku=a; ${ORDER} sku=b; ${SHIP} sku=b; ${SHIP} sku=sample`,
  ]),
  'stray-event': plain(
    'accept',
    'Web-)Shop: order; Shop-)Bank: charge',
    [
      `${ORDER} order=1; Shop>Bank charge order=1; Shop>Bank charge`,
      `Shop>Bank charge; ${ORDER} order=1; Shop>Bank charge order=1`,
    ],
    KEYED,
  ),
  'shared-event': plain(
    'accept',
    'Web-)Shop: order; Shop-)Bank: charge',
    [
      `${ORDER} order=1; ${ORDER} order=2; Shop>Bank charge`,
      `${ORDER} order=1; ${ORDER} order=2; Shop>Bank charge batch=2`,
    ],
    KEYED,
  ),
  'repeated-id': plain('runs', 'Web-)Shop: order(orderId); Shop-)Depot: ship(orderId)', [
    `${ORDER} orderId=1; ${SHIP} orderId=1; ${ORDER} orderId=1; ${SHIP} orderId=1`,
    `${ORDER} orderId=1; ${SHIP} orderId=1; ${ORDER} orderId=2; ${SHIP} orderId=2; ${ORDER} orderId=1; ${SHIP} orderId=1`,
  ]),
  'repeated-item': plain('accept', 'Web-)Shop: order; loop each item; Shop-)Stock: reserve(itemId); end', [
    `${ORDER}; Shop>Stock reserve itemId=1; Shop>Stock reserve itemId=1`,
    `${ORDER}; Shop>Stock reserve itemId=1; Shop>Stock reserve itemId=2; Shop>Stock reserve itemId=1`,
  ]),
  'second-send': plain('duplicates', 'Web-)Shop: order(orderId)', [sentTwice('1'), sentTwice('2')]),
  'crossed-cause': plain('accept', 'Web-)Shop: order(orderId); Shop-)Depot: ship(orderId)', [
    caused('1', '1'),
    caused('2', '2'),
  ]),
  'undrawn-node': plain('accept', 'Leader-)Node1: prepare; Leader-)Node2: prepare; Leader-)Log: commit', [
    `${asked('Node1', 'Node2')}; Leader>Node3 prepare`,
    asked('Node1', 'Node2', 'Node3'),
  ]),
  'contradicted-label': plain(
    'accept',
    'Web-)Shop: order; Shop-)Stock: DELETE /holds/{id}',
    [`${ORDER}; Shop>Stock PATCH /copies/7`, `${ORDER}; Shop>Stock PATCH /copies/8`],
    'messages:\n  DELETE /holds: PATCH /copies/*\n',
  ),
  'undrawn-write': operator('closed', 'U: create Shop; O: create Job; O: update status to Ready', [
    `${NEW}; ${JOB}; o delete Job/x2 ^a; ${READY}`,
    `${NEW}; ${JOB}; o create Secret/tmp ^a; o delete Secret/tmp ^a; ${READY}`,
  ]),
  'likely-typo': plain('messages', 'Web-)Shop: order; opt gift; Shop-)Depot: pack items; end; Shop-)Depot: ship', [
    `${ORDER}; ${SHIP}; Shop>Depot pakc items`,
    `${ORDER}; Shop>Depot pick items; ${SHIP}`,
  ]),
  'unmatched-route': plain('messages', 'Web-)Shop: order; opt gift; Shop-)Depot: wrap; end; Shop-)Depot: ship', [
    `${ORDER}; ${SHIP}; Shop>Depot addGiftPaper`,
    `${ORDER}; Shop>Depot printLabel; ${SHIP}`,
  ]),
  'unreached-arrow': operator(
    'messages',
    'U: create Shop; O: create Job; opt TLS; O: create Secret; end; O: update status to Ready',
    [`${NEW} spec.tls=1; ${JOB}; ${READY}`, `${NEW}; ${JOB}; ${READY}`],
  ),
  'empty-loop': plain('loops', 'Web-)Shop: order; loop for each item; Shop-)Stock: reserve; end; Shop-)Depot: ship', [
    `${ORDER} count=2; ${SHIP}`,
    `${ORDER} count=0; ${SHIP}`,
  ]),
  'only-first-arrow': plain('accept', 'Web-)Shop: order; opt gift; Shop-)Depot: wrap; end', [`${ORDER} gift=1`, ORDER]),
  'unread-arrow': operator('accept', 'U: create Shop; O: create Job; O: frobnicate Job; O: update status to Ready', [
    `${NEW}; ${JOB}; ${READY}`,
    `${NEW}; ${JOB}; o get Job/x2; ${READY}`,
  ]),
  'untied-step': {
    key: 'accept',
    source: 'document',
    file: 'flow.md',
    diagram: '# Checkout\n\n1. The customer orders.\n2. The shop ships.\n',
    binding: 'steps:\n  1: [Web -> Shop: order]\n  2: [Shop -> Depot: ship]\n',
    faulty: events(`${ORDER}; ${SHIP}`),
    correct: events(`${ORDER}; ${SHIP}`),
  },
  'unread-reference': {
    key: 'accept',
    file: 'flow.puml',
    diagram: '@startuml\nWeb ->> Shop: order\nref over Shop, Bank: Payment\nShop ->> Depot: ship\n@enduml\n',
    faulty: events(`${ORDER}; ${SHIP}; Shop>Bank charge`),
    correct: events(`${ORDER}; Shop>Bank charge; ${SHIP}`),
  },
  'unread-value': plain('accept', 'Web-)Shop: pay(orderId); Shop-)Ledger: book(orderId, state=current)', [
    'Web>Shop pay orderId=1; Shop>Ledger book orderId=1 state=void',
    'Web>Shop pay orderId=1; Shop>Ledger book orderId=1 state=paid',
  ]),
  'unread-count': plain(
    'accept',
    'Web-)Main: save; loop für jeden Mirror; Main->>Mirror: copy; Mirror-->>Main: copied; end',
    [
      `Web>Main save; ${copied('1', '2')}; Web>Main save; ${copied('1')}`,
      `Web>Main save; ${copied('1', '2')}; Web>Main save; ${copied('1', '2')}`,
    ],
  ),
  'unread-rule': plain(
    'accept',
    'Web-)Shop: order; Shop-)Depot: ship',
    [`${ORDER}; ${SHIP} tries=3`, `${ORDER}; ${SHIP} tries=3 code=7`],
    'forbid:\n  third try: { match: ship, when: tries == "3" }\n',
  ),
  'clock-skew': {
    key: 'skew',
    diagram: diagram('Web-)Shop: order; Note over Shop: within 2 s; Shop-)Depot: ship'),
    faulty: timed(2_020),
    correct: timed(1_980),
  },
  'mistyped-rule': plain(
    'accept',
    'Web-)Shop: order; Shop-)Depot: ship',
    [`${ORDER}; ${SHIP}; Shop>Bank refnud`, `${ORDER}; ${SHIP}; Shop>Bank refunds`],
    "forbid:\n  no refund: 'Shop -> Bank: refund'\n",
  ),
  'unchecked-reply': plain(
    'accept',
    'Web-)Shop: order; opt card; Shop->>Bank: charge; end; opt voucher; Shop->>Bank: redeem; end; Bank-->>Shop: paid; Shop-)Depot: ship',
    [`${ORDER}; Shop>Bank charge; ${SHIP}`, `${ORDER}; ${SHIP}`],
  ),
  'unchecked-order': operator('accept', 'U: create Shop; O: create migration Job; O: create seed Job', [
    `${NEW}; o create Job/x3 ^a; ${JOB}`,
    `${NEW}; ${JOB}; o create Job/x3 ^a`,
  ]),
  'skipped-file': {
    key: 'accept',
    source: 'document',
    file: 'flow.md',
    diagram: document('Web->Shop: cancel\nShop->Bank: refund'),
    faulty: events(`${ORDER}; ${SHIP}; Web>Shop cancel`),
    correct: events(`${ORDER}; ${SHIP}`),
  },
};

/** One record on each line. */
export const textOf = (records: readonly object[]): string => records.map((one) => `${JSON.stringify(one)}\n`).join('');

/** The name of an example's diagram. */
export const fileOf = ({ file = 'flow.mmd' }: Example): string => file;

/** Gives a test a folder with the diagram, its binding, and `trace.jsonl`. */
export async function inFolder<Result>(
  example: Example,
  trace: string,
  use: (folder: string) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  try {
    writeFileSync(join(folder, fileOf(example)), example.diagram);
    writeFileSync(join(folder, 'trace.jsonl'), trace);
    if (example.binding !== undefined) writeFileSync(join(folder, 'flow.bindings.yaml'), example.binding);
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
