import { expect, test } from '@jest/globals';
import { compileContract } from '../../../../sources/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { simulatedSpans } from '../../../../testing/index.ts';
import { check } from '../../../../checking/driver/index.ts';

const { http, traceOf } = simulatedSpans;

const DIAGRAM = `sequenceDiagram
  User->>shop: POST /buy
  par
    shop->>bank: GET /rates
    bank-->>shop: 200
    shop->>bank: GET /rates
    bank-->>shop: 200
  and
    shop->>bank: POST /holds
    bank-->>shop: 201
  end`;

test.each([
  [200, 'conforms'],
  [500, 'violates'],
])('in a par, a repeated call keeps its reply when another call comes between: %i %s', (status, outcome) => {
  const contract = compileContract(readDocument(DIAGRAM, 'flow.mmd').value[0]!, []).value;
  const calls = [http('bank GET /rates 200'), http('bank POST /holds 201'), http(`bank GET /rates ${status}`)];
  expect(check(contract, traceOf([http('shop POST /buy', ...calls)])).outcome).toBe(outcome);
});
