import { describe, expect, test } from '@jest/globals';
import { check } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulatedSpans } from '../../../testing/index.ts';
import { createRecorder, type Trace } from '../../../core/trace/index.ts';
import { firstBinding, type BindingTextOptions } from '../index.ts';

const { http, sql, traceOf } = simulatedSpans;
type Action = ReturnType<typeof http>;
const runs = (request: (n: number) => Action) => traceOf([1, 2, 3, 4].map(request));

function bind(source: string, sample: Trace, options: Partial<BindingTextOptions> = {}) {
  const diagram = readDocument(`sequenceDiagram\n${source}\n`, 'flow.mmd').value[0]!;
  const binding = firstBinding(diagram, sample, { isOneOfSeveral: false, ...options });
  const contract = compileContract(diagram, readBinding(binding.text, 'flow.bindings.yaml').value).value;
  return { ...binding, outcome: (trace: Trace) => check(contract, trace).outcome };
}

const [insert, select] = [sql('INSERT INTO orders'), sql('SELECT * FROM stock')];
const ORDER = 'User->>api: POST /orders\napi->>DB: Look up the stock\napi->>DB: Save the order\napi-->>User: Done';

describe('a real difference is not repaired', () => {
  test.each([
    ['a doubled write', (n: number) => http('api POST /orders', select, insert, ...(n === 2 ? [insert] : []))],
    ['a missing call', (n: number) => http('api POST /orders', select, ...(n === 2 ? [] : [insert]))],
    ['a swapped order', (n: number) => http('api POST /orders', ...(n === 2 ? [insert, select] : [select, insert]))],
  ])('%s', (_, request) => {
    expect(bind(ORDER, runs(request)).sample).toMatchObject({ outcome: 'violates', conforming: 3 });
  });

  test('a drawn method is never mapped to another, even by words', () => {
    const recorder = createRecorder();
    recorder.message({ from: 'Client', to: 'Api', label: 'GET /notes' });
    expect(bind('Client->>Api: POST /notes', recorder.trace()).text).not.toMatch(/^ +POST \/notes: GET/m);
  });
});

describe('a repair', () => {
  const rereads = runs(() => http('api POST /orders', select, select, insert));

  test('says what is no longer caught', () => {
    const { text, sample, outcome } = bind(ORDER, rereads);
    expect(text).toMatch(/Look up the stock: .*times.*a doubled call is not caught/);
    expect(sample?.outcome).toBe('conforms');
    expect(outcome(runs(() => http('api POST /orders', insert)))).toBe('violates');
  });

  test('reports each check, and that it stopped at its limit', () => {
    let checks = 0;
    const late = runs(() => http('api POST /orders', select, insert, select));
    const cut = bind(ORDER, late, { searchWidth: 5, onCheck: () => (checks += 1) });
    expect([cut.isCut, checks > 1]).toEqual([true, true]);
    expect(bind(ORDER, late)).toMatchObject({ isCut: false, sample: { outcome: 'conforms' } });
  });
});

test('a pattern keeps a drawn placeholder, although the sample has one value', () => {
  const { text } = bind(
    'User->>api: PUT /tags/{tag}\napi->>DB: Save the order',
    runs(() => http('api PUT /api/tags/latest', insert)),
  );
  expect(text).toContain('PUT /api/tags/*');
});

test('the ID of a participant is compared if its label is in another script', () => {
  const { text } = bind(
    'participant Orders as 注文\nparticipant Bank as 銀行\nUser->>Orders: 注文する\nOrders->>Bank: 支払う',
    runs(() => http('orders-api POST /orders', http('bank-api POST /charges'))),
  );
  expect(text).toMatch(/^ +支払う: POST \/charges/m);
});
