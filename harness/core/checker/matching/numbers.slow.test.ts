import { expect, test } from '@jest/globals';
import { resultOf, table, verdictOf } from '../../../testing/transcripts/log-tables.ts';

const TRUE = ['conforms', 'violates'];
const FALSE = ['violates', 'conforms'];
const IN_DOUBT = ['inconclusive', 'inconclusive'];

test.each([
  ['a == "51"', 'a="51"', TRUE],
  ['a == "51"', 'a=51', TRUE],
  ['a != "1.10"', 'a="1.1"', TRUE],
  ['a in ["05", "51"]', 'a="5"', FALSE],
  ['a in ["05", "51"]', 'a="51"', TRUE],
  ['a == "true" && b == true', 'a="true" b="True"', TRUE],
  ['a.startsWith("5") && !(b > (1))', 'a="51" b=1', TRUE],
  ['a + ":" + b == "10.0.0.1:80"', 'a="10.0.0.1" b=80', TRUE],
  ['a == b', 'a="0e12" b="0e34"', FALSE],
  ['a == b', 'a="0.00000010" b=1e-7', TRUE],
  ['a > b', 'a="1250,50" b="900,25"', TRUE],
  ['a > b', 'a="9.50000001" b="10.00000000"', FALSE],
  ['a > b', 'a="0x10" b="009"', TRUE],
  ['a > b', 'a="1234567890123456782" b="1234567890123456781"', TRUE],
  ['a > 1.000000000000000001', 'a="1.000000000000000001"', FALSE],
  ['a < -0.5', 'a="-0.75"', TRUE],
  ['a + b > 0.3', 'a=0.1 b=0.2', FALSE],
  ['a / b > 0.5', 'a=3 b=4', TRUE],
  ['a >= int(b / 2) + 1', 'a=3 b=5', TRUE],
  ['a >= double(b) / 2 + 1', 'a=3 b=5', FALSE],
  ['a >= b / 2 + 1', 'a=3 b=5', ['blocked', 'blocked']],
  ['a in b', 'a="1234567890123456782" b="[1234567890123456781]"', FALSE],
  ['size(a) > 2', 'a=[10,20]', FALSE],
  ['a > b', 'a="2026-05-19T12:00:00+02:00" b="2026-05-19T11:00:00Z"', FALSE],
  ['a > b', 'a="2026-05-19" b="2026-04-20"', TRUE],
  ['a > b', 'a=pear b=apple', ['blocked', 'blocked']],
  ['a > b', 'a="1,250" b="900"', IN_DOUBT],
  ['a > b', 'a="900ms" b="1s"', IN_DOUBT],
  ['a > b', 'a="1.9.0" b="1.10.0"', IN_DOUBT],
  ['a == 9.5', 'a="$9.50"', IN_DOUBT],
  ['a == "1.9.0"', 'a="1.9.0"', TRUE],
])('the condition %s over %s allows its branch and the other: %j', async (condition, fields, expected) => {
  const arrows = `A-)B: put(a${fields.includes('b=') ? ', b' : ''}); alt ${condition}; B-)C: left; else; B-)C: right; end`;
  const verdicts = await Promise.all(
    ['left', 'right'].map((next) => verdictOf(arrows, `A>B put ${fields}; B>C ${next}`)),
  );
  expect(verdicts.map(resultOf)).toEqual(expected);
});

table('a sum', 'A-)B: put(a, b); B-)C: pay(c=a+b)', [
  ['violates', 'a cent too much', 'A>B put a=19.99 b=4.99; B>C pay c=24.99'],
  ['conforms', 'exact', 'A>B put a=19.99 b=4.99; B>C pay c=24.98'],
  ['conforms', 'as doubles give it', 'A>B put a=0.1 b=0.2; B>C pay c=0.30000000000000004'],
  ['conforms', 'decimal commas', 'A>B put a="19,99" b="4,99"; B>C pay c="24,98"'],
  ['inconclusive', 'grouped digits', 'A>B put a=999 b=2; B>C pay c="1,001"'],
  ['violates', 'a rounded integer', 'A>B put a="9007199254740992" b=1; B>C pay c="9007199254740992"'],
  ['conforms', 'a long integer', 'A>B put a="18446744073709551614" b=1; B>C pay c="18446744073709551615"'],
]);

table('a quotient', 'A-)B: put(a); B-)C: pay(c=a/2)', [
  ['violates', 'a decimal keeps its remainder', 'A>B put a="5.0"; B>C pay c=2'],
  ['violates', 'neither reading', 'A>B put a=5; B>C pay c=3'],
  ['blocked', 'an integer may lose it', 'A>B put a=5; B>C pay c=2'],
  ['conforms', 'exact', 'A>B put a=5; B>C pay c=2.5'],
]);

table('constants', 'A-)B: put; B-)C: pay(version="1.10", fee=9.5)', [
  ['violates', 'a quoted one is text', 'A>B put; B>C pay version="1.1" fee=9.5'],
  ['conforms', 'a number has any notation', 'A>B put; B>C pay version="1.10" fee="9,50"'],
]);

table('a relation', 'A-)B: put(a); B-)C: pay(c >= a)', [
  ['violates', 'smaller', 'A>B put a="10,5"; B>C pay c="9,5"'],
  ['conforms', 'larger', 'A>B put a="9,5"; B>C pay c="10,5"'],
  ['inconclusive', 'the field in doubt', 'A>B put a=900; B>C pay c="1,250"'],
  ['inconclusive', 'the variable in doubt', 'A>B put a="1,250"; B>C pay c=900'],
]);

test.each([
  ['inconclusive', 'A>B order; B>C review amount="1,250"; B>A ok'],
  ['violates', 'A>B order; B>C review amount=900; B>A ok'],
  ['violates', 'A>B order; B>C review amount="1,250"; B>A ok; A>B order; B>C review amount=1250'],
])('an arrow whose condition failed on an event is not called missing: %s in %s', async (outcome, events) => {
  const binding = 'messages: { review: { when: amount > 1000 } }';
  expect((await verdictOf('A->>B: order; B-)C: review; B-->>A: ok', events, { binding })).outcome).toBe(outcome);
});
