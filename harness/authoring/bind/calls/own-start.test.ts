import { expect, test } from '@jest/globals';
import { readDocument } from '../../../notations/index.ts';
import { readCalls, unitsIn } from '../../../extras/calls/testing/call-shorthand.ts';
import { bindScenarios, firstBinding } from '../index.ts';

const DIAGRAM = `sequenceDiagram
  actor Guest
  Guest->>Api: submit(booking)
  Api->>Jobs: enqueue(booking)
  Worker->>Seats: lock the seats
  Worker->>Payment: charge the card
  Worker->>Seats: unlock the seats`;
const SUBMITS = 'test submits\n  Api.submit\n    Jobs.enqueue';
const PROCESSES =
  'test books\n  Bookings.process\n    Seats.lockSeats\n    PaymentService.chargeCard\n    Seats.unlockSeats';
const RECORD = { file: 'src/models.js', owners: ['Payment'], functions: ['Payment'] };

function bind(outline: string) {
  const units = [...unitsIn(`${SUBMITS}\n${PROCESSES}`), RECORD];
  const trace = readCalls(outline, { units, isBroad: true, functions: [], absent: [], gaps: [] });
  const diagram = readDocument(DIAGRAM, 'd.mmd').value[0]!;
  return bindScenarios(diagram, trace, (part) => firstBinding(part, trace)).map(({ binding }) => binding);
}

test('a participant that starts on its own gets a scenario, and a record of its name is not its callee', () => {
  const bindings = bind(`${SUBMITS}\n${PROCESSES}`);
  expect(bindings.map(({ matched, sample }) => [matched, sample?.outcome])).toEqual([
    [2, 'conforms'],
    [3, 'conforms'],
  ]);
  expect(bindings[1]?.text).toContain('charge the card: chargeCard');
  expect(bindings[1]?.text).not.toContain('models.js');
});

test('the diagram stays whole if no test runs the worker', () => {
  expect(bind(SUBMITS).map(({ matched }) => matched)).toEqual([2]);
});
