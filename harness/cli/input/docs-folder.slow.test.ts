import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { verdictIo } from '../../testing/cli/capture-io.ts';
import { runProgram } from '../index.ts';
import { loadSpecs } from './specs.ts';

const page = (body: string, info = 'mermaid') => `\`\`\`${info}\nsequenceDiagram\n${body}\n\`\`\`\n`;
const TRACE = '{"seq":1,"from":"A","to":"B","kind":"async","label":"ping","attributes":{"size":"12"}}\n';
const forbid = (when: string) => `forbid:\n  big:\n    match: 'A -> B: ping'\n    when: ${when}\n`;

const figure = (last = '|<-- bye ---|') =>
  ['', 'X           Y', '|           |', '|--- hi --->|', '|<-- ho ----|', last, '', 'Figure 2: Greet\n'].join(
    '\n    ',
  );

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  write({ 'docs/ok.md': page('A-)B: ping'), 't.ndjson': TRACE });
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(files: Record<string, string>, below = '') {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, below, name)), { recursive: true });
    writeFileSync(join(folder, below, name), text);
  }
}

/** `./` stands for the test's folder. */
async function run(command: string): Promise<string> {
  const io = verdictIo();
  const args = (command.startsWith('merge') ? command : `${command} --trace ./t.ndjson`)
    .split(' ')
    .map((arg) => (arg.startsWith('./') ? join(folder, arg) : arg));
  const code = await runProgram(io, args, '0.0.0');
  return `exit ${code}\n${io.complained()}${io.printed()}`.replaceAll(`${folder}/`, '');
}

test.each<[string, Record<string, string>, RegExp]>([
  [
    'a broken diagram does not hide the others',
    { 'two.md': page('A->>: x') + page('A-)B: ping') },
    /^exit 2.*MER104.*ok\.md.*two\.md \(2\)/s,
  ],
  [
    'an unused MDX diagram with a binding fails',
    { 'new.mdx': page('X-)Y: z'), 'new.bindings.yaml': 'closed: true' },
    /^exit 4/,
  ],
  ['an unused figure outside a fence is listed', { 'new.md': figure() }, /^exit 0.*Greet/s],
  ['it fails if it has a binding', { 'new.md': figure(), 'new.bindings.yaml': 'closed: true' }, /^exit 4/],
  [
    'it does not take the binding of the diagram beside it',
    { 'ok.md': figure() + page('A-)B: ping').replace(/^/, '\n'), 'ok.bindings.yaml': 'participants: { A: A }' },
    /^exit 0.*Greet/s,
  ],
  ['an unused Markdown diagram fails', { 'old.md': page('X-)Y: z') }, /^exit 4/],
  ['unused diagrams alone never pass', { 'ok.md': 'Prose.', 'new.mdx': page('X-)Y: z') }, /^exit 4/],
  ['prose that is too deep to parse is not an error', { 'deep.md': `${'>'.repeat(99)} # x` }, /^exit 0/],
  [
    "a list does not take another file's binding",
    { 'ok.txt': '1. a\n1. b', 'ok.bindings.yaml': 'closed: true' },
    /^exit 0/,
  ],
  [
    'a list with its own binding is a spec',
    { 's.md': '1. a\n3. b', 's.bindings.yaml': 'closed: true' },
    /^exit 2.*STP103/s,
  ],
  ['deep folders are searched', { [`${'d/'.repeat(20)}deep.md`]: page('A-)B: ping\nB-)A: pong') }, /^exit 1/],
  [
    'unchecked diagrams are all named in one finding',
    { 'a.org': page('X->>Y: z'), 'b.ts': '// sequenceDiagram\n// X->>Y: z', 'c.md': page('X->>Y: z', 'js') },
    /^exit 3.*fix or exclude docs\/a\.org:2 \(DOC301\), docs\/b\.ts:1 \(DOC301\), docs\/c\.md:2/s,
  ],
  ['other PlantUML types are not an error', { 'c.pu': '@startuml\nclass A\n@enduml' }, /^exit 0(?!.*c\.pu)/s],
  [
    'a reply that cannot be checked is named',
    { 'p.puml': 'opt\nX -> Y: a\nend\nopt\nX -> Y: b\nend\nY --> X' },
    /^exit 4.*CON105 warning: this reply/s,
  ],
  ['broken PlantUML is an error', { 'p.wsd': 'A -> B ping' }, /^exit 2.*p\.wsd:1:8 PUM101/s],
  [
    'unsupported PlantUML is named',
    { 'p.puml': 'A -> B: %date()' },
    /^exit 3.*p\.puml:1:1 PUM103 warning: this diagram was not checked/s,
  ],
  [
    'unsupported PlantUML with a binding is an error',
    { 'p.puml': 'A -> B: %date()', 'p.bindings.yml': 'closed: true' },
    /^exit 2/,
  ],
  [
    'a violation in an included file has its own location, and the file is not a spec itself',
    { 'a/p.puml': '@startuml\nA ->> B: ping\n!include ../part.iuml\n@enduml', 'part.iuml': '\nB -> C: pong' },
    /^exit 1.*docs\/part\.iuml:2.*2 diagrams/s,
  ],
  [
    'a reference to a broken diagram is not checked',
    { 'p.puml': 'ref over A: q\nA -> B: ping', 'q.puml': 'A -> B: x\nend' },
    /^exit 2.*CLI303/s,
  ],
  ['a type error in an expression does not pass', { 'ok.bindings.yaml': forbid('size > 5') }, /^exit 3.*string > int/s],
  ['the corrected expression is checked', { 'ok.bindings.yaml': forbid('int(size) > 5') }, /^exit 1/],
])('%s', async (_, files, expected) => {
  write(files, 'docs');
  expect(await run('check ./docs')).toMatch(expected);
});

