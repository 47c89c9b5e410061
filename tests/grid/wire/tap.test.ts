import { expect, test } from '@jest/globals';
import { readWireRecord } from '../../../harness/core/trace/wire.ts';
import { wireNowMs } from '../../../harness/grid/nodes/wire/clock.ts';
import { Tap } from '../../../harness/grid/nodes/wire/tap.ts';

const ID = 'r100007482';

/** The messages that are kept of these chunks, which are delivered once all have been read. */
function tapped(chunks: Iterable<readonly [0 | 1, string | Buffer]>) {
  const tap = new Tap();
  tap.ids.add(ID);
  tap.begin();
  const listener = tap.listen('a', 'b');
  for (const deliver of [...chunks].map(([side, bytes]) => listener(side, Buffer.from(bytes), wireNowMs()))) deliver();
  return tap.drain().messages;
}

test('HTTP has the same messages wherever it is cut', () => {
  const request = `PUT /keys HTTP/1.1\r\nContent-Length: ${ID.length}\r\n\r\n${ID}`;
  for (let cut = 1; cut < request.length; cut++) {
    const parts = [request.slice(0, cut), request.slice(cut)].map((part) => [0, part] as const);
    const messages = tapped([...parts, [1, 'HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n']]);
    expect(messages).toMatchObject([
      { form: 'http', text: `PUT /keys\n${ID}`, runs: [ID] },
      { form: 'http', status: 503, answers: messages[0]?.id, isBack: true },
    ]);
  }
});

test('two commands in one chunk are two messages, and the lines of one command are one', () => {
  expect(tapped([[0, 'SET a 1\nSET b 2\n']])).toHaveLength(2);
  expect(tapped([[0, '*2\r\n$3\r\nGET\r\n$1\r\na\r\n']])).toHaveLength(1);
});

test.each([
  ['hex', Buffer.from(ID).toString('hex')],
  ...['', 'k', 'k='].map((before) => [`Base64 after "${before}"`, btoa(`${before}${ID};`)]),
])('finds an ID as %s', (_, text) => {
  expect(tapped([[0, `\0${text}\0`]])).toMatchObject([{ form: 'binary', runs: [ID] }]);
});

test("does not take another client's ID for it", () => {
  expect(tapped([[0, `SET r100008482 ${btoa('r100017482')}\n`]]).map(({ runs }) => runs)).toEqual([undefined]);
});

test('keeps a bounded part of a busy link, and still finds an ID at its end', () => {
  const chunk = Buffer.alloc(16_384, 'binary\0');
  const messages = tapped([...Array.from({ length: 10_000 }, () => [0, chunk] as const), [0, `\0${ID}`]]);
  expect(messages.length).toBeLessThan(2100);
  expect(JSON.stringify(messages).length).toBeLessThan(5_000_000);
  expect(messages.at(-1)?.runs).toEqual([ID]);
});

test.each(['{"asdrawn":"wire","v":1,"messages":[', '{"asdrawn":"wire","v":2}'])('refuses the record %s', (text) => {
  expect(readWireRecord('wire.json', text)).toMatchObject({ value: undefined, diagnostics: [{ code: 'TRC133' }] });
});
