import { expect, test } from '@jest/globals';
import { compileContract } from '../../../../sources/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { readCalls, unitsIn } from '../../testing/call-shorthand.ts';
import { callTreesOf } from '../call-tree.ts';
import { narrowing } from './narrowing.ts';

test('a call below undrawn code keeps the title and the file of its test', () => {
  const diagram = readDocument('sequenceDiagram\nactor U\nU->>Desk: handle()\n', 'd.mmd').value[0]!;
  const outline = 'test desk.test.js#handles\n  Launcher.start\n    Desk.handle';
  const facts = { units: unitsIn(outline), functions: [], absent: [], gaps: [], isBroad: true };
  const { narrow } = narrowing(compileContract(diagram, []).value, facts);
  expect(callTreesOf(readCalls(outline, facts).events).flatMap(narrow)).toMatchObject([
    { call: { name: 'handle', test: 'handles', testFile: 'desk.test.js' } },
  ]);
});