test.each([
  'ok.binding.yml',
  'ok.md.bindings.yaml',
  'ok-bindings.yaml',
  'ok.bindigns.yaml',
  'ok.bindings.json',
  'bindings.yaml',
])('%s is reported as a binding that was not read', async (name) => {
  write({ [name]: 'closed: true' }, 'docs');
  expect(await run('check ./docs')).toContain(`docs/${name}:1:1 CLI301`);
});

test('--bindings selects a variant, which is otherwise ignored without a warning', async () => {
  write({ 'docs/ok.strict.bindings.yaml': forbid('has(size)') });
  expect(await run('check ./docs')).toMatch(/^exit 0(?!.*CLI301)/s);
  expect(await run('check ./docs --bindings strict')).toMatch(/^exit 1/);
  expect(await run('check ./docs --bindings strct')).toMatch(/^exit 2.*CLI302/s);
  expect(await run('check ./docs --max-files 1')).toMatch(/^exit 2.*CLI104/s);
});

test.each(['../outside.txt', 'link.inc'])('!include %s is read only if it is inside the project', async (target) => {
  write({ 'outside.txt': 'A ->> B: ping', 'docs/p.puml': `!include ${target}` });
  symlinkSync(join(folder, 'outside.txt'), join(folder, 'docs/link.inc'));
  expect(await run('check ./docs/p.puml')).toMatch(/^exit 2.*PUM104.*outside the project/s);
  mkdirSync(join(folder, '.git'));
  expect(await run('check ./docs/p.puml')).toMatch(/^exit 0/);
});

test('!include is also looked for in the folders above, but not outside the project', async () => {
  write({ 'docs/a/b/p.md': '```plantuml\n!include parts/ping.iuml\n```', 'parts/ping.iuml': 'A ->> B: outside' });
  expect(await run('check ./docs')).toMatch(/^exit 3.*PUM104.*1 diagram/s);
  write({ 'docs/parts/ping.iuml': 'A ->> B: ping' });
  expect(await run('check ./docs --sure')).toMatch(/^exit 0.*2 diagrams: 2 conform/s);
  write({ 'docs/a/b/parts/ping.iuml': 'A ->> B: ping\nB ->> A: nearest' });
  expect(await run('check ./docs')).toMatch(/^exit 1.*nearest/s);
});

