import { describe, expect, test } from '@jest/globals';
import { Readable } from 'node:stream';
import { readTraceText, readTraceTexts, sourceOfTrace } from '../../core/trace/index.ts';
import { resultOf, shortContract, shortLog, shortVerdict } from '../../testing/transcripts/short-logs.ts';
import { check, checkLogs, checkStream } from './index.ts';

const COMPLETE = { complete: true };

/** The distinct results in memory, as a source, and from bytes. */
async function resultsOf(lines: string, text: string): Promise<string> {
  const contract = shortContract(lines);
  const { value: trace, diagnostics } = readTraceText(text, 'log');
  const bytes = { name: 'log', bytes: () => Readable.from([Buffer.from(text)]) };
  const verdicts = [check(contract, trace, COMPLETE)];
  for (const source of [sourceOfTrace(trace, 'log', diagnostics), bytes])
    verdicts.push(...(await checkStream([contract], source, COMPLETE)).verdicts);
  expect(verdicts).toHaveLength(3);
  return [...new Set(verdicts.map(resultOf))].join();
}

describe('a drawn field is a value', () => {
  test.each('id seq type status time ok name kind parent replyTo traceId target source'.split(' '))(
    '%s',
    async (name) => {
      const lines = `A->>B: ask(${name}); B-->>A: told(${name}={theirs}); opt theirs > ${name}; A-)C: yield(${name}); end`;
      const log = `A>B ask ${name}=7; B>A told ${name}=7`;
      expect(await resultsOf(lines, shortLog(log))).toBe('conforms');
      expect(await resultsOf(lines, shortLog(`${log}; A>C yield ${name}=7`))).toBe('violates');
    },
  );

  const PAID = 'A->>B: pay; B-->>A: paid(status); alt status == "done"; A-)C: ship; else; A-)C: drop; end';
  const HELLO = 'A-)B: hi(seq); B-)A: ho(ack=seq+1); A-)B: go';
  test.each([
    ['a status word', PAID, 'A>B pay; B>A paid status=$; A>C drop', 'failed', 'done'],
    ['a native status', PAID, 'A>B pay kind=call; B>A paid kind=reply status=$; A>C drop kind=async', 'failed', 'done'],
    ['a counter of each side', HELLO, 'A>B hi seq=40; B>A ho seq=900 ack=$; A>B go seq=41', '41', '7'],
    ['times that fall', 'A-)B: a(time); B-)C: b(time < 5)', 'A>B a time=9; B>C b time=$', '4', '10'],
    ['a time beside the clock', 'A-)B: a({time}); B-)C: b({time})', 'B>C b time=$ ts=2; A>B a time=9 ts=1', '9', '8'],
    ['a word for a kind', 'A-)B: a; B-)C: b(type="reply")', 'A>B a; B>C b type=$', 'reply', 'call'],
    ['words for ends', 'A-)B: go(dir="in"); A-)B: go(dir="out")', 'A>B go dir=in; A>B go dir=$', 'out', 'in'],
    [
      'an unknown native field',
      'A-)B: a(jobId); B-)C: b(jobId)',
      'A>B a seq=1 kind=async jobId=1; B>C b seq=2 kind=async jobId=$',
      '1',
      '2',
    ],
    ['a place in the text', 'A-)B: a({job}, {note}); B-)C: b({job})', 'A>B a(1,x); B>C b($)', '1', '2'],
    ['a place, in a condition', 'A-)B: a(n); opt n > 5; B-)C: b; end', 'A>B a($); B>C b', '6', '5'],
    ['but ok in a text is a constant', 'A-)B: a(jobId); B-)C: b(jobId, ok)', 'A>B a(1); B>C b(1,$)', 'ok', 'no'],
    ['but the only ends stay', 'A-)B: move(from, to); B-)C: take(from)', 'A>B move; B>$ take', 'C', 'A'],
    [
      'but other replies keep their status',
      'A->>B: set(status); B-->>A: 200',
      'A>B set status=on; B>A end status=$',
      '200',
      '500',
    ],
    [
      'but a nested field leaves the order',
      'A-)B: a({seq}); B-)C: b({seq})',
      'B>C b seq=2 body.seq=$; A>B a seq=1 body.seq=7',
      '7',
      '8',
    ],
  ])('%s', async (_, lines, log, ...[right, wrong]) => {
    expect(await resultsOf(lines, shortLog(log.replace('$', right)))).toBe('conforms');
    expect(await resultsOf(lines, shortLog(log.replace('$', wrong)))).toBe('violates');
  });

  test('also if its name is a likelier one for the text', async () => {
    const lines = 'A-)B: say({message}); B-)C: show({message})';
    expect(await resultsOf(lines, shortLog('A>B say message=x; B>C show message=x', 'type'))).toBe('conforms');
    expect(await resultsOf(lines, shortLog('A>B say message=x; B>C show message=y', 'type'))).toBe('violates');
  });

  test('a second pair of ends is read only with the diagram that draws it', () => {
    const log = shortLog('A>B copy source=x target=y');
    const contracts = [shortContract('A-)B: copy(source, target)')];
    expect(readTraceText(log, 'log').diagnostics).toMatchObject([{ code: 'TRC121' }]);
    expect(readTraceText(log, 'log', { contracts }).value.events).toMatchObject([
      { event: { from: 'A', to: 'B', attributes: { source: 'x', target: 'y' } } },
    ]);
  });

  test('a role that the user gave stays', () => {
    const log = shortLog('A>B hi seq=40; B>A ho seq=900 ack=41; A>B go seq=41');
    const trace = readTraceText(log, 'log', { fields: { seq: 'seq' } }).value;
    expect(check(shortContract(HELLO), trace, COMPLETE).outcome).toBe('violates');
  });

  test('a diagram of other messages leaves the order of the log', () => {
    const { value } = readTraceText(shortLog('A>B b seq=2; A>B a seq=1'), 'log', { contracts: [shortContract(HELLO)] });
    expect(value.events.map(({ event }) => event.label)).toEqual(['a', 'b']);
  });

  test.each([
    [41, 'conforms'],
    [7, 'violates'],
  ])('in one log for each node, the answer %i %s', (ack, outcome) => {
    const texts = [
      ['send', 'recv'],
      ['recv', 'send'],
    ].map(([out = '', back = '']) => ({
      source: out,
      text: shortLog(`A>B hi seq=40 dir=${out}; B>A ho seq=9 ack=${ack} dir=${back}; A>B go seq=41 dir=${out}`),
    }));
    expect(resultOf(check(shortContract(HELLO), readTraceTexts(texts).value, COMPLETE))).toBe(outcome);
  });
});

