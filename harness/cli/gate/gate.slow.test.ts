import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { verdictIo } from '../../testing/index.ts';
import type { RunVerdict } from '../../core/verdict/index.ts';
import { runProgram } from '../index.ts';

const home = process.cwd();
const read = (file: string): string => readFileSync(file, 'utf8');
const isVerdict = new Ajv({ strict: false }).compile(JSON.parse(read('specs/verdict.schema.json')) as object);

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

const diagram = (...lines: string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const PAID = diagram('Web->>Api: POST /orders', 'Api-)Db: save', 'Api-->>Web: 201');
const DECLINED = diagram('Web->>Api: POST /orders', 'Api-)Db: release', 'Api-->>Web: 402');
const UNUSED = diagram('Cron->>Backup: start');

/** Each request is the list of what Api sends: a status is its reply, and a text goes to Db. */
function trace(requests: (string | number)[][], attributes: (request: number) => object = () => ({})): void {
  const events = requests.flatMap((steps, index) =>
    [
      { from: 'Web', to: 'Api', kind: 'call', label: 'POST /orders', id: `c${index}` },
      ...steps.map((step) =>
        typeof step === 'number'
          ? { from: 'Api', to: 'Web', kind: 'reply', label: String(step), status: step, replyTo: `c${index}` }
          : { from: 'Api', to: 'Db', kind: 'async', label: step, parent: `c${index}` },
      ),
    ].map((event) => ({ ...event, traceId: `t${index}`, attributes: attributes(index) })),
  );
  const lines = [{ kind: 'begin' }, ...events.map((event, index) => ({ seq: index + 1, ...event }))];
  write('trace.ndjson', lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

const REPORTS = { html: 'out/r.html', junit: 'out/r.xml', sarif: 'out/r.sarif', markdown: 'out/r.md' };
function config(more: object = {}): void {
  write(
    'asdrawn.config.yaml',
    JSON.stringify({ version: 1, specs: 'docs', trace: 'trace.ndjson', reports: REPORTS, ...more }),
  );
}

async function run(...args: string[]) {
  const io = verdictIo();
  const code = await runProgram(io, args, '0');
  return { code, out: io.printed(), all: io.printed() + io.complained() };
}

const numbers = (text: string, pattern: RegExp): number[] =>
  [...text.matchAll(pattern)].map(([, digits]) => Number(digits));
const sum = (text: string, pattern: RegExp): number => numbers(text, pattern).reduce((a, b) => a + b, 0);

/** A diagram's heading lists the outcomes of its runs, unless all have that of the diagram. */
function countInHeadings(html: string, outcome: string): number {
  const stem = outcome.replace(/s$/, '');
  const headings = [...html.matchAll(/<header>((?:(?!<header>)[^])*?)<h2[^]*?checked · (\d+) \w+(?: \(([^)]*)\))?/g)];
  const lists = headings.map(([, own, total, list]) => list ?? `${total} ${own!.replace(/<[^>]*>|[^a-z]/g, '')}`);
  return sum(
    lists.join().replaceAll('expectedfailure', 'violates').replaceAll('unexpectedpass', 'conforms'),
    new RegExp(`(\\d+) ${stem}`, 'g'),
  );
}

/** Runs the gate, and asserts that every format has the same exit code and counts. */
async function gate() {
  const verdict = JSON.parse((await run('check', '--json')).out) as RunVerdict;
  expect([isVerdict(verdict), isVerdict.errors]).toEqual([true, null]);
  const { code, out, all } = await run('check', '--github', '--verbose');
  const [html = '', junit = '', sarif = '', markdown = ''] = Object.values(REPORTS).map(read);
  expect(verdict.exitCode).toBe(code);
  for (const text of [out, html, sarif, markdown])
    expect(new Set(numbers(text, /(?:exit code |exit code <b>|"exitCode": )(\d)/g))).toEqual(new Set([code]));
  expect([
    /<failure|<error/.test(junit),
    sarif.includes('"level": "error"'),
    /^::error/m.test(out),
    markdown.includes('### ✓'),
  ]).toEqual([code !== 0, code !== 0, code !== 0, code === 0]);

  const instances = verdict.specs.flatMap((spec) => spec.instances);
  for (const [column, outcome] of ['conforms', 'violates', 'incomplete', 'inconclusive'].entries()) {
    const count = instances.filter((instance) => instance.outcome === outcome).length;
    expect({
      html: countInHeadings(html, outcome),
      junit: sum(junit, new RegExp(`instances.${outcome}" value="(\\d+)`, 'g')),
      sarif: sum(sarif, new RegExp(`"${outcome}": (\\d+)`, 'g')),
      markdown: sum(markdown, new RegExp(` (\\d+) \\|(?: \\d+ \\|){${3 - column}} \\d+% \\|`, 'g')),
    }).toEqual({ html: count, junit: count, sarif: count, markdown: count });
  }
  const failing = instances.filter(({ outcome }) => outcome !== 'conforms').length;
  expect(sum(out, / {3}(\d+) instances?\b.* drawn /g)).toBe(instances.length);
  expect(sum(sarif, /"occurrenceCount": (\d+)/g)).toBe(failing);
  expect(sum(out, /::(\d+) of \d+ /g)).toBe(failing);
  expect(sum(markdown, /` ?(\d+) of \d+ /g)).toBe(failing);
  expect(sum(junit, /&#10;(\d+) of \d+ /g)).toBe(failing);
  expect(read('summary.md')).toContain(markdown.replace(/<!-- asdrawn sha256:.*\n$/, ''));
  return { code, all, verdict, html, junit, sarif, markdown };
}

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  process.chdir(folder);
  process.env['GITHUB_STEP_SUMMARY'] = 'summary.md';
  write('docs/paid.mmd', PAID);
  trace([['save', 201]]);
  config();
});
afterEach(() => {
  process.chdir(home);
  delete process.env['GITHUB_STEP_SUMMARY'];
  rmSync(folder, { recursive: true });
});

describe('all formats agree with the exit code', () => {
  test('on a pass', async () => {
    expect((await gate()).code).toBe(0);
  });

  test('on violations, grouped by cause and located at the arrow', async () => {
    trace([
      ['save', 201],
      ['save', 500],
      [201, 'save'],
      [201, 'save'],
    ]);
    const { code, all, sarif, junit, html } = await gate();
    expect(code).toBe(1);
    expect(all).toContain(
      '::error file=docs/paid.mmd,line=4,col=1,title=paid.mmd::2 of 4 requests: "201" sent before "save"',
    );
    expect(all).toContain('\n  1 of 4 requests: status 500 instead of "201" (line 4)');
    expect(JSON.parse(sarif).runs[0].results[0]).toMatchObject({
      ruleId: 'out-of-order',
      locations: [{ physicalLocation: { artifactLocation: { uri: 'docs/paid.mmd' }, region: { startLine: 4 } } }],
    });
    expect(junit).toContain('<testsuites name="asdrawn" tests="1" failures="1" errors="0">');
    expect(html).toContain('>✗ 3<');
  });

  test('on an incomplete trace', async () => {
    trace([['save', 201], ['save']]);
    config({ partial: true });
    expect((await gate()).code).toBe(3);
  });

  test('on low coverage', async () => {
    write('docs/paid.mmd', `${PAID}opt\nApi-)Db: audit\nend\n`);
    config({ minCoverage: 100 });
    expect((await gate()).code).toBe(1);
    expect((await run('check', '--min-coverage', '10')).code).toBe(0);
  });

  test('on a broken diagram beside a conforming one', async () => {
    write('docs/broken.mmd', diagram('A->>: hello'));
    expect(await gate()).toMatchObject({
      code: 2,
      verdict: { outcome: 'inconclusive', specs: [{ outcome: 'conforms' }] },
    });
  });
});

describe('the config', () => {
  test('selects specs by glob and exclusion, relative to itself', async () => {
    for (const file of ['docs/old/a.mmd', 'docs/b.mermaid']) write(file, UNUSED);
    config({ specs: ['./docs/**/*.mmd', 'docs/paid.mmd'], exclude: ['docs/old/'] });
    mkdirSync('.git');
    process.chdir('docs');
    expect(await run('check', '--config', '../asdrawn.config.yaml')).toMatchObject({
      code: 0,
      out: expect.stringContaining('1 diagram:'),
    });
    expect((await run('check', 'old/a.mmd', '--config', '../asdrawn.config.yaml')).code).toBe(4);
    expect(read('../out/r.sarif')).toContain('"uri": "docs/old/a.mmd"');
  });

  test('runs its command, unless the command line names a trace', async () => {
    config({ trace: undefined, command: 'echo yes > ran && exit 1' });
    expect((await run('check', '--trace', 'trace.ndjson')).code).toBe(0);
    expect(existsSync('ran')).toBe(false);
    expect((await run('check')).code).toBe(2);
    expect(existsSync('ran')).toBe(true);
  });

  test('shares participant names between diagrams', async () => {
    write('docs/paid.mmd', PAID.replaceAll('Db', 'Storage'));
    config({ participants: { Storage: 'Db', Elsewhere: 'other' } });
    expect((await run('check')).code).toBe(0);
    expect((await run('check', 'docs', '--trace', 'trace.ndjson', '--no-config')).code).toBe(1);
  });

  test('sets rules for all diagrams, and a binding overrides them', async () => {
    write('docs/paid.mmd', PAID.replace('201', 'Done'));
    trace([['save', 500]]);
    expect((await run('check')).code).toBe(3);
    const lenient = (await run('explain', 'docs')).out;
    config({ errors: 'violate' });
    expect((await run('check')).code).toBe(1);
    expect((await run('check', 'docs', '--trace', 'trace.ndjson', '--config-participants-only')).code).toBe(1);
    expect((await run('explain', 'docs')).out).not.toBe(lenient);
    expect((await run('explain', 'docs', '--no-config')).out).toBe(lenient);
    write('docs/paid.bindings.yaml', 'errors: note');
    expect((await run('check')).code).toBe(0);
    config({ errors: 'always' });
    expect(await run('fuzz', 'docs')).toMatchObject({ code: 2, all: expect.stringContaining('Write note or violate') });
  });

  test('lets a diagram be unexercised, but not violated, and not all of them', async () => {
    write('docs/unused.mmd', UNUSED);
    expect((await gate()).code).toBe(4);
    config({ allowUnexercised: ['docs/*.mmd'], minCoverage: 100 });
    expect(await gate()).toMatchObject({ code: 0, all: expect.stringContaining('1 conforms, 1 not exercised') });
    trace([[201]]);
    expect((await gate()).code).toBe(1);
    rmSync('docs/paid.mmd');
    expect((await gate()).code).toBe(4);
  });

  test('accepts an expected failure only while it violates', async () => {
    config({ expectedFailures: [{ diagram: 'docs/paid.mmd', reason: 'saves late' }] });
    expect(await gate()).toMatchObject({ code: 1, all: expect.stringContaining('remove it from expectedFailures') });
    trace([['save']]);
    const { code, all, html, junit, sarif, markdown } = await gate();
    expect(code).toBe(0);
    for (const text of [all, html, junit, sarif, markdown]) expect(text).toContain('saves late');
    expect((await run('check', '--partial')).code).toBe(3);
  });

  test.each([
    [{ allowUnexercised: ['docs/paid.mmd#Other'] }, 'CFG105'],
    [{ specs: ['docs', 'docs/*.mdd'] }, 'CFG107'],
  ])('rejects %j, which matches nothing', async (more, code) => {
    config(more);
    expect(await gate()).toMatchObject({ code: 2, all: expect.stringContaining(code) });
  });
});

test('a participant in the config that no diagram has is reported', async () => {
  trace([['save', 201]]);
  config({ participants: { Db: 'Db', Cache: 'redis' } });
  const { code, all } = await run('check');
  expect([code, all.match(/CFG105.*/g)]).toEqual([
    0,
    [expect.stringContaining('no diagram has a participant "Cache"')],
  ]);
});

describe('alternatives', () => {
  beforeEach(() => {
    write('docs/declined.md', `# Declined\n\n\`\`\`mermaid\n${DECLINED}\`\`\`\n`);
    config({ alternatives: [['docs/paid.mmd', 'docs/declined.md#Declined']] });
  });

  test.each<[string, (string | number)[][], number, string[], string[]]>([
    [
      'each request follows one diagram',
      [
        ['save', 201],
        ['release', 402],
      ],
      0,
      ['conforms'],
      ['conforms'],
    ],
    ['one diagram is not exercised', [['save', 201]], 0, [], ['conforms']],
    ['a request that follows neither is reported once', [[201], ['release', 402]], 1, ['conforms'], ['violates']],
    ['a mixture of both flows fails', [['save', 402]], 1, ['violates'], []],
  ])('%s', async (_name, requests, exitCode, declined, paid) => {
    trace(requests);
    const { code, verdict } = await gate();
    expect(verdict.specs.map(({ instances }) => instances.map(({ outcome }) => outcome))).toEqual([declined, paid]);
    expect(code).toBe(exitCode);
    expect(JSON.stringify(verdict)).not.toContain('entryStatus');
  });

  test('do not list the writes that the other diagram draws', async () => {
    trace([
      ['save', 'delete cart', 201],
      ['release', 402],
    ]);
    const { specs } = JSON.parse((await run('check', '--json')).out) as {
      specs: { undrawnWrites?: { label: string }[] }[];
    };
    expect(specs.map(({ undrawnWrites }) => undrawnWrites?.map(({ label }) => label))).toEqual([
      ['delete cart'],
      ['delete cart'],
    ]);
  });

  test('work with more requests than a verdict normally lists', async () => {
    trace(Array.from({ length: 2_400 }, (_, index) => (index % 2 === 0 ? ['save', 201] : ['release', 402])));
    config({ reports: {}, alternatives: [['docs']] });
    const { code, out } = await run('check');
    expect([code, numbers(out, / {3}(\d+) instances/g)]).toEqual([0, [1_200, 1_200]]);
  });

  test('must have the same instance key', async () => {
    write('docs/paid.bindings.yaml', 'parameters: { order: order }\ninstance: order\n');
    trace([['save', 201]], (order) => ({ order }));
    expect(await run('check')).toMatchObject({ code: 2, all: expect.stringContaining('CFG106') });
  });
});

