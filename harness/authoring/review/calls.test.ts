import { expect, test } from '@jest/globals';
import { checkCalls } from '../../checking/checker/index.ts';
import { compileContract } from '../../diagrams/contract/index.ts';
import { readDocument } from '../../diagrams/dialects/index.ts';
import { readCalls, unitsIn } from '../../testing/call-shorthand.ts';
import { suggestForCalls } from './index.ts';

const TEXT = 'sequenceDiagram\nactor Guest\nGuest->>Desk: checkIn()\nDesk->>Jobs: Put a job in the queue\n';

test.each([
  ['~jobs.put', true],
  ['@jobs.put', undefined],
])('a candidate is a mock only if it is one in every test: then %s', (second, isMock) => {
  const outline = `test first\n  Desk.checkIn\n    ~jobs.put\ntest second\n  Desk.checkIn\n    ${second}`;
  const facts = { units: unitsIn(outline), isBroad: true, functions: ['checkIn'], absent: [], gaps: [] };
  const trace = { ...readCalls(outline, facts), calls: facts };
  const diagram = readDocument(TEXT, 'flow.mmd').value[0]!;
  const contract = compileContract(diagram, [], { lock: {} }).value;
  const verdict = checkCalls([contract], trace)![0]!;
  const [best] = suggestForCalls({ diagram, contract, verdict }, trace).arrows.get(1)!.candidates;
  expect([best?.value, best?.testCount, best?.isMock]).toEqual(['jobs.put', 2, isMock]);
});
