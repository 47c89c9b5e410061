import { describe, expect, test } from '@jest/globals';
import { outline, runProject, type ProjectRun } from '../../testing/recorded-calls.ts';

/** Records `main`, which is test code. It gets the exports of `source`, a participant's file, as `app`. */
async function recorded(source: string, main: string, functions: string, files: Record<string, string> = {}) {
  const run = await runProject({
    files: { 'src/app.js': source, 'a.test.js': `const app = require('./src/app.js');\n${main}`, ...files },
    command: 'node a.test.js',
    plan: { functions: functions.split(' ') },
  });
  expect([run.status, run.stderr]).toEqual([0, '']);
  return run;
}

/** The starts and ends of the calls, in order: `load /load`. */
const timeline = ({ calls }: Pick<ProjectRun, 'calls'>): string =>
  calls
    .flatMap(({ start, end = Infinity, code, error }) => [
      { time: start, text: code!.name },
      { time: end, text: `/${code!.name}${error === undefined ? '' : `!${error}`}` },
    ])
    .sort((one, other) => one.time - other.time)
    .map(({ text }) => text)
    .join(' ');

/** For each outermost call, the names of the calls below it. */
const trees = ({ calls }: ProjectRun): string[] =>
  calls
    .filter(({ root }) => root === undefined)
    .map(({ id }) => calls.filter((call) => (call.root ?? call.id) === id))
    .map((tree) => tree.map(({ code }) => code!.name).join(' '));

const AWAITS = `const pause = () => new Promise((done) => setTimeout(done, 2));
const passes = (db) => db.returned();
async function own() { await null; await 1; }
exports.run = async (db) => {
  await db.awaited();
  await passes(db);
  await Promise.all([1].map(() => db.gathered()));
  const soon = db.soon(); await new Promise(setImmediate); await soon;
  const file = db.native(); await file;
  await new Promise((done) => db.handled().then(done));
  db.dropped();
  db.caught().catch(() => {});
  [1].forEach(() => db.inLoop());
  own();
  const late = db.late();
  await pause();
  await db.last();
  await late;
  return db.result();
};`;

test.each(['node a.test.js', 'jest --transform {}'])(
  'under %s, a promise that is not consumed before the next call is found, however quick the callee is',
  async (command) => {
    const { calls } = await runProject({
      files: {
        'src/app.js': AWAITS,
        'a.test.js': `const native = () => require('fs').promises.stat('.');
        const db = new Proxy({}, { get: (_, name) => (name === 'native' ? native : async () => {}) });
        (globalThis.test ?? ((_, run) => run()))('a', () => require('./src/app.js').run(db));`,
      },
      command,
      plan: { functions: ['own', 'passes'] },
    });
    const unawaited = calls.filter(({ awaited = 0 }, at) => awaited > (calls[at + 1]?.start ?? calls[0]!.end!));
    expect(calls).toHaveLength(16);
    expect(unawaited.map(({ code }) => code!.name)).toEqual(['dropped', 'caught', 'inLoop', 'own', 'late']);
  },
);

describe('a call belongs to the code that asked for it', () => {
  const LIMIT = {
    'limit.js': `const waiting = []; let isBusy = false;
    function next() {
      if (isBusy || waiting.length === 0) return;
      isBusy = true;
      const { job, done } = waiting.shift();
      Promise.resolve(job()).then(done).then(() => { isBusy = false; next(); });
    }
    module.exports = (job) => new Promise((done) => { waiting.push({ job, done }); next(); });`,
  };

  test.each([
    ['an arrow function', 'await limit(() => bucket.store());'],
    ['an async function', 'await limit(async () => { await null; await bucket.store(); });'],
    ['a named function', 'function job() { return bucket.store(); } await limit(job);'],
    ['a bound method', 'await limit(bucket.store.bind(bucket));'],
    ['a job that nothing waits for', 'limit(() => bucket.store());'],
  ])('through a limiter that is given %s', async (_, statement) => {
    const run = await recorded(
      `const limit = require('../limit.js'), bucket = { async store() {} };
      exports.upload = async () => { ${statement} };`,
      'app.upload(); app.upload(); app.upload();',
      'upload store',
      LIMIT,
    );
    expect(trees(run)).toEqual(['upload store', 'upload store', 'upload store']);
  });

  test('through a queue that is drained later, with the time of the hand-off', async () => {
    const run = await recorded(
      `const jobs = [];
      exports.place = (mailer) => { mailer.before(); jobs.push(() => mailer.send()); mailer.after(); };
      exports.drain = () => { for (const job of jobs) job(); };`,
      'app.place({ before() {}, send() {}, after() {} }); app.drain();',
      'place',
    );
    expect(trees(run)).toEqual(['place before after send', 'drain']);
    const [, before, after, , send] = run.calls;
    expect([before!.end! < send!.handedOff!, send!.handedOff! < after!.start]).toEqual([true, true]);
  });

  test('but a listener, a hook and a returned function belong to the call that runs them', async () => {
    const run = await recorded(
      `const bus = new (require('events'))(), hooks = [];
      exports.start = async (log) => {
        bus.on('placed', () => log.listened());
        await new Promise((done) => setTimeout(done, 1));
      };
      exports.setUp = (log) => { hooks.push(() => log.hooked()); return () => log.returned(); };
      exports.place = () => { bus.emit('placed'); for (const hook of hooks) hook(); };`,
      `const log = { listened() {}, hooked() {}, returned() {} };
      app.start(log); const later = app.setUp(log); app.place(); later();`,
      'place',
    );
    expect(trees(run)).toEqual([
      'start on',
      'setUp',
      'place emit <anonymous> listened hook hooked',
      '<anonymous> returned',
    ]);
  });
});

