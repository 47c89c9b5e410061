import { describe, expect, test } from '@jest/globals';
import { type SpecVerdict, asNotes } from '../../core/verdict/index.ts';
import {
  checked,
  mermaidBlocks,
  reportInput,
  violated,
  type CheckedDiagram,
} from '../../testing/report/report-inputs.ts';
import { reporters, type ReportInput } from '../index.ts';

const markdownOf = (input: ReportInput): string => reporters.find(({ name }) => name === 'markdown')!.render(input);
const blocksOf = (...results: CheckedDiagram[]): string[] => mermaidBlocks(markdownOf(reportInput(...results)));
/** The lines of the first picture, after the declarations. */
const bodyOf = (result: CheckedDiagram): string[] =>
  blocksOf(result)[0]!
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !/^(?:sequenceDiagram|participant|actor|$)/.test(line));
const changed = ({ diagram, spec }: CheckedDiagram, change: Partial<SpecVerdict>): CheckedDiagram => ({
  diagram,
  spec: { ...spec, ...change },
});

const RED = 'rect rgba(248, 81, 73, 0.25)';
const AMBER = 'rect rgba(210, 153, 34, 0.25)';
const SHOP = 'sequenceDiagram\nUser->>Shop: buy\nShop->>Bank: pay';
const BUY = 'begin\nUser -> Shop  buy';
const UNPAID = checked(SHOP, `${BUY}\nend`);
const PAID = checked(SHOP, `${BUY}\nShop -> Bank  pay\nend`);

test('the summary names the project, the commit and the date, as text', () => {
  const origin = { project: '@acme/<b>', commit: '0123456789', date: '2026-03-01T09:30:05Z' };
  expect(markdownOf({ ...reportInput(PAID), origin })).toContain(
    '\n`@acme/<b> · commit 01234567 · 2026-03-01 09:30 UTC`\n',
  );
});

