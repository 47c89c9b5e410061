import { expect, test } from '@jest/globals';
import { runProject, type Project } from '../../testing/recorded-calls.ts';

/** Runs a project both ways, and requires the same output although calls were recorded. */
async function compared(project: Project) {
  const [plain, recorded] = await Promise.all([runProject(project, { isRecorded: false }), runProject(project)]);
  expect([recorded.status, recorded.stdout]).toEqual([plain.status, plain.stdout]);
  expect(recorded.gaps).toEqual([]);
  expect(recorded.calls.length).toBeGreaterThan(0);
  return recorded;
}

const LANGUAGE = `const log = [], attempt = (run) => { try { log.push(run()); } catch (error) { log.push(error instanceof TypeError, error.message); } };
const box = { get inner() { log.push('read'); return { self() { return this === box; }, none: undefined }; }, own() { return this === box; } };
class Base { constructor() { this.kind = new.target.name; } hello() { return 'base'; } }
class Child extends Base {
  #secret() { return 7; }
  constructor() { const early = () => 1; early(); super(); }
  hello(other) { return [super.hello(), this.#secret(), other?.#secret()]; }
}
function strict() { 'use strict'
  return [this, arguments.length, hoisted()]; function hoisted() { return 1, (2, 3) } }
function* count() { try { log.push(yield, yield* [1, 2]); } catch (error) { yield error; } finally { log.push('closed'); } }
async function* stream() { try { yield 1; yield 2; } finally { log.push('stream closed'); } }
async function ticks(name) { log.push(name); await 0; log.push(name); return Promise.resolve(name); }
async function defaults(value = ticks('default')) { throw value; }
const cached = Promise.resolve(), lazy = { then() { log.push('started'); } };
const store = { revoked() { const { proxy, revoke } = Proxy.revocable({}, {}); revoke(); return proxy; }, cached: () => cached, lazy: () => lazy, literal: () => ({ a: 1 }), named: () => () => {} };
async function main() {
  attempt(() => box.inner.self(log.push('argument')));
  attempt(() => [box.own(), (box.own)(), (0, box.own)(), box?.own(), box.own?.(), box['own']()]);
  attempt(() => [box.nothing?.a.b(log.push('never')).c, box.inner.none?.(), box.nothing?.()?.b(), box.nothing?.[0].b()]);
  attempt(() => box.nothing());
  attempt(() => [{}, {}, null].map((one) => one?.toString()));
  attempt(() => typeof store.revoked());
  for (const key of ['own', 'nothing']) attempt(() => [box[key](), strict.call(1), [2].map(strict)]);
  attempt(() => box.nothing.deeper());
  attempt(() => box?.nothing.deeper());
  attempt(() => [new Child().kind, new Child().hello(), new Child, strict(1, 2)]);
  attempt(() => { const local = 5; return eval('local'); });
  attempt(() => [store.cached() === cached, store.lazy() === lazy, store.literal(), store.named().name]);
  attempt(() => [ticks.constructor.name, ticks.length, ticks.name, Object.keys(globalThis).length]);
  attempt(() => { const steps = count(); return [steps.next(), steps.next('a'), steps.return(3)]; });
  outer: for await (const value of stream()) { for await (const other of [cached, 2]) { log.push(value, other); continue outer; } }
  for await (const value of stream()) break;
  let clock = Promise.resolve();
  for (let tick = 0; tick < 9; tick++) clock = clock.then(() => log.push(tick));
  await Promise.all([ticks('a').then((name) => log.push(name)), defaults().catch(() => log.push('caught')), clock]);
  console.log(JSON.stringify(log));
}
main();`;

test.each(['js', 'mjs'])(
  'the language means the same in a .%s file, down to the order of microtasks',
  async (extension) => {
    const { stdout } = await compared({
      files: { [`src/a.${extension}`]: LANGUAGE },
      command: `node src/a.${extension}`,
      plan: {
        objects: ['box', 'store'],
        functions: ['Child', 'strict', 'count', 'stream', 'ticks', 'defaults', 'secret', 'eval'],
      },
    });
    expect(stdout).toContain('box.nothing is not a function');
  },
);

