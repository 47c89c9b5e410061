import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import { check } from '../../checking/driver/index.ts';
import { explainContract } from '../../checking/explain/index.ts';
import type { TextReading } from '../../core/contract/index.ts';
import { judgeRun, onlyIfSure, type RunVerdict } from '../../core/verdict/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readShorthand } from '../../testing/index.ts';
import { checked, rendered } from '../../testing/report/plain-report.ts';
import { renderSvg, type ReportInput } from '../index.ts';
import { greyArguments } from '../sequence/grey-arguments.ts';

const ORDER = [
  'Web->>Shop: order(orderId, amount)',
  'opt a large order',
  'Shop->>Risk: review',
  'end',
  'loop up to 2 times',
  'Shop->>Bank: charge',
  'end',
  'Note over Shop,Bank: usually quick',
];
const order = checked(ORDER, ['Web>Shop order', 'Shop>Risk review', 'Shop>Bank charge']);
const LINE =
  'text not checked: note "usually quick" (line 9), condition "a large order" (line 3), arguments "orderId, amount" (line 2)';

const jsonOf = (input: ReportInput): RunVerdict => JSON.parse(rendered('json', input)) as RunVerdict;
const lineOf = (input: ReportInput): string | undefined => /text not checked.*/.exec(rendered('text', input))?.[0];
const withNote = (text: string): ReportInput => checked(['A->>B: go', `Note over A: ${text}`], ['A>B go']);

/** The text of the elements that are drawn in grey. */
const greyIn = (markup: string): string[] =>
  [...markup.matchAll(/<(tspan|text|g) class="(?:guard )?prose">(.*?)<\/\1>/g)].map(([, , inner]) =>
    inner!.replace(/<[^>]*>/g, '').trim(),
  );

describe('unchecked text', () => {
  test('is one line of the terminal, also for a gate', () => {
    expect(lineOf(order)).toBe(LINE);
    const specs = order.run.specs.map((spec) => ({ ...spec, binding: 'flow.bindings.yaml' }));
    expect(lineOf({ ...order, run: judgeRun(specs), text: { isGate: true } })).toBe(LINE);
  });

  test('is in Markdown and JUnit', () => {
    expect(rendered('markdown', order)).toContain('note "usually quick" (line 9)');
    expect(rendered('junit', order)).toContain('usually quick');
  });

  test('changes no exit code, also with --sure', () => {
    expect(order.run.specs[0]!.uncheckedTexts).toHaveLength(3);
    expect(judgeRun(order.run.specs.map(onlyIfSure)).exitCode).toBe(0);
  });

  test('is in JSON, as the schema describes it', () => {
    const json = jsonOf(order);
    expect(json.specs[0]!.uncheckedTexts).toMatchObject([
      { kind: 'argument', text: 'orderId', file: 'flow.mmd', line: 2, column: 1 },
      { kind: 'argument', text: 'amount', line: 2 },
      { kind: 'condition', text: 'a large order', line: 3, how: expect.stringContaining('`guards`') },
      { kind: 'note', text: 'usually quick', line: 9, how: expect.stringContaining('rules.md') },
    ]);
    const schema = JSON.parse(readFileSync('specs/verdict.schema.json', 'utf8')) as object;
    expect(new Ajv({ strict: false }).validate(schema, json)).toBe(true);
  });

  test.each([
    ['page', rendered('html', order)],
    ['picture', renderSvg(order)],
  ])('is grey in the %s, which has a legend', (_, markup) => {
    expect(greyIn(markup.replace(/<script[^]*?<\/script>/g, ''))).toEqual([
      '[a large order]',
      'usually quick',
      'orderId',
      'amount',
    ]);
    expect(markup).toContain('Text in grey italics is not checked');
  });

  test('leaves no mark if there is none', () => {
    const input = checked(['A->>B: go'], ['A>B go']);
    for (const format of ['text', 'json', 'html'])
      expect(rendered(format, input)).not.toMatch(/text not checked|"uncheckedTexts"|grey italics/);
  });

  test('is cut to four entries, unless the report is verbose', () => {
    const input = checked(['A->>B: go', ...[1, 2, 3, 4, 5, 6].map((n) => `Note over A: rule ${n}`)], ['A>B go']);
    expect(lineOf(input)).toMatch(/"rule 4" \(line 6\), and 2 more$/);
    expect(lineOf({ ...input, text: { verbose: true } })).toMatch(/"rule 6" \(line 8\)$/);
    expect(lineOf(withNote('long '.repeat(2000)))!.length).toBeLessThan(100);
  });

  test('stays text in every output', () => {
    const text = '<script>alert(1)</script> \u001b[31m\u0007\u202e ]]> `x` ##[error]';
    const { run, diagrams } = checked([`A->>B: go(<script>x</script>)`, 'Note over A: x'], ['A>B go']);
    const diagram = { ...diagrams[0]!, notes: diagrams[0]!.notes.map((note) => ({ ...note, text })) };
    const input = { run, diagrams: [diagram], sources: new Map() };
    const markup = [rendered('html', input), rendered('junit', input), renderSvg(input)];
    const explained = explainContract(compileContract(diagram, []).value, diagram);
    for (const output of [...markup, explained, ...['text', 'json', 'markdown'].map((one) => rendered(one, input))]) {
      expect(output).toContain('alert(1)');
      for (const character of ['\u001b', '\u0007', '\u202e']) expect(output).not.toContain(character);
    }
    for (const output of markup) expect(output).not.toMatch(/<script>(?:alert|x)/);
    expect(rendered('markdown', input)).toMatch(/``[^\n]*<script>alert[^\n]*``/);
    expect(rendered('text', input)).not.toContain('##[');
    expect(jsonOf(input).specs[0]!.uncheckedTexts![1]!.text).toBe(text);
  });

  test('has its secrets masked', () => {
    const input = checked(['A->>B: login(password=hunter2)', 'Note over A: use token=s3cr3t-v4lue'], ['A>B login']);
    for (const format of ['text', 'json', 'html', 'markdown', 'junit'])
      expect(rendered(format, input)).not.toMatch(/hunter2|s3cr3t/);
    expect(lineOf(input)).toBe('text not checked: note "use token=•••" (line 3), argument "•••" (line 2)');
  });
});

