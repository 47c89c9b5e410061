import { describe, expect, test } from '@jest/globals';
import { checkRuns } from '../../../checking/driver/index.ts';
import { simulatedSpans } from '../../../testing/index.ts';
import type { Action } from '../../../testing/generators/simulated-spans.ts';
import { draftOf, type Subject } from '../../update/index.ts';
import { BINDING_RULES, RUN_RULES } from './rules.ts';
import { readShorthand } from '../../../testing/transcripts/shorthand.ts';

const { http, par, publish, sql, traceOf } = simulatedSpans;
const SUBJECT: Subject = { file: 'order.mmd', name: 'order.mmd', bindingFile: 'order.bindings.yaml' };

/** The proposal of each rule that has one. `outcomeOf` checks other requests with its binding. */
function remediesFor(
  arrows: readonly string[],
  requests: readonly Action[],
  binding: string | null = null,
  subject = SUBJECT,
) {
  const document = ['sequenceDiagram', ...arrows, ''].join('\n');
  const draft = draftOf(subject, { document, binding })!;
  const trace = traceOf(requests);
  const failure = { subject, draft, trace, verdict: checkRuns(draft.contract, trace), options: {} };
  const found = [...RUN_RULES, ...BINDING_RULES].flatMap(({ name, propose }) => {
    const proposal = propose(failure);
    if (proposal === undefined) return [];
    const { contract } = draftOf(subject, proposal.texts)!;
    const outcomeOf = (...others: Action[]) => checkRuns(contract, traceOf(others)).outcome;
    expect([proposal.texts.document, outcomeOf(...requests)]).toEqual([document, 'conforms']);
    return [[name, { ...proposal, outcomeOf }] as const];
  });
  return Object.fromEntries(found);
}

const ORDER = ['User->>shop: POST /orders', 'shop->>stock: PUT /holds', 'shop->>bank: POST /charges'];
const order = (...calls: Action[]) => http('shop POST /orders', ...calls);
const hold = http('stock PUT /holds');
const charge = http('bank POST /charges');

test('a rule of the config is turned off for one diagram, whose calls are still required', () => {
  const subject: Subject = { ...SUBJECT, compileOptions: { rules: { closed: 'writes', errors: 'violate' } } };
  const { relax } = remediesFor(ORDER, [order(hold, charge, http('bank POST /fees'))], null, subject);
  expect(relax?.steps).toEqual(['turn off the config\'s "closed" in the binding']);
  expect(relax?.outcomeOf(order(charge))).toBe('violates');
});

describe('counts', () => {
  test('a call that may repeat is still required, and no other call may repeat', () => {
    const remedies = remediesFor(ORDER, [order(hold, hold, charge), order(hold, charge), order(hold, charge)]);
    expect(Object.keys(remedies)).toEqual(['may-repeat']);
    const { stopsChecking, warnings, outcomeOf } = remedies['may-repeat']!;
    expect(stopsChecking).toEqual(['how often "PUT /holds" happens']);
    expect(warnings).toEqual([expect.stringContaining('only 1 of 3 runs')]);
    expect([outcomeOf(order(charge)), outcomeOf(order(hold, charge, charge))]).toEqual(['violates', 'violates']);
  });

  test('a retry is allowed only after an error', () => {
    const { steps, outcomeOf } = remediesFor(ORDER, [order(hold, http('bank POST /charges 503'), charge)])[
      'may-repeat'
    ]!;
    expect(steps).toEqual(['let "POST /charges" be retried up to 3 times after an error']);
    expect(outcomeOf(order(hold, charge, charge))).toBe('violates');
  });

  test('a call that may be left out still may not repeat', () => {
    const remedies = remediesFor(ORDER, [order(hold, charge), order(charge)]);
    expect(Object.keys(remedies)).toEqual(['may-omit']);
    expect(remedies['may-omit']!.stopsChecking).toEqual(['that "PUT /holds" happens']);
    expect(remedies['may-omit']!.outcomeOf(order(hold, hold, charge))).toBe('violates');
  });

  test('the loss of a drawn reply is named', () => {
    const arrows = ORDER.toSpliced(2, 0, 'stock-->>shop: Held');
    const remedy = remediesFor(arrows, [order(hold, hold, charge)], 'messages:\n  Held: { status: OK }\n')[
      'may-repeat'
    ]!;
    expect(remedy.stopsChecking).toEqual(['how often "PUT /holds" happens', 'the reply "Held"']);
  });

  test('a call that no run makes leaves the list of checked calls, and the others stay', () => {
    const binding = 'checked:\n  - PUT /holds\n  - POST /charges\n';
    const arrows = [ORDER[0]!, 'opt', ORDER[1]!, 'end', ORDER[2]!];
    const { texts } = remediesFor(arrows, [order(charge)], binding)['may-omit']!;
    expect(texts.binding).toBe('checked:\n  - POST /charges\n');
  });

  test('a loop that was never empty may become so', () => {
    const arrows = [ORDER[0]!, 'loop each item', ORDER[1]!, 'end', ORDER[2]!];
    const remedy = remediesFor(arrows, [order(hold, charge), order(charge)], 'loops:\n  each item: 1+\n')['may-omit']!;
    expect(remedy.stopsChecking).toEqual(['how often the loop "each item" runs']);
  });
});

