// What a review of spans adds to the answers: strict rules, statuses for replies, and participants.
import { describe, expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { simulatedSpans } from '../../testing/index.ts';
import type { Action } from '../../testing/generators/simulated-spans.ts';
import { completeBinding, knownBindingFor, RULES_PENDING, sampleOf, withPendingRules } from '../bind/index.ts';
import { participantsOfAnswer, recordedSpans, reviewArrows, suggestForSpans, withAnswers } from './index.ts';
import type { RecordedPath } from './types.ts';

const { http, internal, traceOf } = simulatedSpans;

function setUp(arrows: readonly string[], requests: readonly Action[]) {
  const diagram = readDocument(['sequenceDiagram', ...arrows].join('\n'), 'shop.mmd').value[0]!;
  const sample = sampleOf(traceOf(requests));
  const compile = (text: string) => compileContract(diagram, readBinding(text, 'b.yaml').value).value;
  const questions = (text: string) => {
    const contract = compile(text);
    const reviewed = { diagram, contract, verdict: check(contract, sample.trace) };
    return reviewArrows(reviewed, suggestForSpans(diagram, contract, sample)).filter(({ state }) => state !== 'known');
  };
  /** Answers the first questions with the candidates at these positions. */
  const answer = (text: string, ...choices: number[]) => {
    const answers = questions(text)
      .slice(0, choices.length)
      .map(({ index, key, candidates }, at) => ({ ...candidates[choices[at]!]!, key, arrow: index }));
    return withPendingRules(diagram, withAnswers(text, diagram, false, answers)!, sample);
  };
  const first = () => {
    const binding = knownBindingFor(diagram, sample, { isOneOfSeveral: false })!;
    return completeBinding({ diagram, binding }, sample.trace, { isOneOfSeveral: false, writesLock: true }).binding
      .text;
  };
  const outcomeOf = (text: string, ...others: Action[]) => check(compile(text), traceOf(others)).outcome;
  return { diagram, sample, compile, questions, answer, first, outcomeOf };
}

const order = (status: number, ...calls: Action[]) => http(`shop POST /orders ${status}`, ...calls);
const ship = http('depot POST /parcels');

describe('strict rules', () => {
  const ORDER = [
    'User->>shop: POST /orders',
    'alt in stock',
    'shop->>depot: Send it off',
    'shop-->>User: Confirmation',
    'else',
    'shop-->>User: Come back later',
    'end',
  ];

  test('come with the last answer, so an error no longer passes as the reply for success', () => {
    const { first, answer, outcomeOf } = setUp(ORDER, [order(201, ship), order(409)]);
    const text = answer(first(), 0);
    expect([first().includes(RULES_PENDING), text.includes(RULES_PENDING)]).toEqual([true, false]);
    expect(text).toMatch(/checked:\n.*POST \/orders.*\n.*Send it off/);
    expect(outcomeOf(text, order(201, ship), order(409))).toBe('conforms');
    expect(outcomeOf(text, order(404, ship))).toBe('violates');
    expect(outcomeOf(text, order(201, ship, http('depot POST /labels')))).toBe('violates');
  });

  test('tie that reply to success although the sample has no error', () => {
    const { first, answer, outcomeOf } = setUp(ORDER, [order(201, ship)]);
    const text = answer(first(), 0);
    expect(outcomeOf(text, order(500, ship))).toBe('violates');
    expect(outcomeOf(text, order(201, ship), order(409))).toBe('conforms');
  });

  test('wait for all answers and a pass, and are added once', () => {
    const { diagram, sample, first, answer } = setUp(ORDER, [order(201, ship)]);
    const wrong = first().replace('needs review', 'POST /nothing').replace('checked:', 'checked:\n  - Send it off');
    const lenient = answer(first(), 0).replace(/^closed.*\n/m, '');
    for (const text of [first(), wrong, lenient]) expect(withPendingRules(diagram, text, sample)).toBe(text);
  });

  test('keep the line ends, and the documents of other diagrams', () => {
    const { first, answer } = setUp(ORDER, [order(201, ship)]);
    const other = `diagram: other\r\n${RULES_PENDING}\r\n---\r\n`;
    const text = answer(`${other}diagram: shop.mmd\r\n${first().replaceAll('\n', '\r\n')}`, 0);
    expect(text.startsWith(other)).toBe(true);
    expect(text).toMatch(/^closed: writes.*\r\n/m);
    expect(text).not.toMatch(/[^\r]\n/);
  });
});

test('replies that alone tell two branches apart are questions, whose answers are statuses', () => {
  const arrows = [
    'User->>shop: POST /orders',
    'alt',
    'shop-->>User: Bitte warten',
    'else',
    'shop-->>User: Beleg',
    'end',
  ];
  const { questions, answer, outcomeOf } = setUp(arrows, [order(201), order(429)]);
  const values = ['{ status: OK }', '{ status: 429 }', '{ status: error }'];
  expect(questions('').map(({ candidates }) => candidates.map(({ value }) => value))).toEqual([values, values]);
  const text = answer('', 1, 0);
  expect(questions(text)).toEqual([]);
  expect([outcomeOf(text, order(201), order(429)), outcomeOf(text, order(500))]).toEqual(['conforms', 'violates']);
  expect(setUp(arrows, [order(201)]).questions('')).toEqual([]);
});

test('the first binding of a flow does not make each trace a run, even if the sample lacks a request', () => {
  const arrows = ['User->>shop: POST /carts', 'shop->>depot: POST /parcels', 'User->>shop: Pay for it'];
  const [cart, pay] = [http('shop POST /carts', ship), http('shop POST /payments')];
  const { first, outcomeOf } = setUp(arrows, [cart, cart]);
  expect(first()).not.toContain('traceId');
  expect(outcomeOf(first().replace(/needs review.*/, 'POST /payments'), cart, pay, cart, pay)).toBe('conforms');
});

describe('participants', () => {
  const arrows = ['User->>shop: POST /orders', 'shop->>Partners: POST /parcels', 'shop->>Partners: Take the money'];
  const binding = 'participants:\n  Partners: depot\nmessages:\n  Take the money: needs review\n';
  const requests = [order(201, ship, http('bank POST /charges'), internal('render')), http('mail GET /health')];

  test('a call to a second service stays a candidate, and its answer keeps the first', () => {
    const { questions, answer, outcomeOf } = setUp(arrows, requests);
    expect(questions(binding)[0]!.candidates[0]).toMatchObject({ participants: { Partners: ['depot', 'bank'] } });
    expect(outcomeOf(answer(binding, 0), ...requests)).toBe('conforms');
  });

  test('any recorded operation can be picked, and brings the names that it needs', () => {
    const { diagram, sample, compile, questions } = setUp(arrows, requests);
    const value = 'GET /health';
    expect(questions(binding)[0]!.candidates.map((one) => one.value)).not.toContain(value);
    expect(recordedSpans(sample).map((one) => one.value)).toContain(value);
    const participants = participantsOfAnswer({ diagram, contract: compile(binding) }, sample, { arrow: 2, value });
    expect(participants).toMatchObject({ Partners: ['depot', 'mail'] });
  });
});

test('a flow is one path, with all its requests in order', () => {
  const paths = ['/drafts', '/previews', '/quotes', '/approvals', '/payments', '/pickups'];
  const run = paths.map((path) => http(`shop POST ${path}`));
  const { diagram, sample, compile } = setUp(
    paths.map((_, at) => `User->>shop: Step ${'ABCDEF'[at]}`),
    [...run, ...run],
  );
  const [{ tree, later = [], count }] = suggestForSpans(diagram, compile(''), sample).paths as [RecordedPath];
  expect([count, [tree, ...later].map(({ call }) => call)]).toEqual([2, paths.map((path) => `POST ${path}`)]);
});
