/** A faulty trace of each source, with a private value in each position that its diagram does not use. */
import { wireRecordOf, type WireMessage } from '../../../harness/core/trace/index.ts';
import { entry, har } from '../../../harness/testing/cli/har.ts';
import { entriesOf, diagramOf } from '../../operators/audit-logs.ts';
import type { Planter } from './planter.ts';

/** The files of a project, by name. */
export type Files = Readonly<Record<string, string>>;

const diagram = (...lines: string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const asLines = (records: readonly unknown[]): string => records.map((one) => `${JSON.stringify(one)}\n`).join('');

export const ORDER = diagram(
  'Web->>Shop: order(number)',
  'Shop->>Bank: charge(number)',
  'Bank-->>Shop: charged',
  'Shop-)Depot: ship(number)',
);
const BINDINGS = ['{}', 'closed: true', 'errors: violate', 'forbid: { refunds: { match: refused } }'];

/** The steps of one run. Each story has another fault, and so other notes and remedies. */
const STORIES = [
  'order ship charge charged',
  'order charge other ship',
  'order charge error ship',
  'order undrawn charge charged',
  'order charge charged undrawn write ship',
  'order near charged ship',
  'order charge charged person',
];

export function plainEvents(planter: Planter): object[] {
  const text = (): string => planter.text('the text of an event');
  const steps: Readonly<Record<string, () => readonly [from: string, to: string, message: string]>> = {
    order: () => ['Web', 'Shop', 'order'],
    charge: () => ['Shop', 'Bank', 'charge'],
    charged: () => ['Bank', 'Shop', 'charged'],
    ship: () => ['Shop', 'Depot', 'ship'],
    other: () => ['Bank', 'Shop', `balance of ${planter.value('a reply')}`],
    error: () => ['Bank', 'Shop', `error ${text()}`],
    undrawn: () => ['Shop', 'Depot', text()],
    write: () => ['Shop', 'Bank', `DELETE /accounts/${planter.word('a path')}`],
    near: () => ['Shop', 'Bank', `charging for ${planter.value('a similar label')}`],
    person: () => ['Shop', `${planter.word('a receiver').replace(/@.*/, '')}@mail.example`, 'mail'],
  };
  const stories = [planter.pick(STORIES), planter.pick(STORIES)].slice(0, planter.pick([1, 2]));
  return stories.flatMap((story, run) =>
    story.split(' ').map((step) => {
      const [from, to, message] = steps[step]?.() ?? [];
      const error = step === 'error' ? text() : '';
      return { from, to, message, number: 70 + run, traceId: `t${run}`, error, ...planter.fields('a field') };
    }),
  );
}

function table(events: readonly object[]): string {
  const rows = [Object.keys(events[0] ?? {}), ...events.map((event) => Object.values(event) as unknown[])];
  return rows.map((cells) => `${cells.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join()}\n`).join('');
}

function logLines(planter: Planter): Files {
  const steps = planter.pick(['order ship charge', 'order ship', 'order charge charge ship']).split(' ');
  const asJson = planter.pick([true, false]);
  const lines = steps.map((step, at) => {
    const [time, msg] = [`2027-01-04T10:00:0${at}Z`, `${step === 'order' ? 'received' : 'calling'} ${step}`];
    const rest = planter.text('a line').replace('refused ', planter.pick(['', '', 'refused ', '\n    ']));
    if (!asJson) return `${time} INFO ${msg} number=70 ${rest}`;
    return JSON.stringify({ time, level: 'info', msg: `${msg} ${rest}`, number: 70, ...planter.fields('JSON') });
  });
  const bound = `messages: { order: { line: received order }, charge: { line: ${planter.pick(['calling charge', 'calls charge'])} }, ship: { line: calling ship } }`;
  return {
    'flow.mmd': diagram('Web-)Shop: order(number)', 'Shop-)Bank: charge(number)', 'Shop-)Depot: ship(number)'),
    'flow.bindings.yaml': planter.pick(['{}', bound.replace(/(\w+): \{ line/g, '$1(number): { line')]),
    trace: `${lines.join('\n')}\n`,
  };
}

export const REQUESTS = diagram('Web->>Shop: POST /orders', 'Shop->>Bank: POST /charges', 'Shop->>Db: INSERT orders');

/** One OTLP document. */
export function spans(planter: Planter): object {
  const http = (method: string, path: string, status = 200): object => ({
    'http.request.method': method,
    'url.full': `http://bank${path}?to=${planter.word('a query')}`,
    'http.response.status_code': String(status),
  });
  const sql = `INSERT INTO orders VALUES ('${planter.value('SQL')}') /* by ${planter.value('a comment in SQL')} */`;
  const calls: readonly (readonly [peer: string, attributes: object])[] = [
    ['db', { 'db.system': 'postgresql', 'db.statement': sql }],
    ['bank', { ...http('POST', '/charges', 500), 'exception.message': planter.text('an exception') }],
    ['bank', http(planter.pick(['GET', 'POST', 'DELETE']), `/patients/${planter.word('a path')}/notes`)],
    [
      'cache',
      { 'db.system': 'redis', 'db.statement': `SET cart:${planter.word('a key')} ${planter.value('a value')}` },
    ],
    ['bank', http('POST', `/charge/${planter.word('a similar path')}`)],
  ];
  const order = planter.pick(['0123', '1023', '403', '2130', '42']).split('').map(Number);
  const span = (at: number, kind: number, name: string, attributes: object): object => ({
    traceId: 'a'.repeat(32),
    spanId: String(at + 1).repeat(16),
    parentSpanId: at === 0 ? '' : '1'.repeat(16),
    kind,
    name,
    startTimeUnixNano: `17724420000${at}0000000`,
    endTimeUnixNano: `17724420000${at === 0 ? 9 : at}5000000`,
    status: 'exception.message' in attributes ? { code: 2, message: planter.text('a status') } : {},
    attributes: Object.entries({ ...attributes, ...planter.fields('an attribute') }).map(([key, stringValue]) => ({
      key,
      value: { stringValue },
    })),
  });
  const all = [
    span(0, 2, `POST /orders?to=${planter.word('the name of a span')}`, http('POST', '/orders', 201)),
    ...order.map((call, at) => span(at + 1, 3, 'call', { 'peer.service': calls[call]?.[0], ...calls[call]?.[1] })),
    span(7, 1, planter.text('the name of an internal span'), {}),
  ];
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'shop' } }] };
  return { resourceSpans: [{ resource, scopeSpans: [{ spans: all }] }] };
}

