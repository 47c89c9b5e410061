// Scenarios, thin passes, explanations and advice, as a user meets them.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { captureIo } from '../testing/index.ts';
import type { RunVerdict } from '../core/verdict/index.ts';
import { runProgram } from './index.ts';

async function run(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0.0.0'), out: io.printed(), err: io.complained() };
}

const home = process.cwd();
beforeEach(() => {
  process.chdir(mkdtempSync(join(tmpdir(), 'asdrawn-')));
});
afterEach(() => {
  const folder = process.cwd();
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

const read = (file: string) => readFileSync(file, 'utf8');
const draw = (...lines: string[]) => {
  writeFileSync('d.mmd', ['sequenceDiagram', ...lines, ''].join('\n'));
};

/** Each request is its label and its queries. One that begins with `+` continues the trace before it. */
function trace(...requests: readonly string[][]): string[] {
  let traces = 0;
  const events = requests.flatMap(([first = '', ...queries], at) => {
    const [id, traceId] = [`r${at}`, `t${first.startsWith('+') ? traces : ++traces}`];
    return [
      { from: 'Client', to: 'Api', kind: 'call', label: first.replace('+', ''), id, traceId },
      ...queries.flatMap((label, nth) => [
        { from: 'Api', to: 'Db', kind: 'call', label, id: `${id}q${nth}`, parent: id, traceId },
        { from: 'Db', to: 'Api', kind: 'reply', label: 'OK', status: 200, replyTo: `${id}q${nth}`, traceId },
      ]),
      { from: 'Api', to: 'Client', kind: 'reply', label: '200', status: 200, replyTo: id, traceId },
    ];
  });
  writeFileSync(
    't.ndjson',
    [{ kind: 'begin' }, ...events, { kind: 'end' }].map((one) => JSON.stringify(one)).join('\n'),
  );
  return ['--trace', 't.ndjson'];
}

const LIST = ['GET /notes', 'SELECT notes'];
const CREATE = ['POST /notes', 'INSERT notes'];
const story = ([request, query]: string[]) => [`Client->>Api: ${request}`, `Api->>Db: ${query}`, 'Api-->>Client: 200'];
const block = (title: string, calls: string[]) => [
  'rect rgb(9,9,9)',
  `Note over Api: ${title}`,
  ...story(calls),
  'end',
];

async function results(...args: string[]) {
  const { specs } = JSON.parse((await run('check', 'd.mmd', '--json', ...args)).out) as RunVerdict;
  return specs.map(({ spec, outcome }) => `${spec.name}: ${outcome}`);
}

describe('a diagram with two titled stories', () => {
  beforeEach(() => {
    draw(...block('List', LIST), ...block('Create', CREATE));
  });

  test('without a binding, check suggests scenarios', async () => {
    expect((await run('check', 'd.mmd', ...trace(CREATE, LIST, LIST))).out).toContain(
      'separate sections (lines 4, 10), bind them',
    );
  });

  test.each(['bind', 'init'])(
    '%s gives each its own result, which a bug in the other leaves alone',
    async (command) => {
      await run(command, 'd.mmd', ...trace(CREATE, LIST, LIST));
      expect(await results(...trace(LIST, CREATE, CREATE))).toEqual([
        'd.mmd > List: conforms',
        'd.mmd > Create: conforms',
      ]);
      const bug = trace(LIST, ['POST /notes']);
      expect(await results(...bug)).toEqual(['d.mmd > List: conforms', 'd.mmd > Create: violates']);
      expect(await results(...bug, '--diagram', 'd.mmd > List')).toEqual(['d.mmd > List: conforms']);
    },
  );

  test('a story that the sample lacks may stay untested, but one that it had may not', async () => {
    await run('bind', 'd.mmd', ...trace(LIST));
    expect((await run('check', 'd.mmd', ...trace(LIST))).out).toContain('1 conforms, 1 not exercised (exit code 0)');
    expect((await run('check', 'd.mmd', ...trace(LIST, ['POST /notes']))).code).toBe(1);
    expect((await run('check', 'd.mmd', ...trace(CREATE))).code).toBe(4);
    expect((await run('check', 'd.mmd', '--sure', ...trace(LIST))).code).toBe(3);
  });

  test('phases with one trace ID stay together, even if the sample has a bug', async () => {
    await run('bind', 'd.mmd', ...trace(CREATE, ['+GET /notes', 'SELECT notes']));
    expect(read('d.bindings.yaml')).not.toContain('scenario:');
  });

  test('update edits one scenario and its list of checked arrows', async () => {
    await run('bind', 'd.mmd', ...trace(CREATE, LIST, LIST));
    const changed = trace(LIST, ['POST /notes']);
    expect((await run('update', 'd.mmd', '--write', ...changed)).code).toBe(0);
    expect(read('d.mmd') + read('d.bindings.yaml')).not.toContain('INSERT');
    expect(await run('check', 'd.mmd', ...changed)).toMatchObject({ code: 0, err: '' });
  });

  test('a scenario that is not drawn is an error at its line', async () => {
    writeFileSync('d.bindings.yaml', 'scenario: Craete\n');
    const { code, err } = await run('check', 'd.mmd', ...trace(LIST));
    expect([code, err]).toEqual([2, expect.stringMatching(/yaml:1:11 BND145[^]*did you mean "Create"/u)]);
  });
});

test('stories without marks are separated only if the later one runs first', async () => {
  draw(...story(LIST), ...story(CREATE));
  expect((await run('bind', 'd.mmd', '--out', '-', ...trace(LIST, LIST, CREATE))).out).not.toContain('scenario:');
  expect((await run('bind', 'd.mmd', '--out', '-', ...trace(CREATE, LIST))).out).toContain(
    'scenario: "Client -> Api: POST',
  );
});

test('a phase under a note is not split off because the sample lacks it', async () => {
  draw('Note over Api: First', ...story(LIST), 'Note over Api: Then', ...story(CREATE));
  await run('bind', 'd.mmd', ...trace(LIST));
  const { code, out } = await run('check', 'd.mmd', ...trace(LIST));
  expect([code, out]).toEqual([1, expect.stringMatching(/next: the binding was guessed.*\n.* explain d.mmd --trace/u)]);
});

test('a flow that lacks one request is not taken for separate sections', async () => {
  draw('Note over Api: First', ...story(LIST), 'Note over Api: Then', ...story(CREATE));
  expect((await run('check', 'd.mmd', ...trace(LIST))).out).not.toContain('scenarios');
});

test('a self-arrow above the first request is no scenario', async () => {
  draw('Client->>Client: open the page', ...block('List', LIST));
  expect((await run('bind', 'd.mmd', '--out', '-', ...trace(LIST))).out).not.toContain('scenario:');
});

describe('a diagram with an optional call', () => {
  const lines = ['Client->>Api: GET /notes', 'Api->>Db: SELECT notes', 'opt', 'Api->>Db: SELECT tags', 'end'];
  const BOTH = [...LIST, 'SELECT tags'];
  beforeEach(() => {
    draw(...lines, 'Api-->>Client: 200');
  });

  test('every report says that a pass without it is thin', async () => {
    const files = ['html', 'markdown', 'junit', 'sarif'];
    const { code, out } = await run(
      'check',
      'd.mmd',
      ...trace(LIST),
      ...files.flatMap((name) => [`--${name}`, `r.${name}`]),
    );
    expect(code).toBe(0);
    for (const text of [out, ...files.map((name) => read(`r.${name}`))])
      expect(text).toContain('conforms in part (2 of 3 calls checked)');
    expect((await run('check', 'd.mmd', ...trace(BOTH))).out).not.toContain('in part');
  });

  test('a run that checks fewer arrows than the sample does not pass, even after the lines have moved', async () => {
    await run('bind', 'd.mmd', ...trace(BOTH));
    draw('%% moved', ...lines, 'Api-->>Client: 200');
    expect((await run('check', 'd.mmd', ...trace(LIST, BOTH))).code).toBe(0);
    const { code, out } = await run('check', 'd.mmd', ...trace(LIST));
    expect([code, out]).toEqual([3, expect.stringContaining('"checked": line 6 (never seen)')]);
    expect((await run('check', 'd.mmd', ...trace(LIST), '--partial')).code).toBe(0);
  });

  test('an entry for an arrow that is gone gives a warning', async () => {
    writeFileSync('d.bindings.yaml', 'checked: [SELECT users]\n');
    expect(await run('check', 'd.mmd', ...trace(BOTH))).toMatchObject({
      code: 0,
      err: expect.stringContaining('BND146'),
    });
  });

  test('an entry that is only the word unobservable gives a warning', async () => {
    writeFileSync('d.bindings.yaml', 'messages: { SELECT tags: unobservable }\n');
    expect((await run('check', 'd.mmd', ...trace(BOTH))).err).toContain('hint: write { unobservable: REASON }');
  });

  test('bind says which line its sample left unprotected', async () => {
    expect((await run('bind', 'd.mmd', ...trace(LIST))).out).toMatch(
      /catches \d of \d planted faults; line 5 is not protected \(2 of 3 calls checked\)\n/u,
    );
  });
});

test('bind writes a binding for each file of a folder that the sample exercises', async () => {
  mkdirSync('docs');
  for (const [name, calls] of Object.entries({ list: LIST, create: CREATE }))
    writeFileSync(`docs/${name}.mmd`, ['sequenceDiagram', ...story(calls)].join('\n'));
  writeFileSync('docs/other.md', '```mermaid\nsequenceDiagram\nX->>Y: PUT /z\n```\n');
  expect((await run('bind', 'docs', ...trace(LIST, CREATE))).code).toBe(0);
  expect(readdirSync('docs').filter((file) => file.endsWith('.yaml'))).toEqual([
    'create.bindings.yaml',
    'list.bindings.yaml',
  ]);
  expect((await run('check', 'docs/create.mmd', 'docs/list.mmd', ...trace(CREATE, LIST))).code).toBe(0);
});

describe('the next step after a violation', () => {
  const next = async (...requests: string[][]) =>
    /next: (.*)/u.exec((await run('check', 'd.mmd', ...trace(...requests))).out)?.[1];

  test('is to fix the code if other runs follow the diagram', async () => {
    draw(...story(LIST));
    expect(await next(LIST, ['GET /notes'])).toMatch(/^fix the code/u);
  });

  test('is to update the diagram if no run follows it', async () => {
    draw('Client->>Api: GET /notes', 'Api->>Db: SELECT tags', 'Api->>Db: SELECT notes', 'Api-->>Client: 200');
    expect(await next(LIST, LIST)).toMatch(/^no run follows the diagram here, so update it/u);
  });

  test('is to review if another message passes between the same participants', async () => {
    draw(...story(['GET /notes', 'Load the notes']));
    expect(await next(LIST, LIST)).toMatch(/under another name; if so, say which it is/u);
  });
});

describe.each(['', 'closed: false\n'])('conforming runs with the binding %j', (binding) => {
  test.each([
    ['once', ['SELECT notes', 'SELECT tags'], true],
    ['twice', ['SELECT notes', 'SELECT tags', 'SELECT tags'], false],
    ['too early', ['SELECT tags', 'SELECT notes'], false],
  ])('pass once the advice is followed, when an undrawn query comes %s', async (_, queries, isAdvised) => {
    draw(
      'Client->>Api: GET /notes',
      'Api->>Db: SELECT notes',
      'opt',
      'Api->>Db: Select the tags',
      'end',
      'Api-->>Client: 200',
    );
    if (binding !== '') writeFileSync('d.bindings.yaml', binding);
    const sample = trace(['GET /notes', ...queries]);
    const { code, out } = await run('check', 'd.mmd', ...sample);
    const advice = /^add to .*\n((?: {2}.*\n)+)/mu.exec(out)?.[1]?.replace(/^ {2}/gmu, '');
    const settling = /is intended, add to .*\n((?: {4}.*\n)+)/u.exec(out)?.[1]?.replace(/^ {4}/gmu, '');
    expect([code, advice !== undefined || !isAdvised]).toEqual([3, true]);
    writeFileSync('d.bindings.yaml', `${binding}${advice ?? settling}`);
    expect((await run('check', 'd.mmd', ...sample)).code).toBe(0);
  });
});

describe('explain with a trace', () => {
  beforeEach(() => {
    draw(
      'Client->>Api: GET /notes',
      'Api->>Db: SELECT notes',
      'opt',
      'Api->>Db: Load the tags',
      'end',
      'Api-->>Client: 200',
    );
  });

  test('shows what each arrow matched and catches, and what an unmatched arrow may mean', async () => {
    const { code, out } = await run('explain', 'd.mmd', ...trace([...LIST, 'SELECT users', 'SELECT tags']));
    expect(code).toBe(0);
    expect(out).toMatch(
      /SELECT notes {2}\[checked\]\n +matched +1 × Api → Db +SELECT notes\n +catches +dropped, doubled, retargeted\n +misses +failed/u,
    );
    expect(out).toMatch(
      /\[never seen\]\n +misses +doubled, failed\n +nearest +1 × Api → Db +"SELECT tags"\n[^]*line 5 is not protected .*\n$/u,
    );
  });

  test('prints JSON, but only with a trace', async () => {
    const { out } = await run('explain', 'd.mmd', '--json', ...trace([...LIST, 'SELECT tags']));
    expect(JSON.parse(out)).toMatchObject({
      specs: [
        {
          strength: { unprotected: [2] },
          arrows: [{}, { misses: ['failed'] }, { nearest: [{ labels: ['SELECT tags'] }] }, {}],
        },
      ],
    });
    expect(await run('explain', 'd.mmd', '--json')).toMatchObject({ code: 2, out: '' });
  });
});

test('a summary names the one diagram that fails by matching nothing, and what to do', async () => {
  const section = (name: string, calls: string[]) => [
    `# ${name}`,
    '```mermaid',
    'sequenceDiagram',
    ...story(calls),
    '```',
  ];
  const sections = Array.from({ length: 21 }, (_, at) => section(`List ${at}`, LIST));
  writeFileSync('d.md', [...sections.flat(), ...section('Create', CREATE)].join('\n'));
  const { code, out } = await run('check', 'd.md', ...trace(LIST));
  expect([code, out]).toEqual([4, expect.stringMatching(/in:\n {2}d.md#Create\n {2}next: add a test/u)]);
});