describe('the Mermaid of a failing diagram', () => {
  const ART = [
    'User      Shop      Bank',
    ' |--buy--->|         |',
    ' |         |--pay--->|',
    ' |         |         |',
  ];
  test.each([
    ['shop.mmd', SHOP],
    ['shop.puml', '@startuml\nUser -> Shop: buy\nShop -> Bank: pay\n@enduml'],
    ['shop.txt', ART.join('\n')],
  ])('marks the arrow of %s, with its cause', (file, text) => {
    expect(bodyOf(checked(text, `${BUY}\nend`, { file }))).toEqual([
      'p1->>p2: buy',
      RED,
      'p2->>p3: ✗ pay',
      'note over p2,p3: ✗ 1 of 1 instance: "pay" is<br/>missing',
      'end',
    ]);
  });

  test('shows numbered steps as arrows', () => {
    const binding = 'steps: { 1: [User -x Shop: buy], 2: [Shop -x Bank: pay], 3: { unobservable: by hand } }';
    const steps = checked('1. The user buys.\n2. The shop pays.\n3. We pack.\n', `${BUY}\nend`, {
      file: 'steps.md',
      binding,
    });
    expect(bodyOf(steps).slice(0, 3)).toEqual(['p1->>p2: 1. The user buys.', RED, 'p2->>p3: ✗ 2. The shop pays.']);
    expect(bodyOf(steps).at(-1)).toBe('p4->>p4: 3. We pack.');
  });

  test('marks every violated arrow, and leaves notes and activations in their fragments', () => {
    const lines = ['opt x', 'A->>+B: a', 'note over A: in', 'end', 'note over A: out', 'loop y', 'B-->>-A: b', 'end'];
    const { diagram } = checked(['sequenceDiagram', ...lines].join('\n'), '');
    expect(bodyOf(violated(diagram, () => true))).toEqual([
      ...['opt x', RED, 'p1->>p2: ✗ a', 'note over p1,p2: ✗ violated', 'end', 'note over p1: in', 'activate p2', 'end'],
      'note over p1: out',
      ...['loop y', RED, 'p2-->>p1: ✗ b', 'note over p1,p2: ✗ violated', 'end', 'deactivate p2', 'end'],
    ]);
  });

  test('has a note for the title of a group, and in an empty fragment', () => {
    const { diagram } = checked('@startuml\nopt x\nend\ngroup Pay\nA -> B: a\nend\n@enduml', '', { file: 'a.puml' });
    expect(bodyOf(violated(diagram, () => true)).slice(0, 6)).toEqual([
      ...['opt x', 'note over p1,p2: (no messages)', 'end'],
      ...['rect rgba(128, 128, 128, 0.12)', 'note over p1,p2: Pay', RED],
    ]);
  });

  test('marks the arrow that an incomplete trace lacks with a question mark', () => {
    expect(bodyOf(checked(SHOP, BUY)).slice(1, 3)).toEqual([AMBER, 'p2->>p3: ? pay']);
  });

  test('marks the unchecked calls of an inconclusive diagram', () => {
    const partial = checked(SHOP, `${BUY}\nend`, { binding: 'messages: { pay: needs review }' });
    expect(blocksOf(changed(partial, { outcome: 'conforms' }))).toEqual([]);
    expect(bodyOf(partial)).toContain('note over p2,p3: ? needs review');
  });

  test('ends with a note about a message that is not drawn', () => {
    const trace = `${BUY}\nShop -> Bank  pay\nShop -> Bank  refund\nend`;
    const body = bodyOf(checked(SHOP, trace, { binding: 'closed: true' }));
    expect(body.at(-1)).toMatch(/^note over p1,p3: ✗ in the trace: a message/);
    expect(body).not.toContain(RED);
  });

  test('has no secrets', () => {
    const [block] = blocksOf(checked(SHOP.replace('pay', 'GET /pay?api_key=hunter2'), `${BUY}\nend`));
    expect(block).toContain('api_key=•••');
    expect(block).not.toContain('hunter2');
  });

  test('is left out for a pass, an expected failure and a diagram that nothing matched', () => {
    const expected = changed(UNPAID, { waiver: { kind: 'expected-failure', reason: 'known' } });
    expect(blocksOf(PAID, expected, checked(SHOP, 'begin\nX -> Y  z\nend'))).toEqual([]);
  });
});

describe('the size of a summary', () => {
  const long = (arrows: number): CheckedDiagram => {
    const { diagram } = checked(`sequenceDiagram\n${'A->>B: a label of forty characters or so\n'.repeat(arrows)}`, '');
    return violated(diagram, (index) => index === 0);
  };

  test('a diagram that Mermaid would refuse is named instead', () => {
    const markdown = markdownOf(reportInput(long(1200), UNPAID));
    expect(markdown).toContain('This diagram is too large for Mermaid');
    expect(mermaidBlocks(markdown)).toHaveLength(1);
  });

  test('a large diagram is shown if there is room, and does not push out a small one', () => {
    const markdown = markdownOf(reportInput(long(900), long(900), UNPAID));
    expect(mermaidBlocks(markdown).map(({ length }) => length > 40_000)).toEqual([true, false]);
    expect(markdown).toContain('no room for 1 failing diagram:');
  });

  test('it fits in a comment, keeps a part of every section and counts the rest', () => {
    const text = 'x'.repeat(400);
    const wordy = changed(UNPAID, { spec: { ...UNPAID.spec.spec, name: text }, notes: asNotes('advice', [text]) });
    const updates = Array.from({ length: 600 }, () => ({ diff: `+${text}\n`.repeat(10), notes: [] }));
    const markdown = markdownOf({ ...reportInput(...updates.map(() => wordy)), updates });
    expect(markdown.length).toBeLessThan(65_536);
    const pictures = mermaidBlocks(markdown).length;
    expect(pictures).toBeGreaterThan(10);
    expect(markdown).toContain(`no room for ${600 - pictures} failing diagrams`);
    for (const part of ['- ✗ `', '```diff', '| Diagram |', '#### Notes', 'proposed edits', 'And 5'])
      expect(markdown).toContain(part);
  });
});