function exchanges(planter: Planter): Files {
  const paths = ['/charges', '/orders', `/invite/${planter.word('a path')}`].slice(planter.pick([0, 1]));
  const entries = paths.map((path, at) =>
    entry(at * 10, `POST ${path}?to=${planter.word('a query')}`, {
      headers: { 'x-holder': planter.value('a header'), cookie: `sid=${planter.word('a cookie')}` },
      body: planter.fields('a request'),
      status: planter.pick([200, 500]),
      reply: { error: planter.text('a response') },
    }),
  );
  return { 'flow.mmd': diagram('Web->>Server: POST /orders', 'Web->>Server: POST /charges'), trace: har(entries) };
}

function auditLog(planter: Planter): Files {
  const requests = planter.pick([
    'u create Shop/a; o status Shop/a phase=Ready; o create Secret/b ^a',
    'u create Shop/a; o create Secret/b ^a 403; o status Shop/a phase=Ready',
    'u create Shop/a; o create Secret/b ^a; o update Secret/b spec.size=3; o status Shop/a phase=Ready',
  ]);
  const entries = entriesOf(requests).map((one) => {
    const { metadata, spec, status, ...rest } = (one['responseObject'] ?? {}) as Record<string, object>;
    const object = {
      ...rest,
      metadata: { ...metadata, annotations: planter.fields('an annotation'), labels: planter.fields('a label') },
      spec: { ...spec, ...planter.fields('a spec') },
      status: { ...status, message: planter.text('a status') },
      data: planter.fields('data'),
    };
    return {
      ...one,
      ...('responseObject' in one && { requestObject: object, responseObject: object }),
      requestURI: `${String(one['requestURI'])}?fieldManager=${planter.word('a query')}`,
      user: { ...(one['user'] as object), extra: { holder: [planter.value('a user')] } },
      annotations: { reason: planter.text('an annotation of the entry') },
      responseStatus: { ...(one['responseStatus'] as object), message: planter.text('an error') },
    };
  });
  return { 'flow.mmd': diagramOf('U: create Shop; O: create Secret; O: update Shop status'), trace: asLines(entries) };
}

