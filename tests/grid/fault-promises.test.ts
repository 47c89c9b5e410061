// Each promise has a pair of logs: one that keeps it, and one that breaks it.
import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readBinding, readDocument, readTraceTexts } from '../../harness/index.ts';
import { faultRecordOf, type FaultClient, type FaultEvent } from '../../harness/core/trace/index.ts';
import { blockingNotes } from '../../harness/core/verdict/index.ts';

interface System {
  readonly arrows: string;
  /** The lines of a run without a fault, each as `NODE TEXT`. */
  readonly good: string;
  readonly groups?: Record<string, string[]>;
}

interface Scenario {
  readonly victim: string;
  readonly last?: string;
  /** `KIND NODE`. */
  readonly fault?: string;
  readonly binding?: string;
  readonly exits?: string;
  /** The node whose log has whole seconds. */
  readonly coarse?: string;
  readonly clients?: Record<string, Partial<FaultClient>>;
}

function contractOf(arrows: string, text?: string) {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'flow.mmd').value;
  const binding = text === undefined ? [] : readBinding(text, 'flow.bindings.yaml').value;
  const { value, diagnostics } = compileContract(diagram!, binding);
  expect(diagnostics).toEqual([]);
  return value;
}

/** A line is 10 ms after the one before it, and `wait` adds a second. */
function logsOf(runs: readonly string[]): Map<string, string> {
  const logs = new Map<string, string>();
  let ms = Date.UTC(2027, 0, 1);
  for (const [at, run] of runs.entries())
    for (const [node = '', ...words] of run.split('; ').map((line) => line.split(' '))) {
      ms += node === 'wait' ? 1000 : 10;
      const line = `${new Date(ms).toISOString()} INFO ${words.join(' ')} orderId=r${101 + at}\n`;
      if (words.length > 0) logs.set(node, (logs.get(node) ?? '') + line);
    }
  return logs;
}

function verdictOf({ arrows, good, groups = {} }: System, scenario: Scenario) {
  const { victim, last = good, fault = 'disconnect shop', binding, exits, clients = {} } = scenario;
  const logs = logsOf([good, victim, last]);
  for (const [name, text] of logs) if (name === scenario.coarse) logs.set(name, text.replace(/\.\d+Z/g, 'Z'));
  const [kind, node = ''] = fault.split(' ');
  const strike = { kind, node, detail: 'an arrow', ms: 100, log: `${node}.log`, line: 1 } as FaultEvent;
  const record = faultRecordOf({
    nodes: { Shop: ['shop'], Bank: ['bank'], ...groups },
    groups,
    events: [
      strike,
      { ...strike, kind: 'heal', ms: 400 },
      ...(exits ? [{ ...strike, kind: 'exit' as const, detail: exits }] : []),
    ],
    clients: (['before', 'victim', 'after'] as const).map((turn, at) => ({
      ...{ run: `r${101 + at}`, turn, exit: '0', ms: 500 * at },
      ...clients[turn],
    })),
  });
  const contract = contractOf(arrows, binding);
  const texts = [...logs].map(([name, text]) => ({ source: `${name}.log`, text }));
  const { value, diagnostics } = readTraceTexts([...texts, record], { contracts: [contract] });
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return check(contract, value);
}

/** The outcome, with the first violation, or else the kinds and subjects that block. */
function resultOf(system: System, scenario: Scenario): string {
  const verdict = verdictOf(system, scenario);
  const violations = verdict.instances.flatMap((run) => run.violations).map(({ text }) => text);
  const notes = blockingNotes(verdict).map(({ kind, subjects }) => `${kind} ${subjects?.join()}`);
  const reasons = verdict.instances.flatMap(({ reason }) => reason ?? []);
  return [verdict.outcome, ...(violations.length > 0 ? violations.slice(0, 1) : [...notes, ...reasons])].join(': ');
}

const PAY = 'Client->>Shop: place(orderId); Shop->>Bank: charge(orderId); Bank->>Bank: debit(orderId)';
const PAID = 'Bank-->>Shop: approved(orderId); Shop-->>Client: paid(orderId)';
const GOOD = 'shop place; shop charge; bank debit; shop approved; shop paid';
const payment: System = { arrows: `${PAY}; ${PAID}`, good: GOOD };
const RETRIED = 'shop place; shop charge; shop charge; bank debit; shop approved; shop place; shop paid; shop paid';
const TWICE = 'shop place; shop charge; bank debit; shop charge; bank debit; shop approved; shop paid';