test.each([
  ['refund.puml', '@startuml\nX ->> Y: refund\n@enduml\n'],
  ['refund.md', '```plantuml\nX ->> Y: refund\n```\n'],
  ['refund.mdx', page('X-)Y: refund')],
  ['refund.rst', '.. mermaid::\n\n   sequenceDiagram\n   X-)Y: refund\n'],
  ['refund.html', '<pre class="mermaid">\nsequenceDiagram\nX-)Y: refund\n</pre>\n'],
])('a diagram in %s fails a folder if it matches no event, until the config allows that', async (name, text) => {
  write({ [`docs/${name}`]: text });
  expect(await run('check ./docs')).toMatch(/^exit 4/);
  write({ 'asdrawn.config.yaml': `version: 1\nallowUnexercised: [docs/${name}]\n` });
  expect(await run('check ./docs --config ./asdrawn.config.yaml')).toMatch(/^exit 0.*1 not exercised/s);
});

test('an aasvg figure fails a folder only if it is unreadable, violated or has a binding', async () => {
  const figure = (row: string) => `~~~ aasvg\nX              Y\n|---- z ------>|\n${row}\n|              |\n~~~\n`;
  write({ 'docs/draft.md': figure('|              |') });
  expect(await run('check ./docs')).toMatch(/^exit 0.*not exercised/s);
  write({ 'docs/draft.md': figure('|--------------|') });
  expect(await run('check ./docs')).toMatch(/^exit 3.*DOC301 warning: this diagram was not checked/s);
  expect(await run('check ./docs/draft.md')).toMatch(/^exit 2.*ASC110/s);
  write({ 'docs/draft.bindings.yaml': 'closed: true' });
  expect(await run('check ./docs')).toMatch(/^exit 2.*ASC110/s);
});

test('a large folder gets a summary that names every failure and counts the rest', async () => {
  write({ 'docs/idle.md': page('X-)Y: z').repeat(30), 'docs/bad.md': page('A-)B: ping\nB->>A: pong').repeat(7) });
  const output = await run('check ./docs');
  expect(output).toMatch(/^exit 1.*30 diagrams matched no event, in:\n {2}docs\/idle\.md \(30\).*diagrams in detail/s);
  expect(output.match(/^✗ violates .*bad\.md/gm)).toHaveLength(7);
  expect(output.match(/^ +because /gm)).toHaveLength(5);
  expect(output).toMatch(/^✓ conforms +ok\.md/m);
  expect(await run('check ./docs --json')).toContain('idle.md (30)');
});

test.each([
  ['retry: "2"\nretryOn: ["503"]\nmessages: { ping: { times: "1" } }', /^exit 0/],
  ['unordered: [[204, ping]]', /^exit 0/],
  ['unordered: [[205, ping]]', /^exit 2(?!.*BND105).*205/s],
  ['retry: "101"', /^exit 2.*BND105/s],
  ['exclusive: "true"', /^exit 2.*remove the quotes/s],
  ['messages:\n\u00a0\u00a0ping: ping', /^exit 2.*yaml:2:1 BND107 this is a no-break space \(U\+00A0\)/s],
  ['# a\u00a0comment\nretry: x', /^exit 2(?!.*no-break).*BND105/s],
])('the binding %j gives %s', async (binding, expected) => {
  write({
    'docs/ok.md': page('A->>B: GET /a\nB-->>A: 204\nA-)B: ping'),
    'docs/ok.bindings.yaml': binding,
    't.ndjson': [
      { seq: 1, from: 'A', to: 'B', kind: 'call', label: 'GET /a' },
      { seq: 2, from: 'B', to: 'A', kind: 'reply', label: '204', status: 204, replyTo: 1 },
      { seq: 3, from: 'A', to: 'B', kind: 'async', label: 'ping' },
    ]
      .map((event) => `${JSON.stringify(event)}\n`)
      .join(''),
  });
  expect(await run('check ./docs')).toMatch(expected);
});

test.each([
  ['version: "1"', /^exit 2.*remove the quotes/s],
  ['version:\u00a01', /^exit 2.*:1:9 CFG101 this is a no-break space/s],
])('the config %j gives %s', async (config, expected) => {
  write({ 'c.yaml': config });
  expect(await run('check ./docs --config ./c.yaml')).toMatch(expected);
});