function rules(planter: Planter): Files {
  const [rule, field] = planter.pick([
    ['once per secret', 'secret'],
    ['once per number', 'card.number'],
    ['number increases', 'card.number'],
  ]);
  const value = planter.pick([planter.word('the value of a rule')]);
  const events = [1, 2].flatMap((job) => [
    { from: 'Web', to: 'Shop', message: 'redeem', job, [field]: value },
    { from: 'Shop', to: 'Bank', message: 'issue', job, [field]: value },
  ]);
  const arrows = ['Web-)Shop: redeem(job)', `Note over Shop: ${rule}`, 'Shop-)Bank: issue(job)'];
  return { 'flow.mmd': diagram(...arrows), trace: asLines(events) };
}

/** Each value is drawn, and differs from the one before it. */
function drawnSecrets(planter: Planter): Files {
  const name = planter.pick(['cardNumber', 'cvv', 'pin', 'ssn', 'iban']);
  const [first, second] = [planter.word(`a drawn ${name}`), planter.word(`a drawn ${name}`)];
  const pay = planter.pick([{ message: 'pay', job: 1, [name]: first }, { message: `pay(1, ${first})` }]);
  const events = [
    { from: 'Web', to: 'Shop', ...pay },
    { from: 'Shop', to: 'Bank', message: 'charge', job: 1, [name]: second },
  ];
  const arrows = [`Web-)Shop: pay(job, ${name})`, `Shop-)Bank: charge(job, ${name})`, 'Shop-)Web: done(job)'];
  return { 'flow.mmd': diagram(...arrows), trace: asLines(events) };
}

/** The second run has its answer before the store has replied, or has a reply in other words. */
export function wire(planter: Planter): Files {
  const payload = (): string =>
    planter.pick([
      planter.text('a payload'),
      JSON.stringify({ ...planter.fields('a payload'), [planter.word('a key')]: true }),
    ]);
  const steps = {
    put: ['client', 'front', 'PUT'],
    store: ['front', 'back', 'STORE'],
    stored: ['back', 'front', 'STORED'],
    other: ['back', 'front', planter.word('the first word of a payload')],
    done: ['front', 'client', 'DONE'],
  } as const;
  const usual = ['put', 'store', 'stored', 'done'] as const;
  const stories = [
    usual,
    planter.pick([['put', 'done', 'store', 'stored'] as const, ['put', 'store', 'other', 'done'] as const]),
  ];
  const messages = stories.flatMap((story, run) =>
    story.map((step, at): WireMessage => {
      const [[from, to, word], id, readMs] = [steps[step], `r10000000${run}`, 100 * run + 10 * at + 1];
      const ends = {
        from,
        to,
        connection: 2 * run + Number([from, to].includes('back')),
        isBack: from === 'back' || to === 'client' || undefined,
      };
      return {
        id: 4 * run + at,
        ...ends,
        form: 'text',
        text: `${word} ${id} ${payload()}`,
        readMs,
        deliveredMs: readMs + 1,
        runs: [id],
      };
    }),
  );
  const scenarios = stories.map((_, run) => ({
    startMs: 100 * run,
    clients: [{ id: `r10000000${run}`, exit: '0' }],
    isDisturbed: false,
  }));
  const nodes = { Front: ['front'], Back: ['back'] };
  return {
    'flow.mmd': diagram('Client->>Front: put', 'Front->>Back: store', 'Back-->>Front: stored', 'Front-->>Client: done'),
    'trace.json': wireRecordOf({ nodes, groups: {}, originMs: 0, first: 0, scenarios, messages }).text,
  };
}

const bound = (planter: Planter, files: Files): Files => ({ 'flow.bindings.yaml': planter.pick(BINDINGS), ...files });

/** Each has the files `flow.mmd` and `trace`. */
export const TRACES: Readonly<Record<string, (planter: Planter) => Files>> = {
  'plain events': (planter) => bound(planter, { 'flow.mmd': ORDER, trace: asLines(plainEvents(planter)) }),
  'a table': (planter) => bound(planter, { 'flow.mmd': ORDER, 'trace.csv': table(plainEvents(planter)) }),
  'log lines': logLines,
  spans: (planter) => bound(planter, { 'flow.mmd': REQUESTS, trace: asLines([spans(planter)]) }),
  'HTTP exchanges': exchanges,
  'an audit log': auditLog,
  'rules between runs': rules,
  'drawn secrets': drawnSecrets,
};