describe('what was confirmed has happened', () => {
  test('resends and logged errors are allowed', () => {
    expect(
      resultOf(payment, {
        victim: RETRIED.replace('charge; ', 'charge; shop charge failed: timeout; '),
        binding: "messages: { charge: { line: 'charge orderId' } }",
      }),
    ).toBe('conforms');
  });

  test('a confirmed run without an arrow violates', () => {
    expect(resultOf(payment, { victim: 'shop place; shop charge; shop paid' })).toMatch(
      /^violates: "debit.*was confirmed/,
    );
  });

  test('so does one without an arrow below its answer', () => {
    const system = { arrows: `${payment.arrows}; Shop->>Bank: settle(orderId)`, good: `${GOOD}; bank settle` };
    expect(resultOf(system, { victim: GOOD })).toMatch(/^violates: "settle/);
  });

  test('a lost one-way arrow only blocks', () => {
    const system = { arrows: `${payment.arrows}; Shop-)Bank: notify(orderId)`, good: `${GOOD}; shop sent notify` };
    expect(resultOf(system, { victim: GOOD })).toBe('inconclusive: lost-arrow notify(orderId)');
  });

  test('without a drawn answer, the exit code of the client stands for it', () => {
    const system = { arrows: PAY, good: 'shop place; shop charge; bank debit' };
    const victim = 'shop place; shop charge';
    expect(resultOf(system, { victim })).toMatch(/^violates: "debit/);
    expect(resultOf(system, { victim, clients: { victim: { exit: '1' } } })).toBe(
      'inconclusive: stopped-run debit(orderId)',
    );
  });

  test('only a killed node may have done a step without logging it', () => {
    const victim = 'shop place; shop charge; shop approved; shop paid';
    expect(resultOf(payment, { victim, fault: 'crash bank' })).toBe('conforms');
    expect(resultOf(payment, { victim: 'shop place; shop charge; shop paid', fault: 'crash bank' })).toMatch(
      /^violates/,
    );
    const unanswered = { arrows: `${PAY}; Shop-->>Client: paid(orderId)`, good: GOOD.replace('shop approved; ', '') };
    expect(resultOf(unanswered, { victim: 'shop place; shop charge; shop paid', fault: 'crash bank' })).toBe(
      'inconclusive: lost-arrow debit(orderId)',
    );
    expect(resultOf(payment, { victim, fault: 'crash shop' })).toMatch(/^violates/);
    expect(resultOf(payment, { victim, fault: 'pause bank' })).toMatch(/^violates/);
  });

  test('an accepted early arrow hides no missing one', () => {
    const binding = 'accept: { early-arrow: all, stopped-run: all }';
    expect(resultOf(payment, { victim: 'shop place; shop paid; shop charge; shop approved', binding })).toMatch(
      /^violates: "debit/,
    );
  });

  test('the second of two equal arrows is no resend', () => {
    const ok = 'Bank-->>Shop: approved(orderId)';
    const system = {
      arrows: `Client->>Shop: place(orderId); Shop->>Bank: hold(orderId); ${ok}; Shop->>Bank: charge(orderId); ${PAID}`,
      good: 'shop place; shop hold; shop approved; shop charge; shop approved; shop paid',
    };
    expect(resultOf(system, { victim: system.good.replace('hold; shop approved', '$&; shop $&') })).toBe('conforms');
    expect(resultOf(system, { victim: system.good.replace('shop approved; shop paid', 'shop paid') })).toMatch(
      /^violates/,
    );
  });
});

describe('the rules between runs hold', () => {
  const once = { ...payment, arrows: `${PAY}; Note over Bank: once per orderId; ${PAID}` };
  const numbered = (note: string): System => ({
    arrows: `Client->>Shop: place(orderId); Shop->>Bank: charge(orderId, epoch); Note over Bank: ${note}; Shop-->>Client: paid(orderId)`,
    good: 'shop place; shop charge epoch=1; shop paid',
  });
  const run = (...epochs: number[]): string =>
    `shop place; ${epochs.map((one) => `shop charge epoch=${one}; `).join('')}shop paid`;

  test('"once per" counts resends, even if duplicates are allowed', () => {
    expect(resultOf(once, { victim: RETRIED })).toBe('conforms');
    expect(resultOf(once, { victim: TWICE, binding: 'duplicates: allow' })).toMatch(
      /^violates: .*breaks "once per orderId"/,
    );
  });

  test('"once per" needs no order, so whole seconds withdraw only the other violations', () => {
    expect(resultOf(once, { victim: TWICE, coarse: 'bank' })).toMatch(/^violates: .*breaks "once per orderId"/);
    const victim = 'shop place; shop charge; bank debit; shop paid; shop approved';
    expect(verdictOf(once, { victim, coarse: 'bank' }).reason).toContain('whole seconds');
  });

  test('a value may be sent again or renewed, but may not go back after a restart', () => {
    const system = numbered('epoch increases in all runs');
    expect(resultOf(system, { victim: run(2, 2, 3), last: run(4) })).toBe('conforms');
    expect(resultOf(system, { victim: run(2, 2), last: run(1) })).toMatch(/^violates: .*epoch=1, after epoch=2/);
  });

  test('a time limit is lifted only for the run that met the fault', () => {
    const system = { ...payment, arrows: `${payment.arrows}; Note over Shop: within 500 ms of place` };
    const slow = GOOD.replace('shop paid', 'wait; shop paid');
    expect(resultOf(system, { victim: slow })).toBe('conforms');
    expect(resultOf(system, { victim: GOOD, last: slow })).toMatch(/^violates: .*within 500 ms/);
  });
});

describe('a run takes one branch', () => {
  const decision: System = {
    arrows:
      'Client->>Shop: place(orderId); alt agreed; Shop->>Bank: commit(orderId); else; Shop->>Bank: undo(orderId); end; Shop-->>Client: over(orderId)',
    good: 'shop place; shop commit; shop over',
  };

  test('either branch may be repeated, but not followed by the other', () => {
    expect(resultOf(decision, { victim: 'shop place; shop undo; shop undo; shop over' })).toBe('conforms');
    expect(
      resultOf(decision, { victim: 'shop place; shop commit; shop undo; shop over', fault: 'crash shop' }),
    ).toMatch(/^violates: "undo/);
  });

  test('a drawn error whose request is sent again is no branch of the run', () => {
    const arrows =
      'Client->>Shop: place(orderId); alt; Shop-->>Client: paid(orderId); else error; Shop-->>Client: failed(orderId); end';
    const system = { arrows, good: 'shop place; shop paid' };
    expect(resultOf(system, { victim: 'shop place; shop failed; shop place; shop paid' })).toBe('conforms');
    expect(resultOf(system, { victim: 'shop place; shop paid; shop place; shop failed' })).toMatch(/^violates/);
    expect(resultOf(system, { victim: 'shop place; shop failed' })).toBe('conforms');
    expect(resultOf(system, { victim: system.good, last: 'shop place; shop failed' })).toBe(
      'inconclusive: stopped-run last client',
    );
  });
});

describe('the system recovers', () => {
  const failing = (ms: number): Scenario => ({ victim: GOOD, clients: { victim: { exit: '1', ms } } });

  test('a client may fail until 4 s after the fault, and no later', () => {
    expect(resultOf(payment, failing(4400))).toBe('conforms');
    expect(resultOf(payment, failing(4500))).toMatch(
      /^violates: the system did not recover: the client r102 ended with 1, 4.1 s/,
    );
  });

  test('no node exits', () => {
    expect(resultOf(payment, { victim: GOOD, exits: '9' })).toMatch(/^violates: .*shop ended with 9/);
  });

  test('the last run conforms in full, whatever is accepted', () => {
    const scenario = { victim: GOOD, binding: 'accept: { stopped-run: all }' };
    expect(resultOf(payment, { ...scenario, last: RETRIED })).toBe('conforms');
    expect(resultOf(payment, { ...scenario, last: 'shop place; shop charge' })).toMatch(
      /^violates: .*began after the recovery/,
    );
    expect(resultOf(payment, { victim: GOOD, last: '' })).toBe('inconclusive: stopped-run last client');
  });
});

describe('a recovery that is not drawn blocks', () => {
  const settled = (scenario: Scenario): string => String(verdictOf(payment, scenario).settlement?.lines.join('\n'));

  test('a run that stops is named by the first arrow that it lacks, and its line allows no later stop', () => {
    const [early, late] = ['shop place; shop charge', 'shop place; shop charge; bank debit'];
    expect(resultOf(payment, { victim: early })).toBe('inconclusive: stopped-run debit(orderId)');
    const binding = settled({ victim: early });
    expect(resultOf(payment, { victim: early, binding })).toBe('conforms');
    expect(resultOf(payment, { victim: late, binding })).toBe('inconclusive: stopped-run approved(orderId)');
  });

  test('the branch that the verdict proposes settles it too', () => {
    const victim = 'shop place; shop charge; bank debit; shop failed';
    expect(verdictOf(payment, { victim }).reason).toContain('draw "break failure" above line 5');
    const arrows = `${PAY}; break failure; Shop-->>Client: failed(orderId); end; ${PAID}`;
    expect(resultOf({ arrows, good: GOOD }, { victim })).toBe('conforms');
  });

  test('no branch is proposed in which a crashed node would have to answer', () => {
    const reasonAfter = (fault: string) => verdictOf(payment, { victim: 'shop place; shop charge', fault }).reason;
    expect(reasonAfter('crash shop')).toContain('Shop cannot answer after its crash');
    expect(reasonAfter('crash bank')).toContain('draw "break failure"');
  });

  test('an arrow may come again later, but not first', () => {
    const victim = 'shop place; shop charge; shop approved; bank debit; shop paid';
    expect(resultOf(payment, { victim: `${GOOD}; shop approved` })).toBe('conforms');
    expect(resultOf(payment, { victim })).toBe('inconclusive: early-arrow approved(orderId)');
    expect(resultOf(payment, { victim, binding: 'accept: { early-arrow: all }' })).toBe('conforms');
  });

  test('no line is offered that accepts the early or lost work of a confirmed run', () => {
    const early = verdictOf(payment, { victim: 'shop place; shop charge; shop approved; bank debit; shop paid' });
    const notifies = { arrows: `${payment.arrows}; Shop-)Bank: notify(orderId)`, good: `${GOOD}; shop sent notify` };
    const lost = verdictOf(notifies, { victim: GOOD });
    expect([early, lost].map(({ outcome, reason, settlement }) => [outcome, reason, settlement])).toEqual([
      ['inconclusive', expect.stringContaining('"par"'), undefined],
      ['inconclusive', expect.stringContaining('"opt"'), undefined],
    ]);
  });

  test.each([undefined, 'accept: { early-arrow: all }'])(
    'but an early answer of success violates, with %s',
    (binding) => {
      const victim = 'shop place; shop charge; bank debit; shop paid; shop approved';
      expect(resultOf(payment, { victim, ...(binding && { binding }) })).toMatch(
        /^violates: .*"paid.* was sent before .*"approved/,
      );
    },
  );

  test('a write happens once, until it is idempotent', () => {
    expect(resultOf(payment, { victim: TWICE })).toBe('inconclusive: repeated-write debit(orderId)');
    expect(resultOf(payment, { victim: TWICE, binding: 'messages: { debit: { idempotent: true } }' })).toBe('conforms');
    expect(resultOf(payment, { victim: TWICE, binding: settled({ victim: TWICE }) })).toBe('conforms');
  });
});

describe('members', () => {
  const groups = { Replica: ['replica-1', 'replica-2', 'replica-3'] };
  const copies = (...members: number[]): string =>
    ['shop place', ...members.flatMap((one) => [`replica-${one} copy`, `replica-${one} copied`]), 'shop paid'].join(
      '; ',
    );
  const fanOut = (label: string): System => ({
    arrows: `Client->>Shop: place(orderId); par ${label}; Shop->>Replica: copy(orderId); Replica-->>Shop: copied(orderId); end; Shop-->>Client: paid(orderId)`,
    good: copies(1, 2, 3),
    groups,
  });

  test('each must have its copy, unless only some are waited for and it has met the fault', () => {
    const majority = fanOut('for each replica, until a majority excluding itself');
    expect(resultOf(fanOut('for each replica'), { victim: copies(1, 2, 2, 3) })).toBe('conforms');
    expect(resultOf(fanOut('for each replica'), { victim: copies(1, 2), fault: 'pause replica-3' })).toMatch(
      /^violates/,
    );
    expect(resultOf(majority, { victim: copies(1, 2), fault: 'pause replica-3' })).toBe('conforms');
    expect(resultOf(majority, { victim: copies(1), fault: 'pause replica-3' })).toMatch(/^violates/);
    expect(resultOf(majority, { victim: copies(1, 2), fault: 'pause replica-1' })).toMatch(
      /^violates: replica-3 never/,
    );
  });

  test('a run without its majority and without its answer has only stopped', () => {
    const victim = 'shop place; replica-1 copy; replica-2 copy; replica-3 copy; replica-1 copied';
    expect(resultOf(fanOut('for each replica, until a majority excluding itself'), { victim })).toBe(
      'inconclusive: stopped-run copied(orderId)',
    );
  });

  test('a member that was down may also lack its own steps', () => {
    const system = fanOut('for each replica, until a majority excluding itself');
    const withSaves = (text: string): string => text.replace(/(replica-\d) copied/g, '$1 save; $&');
    const arrows = system.arrows.replace('Replica-->>', 'Replica->>Replica: save(orderId); $&');
    const scenario = {
      victim: withSaves(copies(1, 2)),
    };
    expect(resultOf({ arrows, good: withSaves(system.good), groups }, { ...scenario, fault: 'pause replica-3' })).toBe(
      'conforms',
    );
  });

  test('outside a fan-out, another may take over, but not repeat a write', () => {
    const arrows =
      'Client->>Shop: place(orderId); Shop->>Replica: copy(orderId); Replica->>Replica: save(orderId); Shop-->>Client: paid(orderId)';
    const system = { arrows, good: 'shop place; replica-1 copy; replica-1 save; shop paid', groups };
    const played = (victim: string): string => resultOf(system, { victim });
    expect(played('shop place; replica-1 copy; replica-2 copy; replica-2 save; shop paid')).toBe('conforms');
    expect(played('shop place; replica-1 copy; replica-1 save; replica-2 copy; replica-2 save; shop paid')).toBe(
      'inconclusive: repeated-write save(orderId)',
    );
  });
});

test('runs that a plain name separates may finish in any order', () => {
  const contract = contractOf(
    'Client->>Shop: place(job); par; Shop-->>Client: queued(job); and; Bank->>Bank: process(job); end',
  );
  const outcomeOf = (lines: string): string => {
    const text = lines
      .split('; ')
      .map((line, at) => `2027-01-01T00:00:0${at}Z INFO ${line}\n`)
      .join('');
    const { value } = readTraceTexts([{ source: 'all.log', text }], { contracts: [contract] });
    return check(contract, value, { complete: true }).outcome;
  };
  const queued = 'place job=a; queued job=a; place job=b; queued job=b; process job=a';
  expect([outcomeOf(`${queued}; process job=b`), outcomeOf(`${queued}; process job=a`)]).toEqual([
    'conforms',
    'violates',
  ]);
});

test('the picture of a run has its resends and its fault', () => {
  const { instances } = verdictOf(payment, { victim: 'shop place; shop charge; shop charge; shop paid' });
  const rows = (instances[1]?.timeline ?? []).map(({ event }) => event.label.replace(/\(.*/, ''));
  expect(rows.toSorted()).toEqual(['charge', 'charge', 'disconnect', 'heal', 'paid', 'place']);
});

test.each([
  '{"asdrawn":"faults","v":1',
  '{"asdrawn":"faults","v":2}',
  '{"asdrawn":"faults","v":1,"nodes":{},"groups":{},"events":[7],"clients":[]}',
])('a damaged record is refused: %s', (text) => {
  const log = { source: 'a.log', text: '{"from":"A","to":"B","message":"hi"}\n' };
  expect(readTraceTexts([log, { source: 'faults.json', text }]).diagnostics.map(({ code }) => code)).toContain(
    'TRC132',
  );
});