test('threads that agree on one route by chance do not pair its ends', () => {
  const texts = [
    'A>B a dir=send jobId=1 thread=1; A>B b dir=send jobId=1 thread=1; A>B a dir=send jobId=2 thread=2; A>B b dir=send jobId=2 thread=1; A>B c dir=send thread=1',
    'A>B a dir=recv jobId=1 thread=2; A>B b dir=recv jobId=1 thread=3; A>B a dir=recv jobId=2 thread=1; A>B b dir=recv jobId=2 thread=3; A>B c dir=recv thread=3',
  ].map((log, at) => ({ source: `${at}`, text: shortLog(log) }));
  const contract = shortContract('A-)B: a(jobId); A-)B: b(jobId)');
  expect(check(contract, readTraceTexts(texts).value, COMPLETE).outcome).toBe('conforms');
});

test.each([
  ['A>B a jobId=1; B>C b jobId=2', 'blocked'],
  ['A>B a(1); B>C b(2)', 'blocked'],
  ['A>B a jobId=1; A>B a jobId=2; B>C b jobId=1; B>C b jobId=2', 'inconclusive'],
  ['B>C b jobId=1; A>B a jobId=1', 'violates'],
  ['A>B a; B>C b', 'conforms'],
])('separate logs decline values: %s is %s', (log, result) => {
  const logs = new Map([['B', readTraceText(shortLog(log), 'log').value]]);
  expect(resultOf(checkLogs(shortContract('A-)B: a(jobId); B-)C: b(jobId)'), logs))).toBe(result);
});

test.each([
  ['B-)C: copy(doc in docs)', 'B>C probe; A>B file doc=1; B>C copy docs=[2]'],
  ['B-)C: copy(doc, kept=true)', 'A>B file doc=1; B>C copy doc=1 kept=false'],
  ['B-->>A: filed(doc, kept=true)', 'A>B file doc=1; B>A filed doc=1 kept=false'],
])('the violation of %s quotes no internal attribute', (arrow, log) => {
  const verdict = shortVerdict(`A->>B: file(doc); ${arrow}`, log);
  expect(verdict.outcome).toBe('violates');
  expect(JSON.stringify(verdict)).not.toContain('asdrawn_');
});
