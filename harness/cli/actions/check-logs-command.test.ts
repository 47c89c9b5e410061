import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../index.ts';

const ASK = '{"seq":1,"id":"1","from":"A","to":"B","kind":"call","label":"ask"}';
const ANSWER = '{"seq":2,"from":"B","to":"A","kind":"reply","replyTo":"1","label":"answer"}';

// Created at load time, because the table of cases refers to it.
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-logs-'));
beforeAll(() => {
  writeFileSync(join(folder, 'd.mmd'), 'sequenceDiagram\n  A->>B: ask\n  B-->>A: answer\n');
  writeFileSync(join(folder, 'a'), `${ASK}\n${ANSWER}\n`);
  writeFileSync(join(folder, 'b'), `${ASK}\n${ANSWER}\n`);
  writeFileSync(join(folder, 'short'), `${ASK}\n`);
  writeFileSync(join(folder, 'wrong'), `${ANSWER.replace('"replyTo":"1",', '')}\n${ASK.replace('1', '3')}\n`);
  writeFileSync(join(folder, 'broken'), '{"seq":\n');
  writeFileSync(join(folder, 'empty'), '');
  writeFileSync(join(folder, 'marked'), '{"kind":"begin"}\n{"kind":"end"}\n');
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const logs = (...named: (readonly [string, string])[]): string[] =>
  named.flatMap(([name, file]) => ['--logs', `${name}=${join(folder, file)}`]);

test.each<[string, readonly string[], number, RegExp]>([
  ['complete logs that fit the diagram conform', logs(['A', 'a'], ['B', 'b']), 0, /conforms \(possible\)/],
  ['a log without its last message violates', logs(['A', 'a'], ['B', 'short']), 1, /"answer".*is missing/],
  ['with --cut, a log may lack its last message', [...logs(['A', 'a'], ['B', 'short']), '--cut'], 0, /\(possible\)/],
  [
    'a log that violates the diagram on its own is named',
    logs(['A', 'a'], ['B', 'wrong']),
    1,
    /the log of B violates the diagram on its own/,
  ],
  [
    'an empty log is valid, and its messages are missing',
    logs(['A', 'a'], ['B', 'empty']),
    1,
    /missing from the log of B/,
  ],
  ['with --cut, a log may be empty', [...logs(['A', 'a'], ['B', 'empty']), '--cut'], 0, /the log of B is empty/],
  [
    'a log with only markers counts as empty',
    [...logs(['A', 'a'], ['B', 'marked']), '--cut'],
    0,
    /the log of B is empty/,
  ],
  [
    'the result is vacuous if all logs are empty',
    logs(['A', 'empty'], ['B', 'empty']),
    4,
    /the logs of A, B are empty/,
  ],
  ['participants that share a clock have one log', logs(['A,B', 'a']), 0, /conforms \(possible\)/],
  ['a log of an unknown participant is refused', logs(['X', 'a']), 2, /"X" is not a participant/],
  ['two logs for one participant are refused', logs(['A', 'a'], ['A,B', 'b']), 2, /belong to one participant/],
  ['the same name twice is refused', logs(['A', 'a'], ['A', 'b']), 2, /more than one log was given for A/],
  ['a log without a name is refused', ['--logs', 'a.ndjson'], 2, /names no participant/],
  ['an invalid log is refused', logs(['A', 'broken']), 2, /broken:1:\d+ (?!CLI101)/],
  ['--logs with --trace is refused', [...logs(['A', 'a']), '--trace', 'a'], 2, /another trace source/],
  ['--logs with --partial is refused', [...logs(['A', 'a']), '--partial'], 2, /--cut/],
  ['--sure passes if everything was checked', [...logs(['A', 'a']), '--sure'], 0, /conforms \(possible\)/],
  ['--logs with --finish is refused', [...logs(['A', 'a']), '--finish'], 2, /--finish cannot be used with --logs/],
  [
    '--verbose says that logs have no smallest fix',
    [...logs(['A', 'a'], ['B', 'wrong']), '--verbose'],
    1,
    /smallest fix: not computed \(.*no single order/,
  ],
  ['--cut without logs is refused', ['--cut'], 2, /add --logs/],
])('%s', async (_, args, code, says) => {
  const io = captureIo();
  expect(await runProgram(io, ['check', join(folder, 'd.mmd'), ...args], '0.0.0')).toBe(code);
  expect(io.printed() + io.complained()).toMatch(says);
});

test('logs are inconclusive if a time limit needs a single clock', async () => {
  writeFileSync(join(folder, 'timed.mmd'), 'sequenceDiagram\n  A->>B: ask\n  B-->>A: answer\n');
  writeFileSync(join(folder, 'timed.bindings.yaml'), 'within: { ask .. answer: 1s }\n');
  const args = ['check', join(folder, 'timed.mmd'), ...logs(['A', 'a'])];
  expect(await runProgram(captureIo(), args, '0.0.0')).toBe(3);
});
