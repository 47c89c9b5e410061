import { expect, test } from '@jest/globals';
import { compileExpression } from './expression.ts';

const attributes = {
  early: '2026-03-14T09:05:10.000000400Z',
  late: '2026-03-14T10:05:10.000000401+01:00',
  local: '2026-03-14 09:05:10.0000004',
};

test.each([
  ['timestamp(late) > timestamp(early)', true],
  ['timestamp(late) <= timestamp(early)', false],
  ['timestamp(late) == timestamp(early)', false],
  ['timestamp(local) != timestamp(early)', false],
  ['timestamp(early) in [timestamp(late)]', false],
  ['[early, local].all(one, timestamp(one) < timestamp(late))', true],
  ['timestamp(late) - timestamp(early) == duration("1ns")', true],
  ['timestamp(early) - timestamp(late) == duration("-1ns")', true],
  ['timestamp(early) + duration("1ns") == timestamp(late)', true],
  ['timestamp(late) - duration("0.401us") == timestamp(1773479110)', true],
  ['duration("8760h") + duration("1ns") > duration("8760h")', true],
  ['duration("-1.5s") + duration("1s") == duration("-500ms")', true],
  ['duration("90.5s").getMinutes()', 1],
  ['timestamp(late).getHours("Europe/Berlin")', 10],
  ['timestamp("1969-12-31T23:59:59.9999Z").getFullYear()', 1969],
  ['type(timestamp(late)) == google.protobuf.Timestamp', true],
  ['type(duration("1s")) == google.protobuf.Timestamp', false],
  ['timestamp("soon") > timestamp(early)', undefined],
])('%s is %s', (cel, expected) => {
  const expression = compileExpression(cel);
  if ('error' in expression) throw new Error(expression.error);
  expect(expression.value({ seq: 1, from: 'A', to: 'B', kind: 'call', label: '', attributes })).toBe(expected);
});