describe('a run that exits with 2', () => {
  test.each<[string, string[], object]>([
    ['a missing trace', [], { trace: 'missing.ndjson' }],
    ['an invalid config', [], { typo: true }],
    ['an unknown flag', ['--typo'], {}],
    [
      'a missing spec',
      ['missing.mmd', '--no-config', ...Object.entries(REPORTS).flatMap(([name, file]) => [`--${name}`, file])],
      {},
    ],
    ['an unwritable job summary', ['--github'], {}],
  ])('leaves no passing report after %s', async (_name, args, more) => {
    await run('check');
    expect(Object.values(REPORTS).filter(existsSync)).toHaveLength(4);
    config(more);
    process.env['GITHUB_STEP_SUMMARY'] = 'docs';
    expect((await run('check', ...args)).code).toBe(2);
    expect(Object.values(REPORTS).filter(existsSync)).toEqual([REPORTS.junit, REPORTS.sarif, REPORTS.markdown]);
    expect(read(REPORTS.junit)).toContain('tests="1" failures="0" errors="1"');
  });

  test.each(Object.keys(REPORTS))('keeps a spec that was given to --%s by mistake', async (name) => {
    expect((await run('check', `--${name}`, 'docs/paid.mmd')).code).toBe(2);
    expect(read('docs/paid.mmd')).toBe(PAID);
  });
});

