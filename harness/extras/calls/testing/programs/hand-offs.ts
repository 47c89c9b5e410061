/** Constructs in which work runs at another time or place than its call: continuations, queues and lazy results. */
import { Scope, type Fragment } from './scope.ts';

/** The callee is given the rest of the work. Its reply is drawn where it calls `next`, before it returns. */
export function middleware(scope: Scope): Fragment {
  const [to, name, restName] = [scope.receiver(), scope.name(), scope.name()];
  const [check, rest] = [scope.inside(to).call(), scope.sequence()];
  scope.define(to, {
    node: [`async ${name}(o, next) {`, check.node, ['await next();'], '}'],
    python: [`async def ${name}(self, o, call_next):`, check.python, ['await call_next()']],
  });
  const callee = `${to.toLowerCase()}.${name}`;
  return {
    node: [`await ${callee}(o, async () => {`, rest.node, '});'],
    python: [`async def ${restName}():`, rest.python, `await self.${callee}(o, ${restName})`],
    arrows: [`${scope.self}->>${to}: ${name}()`, ...check.arrows, `${to}-->>${scope.self}: allowed`, ...rest.arrows],
  };
}

/** The callee returns at once, and replies later through a callback. */
export function callback(scope: Scope): Fragment {
  const [to, name, restName] = [scope.receiver(), scope.name(), scope.name()];
  const rest = scope.sequence();
  scope.define(to, {
    node: [`${name}(o, callback) {`, ['setImmediate(() => callback(null));'], '}'],
    python: [
      `def ${name}(self, o, callback):`,
      ['asyncio.get_running_loop().call_soon(lambda: asyncio.ensure_future(callback(None)))'],
    ],
  });
  const callee = `${to.toLowerCase()}.${name}`;
  return {
    node: [
      'await new Promise((resolve) => {',
      [`${callee}(o, async (error) => {`, rest.node, ['resolve();'], '});'],
      '});',
    ],
    python: [
      'finished = asyncio.Event()',
      `async def ${restName}(error):`,
      [...rest.python, 'finished.set()'],
      `self.${callee}(o, ${restName})`,
      'await finished.wait()',
    ],
    arrows: [`${scope.self}->>${to}: ${name}()`, `${to}-->>${scope.self}: loaded`, ...rest.arrows],
  };
}

/** The sender stores a job as data. After the entry has returned, a worker that no arrow calls takes it. */
export function queuedData(scope: Scope): Fragment {
  const { draft } = scope;
  const work = new Scope(draft, 'Porter').sequence();
  scope.define('Inbox', {
    node: ['jobs = [];', 'addJob(o) {', ['this.jobs.push(o);'], '}', 'takeJob() {', ['return this.jobs.shift();'], '}'],
    python: [
      'def __init__(self):',
      ['self.jobs = []'],
      'def addJob(self, o):',
      ['self.jobs.append(o)'],
      'def takeJob(self):',
      ['return self.jobs.pop(0)'],
    ],
  });
  scope.define('Porter', {
    node: ['async drain() {', ['while (inbox.jobs.length > 0) {', ['const o = inbox.takeJob();'], work.node, '}'], '}'],
    python: ['async def drain(self):', ['while self.inbox.jobs:', ['o = self.inbox.takeJob()'], work.python]],
  });
  draft.afterEntry.push({ node: ['await porter.drain();'], python: ['await app.porter.drain()'] });
  draft.lastArrows.push(['loop each job', ['Porter->>Inbox: takeJob()'], work.arrows, 'end']);
  return {
    node: ['inbox.addJob(o);'],
    python: ['self.inbox.addJob(o)'],
    arrows: [`${scope.self}->>Inbox: addJob()`],
  };
}

/** The sender waits for a function that it gives to an undrawn queue, whose worker was started earlier. */
export function queuedFunction(scope: Scope): Fragment {
  const name = scope.name();
  const job = scope.sequence();
  scope.define('Limiter', {
    node: [
      'submit(job) {',
      ['return new Promise((resolve) => this.wake({ job, resolve }));'],
      '}',
      'async work() {',
      [
        'for (;;) {',
        ['const { job, resolve } = await new Promise((wake) => (this.wake = wake));', 'resolve(await job());'],
        '}',
      ],
      '}',
    ],
    python: [
      'def __init__(self):',
      ['self.jobs = asyncio.Queue()'],
      'async def submit(self, job):',
      ['result = asyncio.get_running_loop().create_future()', 'self.jobs.put_nowait((job, result))', 'await result'],
      'async def work(self):',
      ['while True:', ['job, result = await self.jobs.get()', 'result.set_result(await job())']],
    ],
  });
  scope.draft.beforeEntry.push({
    node: ['void limiter.work();'],
    python: ['worker = asyncio.create_task(app.limiter.work())'],
  });
  return {
    node: ['await limiter.submit(async () => {', job.node, '});'],
    python: [`async def ${name}():`, job.python, `await self.limiter.submit(${name})`],
    arrows: job.arrows,
  };
}

/** A call that nothing awaits. Its own calls overlap with the later calls of its sender, or outlive the entry. */
export function background(scope: Scope): Fragment {
  const { random, afterEntry } = scope.draft;
  const isLate = random.oneIn(2);
  const call = scope.call((inner) => {
    const work = inner.sequence();
    return isLate
      ? { ...work, node: ['await o.released;', ...work.node], python: ['await o.released', ...work.python] }
      : work;
  }, false);
  afterEntry.push({
    node: ['release();', 'await new Promise(setImmediate);'],
    python: ['o.released.set_result(None)', 'for _ in range(20):', ['await asyncio.sleep(0)']],
  });
  return {
    node: [`void ${call.expression.node};`],
    python: [`asyncio.create_task(${call.expression.python})`],
    arrows: [`${scope.self}-)${call.to}: ${call.name}()`, ...call.arrows.slice(1)],
  };
}

/** A query is built first, but runs only when it is awaited: a library's thenable in Node, a coroutine in Python. */
export function lazyQuery(scope: Scope): Fragment {
  const earlier = scope.call();
  scope.define('Shelf', { node: [], python: ['async def findMany(self, o):', ['await asyncio.sleep(0)']] });
  return {
    node: ['const query = shelf.findMany(o);', ...earlier.node, 'await query;'],
    python: ['query = self.shelf.findMany(o)', ...earlier.python, 'await query'],
    arrows: [...earlier.arrows, `${scope.self}->>Shelf: findMany()`, `Shelf-->>${scope.self}: rows`],
  };
}
