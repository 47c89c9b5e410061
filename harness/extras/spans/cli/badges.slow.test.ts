// Real recordings of three Flask services, against a technical diagram and against a prose one with a hand-written binding.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { verdictIo } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';

const FOLDER = join(import.meta.dirname, 'testdata/badges');
const BINDING = ['--binding', join(FOLDER, 'hand-written.yaml')];

async function check(spec: string, recording: string, flags: readonly string[] = []): Promise<string> {
  const io = verdictIo();
  const args = ['check', join(FOLDER, spec), '--trace', join(FOLDER, `${recording}.jsonl.gz`), ...flags];
  const code = await runProgram(io, args, '0.0.0');
  return `exit ${code}\n${io.printed()}${io.complained()}`.replaceAll(/ \((?:[^()]*\.mmd:|line )\d+\)/gu, '');
}

test.each([
  ['good', 0, '6 instances'],
  ['good-retries', 0, '3 instances'],
  ['good-timeout', 0, '2 instances'],
  ['denial-after-200', 1, 'got status 200, which leads to another branch'],
  ['denial-after-500', 1, '"200 or 403" came with status 500'],
  ['denial-with-200', 1, '"403 Forbidden" came with status 200'],
  ['exception', 1, "KeyError: '•••', at badge (app.py:71)"],
  ['extra-delete', 3, 'DELETE /doors'],
  ['ignored-409', 1, '"201" came with status 409'],
  ['ignored-500', 1, 'OSError: controller offline, at grant (app.py:34)'],
  ['ignored-last-attempt', 1, '"200" came with status 503'],
  ['ignored-sql-error', 3, '3 values were supplied, in span "INSERT" of locks'],
  ['ignored-timeout', 1, 'Read timed out. (read timeout=•••), in span "PUT" of portal'],
  ['no-join', 1, '"SELECT staff JOIN roles" ran without a drawn JOIN'],
  ['no-sync', 1, '"200" never happened'],
  ['repeated-write', 1, 'because   "INSERT grants" happened twice'],
  ['retry-after-success', 1, 'was retried after it had succeeded'],
  ['sync-404', 1, '"200" came with status 404'],
  ['sync-timeout', 1, 'ReadTimeout'],
  ['too-many-attempts', 1, 'allows at most 3 iterations'],
  ['wrong-branch', 1, 'got status 403, which leads to another branch'],
  ['wrong-id', 1, '{staffId} is "101" in "PUT'],
  ['wrong-id-in-check', 1, '{staffId} is "101" in "GET'],
  ['wrong-id-in-retry', 1, '{staffId} is "101" in "POST /sync'],
])('the technical diagram gives %s exit code %i', async (recording, exit, text) => {
  const output = await check('tech.mmd', recording, ['--sure']);
  expect(output).toMatch(new RegExp(`^exit ${exit}`));
  expect(output).toContain(text);
});

test.each([
  ['good-retries', 0, '3 instances'],
  ['denial-after-500', 1, '"Check clearance of {staffId}" got an error reply (500)'],
  ['ignored-sql-error', 1, '"Store the grant" got an error reply'],
  ['retry-after-success', 1, 'was retried after it had succeeded'],
  ['wrong-branch', 1, 'got status 403, which leads to another branch'],
])('the prose diagram gives %s exit code %i', async (recording, exit, text) => {
  const output = await check('prose.mmd', recording, [...BINDING, '--sure', '--verbose']);
  expect(output).toMatch(new RegExp(`^exit ${exit}`));
  expect(output).toContain(text);
});

test('undrawn writes do not count as a request of their own', async () => {
  const config = join(FOLDER, 'closed.config.yaml');
  const output = await check('tech.mmd', 'no-sync', [
    '--trace',
    join(FOLDER, 'extra-delete.jsonl.gz'),
    '--config',
    config,
  ]);
  expect(output).toMatch(/1 of 4 requests: .* is missing[^]*\n +in the trace: a message from portal to locks/u);
});

test('the recordings have no host names or machine paths', () => {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith('.gz'));
  const text = files.map((file) => gunzipSync(readFileSync(join(FOLDER, file))).toString()).join('');
  expect(text.match(/"host\.name"|\/(?:tmp|home|root|usr|opt|var|Users)\//u)).toBeNull();
});