test('markup, control characters and workflow commands stay text in every format', async () => {
  const text = '<img src=x> [a](b) `c` | %0A \u001b[31m \u202e ]]>';
  const commands = `\n::warning::x\r::warning::y ##[error]z ${text}`;
  const file = process.platform === 'win32' ? 'a,b' : `::warning::a,b${commands}`;
  write(`${file}.mmd`, PAID.replace('save', `save ${text}`));
  write(`${file}.bindings.yaml`, 'parameters: { order: order }\ninstance: order\n');
  write(`${file}-broken.mmd`, diagram('A->>: ##[error]z'));
  trace([[commands, 201]], () => ({ order: commands, [commands]: commands }));
  for (const specs of [[`${file}.mmd`], [`${file}.mmd`, `${file}-broken.mmd`]]) {
    config({ specs });
    const { all, html, junit, sarif, markdown } = await gate();
    for (const output of [all, html, junit, sarif, markdown]) expect(output).not.toMatch(/[\u001b\r\u202e]/);
    expect(all + (await run('check', '--json')).all).not.toContain('##[');
    const issued = all.split('\n').filter((line) => /^\s*::/.test(line));
    expect(issued).toHaveLength(specs.length + 1);
    for (const line of issued) expect(line).toMatch(/^::(?:error file=[^:,]+,line=\d+,col=\d+,|notice )title=[^:,]+::/);
    expect(issued.join()).toContain('%250A');
    expect(html + junit).not.toMatch(/<img|\]\]>/);
    expect(sarif).not.toContain('[a](b)');
    expect(sarif).toContain(`"uri": "${encodeURIComponent(file)}.mmd"`);
    // The HTML nodes are the comment that identifies the report, and its checksum.
    expect(JSON.stringify(fromMarkdown(markdown)).match(/"type":"(?:html|link|image)"/g)).toHaveLength(2);
  }
});