test('paths from a shell glob may overlap and include a how-to list', async () => {
  write({ 'docs/setup.md': '1. Clone\n1. Run' });
  expect(await run('check ./docs/ok.md ./docs/setup.md ./docs')).toBe(await run('check ./docs'));
});

test.each([
  'check ./docs --html',
  'check ./docs --junit',
  'check ./docs --sarif',
  'check ./docs --markdown',
  'bind ./docs/ok.md --force --out',
])('%s overwrites no spec or trace, whether this run reads it or not', async (command) => {
  write({ 'other.md': page('X-)Y: z'), 'other.json': TRACE, 'asdrawn.config.yaml': 'version: 1' });
  for (const file of ['docs/ok.md', 't.ndjson', 'other.md', 'other.json', 'asdrawn.config.yaml']) {
    const before = readFileSync(join(folder, file), 'utf8');
    expect(await run(`${command} ./${file}`)).toMatch(/^exit 2.*CLI109/s);
    expect(readFileSync(join(folder, file), 'utf8')).toBe(before);
  }
});

test('reports inside the checked folder are replaced, and not read as specs', async () => {
  write({ 'docs/bad.md': page('A-)B: ping\nB->>A: pong') });
  const command = 'check ./docs --html ./docs/r.html --markdown ./docs/r.md --sarif ./docs/r.json';
  const first = await run(command);
  expect(first).toMatch(/^exit 1/);
  expect(await run(command)).toBe(first);
  expect(await run('check ./docs')).toMatch(/^exit 1(?!.*docs\/r\.)/s);
});

test.each(['--html', '--junit', '--sarif', '--markdown', '--save-result'])(
  '%s loses no file of the user',
  async (flag) => {
    write({ 'README.md': '# Shop', 'package.json': '{"name":"shop"}' });
    expect(await run(`check ./docs ${flag} ./README.md`)).toMatch(/^exit 2.*CLI109.*a document/s);
    expect(readFileSync(join(folder, 'README.md'), 'utf8')).toBe('# Shop');
    expect(await run(`check ./docs ${flag} ./package.json`)).toMatch(/^exit 0\nbackup: package\.json\.bak/);
    expect(readFileSync(join(folder, 'package.json.bak'), 'utf8')).toBe('{"name":"shop"}');
    await run(`check ./docs ${flag} ./out.md`);
    expect(await run(`check ./docs ${flag} ./out.md`)).toMatch(/^exit 0/);
    expect(existsSync(join(folder, 'out.md.bak'))).toBe(false);
  },
);

test.each([
  ['p.puml', 'A -> B: %date()'],
  ['a.org', page('X->>Y: z')],
  ['z.md', '```mermaid\nzenuml\nA->B: x\n```'],
  ['i.md', '```mermaid\n--8<-- "../book.md"\n```'],
])('the skipped diagram in %s blocks a pass', async (name, text) => {
  write({ [name]: text }, 'docs');
  expect(await run('check ./docs --save-result ./r.json')).toMatch(/^exit 3/);
  for (const command of ['check ./docs', 'merge ./r.json'])
    expect(await run(command)).toMatch(new RegExp(`^exit 3.*fix or exclude docs/${name}`, 's'));
  expect(await run('check ./docs --sure --diagram ok.md')).toMatch(/^exit 0/);
});

test('--sure accepts prose, other diagram types and an include of a checked file', async () => {
  write({ 'a.md': '1. a\n2. b', 'f.mmd': 'flowchart\nA-->B', 'i.md': '```mermaid\n--8<-- "./ok.md"\n```' }, 'docs');
  expect(await run('check ./docs --sure')).toMatch(/^exit 0.*DOC302/s);
});

test('an unreadable figure outside a fence blocks a pass', async () => {
  write({ 'docs/new.md': figure('|-----------|') });
  expect(await run('check ./docs')).toMatch(/^exit 3.*new\.md:6.*DOC301/s);
});

test.each(['Figure 2', 'Greet', 'Figure 2: Greet'])(
  '--diagram "%s" selects a figure, and requires it',
  async (diagram) => {
    write({ 'docs/new.md': figure() });
    const { specs } = await loadSpecs([join(folder, 'docs')], { diagram });
    expect(specs).toMatchObject([{ diagram: { name: 'Greet' }, isOptional: false }]);
  },
);