describe('order', () => {
  test('calls in any order are still both required', () => {
    const remedy = remediesFor(ORDER, [order(hold, charge), order(charge, hold)])['any-order']!;
    expect(remedy.stopsChecking).toEqual(['that "PUT /holds" precedes "POST /charges"']);
    expect(remedy.outcomeOf(order(charge))).toBe('violates');
  });

  test('overlapping iterations make a loop parallel, and keep its count', () => {
    const arrows = [ORDER[0]!, 'loop each item', ORDER[1]!, 'stock-->>shop: 200', 'end', ORDER[2]!];
    const remedy = remediesFor(arrows, [order(par(hold, hold), charge)], 'loops:\n  each item: 1+\n')['any-order']!;
    expect(remedy.steps).toEqual(['let the iterations of "each item" run in parallel']);
    expect(remedy.outcomeOf(order(charge))).toBe('violates');
  });
});

describe('participants', () => {
  const arrows = [ORDER[0]!, 'shop->>Partners: PUT /holds', 'shop->>Partners: POST /charges'];

  test('a participant gets its second service, and no third', () => {
    const remedy = remediesFor(arrows, [order(hold, charge)], 'participants:\n  Partners: stock\n')['second-service']!;
    expect(remedy.texts.binding).toBe('participants:\n  Partners: [ stock, bank ]\n');
    expect(remedy.stopsChecking).toEqual(['which service is "Partners" in each call: stock or bank']);
    expect(remedy.outcomeOf(order(hold, http('mail POST /charges')))).toBe('violates');
  });

  test('the service of another participant is not offered', () => {
    const requests = [order(hold, charge), order(hold, http('stock POST /charges'))];
    expect(remediesFor(ORDER, requests)['second-service']).toBeUndefined();
  });
});

describe('runs', () => {
  const FLOW = ['User->>shop: POST /carts', 'User->>shop: POST /pay'];
  const [cart, pay] = [http('shop POST /carts'), http('shop POST /pay')];

  test('the requests of a flow are joined, and a missing one still fails', () => {
    const remedy = remediesFor(FLOW, [cart, pay, cart, pay], 'instance: traceId\nerrors: violate\n')['runs']!;
    expect([remedy.texts.binding, remedy.stopsChecking]).toEqual(['errors: violate\n', ['that a run is one trace']]);
    expect(remedy.outcomeOf(cart, pay, cart)).toBe('violates');
  });

  test('a flow that lacks a request is not blamed on how runs are formed', () => {
    expect(Object.keys(remediesFor(FLOW, [cart, pay, cart]))).toEqual(['may-omit']);
  });

  const WORKER = ['User->>shop: POST /orders', 'shop-)worker: orders', 'worker->>postgresql: INSERT INTO mails'];
  const insert = sql('INSERT INTO mails (id) VALUES (1)');
  const detached: Action = (context, startMs) => insert({ ...context, service: 'worker' }, startMs);
  const delivered = (...body: Action[]) => order(publish('orders', { worker: simulatedSpans.seq(...body) }));

  test('calls that are never in the trace of their run become unobservable', () => {
    const binding = 'instance: traceId\nmessages:\n  INSERT INTO mails: INSERT mails\n';
    const remedy = remediesFor(WORKER, [delivered(), delivered(), detached], binding)['own-trace']!;
    expect(remedy.stopsChecking).toEqual(['anything about "INSERT INTO mails"']);
  });

  test('a call that some runs have in their trace does not', () => {
    const remedies = remediesFor(WORKER, [delivered(insert), delivered(), detached], 'instance: traceId\n');
    expect(remedies['own-trace']).toBeUndefined();
  });
});

describe('strict rules', () => {
  test('only the rule that fails is removed', () => {
    const binding = 'errors: violate\nclosed: writes\n';
    const { texts } = remediesFor(ORDER, [order(hold, http('stock POST /audits'), charge)], binding)['relax']!;
    expect(texts.binding).toBe('errors: violate\n');
  });

  test('a reply gets one more status, and not any', () => {
    const arrows = [...ORDER, 'bank-->>shop: Answer'];
    const paid = (status: number) => order(hold, http(`bank POST /charges ${status}`));
    const remedy = remediesFor(arrows, [paid(200), paid(402)], 'messages:\n  Answer: { status: OK }\n')['relax']!;
    expect([remedy.steps, remedy.outcomeOf(paid(500))]).toEqual([['let "Answer" have status 402 too'], 'violates']);
  });
});

test('changes of several kinds are combined only if none is enough', () => {
  const remedies = remediesFor(ORDER, [order(hold, charge), order(hold, hold, charge), order(hold)]);
  expect(Object.keys(remedies)).toEqual(['combined']);
  expect(remedies['combined']!.stopsChecking).toEqual([
    'how often "PUT /holds" happens',
    'that "POST /charges" happens',
  ]);
});

test('a diagram that passes, or that nothing matches, gets no proposal', () => {
  expect(remediesFor(ORDER, [order(hold, charge)])).toEqual({});
  expect(remediesFor(ORDER, [http('mail POST /letters')])).toEqual({});
});

test.each([
  [
    'a list',
    'A-)B: go(skus); loop for each sku in skus; B-)C: hold(sku); end',
    'A -> B go skus=[1,2]; B -> C hold sku=1',
  ],
  [
    'a condition',
    'A-)B: go; loop retry; C-)B: got(n); end; opt n < 4; B-)A: done; end',
    'A -> B go; C -> B got n=5; B -> A done',
  ],
])('parallel iterations are no remedy if they only switch off %s', (_, arrows, events) => {
  const draft = draftOf(SUBJECT, { document: `sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, binding: null })!;
  const trace = readShorthand(`begin; ${events}; end`.replaceAll('; ', '\n'));
  const failure = { subject: SUBJECT, draft, trace, verdict: checkRuns(draft.contract, trace), options: {} };
  expect(failure.verdict.outcome).toBe('violates');
  expect(BINDING_RULES.flatMap(({ propose }) => propose(failure)?.steps ?? []).join()).not.toContain('parallel');
});