test('V8 reports the same ranges for all of it', async () => {
  const { stdout } = await compared({
    files: {
      'src/a.js': LANGUAGE,
      'ranges.js': `const fs = require('fs');
      for (const name of fs.readdirSync('coverage'))
        for (const { url, functions } of require('./coverage/' + name).result)
          if (url.endsWith('src/a.js')) console.log(JSON.stringify(functions));`,
    },
    command: 'NODE_V8_COVERAGE=coverage node src/a.js && node ranges.js',
    plan: { objects: ['box', 'store'] },
  });
  expect(stdout).toContain('"functionName":"ticks"');
});

test('a rejection that nothing handles still ends the process', async () => {
  const { status, stderr } = await compared({
    files: {
      'src/a.js': `const db = { async save() { throw new Error('lost'); } };\n(function run() { db.save(); })();`,
    },
    command: 'node src/a.js',
    plan: { objects: ['db'] },
  });
  expect([status, stderr]).toEqual([1, expect.stringContaining('Error: lost')]);
});

const TEXTS = `class Theme { static pick(hour) { return hour / Math.abs(2) > 9 ? 'dark' : 'light'; } }
const twice = (text) => text.repeat(2), wrapped = async (list) => await list?.at(0);
function* steps() { try { yield twice; } finally { return (1, /a/) } }
exports.run = () => {
  const inner = [1].map(() => (text) => text.concat(text))[0];
  const scripts = ['(' + twice + ')("a")', \`(\${inner})("b")\`, '(' + Theme.toString() + ').pick(20)'];
  return JSON.stringify([scripts.map((script) => require('vm').runInNewContext(script)), String(wrapped), String(steps)]);
};
exports.inWorker = () => new (require('worker_threads').Worker)('console.log((' + twice + ')("w"))', { eval: true });`;

test.each([
  ['Node', `node -e "const a = require('./src/a.js'); console.log(a.run()); a.inWorker()"`],
  ['Jest', 'jest --transform {}'],
])('under %s, a function has its original text, which runs elsewhere', async (_, command) => {
  const { stdout } = await compared({
    files: { 'src/a.js': TEXTS, 'a.test.js': `test('a', () => void process.stdout.write(require('./src/a').run()));` },
    command,
    plan: { functions: ['repeat', 'concat', 'at'] },
  });
  expect(stdout).toContain('[["aa","bb","dark"],"async (list) => await list?.at(0)"');
});

const HOOKS = `export const load = (url, context, next) => next(url, context);`;

test.each([
  ['no hooks', ''],
  ['tsx', '--import tsx'],
  ['hooks of its own', '--import ./register.mjs'],
])('an imported CommonJS module has the same require in a project with %s', async (_, options) => {
  await compared({
    files: {
      'hooks.mjs': HOOKS,
      'register.mjs': `import { register } from 'node:module';\nregister('./hooks.mjs', import.meta.url);`,
      'src/a.cjs': `exports.keys = () => Object.keys(require).sort().join();`,
      'src/b.mjs': `import { keys } from './a.cjs';\nexport const show = () => console.log(keys());`,
      'main.mjs': `import { show } from './src/b.mjs';\nshow();`,
    },
    command: `node ${options} main.mjs`,
  });
});

test('a source file that is read as data is the original', async () => {
  const { stdout } = await compared({
    files: {
      'src/a.mjs': 'export function a() {}',
      'a.test.mjs': `import fs from 'node:fs';
      import { a } from './src/a.mjs';
      const url = new URL('src/a.mjs', import.meta.url);
      console.log(a(), String(fs.readFileSync(url)), String(await fs.promises.readFile(url)));`,
    },
    command: 'node a.test.mjs',
  });
  expect(stdout).toBe('undefined export function a() {} export function a() {}\n');
});

