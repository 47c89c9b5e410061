import { expect, test } from '@jest/globals';
import { check, compileContract, readDocument, readTraceText, recordDiagrams, type Trace } from '../../index.ts';

/** `a>b put 7` has the order ID 7. */
function logOf(events: string): Trace {
  const lines = events.split('; ').map((text) => {
    const [from, to, type, orderId] = text.split(/[> ]/);
    return JSON.stringify({ from, to, type, orderId });
  });
  return { ...readTraceText(lines.join('\n'), 'log').value, ended: true };
}

const outcomeOf = (text: string, events: string): string =>
  check(compileContract(readDocument(text, 'flow.mmd').value[0]!, []).value, logOf(events)).outcome;

const write = (leader: string, one: string, other: string): string =>
  `client>${leader} put; ${leader}>${one} copy; ${leader}>${other} copy; ${one}>${leader} copied; ${other}>${leader} copied; ${leader}>client done`;

test('addresses are drawn as roles, which hold for other nodes and catch a bug', () => {
  const { diagrams } = recordDiagrams(
    logOf(`${write(':7001', ':7002', ':7003')}; ${write(':7002', ':7003', ':7001')}`),
  );
  expect(diagrams.map(({ name }) => name)).toEqual(['put']);
  const { text } = diagrams[0]!;
  expect(text).toContain('loop for each Partner\n');
  const other = write('n3', 'n1', 'n2');
  expect([other.replace('n2>n3 copied; ', ''), other].map((log) => outcomeOf(text, log))).toEqual([
    'violates',
    'conforms',
  ]);
});

test('overlapping runs are drawn with the field that separates them', () => {
  const log =
    'web>api buy 1; web>api buy 2; api>db save 2; api>db save 1; db>api saved 2; api>web sold 2; db>api saved 1; api>web sold 1';
  const { text } = recordDiagrams(logOf(log)).diagrams[0]!;
  expect(text).toContain('api->>db: save(orderId)');
  expect([log.replace('db>api saved 2; ', ''), log].map((one) => outcomeOf(text, one))).toEqual([
    'violates',
    'conforms',
  ]);
});

test('a message that no passing diagram has is named', () => {
  const { diagrams, notes } = recordDiagrams(logOf('web>api buy; web>api buy'));
  expect(diagrams).toEqual([]);
  expect(notes).toEqual([expect.stringContaining('cannot draw "buy"')]);
});

test('pipelined requests are not paired with replies by guess', () => {
  const { text } = recordDiagrams(logOf('app>db parse; app>db run; db>app parsed; db>app ran')).diagrams[0]!;
  expect(text.match(/(?<=-\)\w+: )\w+/g)).toEqual(['parse', 'run', 'parsed', 'ran']);
});
