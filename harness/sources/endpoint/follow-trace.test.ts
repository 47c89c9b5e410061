import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { followTrace } from './index.ts';
import { RepeatedEvents } from './repeated-events.ts';

let body = '';
const server = createServer((_, response) => response.end(body));
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => void server.close());

type Format = (events: readonly object[]) => string;

const lines: Format = (events) => events.map((event) => `${JSON.stringify(event)}\n`).join('');
const numbered = (events: readonly object[]): object[] => events.map((event, at) => ({ seq: at + 1, ...event }));
const native = (events: readonly object[]): object[] => events.map((event) => ({ ...event, kind: 'async' }));

const FORMATS: Readonly<Record<string, Format>> = {
  'an array': (events) => JSON.stringify(events),
  'an indented array': (events) => JSON.stringify(events, null, 2),
  'JSON lines': lines,
  'numbered events': (events) => JSON.stringify(numbered(events)),
  'an object with a count': (events) => JSON.stringify({ total: events.length, events }),
  'native events': (events) => lines([{ kind: 'begin' }, ...numbered(native(events))]),
};

/** Serves one trace after another, with an event for each letter. Returns the new letters of each, or a diagnostic code. */
async function follow(format: Format, traces: readonly string[]): Promise<readonly string[]> {
  body = format([]);
  const follower = await followTrace(`http://127.0.0.1:${(server.address() as AddressInfo).port}/trace`);
  if ('code' in follower) throw new Error(follower.message);
  const results: string[] = [];
  for (const trace of traces) {
    body = format(trace.split('').map((label) => ({ from: 'A', to: 'B', label })));
    const { value, diagnostics } = await follower.readNew();
    results.push(diagnostics[0]?.code ?? value.map((line) => (JSON.parse(line) as { label?: string }).label).join(''));
  }
  return results;
}

describe.each(Object.entries(FORMATS))('a server that repeats its whole trace as %s', (_, format) => {
  test('gives each event once, also equal ones', async () => {
    const traces = ['ab', 'abcd', 'abcd', 'abcddd', 'abcdddd', 'abcddddab'];
    expect(await follow(format, traces)).toEqual(['ab', 'cd', '', 'dd', 'd', 'ab']);
  });

  test.each(['xbcdef', 'abxdef', 'abcdxf'])('is refused if abcde becomes %s', async (changed) => {
    expect(await follow(format, ['abcd', 'abcde', changed])).toEqual(['abcd', 'e', 'TRC305']);
  });
});

test('spans are given once each, and are read together', async () => {
  const spanOf = (id: string, service: string, parentId?: string) => ({
    traceId: 'a1',
    id,
    parentId,
    name: `call ${service}`,
    kind: 'SERVER',
    timestamp: 1e15,
    localEndpoint: { serviceName: service },
  });
  body = JSON.stringify([spanOf('c3', 'Bank', 'b2')]);
  const follower = await followTrace(`http://127.0.0.1:${(server.address() as AddressInfo).port}/trace`);
  if ('code' in follower) throw new Error(follower.message);
  body = JSON.stringify([spanOf('b2', 'Shop'), spanOf('c3', 'Bank', 'b2')]);
  const { value: lines } = await follower.readNew();
  expect(lines).toHaveLength(2);
  expect(follower.traceOf(lines).value.events).toContainEqual(
    expect.objectContaining({ line: 1, event: expect.objectContaining({ from: 'Shop', to: 'Bank' }) }),
  );
});

test('only the first and the last of the known events are read again', () => {
  const repeated = new RepeatedEvents();
  repeated.remember(repeated.shorten('[{a},{b},{c},{d}]'), ['{a}', '{b}', '{c}', '{d}']);
  const second = repeated.shorten('[{a},{b},{c},{d},{e}]');
  expect(second).toMatchObject({ text: '[{a},{d},{e}]', skipped: 2 });
  repeated.remember(second, ['{a}', '{d}', '{e}']);
  expect(repeated.shorten('[{a},{b},{c},{d},{e},{f}]')).toMatchObject({ text: '[{a},{e},{f}]', skipped: 3 });
});
