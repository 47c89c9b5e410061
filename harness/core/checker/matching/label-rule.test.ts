import { describe, expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { createResource, spansToEvents, type Span, type SpanKind } from '../../../sources/span-files/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { contentOf } from './content.ts';

function eventOf(name: string, kind: SpanKind, attributes: Span['attributes'] = {}): TraceEvent {
  const resource = createResource({ 'service.name': 'a' });
  const fixed = {
    traceId: 't',
    spanId: 's',
    parentSpanId: 'p',
    startMs: 0,
    endMs: 1,
    links: [],
    scope: '',
    source: '',
    line: 1,
  };
  return spansToEvents([{ ...fixed, name, kind, attributes, resource, status: 'unset' }])[0]!.event;
}

const native = (label: string): TraceEvent => ({ seq: 1, from: 'A', to: 'B', kind: 'call', label });
const internal = (name: string) => eventOf(name, 'internal');
const store = (system: string, text: string) =>
  eventOf('query', 'client', { 'db.system': system, 'db.statement': text });
const topic = (name: string) =>
  eventOf(`publish ${name}`, 'producer', { 'messaging.system': 'nats', 'messaging.destination.name': name });

/** The labels that match the event, if all of them are drawn between the same participants. */
function matching(labels: readonly string[], event: TraceEvent, binding?: string): string[] {
  const text = `sequenceDiagram\n${labels.map((label) => `A->>B: ${label}\n`).join('')}`;
  const bindings = binding === undefined ? [] : readBinding(binding, 'flow.bindings.yaml').value;
  const { messages } = compileContract(readDocument(text, 'flow.mmd').value[0]!, bindings).value;
  return labels.filter((_, at) => contentOf(messages[at]!.match)(event) !== null);
}

describe.each<[string, TraceEvent, string[], string[]]>([
  [
    'a function',
    internal('findById'),
    [
      'findById(id)',
      'await repo.findById(id) - read it',
      'a(x).findById()',
      'user = this.repo.findById(id, load(x))',
      'findById<User>(id): User',
      'Look up the user (findById)',
      'Look it up<br/>findById(id)',
      'call findById for the user',
      'find by id',
      'Repo::findById',
    ],
    [
      'findByIds(ids)',
      'find(id)',
      'findById(id).save()',
      'save(findById(id))',
      'skip findById',
      'load() - as findById',
    ],
  ],
  [
    'a method of a class',
    internal('OrderRepo.save'),
    ['save', 'repo.save(order)', 'this.store.save()', 'OrderRepo#35;save', 'save the order'],
    ['UserRepo.save()', 'user.save', 'undo save', 'saveAll()', 'save order.created'],
  ],
  [
    'a step',
    internal('RunStep:score_credit'),
    ['RunStep score_credit', 'step score_credit', 'RunStep/score_credit', 'run score credit'],
    ['RunStep verify_income', 'CancelStep score_credit', 'score'],
  ],
  [
    'a native event',
    native('reserve'),
    ['reserve(items) — hold them', 'await stock.reserve(items)', 'Stock(a).reserve()'],
    ['reserve stock', 'seat.reserve', 'reserve(a).commit()'],
  ],
  [
    'a statement',
    store('postgresql', 'INSERT INTO orders VALUES ($1)'),
    [
      'INSERT',
      'INSERT orders',
      'save to orders',
      'Store it (INSERT orders)',
      'INSERT order into orders',
      'db.insert("orders")',
      'INSERT (batch)',
      'db.query("INSERT INTO orders")',
      'db.table("orders").insert(row)',
    ],
    [
      'INSERT users',
      'INSERT tools',
      'INSERT calls',
      'INSERT (users)',
      'Store orders (INSERT users)',
      'orders.deleteOne()',
      'UPDATE orders',
      'load orders',
      'remove from orders',
      'copy orders into archive',
      'insert("users")',
      'users.insert(order)',
      'INSERT - order_items',
      'Insert the user',
    ],
  ],
  [
    'a cache command',
    store('redis', 'SET cart:7 ?'),
    ['SET', 'SET cart:{n}', 'SET cart:* EX 60', 'redis.set("cart:7")', 'remember cart:{n}', 'Cache it: SET cart:{n}'],
    [
      'SET user:{n}',
      'SET cart:8',
      'GET cart:{n}',
      'hset cart:7',
      'redis.set("user:7")',
      'SET (user:7)',
      'evict cart:7',
    ],
  ],
  [
    'a publish',
    topic('order.created'),
    [
      'publish',
      'PUB order.created',
      'SendMessage (order.created)',
      'producer.send("order.created", body)',
      'Announce order.created to NATS',
      'emit order.created event',
    ],
    [
      'PUB order.paid',
      'publish data',
      'publish agent',
      'publish order',
      'publish created',
      'publish order_created',
      'SendMessage (thumbs)',
      'publish order.created to audit',
      'subscribe order.created',
      'publish events',
      'ORDERS',
    ],
  ],
  [
    'a request',
    eventOf('GET', 'client', { 'http.request.method': 'GET', 'url.path': '/api/cart' }),
    ['GET api/cart', 'GET<br/>"api/{part}"', 'fetch /api/cart', 'get /api/cart'],
    ['Get the user', 'GET api/user', 'delete /api/cart', 'fetch /api/cart/items', 'cart'],
  ],
])('%s', (_, event, fitting, others) => {
  test.each(fitting)('matches %j', (label) => {
    expect(matching([label], event)).toEqual([label]);
  });
  test.each(others)('does not match %j', (label) => {
    expect(matching([label], event)).toEqual([]);
  });
});

test('of two arrows that fit, the more specific one gets the event', () => {
  expect(matching(['INSERT', 'INSERT orders'], store('mysql', 'INSERT INTO orders'))).toEqual(['INSERT orders']);
  expect(matching(['INSERT', 'INSERT orders'], store('mysql', 'INSERT INTO users'))).toEqual(['INSERT']);
  expect(matching(['validate()', 'validate the total'], internal('validate'))).toEqual(['validate()']);
});

test('arrows that differ only in arguments or comments share their events', () => {
  const labels = ['save(a)', 'repo.save(b) - again', 'save'];
  expect(matching(labels, internal('save'))).toEqual(labels);
});

test('a pattern in a binding is not read as prose', () => {
  expect(matching(['check'], internal('validate'), 'messages: { check: validate total }')).toEqual([]);
});
