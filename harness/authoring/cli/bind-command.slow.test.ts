import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../../cli/index.ts';

const DRAWING =
  'sequenceDiagram\n  Browser->>Api: POST /login\n  Api->>Db: find user\n  Db-->>Api: OK\n  Api-->>Browser: 200\n';
const TRACE = [
  '{"kind":"begin","seq":0}',
  '{"seq":1,"from":"web-client","to":"gateway","kind":"call","label":"POST /login","id":"a"}',
  '{"seq":2,"from":"gateway","to":"postgres","kind":"call","label":"SELECT users","id":"b","parent":"a"}',
  '{"seq":3,"from":"postgres","to":"gateway","kind":"reply","label":"row","status":200,"replyTo":"b"}',
  '{"seq":4,"from":"gateway","to":"web-client","kind":"reply","label":"done","status":200,"replyTo":"a"}',
  '{"kind":"end","seq":5}',
].join('\n');

async function run(
  ...args: string[]
): Promise<{ readonly code: number; readonly said: string; readonly complained: string }> {
  const io = captureIo();
  const code = await runProgram(io, args, '0.0.0');
  return { code, said: io.printed(), complained: io.complained() };
}

describe('asdrawn bind', () => {
  const home = process.cwd();
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
    process.chdir(folder);
  });
  beforeEach(() => {
    rmSync('login.bindings.yaml', { force: true });
    writeFileSync('login.mmd', DRAWING);
    writeFileSync('t.ndjson', TRACE);
    writeFileSync('deep.mmd', `${DRAWING}${'opt\n'.repeat(250)}Api->>Db: more\n${'end\n'.repeat(250)}`);
    writeFileSync('two.md', `# One\n\n\`\`\`mermaid\n${DRAWING}\`\`\`\n\n# Two\n\n\`\`\`mermaid\n${DRAWING}\`\`\`\n`);
  });
  afterAll(() => {
    process.chdir(home);
    rmSync(folder, { recursive: true });
  });

  test('writes a binding next to the spec, with which the check conforms', async () => {
    expect((await run('check', 'login.mmd', '--trace', 't.ndjson')).code).toBe(4);
    const { code, said } = await run('bind', 'login.mmd', '--trace', 't.ndjson');
    expect(code).toBe(0);
    expect(said).toMatch(
      /4 of 4 arrows have events in this trace\n {2}the sample conforms \(1 instance\)\n {2}1 rule taken .*\nwritten: login.bindings.yaml\nnext: asdrawn check login.mmd --trace t.ndjson\n/,
    );
    expect((await run('check', 'login.mmd', '--trace', 't.ndjson')).code).toBe(0);
  });

  test('does not count a reply whose status differs from the drawn one', async () => {
    writeFileSync('login.mmd', DRAWING.replace('Browser: 200', 'Browser: 402'));
    const { said } = await run('bind', 'login.mmd', '--trace', 't.ndjson');
    expect(said).toMatch(/3 of 4 arrows have events in this trace; never seen: line 5\n/);
  });

  test('overwrites an existing file only with --force', async () => {
    writeFileSync('login.bindings.yaml', '# mine\n');
    const refused = await run('bind', 'login.mmd', '--trace', 't.ndjson');
    expect(refused.code).toBe(2);
    expect(refused.complained).toMatch(/login.bindings.yaml:1:1 CLI123 [^]*hint: .*--force/);
    expect(readFileSync('login.bindings.yaml', 'utf8')).toBe('# mine\n');
    expect((await run('bind', 'login.mmd', '--trace', 't.ndjson', '--force')).code).toBe(0);
    expect(readFileSync('login.bindings.yaml', 'utf8')).toMatch(/find user: SELECT users/);
  });

  test('--force keeps every earlier version', async () => {
    for (const text of ['# one\n', '# two\n']) {
      writeFileSync('kept.yaml', text);
      expect((await run('bind', 'login.mmd', '--trace', 't.ndjson', '--out', 'kept.yaml', '--force')).said).toContain(
        'backup: kept.yaml.',
      );
    }
    expect(['kept.yaml.bak', 'kept.yaml.2.bak'].map((file) => readFileSync(file, 'utf8'))).toEqual([
      '# one\n',
      '# two\n',
    ]);
  });

  test('--force replaces nothing if the backup cannot be written', async () => {
    const out = `${'x'.repeat(249)}.yaml`;
    writeFileSync(out, '# mine\n');
    expect((await run('bind', 'login.mmd', '--trace', 't.ndjson', '--out', out, '--force')).complained).toContain(
      'CLI502',
    );
    expect(readFileSync(out, 'utf8')).toBe('# mine\n');
  });

  const OTHER = '# edited by hand\ndiagram:   One # this one\nretry: 2\n';
  test.each([
    ['after', `${OTHER}---\ndiagram: two\nclosed: true\n`, OTHER],
    ['before', `---\ndiagram: Two\nclosed: true\n---\n${OTHER}`, OTHER],
    ['missing from', OTHER.trim(), OTHER],
    ['shared with', 'retry: 2\n', 'retry: 2\n'],
  ])('--diagram keeps the other binding when its own is %s it', async (_, before, kept) => {
    writeFileSync('two.bindings.yaml', before);
    await run('bind', 'two.md', '--trace', 't.ndjson', '--diagram', 'Two', '--force');
    const after = readFileSync('two.bindings.yaml', 'utf8');
    expect(after).toContain(kept);
    expect(after).not.toContain('closed: true');
    expect((await run('check', 'two.md', '--trace', 't.ndjson', '--diagram', 'Two')).code).toBe(0);
  });

  test('--diagram does not touch a file that is not valid YAML', async () => {
    writeFileSync('two.bindings.yaml', 'a: [');
    expect((await run('bind', 'two.md', '--trace', 't.ndjson', '--diagram', 'Two', '--force')).complained).toContain(
      'CLI503',
    );
    expect(readFileSync('two.bindings.yaml', 'utf8')).toBe('a: [');
  });

  test.each(['login.mmd', './t.ndjson', 'two.md'])('--force --out never overwrites %s', async (out) => {
    const before = readFileSync(out, 'utf8');
    expect((await run('bind', 'login.mmd', '--trace', 't.ndjson', '--force', '--out', out)).code).toBe(2);
    expect(readFileSync(out, 'utf8')).toBe(before);
  });

  test.each([
    'find user postgres://app:FAKEsecret@db/users',
    'find user password=FAKEsecret',
    'find user Authorization: Bearer FAKEsecret0123456789',
    'GET /users?api_key=FAKEsecret',
  ])('the secret in "%s" is in no suggestion or binding, which still matches', async (label) => {
    for (const trace of [TRACE, TRACE.replace(',"parent":"a"', '')]) {
      rmSync('login.bindings.yaml', { force: true });
      writeFileSync('t.ndjson', trace.replace('SELECT users', label));
      const outputs = [
        await run('check', 'login.mmd', '--trace', 't.ndjson'),
        await run('bind', 'login.mmd', '--trace', 't.ndjson'),
      ];
      expect(JSON.stringify(outputs) + readFileSync('login.bindings.yaml', 'utf8')).not.toContain('FAKE');
      expect((await run('check', 'login.mmd', '--trace', 't.ndjson')).code).toBe(0);
    }
  });

  test('prints with --out -, and writes nothing', async () => {
    const { code, said } = await run('bind', 'login.mmd', '--trace', 't.ndjson', '--out', '-');
    expect(code).toBe(0);
    expect(said).toMatch(/^# A first binding[^]*find user: SELECT users/);
    expect(existsSync('login.bindings.yaml')).toBe(false);
  });

  test('for a document with several diagrams, each binding names its diagram', async () => {
    const { said } = await run('bind', 'two.md', '--trace', 't.ndjson', '--out', '-');
    expect(said.split('---\n').map((text) => /^diagram: (.*)$/mu.exec(text)?.[1])).toEqual(['One', 'Two']);
    const one = await run('bind', 'two.md', '--trace', 't.ndjson', '--out', '-', '--diagram', 'Two');
    expect(one.said).toMatch(/^diagram: Two$/mu);
    expect(one.said).not.toMatch(/^diagram: One$/mu);
  });

  test.each([
    ['without a trace', ['bind', 'login.mmd'], /--trace/],
    ['with a trace that does not exist', ['bind', 'login.mmd', '--trace', 'u.ndjson'], /u.ndjson:1:1 [^]*no such file/],
    ['with an invalid trace', ['bind', 'login.mmd', '--trace', 'login.mmd'], /login.mmd:1:/],
    ['for a spec that does not exist', ['bind', 'u.mmd', '--trace', 't.ndjson'], /u.mmd:1:1 [^]*no such file/],
    ['for a diagram that does not compile', ['bind', 'deep.mmd', '--trace', 't.ndjson', '--out', '-'], /CON103/],
    [
      'for a folder with --out',
      ['bind', '.', '--trace', 't.ndjson', '--out', 'x.yaml'],
      /CLI122 [^]*hint: name the file/,
    ],
    [
      'for a diagram that does not exist',
      ['bind', 'two.md', '--trace', 't.ndjson', '--diagram', 'Three'],
      /no diagram is called "Three"/,
    ],
    [
      'into a place that cannot be written',
      ['bind', 'login.mmd', '--trace', 't.ndjson', '--out', 'login.mmd/x.yaml'],
      /cannot be written/,
    ],
  ])('%s it writes nothing and says why', async (_, args, says) => {
    const { code, complained } = await run(...args);
    expect(code).toBe(2);
    expect(complained).toMatch(says);
    expect(existsSync('login.bindings.yaml')).toBe(false);
  });

  test('a check that prints JSON prints nothing else', async () => {
    const { said } = await run('check', 'login.mmd', '--trace', 't.ndjson', '--json');
    expect(() => JSON.parse(said) as unknown).not.toThrow();
  });

  const NAMED = 'Api: gateway, Db: postgres';
  test('check suggests the right traced name for a participant, and omits entries that already match', async () => {
    writeFileSync(
      'login.bindings.yaml',
      `participants: { Browser: web-clietn, ${NAMED} }\nmessages:\n  POST /login: POST /login\n  find user: SELECT users\n`,
    );
    const { said } = await run('check', 'login.mmd', '--trace', 't.ndjson');
    expect(said).toMatch(/participants:\n {4}Browser: web-client/);
    expect(said).not.toMatch(/messages:/);
  });

  test('check does not suggest a new entry for one that reads the wrong attribute', async () => {
    writeFileSync(
      'login.bindings.yaml',
      `participants: { Browser: web-client, ${NAMED} }\nmessages:\n  POST /login: { when: statsu == 1 }\n  find user: { match: SELECT users, when: statsu == 1 }\n`,
    );
    const { said } = await run('check', 'login.mmd', '--trace', 't.ndjson');
    expect(said).toContain('`statsu` (line 2, line 3) does not occur in this trace; did you mean status?');
    expect(said).toContain('line 2  Browser -> Api: POST /login  (its binding entry matches no event)');
    expect(said).not.toMatch(/add to |create a binding/);
  });

  test('checking a diagram without a binding prints the lines to paste', async () => {
    const { said } = await run('check', 'login.mmd', '--trace', 't.ndjson');
    expect(said).toMatch(
      /\n\nlogin.mmd: arrows that no event matched[^]*find user: SELECT users # line 3: 1 event; REVIEW: guessed\n\n○ vacuous/,
    );
    expect(said).toMatch(/add to login.bindings.yaml, or run: asdrawn bind login.mmd --trace t.ndjson\n/);
  });
});