describe('with a callback, the reply is the callback', () => {
  const publish = (body: string, main: string, files = {}) =>
    recorded(
      `exports.publish = function publish(db, callback) { ${body} };`,
      `${main}\napp.publish(db, () => {});`,
      'publish load save',
      files,
    );
  const LATER = `const db = { load(done) { setImmediate(done, null); }, save(done) { setImmediate(done, null); } };`;
  const NESTED = 'db.load((error) => { if (error) return callback(error); db.save(callback); });';

  test.each([
    ['later', LATER],
    ['at once', `const db = { load(done) { done(null); }, save(done) { done(null); } };`],
    [
      'in another context',
      `const jobs = [], db = { load(done) { jobs.push(done); }, save(done) { jobs.push(done); } };
      setImmediate(() => { for (const job of jobs) job(null); });`,
    ],
  ])('if it is called %s', async (_, main) => {
    expect(timeline(await publish(NESTED, main))).toBe('publish load /load save /save /publish');
  });

  test('its error is the error of the call', async () => {
    const run = await publish(NESTED, `const db = { load(done) { setImmediate(done, new RangeError()); } };`);
    expect(timeline(run)).toBe('publish load /load!RangeError /publish!RangeError');
  });

  test('so a reply that does not wait comes first', async () => {
    const run = await publish('db.load((error) => {}); callback(null);', LATER);
    expect(timeline(run)).toBe('publish load /publish /load');
  });

  test('also if a library stands between the steps', async () => {
    const run = await publish(`require('../series.js')([(cb) => db.load(cb), (cb) => db.save(cb)], callback);`, LATER, {
      'series.js': `module.exports = function go([first, ...rest], end) { first ? first(() => go(rest, end)) : end(); };`,
    });
    expect(timeline(run)).toBe('publish load /load save /save /publish');
  });

  test('but not for the work of a transaction, or for a listener', async () => {
    const run = await recorded(
      `const db = { transaction(callback) { callback(); }, subscribe(callback) { setImmediate(callback); } };
      exports.run = (log) => { db.transaction(() => log.inside()); db.subscribe(() => log.later()); return 1; };`,
      'app.run({ inside() {}, later() {} });',
      'transaction subscribe',
    );
    expect(timeline(run)).toBe(
      'run transaction callback inside /inside /callback /transaction subscribe /subscribe /run <anonymous> later /later /<anonymous>',
    );
  });
});

test('a lazy query happens when it is awaited, and is unsent if the code drops it', async () => {
  const run = await recorded(
    `exports.run = async (db, reply) => {
      const first = db.first();
      await db.second();
      await first;
      db.dropped();
      db.chained().where();
      const row = db.read();
      const { id = row.id } = db.destructured();
      db.executed().exec();
      db.caught().catch(() => {});
      const kept = db.kept();
      kept.where().limit();
      kept.where();
      await kept;
      reply.code().send();
      return Promise.all([db.passed()]);
    };`,
    `const query = () => ({ then(done) { done(); }, catch() {}, exec() {}, where() { return this; }, limit() { return this; } });
    const reply = { then() {}, code: () => reply, send: () => reply };
    app.run(new Proxy({}, { get: () => () => query() }), reply);`,
    'run',
  );
  const names = outline(run).map((line) => line.replace(/^.*\.| \(mock\)/g, ''));
  expect(names.slice(1, 3)).toEqual(['second', 'first']);
  expect(names.filter((name) => name.includes('(')).map((name) => name.replace(' (unsent)', ''))).toEqual([
    ...['dropped', 'chained', 'where', 'read', 'destructured'],
  ]);
});

