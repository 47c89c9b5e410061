import { describe, expect, test } from '@jest/globals';
import { check, checkCalls } from '../../checking/driver/index.ts';
import { wantedCalls } from '../../extras/calls/checker/index.ts';
import { judgeRun, unsettledArrows, type SpecVerdict } from '../../core/verdict/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type LockState } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readCalls, unitsIn } from '../../extras/calls/testing/call-shorthand.ts';
import { reporters, type TextOptions } from '../index.ts';

function contractOf(lines: readonly string[], binding: string) {
  const diagram = readDocument(['sequenceDiagram', 'actor User', ...lines].join('\n'), 'd.mmd').value[0]!;
  return compileContract(diagram, binding === '' ? [] : readBinding(binding, 'b.yaml').value).value;
}

function render(name: string, specs: readonly SpecVerdict[], text: TextOptions = {}): string {
  const input = { run: judgeRun(specs), diagrams: specs.map(() => null), sources: new Map<string, string>(), text };
  return reporters.find((one) => one.name === name)!.render(input);
}

const statusesOf = ({ arrows }: SpecVerdict) => arrows.map(({ callStatus }) => callStatus);

describe('a verdict on events', () => {
  const LINES = ['User->>Shop: buy', 'Shop->>Bank: pay', 'Shop->>Shop: think', 'Shop->>Mail: tell'];
  const events = [
    { from: 'User', to: 'Shop', label: 'buy' },
    { from: 'Shop', to: 'Bank', label: 'pay' },
  ].map((one, seq) => ({ event: { v: 1, seq, kind: 'async', ...one } as const, source: 't', line: seq + 1 }));
  const verdictWith = (think: string, tell: string) =>
    check(contractOf(LINES, `messages: { think: ${think}, tell: ${tell} }`), { events, begun: true, ended: true });

  test('counts an unreviewed arrow as unchecked and as not covered', () => {
    const verdict = verdictWith('needs review', 'needs review');
    expect(statusesOf(verdict)).toEqual(['checked', 'checked', 'needs-review', 'needs-review']);
    expect(verdict).toMatchObject({ calls: { checked: 2, drawn: 4 }, coverage: { percent: 50 } });
    expect(judgeRun([verdict], undefined, 90).exitCode).toBe(3);
  });

  test.each(['Shop->>Shop', 'User->>Shop', 'Shop-->>Mail'])('keeps the total when %s is answered', (ends) => {
    const totalWith = (value: string) =>
      check(contractOf([...LINES.slice(0, 2), `${ends}: wave`], `messages: { wave: ${value} }`), {
        events,
        begun: true,
        ended: true,
      }).arrows.filter(({ callStatus }) => callStatus !== undefined).length;
    expect(['needs review', 'greet', 'not a call'].map(totalWith)).toEqual([3, 3, 2]);
  });

  test('leaves a call that is declared unobservable out of the coverage, and every report says so', () => {
    const verdict = verdictWith('not a call', '{ unobservable: no spans }');
    expect(statusesOf(verdict)).toEqual(['checked', 'checked', undefined, 'unobservable']);
    expect(judgeRun([verdict], undefined, 100).exitCode).toBe(0);
    for (const name of ['html', 'markdown'])
      expect(render(name, [verdict])).toContain('100% without 1 unobservable call');
    for (const name of ['text', 'html', 'markdown', 'junit', 'sarif', 'github'])
      expect(render(name, [verdict])).toContain('2 of 3 calls checked');
    for (const name of ['text', 'markdown', 'junit'])
      expect(render(name, [verdict], { isGate: true })).toContain('unobservable: line 6 (no spans)');
  });

  test('shows a note in a gate unless it is marked as background, whatever it says', () => {
    const verdict = {
      ...verdictWith('not a call', 'not a call'),
      notes: [
        { kind: 'assumed' as const, text: 'guessed a' },
        { kind: 'advice' as const, text: 'b', isBackground: true },
      ],
    };
    const text = render('text', [verdict], { isGate: true });
    expect(text).toContain('note: guessed a');
    expect(text).not.toContain('note: b');
  });
});

describe('a verdict on recorded calls', () => {
  const CALLS = 'test buys\n  Shop.buy\n    Bank.pay\n      Ledger.book';
  function verdictOf(pay: string, binding = '', lock?: LockState) {
    const lines = ['User->>Shop: buy()', `Shop->>Bank: ${pay}`, 'Bank->>Ledger: audit()', 'Bank-->>Shop: done'];
    const contract = { ...contractOf(pay === 'pay()' ? lines.slice(0, 2) : lines, binding), ...(lock && { lock }) };
    const { units, drawn, declared } = wantedCalls([contract], unitsIn(`${CALLS} Ledger.audit`));
    const trace = readCalls(CALLS, { units, functions: [...drawn, ...declared], absent: [], gaps: [] });
    return checkCalls([contract], trace)![0]!;
  }

  test('the Markdown table has the count of each diagram, and a note is listed once', () => {
    const markdown = render('markdown', [verdictOf('pay()'), verdictOf('Take the money', '', {})]);
    expect(markdown).toContain('| ✓ conforms | 2 of 2 calls |');
    expect(markdown).toContain('| 1 of 3 calls |');
    expect(markdown.split('#### Notes')[1]!.match(/`needs review: line 4\b[^`]*/g)).toEqual([
      '`needs review: line 4; run "asdrawn review"',
    ]);
  });

  test('asks only about the outer of two calls that need review', () => {
    const verdict = verdictOf('settle it', '', {});
    expect(statusesOf(verdict)).toEqual(['checked', 'needs-review', 'needs-review', undefined]);
    expect(verdict.arrows[2]).toMatchObject({ waitsFor: 4 });
    expect(unsettledArrows(verdict).map(({ line }) => line)).toEqual([4]);
    expect(verdict.coverage.arrows.seen).toBe(1);
  });

  test.each(['text', 'html'])('has its policy in the %s report once, unless there is a lock', (name) => {
    const [alone, bound, locked] = [
      verdictOf('pay()'),
      verdictOf('pay()', 'errors: violate'),
      verdictOf('pay()', '', {}),
    ];
    expect([alone.policy, bound.policy, locked.policy]).toEqual(['diagram', 'binding', 'lock']);
    expect(render(name, [alone, alone]).match(/policy: no binding and no lock.*writes a lock/gu)).toHaveLength(1);
    expect(render(name, [bound, locked])).toContain('policy for d.mmd: a binding but no lock');
    expect(render(name, [locked])).not.toMatch(/policy(?::| for)/u);
  });

  test('has its stages only in verbose text', () => {
    const verdict = { ...verdictOf('pay()'), stages: [{ name: 'resolve', lines: ['line 4 is Bank.pay'] }] };
    expect(render('text', [verdict], { verbose: true })).toContain('  resolve:\n    line 4 is Bank.pay\n');
    for (const name of ['text', 'json', 'html']) expect(render(name, [verdict])).not.toContain('line 4 is Bank.pay');
  });
});