const CHAIN = `const db = {
  first() { return db; },
  second(fails) {
    if (fails) throw new Error('here');
    return db;
  },
  unused() { return 1; },
};
exports.run = async (fails) => {
  await db
    .first()
    .second(fails)
    .first();
  return fails ? db.unused() : 0;
};`;
const PRINT_STACK = `require('./src/a').run(true).catch(({ stack }) => process.stdout.write(stack.match(/src.a\\.\\w+:\\d+:\\d+/g).join()))`;

test('a stack has the same positions when tsx has put the module on one line', async () => {
  const { stdout } = await compared({
    files: { 'src/a.ts': CHAIN, 'main.js': PRINT_STACK },
    command: 'node --import tsx main.js',
    plan: { objects: ['db'] },
  });
  expect(stdout).toBe('src/a.ts:4:22,src/a.ts:12:6');
});

test.each(['babel', 'v8'])('Jest has the same stack and the same coverage from %s', async (provider) => {
  const { stdout } = await compared({
    files: {
      'src/a.js': CHAIN,
      'a.test.js': `test('a', () => require('./src/a').run(false));\ntest('b', () => ${PRINT_STACK});`,
    },
    // Istanbul's hash, at the end, depends on the folder.
    command: `jest --coverage --coverageProvider ${provider} --coverageReporters json && sed "s|$PWD||g; s|hash.*||" coverage/*.json`,
    plan: { objects: ['db'] },
  });
  expect(stdout).toMatch(/^src\/a.js:4:\d+,src\/a.js:12:.*statementMap/);
});

test('node:test has the same coverage', async () => {
  const { stdout } = await compared({
    files: { 'src/a.js': CHAIN, 'a.test.js': `require('node:test')('a', () => require('./src/a').run(false));` },
    command: 'node --test --experimental-test-coverage --test-reporter lcov a.test.js',
    plan: { objects: ['db'] },
  });
  expect(stdout).toContain('FNDA:0,unused');
});

test("the recorder's own code does not pass through a project's require hook", async () => {
  await compared({
    files: {
      'hook.cjs': `const load = require.extensions['.js'];
require.extensions['.js'] = (module, file) => { console.log(require('node:path').basename(file)); load(module, file); };`,
      'src/a.js': `function main() { return 1; }\nmain();`,
    },
    command: 'node -r ./hook.cjs src/a.js',
  });
});

test.each(['Set.prototype.add', 'Set.prototype.delete', 'WeakMap.prototype.get', 'Map.prototype.set'])(
  'if %s throws while a call is recorded, the program runs on and the loss is named',
  async (method) => {
    const { stdout, results } = await runProject({
      files: {
        'src/till.js': 'const tax = (n) => n + 1;\nexports.total = (n, prepare) => { prepare(); return tax(n); };',
        'main.js': `const { total } = require('./src/till.js'), original = ${method};
        const sum = total(1, () => { ${method} = () => { throw new Error('stubbed'); }; });
        ${method} = original;
        console.log(String(sum));`,
      },
      command: 'node main.js',
    });
    expect([stdout, results.losses]).toEqual(['2\n', [expect.stringMatching(/^a call could not be .*stubbed/u)]]);
  },
);

test('a stack overflow reaches the program, and is no loss', async () => {
  const { stdout, results } = await compared({
    files: {
      'src/deep.js': 'function down() { return down() + 1; }\nexports.down = down;',
      'main.js': `try { require('./src/deep.js').down(); } catch (error) { console.log(error.name); }`,
    },
    command: 'node main.js',
  });
  expect([stdout, results.losses]).toEqual(['RangeError\n', []]);
});

test('an older Node runs the program, and leaves a gap that names the version needed', async () => {
  const { status, stdout, gaps, calls } = await runProject({
    files: {
      'old.cjs': `Object.defineProperty(process.versions, 'node', { value: '24.0.0' });`,
      'src/a.mjs': `export const show = () => console.log('ran');`,
      'main.mjs': `import { show } from './src/a.mjs';\nshow();`,
    },
    command: 'NODE_OPTIONS="--require ./old.cjs $NODE_OPTIONS" node main.mjs',
  });
  expect([status, stdout, calls]).toEqual([0, 'ran\n', []]);
  expect(JSON.stringify(gaps)).toContain('recording needs Node 26 or later');
});