test("a contract's own readings win over the general rules", () => {
  const diagram = order.diagrams[0]!;
  const textReadings: TextReading[] = [
    { kind: 'argument', drawn: 0, text: 'orderId', isChecked: true, how: 'the field "orderId" finds the run' },
    { kind: 'argument', drawn: 0, text: 'amount', isChecked: false, how: 'no event has this field' },
    { kind: 'condition', fragment: 0, operand: 0, isChecked: true, how: 'a guard' },
    { kind: 'loop', fragment: 1, operand: 0, isChecked: false, how: 'not a list' },
  ];
  const contract = { ...compileContract(diagram, []).value, textReadings };
  expect(check(contract, readShorthand('begin\nWeb -> Shop  order\nend')).uncheckedTexts).toMatchObject([
    { text: 'amount', how: 'no event has this field' },
    { text: 'up to 2 times', how: 'not a list' },
  ]);
  expect(explainContract(contract)).toContain('line 2  argument "orderId": the field "orderId" finds the run');
});

test.each([
  [['id(id, idle)'], ['id'], ['id']],
  [['put(a, {b,', 'c})'], ['{b, c}'], ['{b,', 'c}']],
  [['put(a, long…'], ['longer'], ['long…']],
  [['put(a)'], ['b'], []],
])('the label %j with the unchecked arguments %j has %j in grey', (lines, texts, grey) => {
  const markup = greyArguments(lines, texts).map((line) => (typeof line === 'string' ? line : line.markup));
  expect(greyIn(markup.join(''))).toEqual(grey);
});

describe('an event with the values of its drawn fields', () => {
  function failureWith(shown: string): ReportInput {
    const input = checked(['A->>B: charge(orderId)', 'B->>C: ship'], ['A>B charge']);
    const addShown = (_: string, value: unknown): unknown =>
      (value as { label?: string } | null)?.label === 'charge' ? { ...(value as object), shown } : value;
    return { ...input, run: JSON.parse(JSON.stringify(input.run), addShown) as RunVerdict };
  }

  test('is shown with them', () => {
    const input = failureWith('charge(orderId=2)');
    for (const format of ['text', 'html', 'json']) expect(rendered(format, input)).toContain('charge(orderId=2)');
  });

  test('stays text, and is shortened', () => {
    const page = rendered('html', failureWith(`charge(orderId=<script>x</script>${'9'.repeat(500)})`));
    expect(page).toContain('&lt;script&gt;x');
    expect(page).not.toMatch(/<script>x|9{200}/);
  });
});