describe('secrets', () => {
  test.each([
    ['a query string', 'save /x?access_token=FAKE11&key=FAKE12&sig=FAKE'],
    ['a database URL', 'save postgres://app:FAKE@db/x?password=FAKE'],
    ['a connection string', 'save Server=db;Password=FAKE;Database=x'],
    ['Basic credentials', 'save Authorization: Basic FAKEOnB3'],
    ['a JSON body', 'save {"password":"FAKE"}'],
    ['a label that is cut short', `save postgres://app:${'FAKE'.repeat(40)}@db`],
  ])('in %s reach no report, suggestion, binding or code frame', async (_name, label) => {
    trace([[label, 201]], () => ({ statement: label, 'http.request.header.cookie': 'FAKE' }));
    const checked = await gate();
    expect(checked.all).toContain('•••');
    const bound = await run('bind', 'docs/paid.mmd', '--trace', 'trace.ndjson');
    write('trace.ndjson', `{"label":${JSON.stringify(label)},oops}\n{}\n`);
    const broken = await run('check');
    expect(JSON.stringify([checked, bound, read('docs/paid.bindings.yaml'), broken]).match(/.{0,80}fake/gi)).toBeNull();
  });

  test('in instance keys are masked', async () => {
    write('docs/paid.bindings.yaml', 'parameters: { token: token }\ninstance: token\n');
    trace([[201], [201], ['save', 201]], (index) => ({ token: `FAKE${index}` }));
    const checked = await gate();
    expect(JSON.stringify(checked)).not.toContain('FAKE');
    expect(checked.junit).toContain('token=•••');
  });

  test('in an endpoint URL or error response are masked', async () => {
    const server = createServer((request, response) => {
      response
        .writeHead(401, { connection: 'close' })
        .end(`rejected ${request.url ?? ''} ${String(request.headers['x-team'])}`);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    try {
      for (const user of ['', 'ann:FAKE@']) {
        const url = `http://${user}127.0.0.1:${(server.address() as AddressInfo).port}/trace?token=FAKE`;
        const { code, all } = await run('check', '--endpoint', url, '--header', 'X-Team: FAKEteam');
        expect([code, all]).toEqual([2, expect.stringContaining('127.0.0.1')]);
        expect(all).not.toContain('FAKE');
      }
    } finally {
      server.close();
    }
  });
});

describe("in a subfolder, the reports of the parent's config", () => {
  const reports = (): string[] => Object.values(REPORTS).map((path) => read(join('..', path)));
  beforeEach(async () => {
    write('docs/paid.mmd', PAID);
    write('inner/own.mmd', DECLINED);
    trace([['save', 201]]);
    config();
    await run('check');
    process.chdir('inner');
  });

  test.each([
    ['its own diagram', ['own.mmd'], 1],
    ['its own trace', ['--trace', '../trace.ndjson', '--junit', 'own.xml'], 0],
    ['a missing diagram', ['none.mmd'], 2],
    ['a missing trace', ['--trace', 'none.log'], 2],
    ['a mistyped option', ['--trcae', 'app.log'], 2],
  ])('are left alone by a check with %s', async (_, args, code) => {
    for (const path of Object.values(REPORTS)) write(join('..', path), `${read(join('..', path))}\nearlier`);
    const before = reports();
    expect((await run('check', ...args)).code).toBe(code);
    expect(reports()).toEqual(before);
    expect(existsSync('own.xml')).toBe(args.includes('own.xml'));
  });

  test.each([
    ['no arguments', []],
    ['--config', ['../docs', '--config', '../asdrawn.config.yaml']],
  ])('are written by a check with %s', async (_, args) => {
    write('../docs/paid.mmd', DECLINED);
    expect((await run('check', ...args)).code).toBe(1);
    expect(read('../out/r.xml')).toContain('<failure');
  });

  test('have the error of a check without arguments', async () => {
    rmSync('../trace.ndjson');
    expect((await run('check', '--min-coverage', '80')).code).toBe(2);
    expect(read('../out/r.xml')).toContain('trace.ndjson');
    expect(existsSync('../out/r.html')).toBe(false);
  });
});
