import { expect, test } from '@jest/globals';
import { checkCalls } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readCalls, unitsIn } from '../../extras/calls/testing/call-shorthand.ts';
import { suggestForCalls } from './index.ts';

const TEXT = 'sequenceDiagram\nactor Guest\nGuest->>Desk: checkIn()\nDesk->>Jobs: Put a job in the queue\n';

function candidatesOf(text: string, outline: string, arrow: number) {
  const facts = { units: unitsIn(outline), isBroad: true, functions: ['checkIn'], absent: [], gaps: [] };
  const trace = { ...readCalls(outline, facts), calls: facts };
  const diagram = readDocument(text, 'flow.mmd').value[0]!;
  const contract = compileContract(diagram, [], { lock: {} }).value;
  const verdict = checkCalls([contract], trace)![0]!;
  return suggestForCalls({ diagram, contract, verdict }, trace).arrows.get(arrow)!.candidates;
}

test.each([
  ['~jobs.put', true],
  ['@jobs.put', undefined],
])('a candidate is a mock only if it is one in every test: then %s', (second, isMock) => {
  const outline = `test first\n  Desk.checkIn\n    ~jobs.put\ntest second\n  Desk.checkIn\n    ${second}`;
  const [best] = candidatesOf(TEXT, outline, 1);
  expect([best?.value, best?.testCount, best?.isMock]).toEqual(['jobs.put', 2, isMock]);
});

test('an arrow to a database prefers a call that reaches one, also if it is drawn one layer too deep', () => {
  const text = `${TEXT.replace('Jobs: Put a job in the queue', 'Pricing: Work out the price')}Pricing->>Database: Get the tariff\n`;
  const helpers = ['round', 'addTax', 'discount'].map((name) => `      Pricing.${name}`);
  const outline = ['test first', '  Desk.checkIn', '    @db.query', '    Pricing.price', ...helpers].join('\n');
  expect(candidatesOf(text, outline, 2)[0]?.value).toBe('db.query');
});

test('a call that has the name in the label comes first, wherever it was recorded', () => {
  const text = 'sequenceDiagram\nactor Guest\nGuest->>Desk: Arrive\nDesk->>Bank: createIntent(card)\n';
  const inside = ['open', 'create', 'close'].map((name) => `    Bank.${name}`);
  const outline = ['test first', '  Desk.arrive', ...inside, 'test second', '  Relay.send', '    ~client.createIntent'];
  expect(candidatesOf(text, outline.join('\n'), 1)[0]?.value).toBe('client.createIntent');
});

test.each([
  ['callback', ['Provider.callback']],
  ['refund', []],
])('a route that no test requests is asked about if a function has its name: /%s', (path, values) => {
  const text = `sequenceDiagram\nactor Guest\nGuest->>Desk: checkIn()\nDesk->>Jobs: put()\nGuest->>Desk: GET /${path}?state=1\n`;
  const outline = 'test first\n  Desk.checkIn\n    Jobs.put\ntest second\n  Provider.callback\n    Store.getCallback';
  const offered = candidatesOf(`${text}Desk->>Jobs: Tell the staff\n`, outline, 2);
  expect(offered.slice(0, 1).map(({ value }) => value)).toEqual(values);
});

test.each([
  ['~FakeJobs#put from=Jobs', 'put'],
  ['~Jobs#put', 'Jobs.put'],
])('a candidate names no class that would leave out a stub: with %s', (stub, value) => {
  const outline = `test first\n  Desk.checkIn\n    Jobs.put\ntest second\n  Desk.checkIn\n    ${stub}`;
  expect(candidatesOf(TEXT, outline, 1)[0]).toMatchObject({ value, testCount: 2 });
});