test('a statement happens each time that it is run, wherever it was prepared', async () => {
  const { calls } = await recorded(
    `const db = require('sqlite')();
    const count = db.prepare('SELECT free FROM copies');
    exports.lend = (shared) => {
      const insert = db.prepare('INSERT INTO loans VALUES (?)');
      db.prepare('DELETE FROM loans');
      count.get();
      insert.bind(1).run();
      insert.run();
      const [one, other] = [shared.prepare('SELECT a FROM b'), shared.prepare('DELETE FROM b')];
      one.get(other);
    };`,
    `const statement = { get() {} };\napp.lend({ prepare: () => statement });`,
    'lend',
    {
      'node_modules/sqlite/index.js': `class Statement { get() {} run() {} bind() { return new Statement(); } }
      module.exports = () => ({ prepare: () => new Statement() });`,
    },
  );
  expect(calls.slice(1).map(({ code, statement }) => [code!.name, code!.library, statement])).toEqual([
    ['get', 'sqlite', 'SELECT free FROM copies'],
    ['run', 'sqlite', 'INSERT INTO loans VALUES (?)'],
    ['run', 'sqlite', 'INSERT INTO loans VALUES (?)'],
    ['get', undefined, undefined],
  ]);
});

test('a mock is followed through a computed name, and is a gap if it is used as a value', async () => {
  const run = await recorded(
    `const real = { own() {} };
    exports.run = (api, key) => {
      api[key]();
      [1].forEach(api.each);
      api.applied.apply(api);
      [1].forEach(real.own);
      [].push(api.data);
      if (!api) api.never.call(api);
    };`,
    `app.run({ chosen() {}, each() {}, applied() {}, data: 1 }, 'chosen');`,
    'chosen each applied own data never',
  );
  expect(outline(run)).toEqual(['run', '  api.chosen (mock)', '  real.own']);
  expect(run.gaps.map((reason) => reason.split(',')[0])).toEqual([
    'src/app.js:4 uses each as a value',
    'src/app.js:5 uses applied as a value',
  ]);
});

test.each([
  [[], 20],
  [['src/app.js'], 40],
])(
  'with prose for %j, an undrawn function is recorded %i times, or always if it makes a drawn call',
  async (proseFiles, adds) => {
    const { calls } = await runProject({
      files: {
        'src/app.js': `const math = { add() {} }, log = { write() {} }, outer = { around() { log.write(); } };
      exports.run = () => {
        for (let round = 0; round < 2; round++) { for (let i = 0; i < 500; i++) math.add(); log.write(); }
        for (let i = 0; i < 50; i++) outer.around();
      };`,
        'a.test.js': `require('./src/app.js').run();`,
      },
      command: 'node a.test.js',
      plan: { functions: ['write'], proseFiles },
    });
    const count = (name: string) => calls.filter(({ code }) => code!.name === name).length;
    expect(['add', 'around', 'write'].map(count)).toEqual([adds, 50, 52]);
  },
);

test('a hot function is recorded again for the next call, and its helpers never stand in for it', async () => {
  const run = await runProject({
    files: {
      'src/math.js': `function helper() {}
      exports.add = () => { helper(); };`,
      'src/app.js': `const math = require('./math.js');
      exports.run = (log) => { for (let i = 0; i < 5000; i++) { math.add(); if (i === 4000) log.write(); } };`,
      'a.test.js': `const { run } = require('./src/app.js');\nrun({ write() {} });\nrun({ write() {} });`,
    },
    command: 'node a.test.js',
    plan: { functions: ['run', 'write'], entries: ['run'] },
  });
  expect(trees(run)).toEqual(Array(2).fill(`run ${'add helper '.repeat(20)}write`));
});

test('an idle call site notices that its callee has become a mock', async () => {
  const run = await recorded(
    'exports.run = (box) => box.open();\nexports.real = { open: Math.random };',
    'for (let i = 0; i < 15; i++) app.run(app.real);\napp.run({ open() {} });',
    'run',
  );
  expect(trees(run).slice(-2)).toEqual(['run', 'run open']);
});

test('the calls outside a run are cut sooner, and do not count against those inside it', async () => {
  const run = await runProject({
    files: {
      'src/app.js': `function pad() {}
      function table() { for (let i = 0; i < 10; i++) pad(); }
      function run() { table(); }
      exports.main = () => { table(); run(); };`,
      'a.test.js': `require('./src/app.js').main();`,
    },
    command: 'node a.test.js',
    plan: { functions: ['run'], entries: ['run'], repeatsMax: 10 },
  });
  expect(trees(run)).toEqual([`main table${' pad'.repeat(3)} run table${' pad'.repeat(10)}`]);
});

