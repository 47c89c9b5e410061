import { expect, test } from '@jest/globals';
import { runProject } from '../testing/recorded-calls.ts';
import { maskWritten } from './mask-written.ts';
import { mentionsOf } from './source.ts';

test.each([
  "bus.call('Rooms:assignRoomForReturningGuest', guest)",
  "authRouter.post('/v1/login/:id', …)",
  "http.request('GET', 'https://example.com/orders/*')",
  "channel.publish('orders', 'order.paid', order.id)",
  "producer.send(…, topic='orders')",
  "rpc(connection, 'reserve')",
])('names and routes stay readable: %s', (written) => {
  expect(maskWritten(written, ['reserve'])).toBe(written);
});

test.each([
  ["login('bob', 'hunter2')", "login('•••', '•••')"],
  ["users.create('bob', 'swordfish')", "users.create('bob', '•••')"],
  ["user.setPassword('swordfish')", "user.setPassword('•••')"],
  ["open(host, password='/swordfish', key='abc')", "open(host, password='•••', key='•••')"],
  ["Client('a81f-77c0de19')", "Client('•••')"],
  ["enter('4711')", "enter('•••')"],
  ["connect('postgres://bob:swordfish@db/shop')", "connect('•••')"],
  ["get('https://bob:swordfish@example.com/a')", "get('•••')"],
  ["post('https://example.com/hooks/T0a1B2c3?k=v')", "post('https://example.com/hooks/•••')"],
  [String.raw`db.run('UPDATE t SET a = \'b\'', id)`, "db.run('•••', id)"],
  ["mail('ann@example.com')", "mail('•••')"],
  [`get('${'/orders'.repeat(9)}')`, `get('${'/orders'.repeat(8)}/ord…')`],
])('other literals are masked or cut: %s', (written, masked) => {
  expect(maskWritten(written, [])).toBe(masked);
});

test.each([
  ['a.js', "import { a as b } from 'c'; // 'd'\nrpc('E:f', `g.${h}`, 'could not i', require('j'));", 'b E f g'],
  ['a.py', 'from a import (\n  b as c,\n)\n"""Calls \'d\'."""\nrpc("e") # "f"\nwith g as h: pass', 'c e'],
])('aliases and names in strings are found in %s, but not comments or sentences', (file, text, names) => {
  expect(mentionsOf(file, text).join(' ')).toBe(names);
});

const files = {
  'src/bus.ts': `export class Bus {
  handlers: any = {};
  on(name: string, handler: any) { this.handlers[name] = handler; }
  call(name: string, ...args: any[]) { return this.handlers[name]?.(...args); }
}
export function run(day: string) { return day; }`,
  'src/desk.ts': `import { run as dumpRun } from './bus';
export class Desk {
  constructor(private bus: any) {}
  async checkIn(guest: any) {
    await this.bus.call('Rooms:assign', guest.id, 1 + 1);
    dumpRun(\`day-\${guest.id}\`);
    for (const id of [1, 2, 3, 4].map((id) => id)) this.note('seen', id);
    this.note("left", this.bus);
  }
  note(kind: string, value: any) {}
}`,
  'src/rooms.ts': `const wrap = (handler: any) => handler;
export const listen = (bus: any) => { bus.on('Rooms:assign', wrap(async () => 12)); };`,
  'main.test.ts': `import { Bus } from './src/bus';
import { Desk } from './src/desk';
import { listen } from './src/rooms';
const bus = new Bus();
listen(bus);
void new Desk(bus).checkIn({ id: 1 });`,
};

async function textsOf(plan: object): Promise<string[]> {
  const { calls, stderr } = await runProject({ files, command: 'tsx main.test.ts', plan });
  expect(stderr).toBe('');
  return calls.flatMap(({ code }) => code?.written ?? (code?.registration ? `at ${code.registration}` : []));
}

test('a recording has calls as written, handlers, and a repeat limit for each literal', async () => {
  expect(await textsOf({ repeatsMax: 2 })).toEqual([
    'wrap(…)',
    "bus.on('Rooms:assign', …)",
    "bus.call('Rooms:assign', guest.id, …)",
    "at bus.on('Rooms:assign', …)",
    "dumpRun('day-*')",
    "note('seen', id)",
    "note('seen', id)",
    "note('left', bus)",
  ]);
});

test('in any file, a drawn alias, word of a literal or registration is recorded', async () => {
  expect(await textsOf({ files: [], functions: ['checkIn', 'assign', 'dumpRun'] })).toEqual([
    "bus.call('Rooms:assign', guest.id, …)",
    "at bus.on('Rooms:assign', …)",
    "dumpRun('day-*')",
  ]);
  expect(await textsOf({ files: [], functions: ['on'] })).toEqual(["at bus.on('Rooms:assign', …)"]);
});

test('a call that passes a drawn function on is recorded', async () => {
  const main =
    'function send() {}\nfunction start(pool) { pool.submit(send, 1); pool.close(); }\nstart({ submit() {}, close() {} });';
  const { calls } = await runProject({
    files: { 'a.js': main },
    command: 'node a.js',
    plan: { functions: ['start', 'send'] },
  });
  expect(calls.map(({ code }) => code?.written)).toEqual([undefined, 'pool.submit(send, …)']);
});
