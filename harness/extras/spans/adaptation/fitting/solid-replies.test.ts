import { expect, test } from '@jest/globals';
import { compileContract } from '../../../../sources/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { simulatedSpans } from '../../../../testing/index.ts';
import { check } from '../../../../checking/driver/index.ts';

const { http, sql, traceOf } = simulatedSpans;

function checked(source: string, ...actions: ReturnType<typeof simulatedSpans.seq>[]) {
  const diagram = readDocument(`sequenceDiagram\nUser->>shop: POST /buy\n${source}\n`, 'flow.mmd').value[0]!;
  return check(compileContract(diagram, []).value, traceOf([http('shop POST /buy', ...actions)]));
}

const charge = (status = 200, ...body: ReturnType<typeof simulatedSpans.seq>[]) =>
  http(`bank POST /charges ${status}`, ...body);
const CALL = 'shop->>bank: POST /charges';

test('a solid prose arrow back to the caller is the reply, and the verdict says so', () => {
  const verdict = checked(`${CALL}\nbank->>shop: Receipt\nshop->>User: Thank you`, charge());
  expect(verdict.outcome).toBe('conforms');
  expect(JSON.stringify(verdict)).toMatch(/read as replies: line 4 .*line 5/);
});

test('its position is checked', () => {
  const source = `${CALL}\nshop->>User: Thank you\nbank->>shop: Receipt\nshop->>DB: INSERT orders`;
  expect(checked(source, sql('INSERT INTO orders'), charge()).outcome).toBe('violates');
});

test('a word such as "success" still requires that status', () => {
  const source = `${CALL}\nbank->>shop: success`;
  expect([200, 500].map((status) => checked(source, charge(status)).outcome)).toEqual(['conforms', 'violates']);
});

test('each branch may have its own reply', () => {
  const source = `${CALL}\nalt\nbank->>shop: Receipt\nshop->>DB: INSERT orders\nelse\nbank->>shop: Refusal\nend`;
  expect(checked(source, charge(), sql('INSERT INTO orders')).outcome).toBe('conforms');
  expect(checked(source, charge(402)).outcome).toBe('conforms');
});

test.each([
  ['a call that no arrow matches goes back', 'bank->>shop: Receipt', charge(200, http('shop POST /hooks'))],
  ['it names a request', 'bank->>shop: POST /hooks', charge()],
  ['it names an operation', 'bank->>shop: onPaid(order)', charge()],
  ['the call already has a dashed reply', 'bank-->>shop: 200\nbank->>shop: Receipt', charge()],
  ['the call already has a solid reply', 'bank->>shop: Accepted for now\nbank->>shop: Receipt', charge()],
])('the arrow stays a call if %s', (_, back, action) => {
  expect(checked(`${CALL}\n${back}`, action).outcome).toBe('violates');
});