test.each([
  ['', ''],
  ['async', 'await'],
])('a drawn call inside a %s call that is cut is still recorded', async (async, wait) => {
  const run = await recorded(
    `${async} function step(db, i) { ${wait} 0; if (i === 2500) db.save(); }
    exports.run = ${async} (db) => { for (let i = 0; i < 3000; i++) ${wait} step(db, i); };`,
    'app.run({ save() {} });',
    'run save',
  );
  expect(trees(run)).toEqual([`run ${'step '.repeat(20)}save`]);
});

test('a caller that does not wait for an async helper or callback ends before their instant mock', async () => {
  const run = await recorded(
    `async function free(db) { await db.free(); }
    exports.each = async (db) => { [1].forEach(async () => { await db.free(); }); return {}; };
    exports.drops = async (db) => { free(db); };
    exports.awaits = async (db) => { await free(db); };
    exports.returns = async (db) => free(db);`,
    `(async () => { for (const name in app) { await app[name]({ free: async () => 1 }); await new Promise(setImmediate); } })();`,
    'each drops awaits returns',
  );
  expect(timeline(run)).toBe(
    'each free /each /free drops free free /drops /free /free awaits free free /free /free /awaits returns free free /free /free /returns',
  );
});

test('a Mocha test is outside every call, although a library starts it from the context of the last one', async () => {
  const { calls } = await recorded(
    `exports.lend = () => require('queue').start();`,
    `const Runnable = require('mocha/lib/runnable.js');
    require('queue').add(() => new Runnable('second', () => app.lend()).run());
    new Runnable('first', () => app.lend()).run();`,
    'lend',
    {
      'node_modules/queue/index.js': `const jobs = [];
      module.exports = { add: (job) => jobs.push(job), start: () => void setImmediate(() => jobs.shift()?.()) };`,
      'node_modules/mocha/lib/runnable.js': `function Runnable(title, fn) { Object.assign(this, { type: 'test', fn, titlePath: () => [title] }); }
      Runnable.prototype.run = function () { this.fn(); };
      module.exports = Runnable;`,
    },
  );
  expect(calls.filter(({ code }) => code!.name === 'lend').map(({ parent }) => parent)).toEqual([undefined, undefined]);
});

test('a listener belongs to the call that emits, and to its creator if that call has ended', async () => {
  const { calls } = await recorded(
    `const { EventEmitter } = require('node:events');
    function fill(stream) { setImmediate(() => stream.emit('data')); }
    function flush(stream) { stream.emit('data'); }
    function read(stream, db) { stream.on('data', onData); function onData() { db.save(); } }
    exports.run = (db) => { const stream = new EventEmitter(); fill(stream); read(stream, db); flush(stream); };`,
    'app.run({ save() {} });',
    'run fill flush read save',
  );
  const saves = calls.filter(({ code }) => code!.name === 'save');
  expect(saves.map(({ parent }) => calls.find(({ id }) => id === parent)!.code!.name)).toEqual(['flush', 'read']);
});

/** Like Bluebird, it runs all callbacks from one queue, in the async context of whoever started that queue. */
const PROMISE_LIBRARY = `const jobs = [];
const later = (job) => jobs.push(job) === 1 && setImmediate(() => { for (; jobs.length > 0; jobs.shift()) jobs[0](); });
module.exports = class Promise {
  state = 'pending'; waiting = [];
  static resolve() { return Object.assign(new Promise(), { state: 'done' }); }
  isPending() { return this.state === 'pending'; }
  isRejected() { return this.state === 'failed'; }
  settle(state) { this.state = state; this.waiting.forEach(later); }
  when(job) { this.isPending() ? this.waiting.push(job) : later(job); }
  then(step) {
    const next = new Promise();
    this.when(() => {
      try { const inner = step() ?? Promise.resolve(); inner.when(() => next.settle(inner.state)); }
      catch { next.settle('failed'); }
    });
    return next;
  }
};`;

test("a call lasts until its library's promise settles, and owns that promise's callbacks", async () => {
  const run = await recorded(
    `const Promise = require('promises');
    function hold(db) { return Promise.resolve().then(() => db.lock()); }
    exports.buy = (db) => hold(db).then(() => db.pay());`,
    `app.buy({ lock() {}, pay() { throw new Error('declined'); } });`,
    'buy hold lock pay',
    { 'node_modules/promises/index.js': PROMISE_LIBRARY },
  );
  const idOf = (name: string) => run.calls.find(({ code }) => code!.name === name)!.id;
  expect(timeline(run)).toBe('buy hold lock /lock /hold pay /pay!Error /buy!Error');
  expect(run.calls.find(({ id }) => id === idOf('pay'))!.parent).toBe(idOf('buy'));
});
