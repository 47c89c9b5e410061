import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { judgeRun, type SpecVerdict } from '../../core/verdict/index.ts';
import { arbitraryDiagram } from '../../core/mermaid/testing/arbitrary-diagram.ts';
import { caseCount } from '../../testing/jest/case-count.ts';
import { checked, reportInput, violated, type CheckedDiagram } from '../../testing/report/report-inputs.ts';
import { renderBadge, renderSvg, renderSvgs, type ReportInput } from '../index.ts';

const SHOP = 'sequenceDiagram\nUser->>Shop: buy\nShop->>Bank: pay';
const BUY = 'User -> Shop  buy';
const PAY = `${BUY}\nShop -> Bank  pay`;
const PAID = checked(SHOP, `begin\n${PAY}\nend`);
const UNPAID = checked(SHOP, `begin\n${BUY}\nend`);
const PARTIAL = checked(SHOP, `begin\n${BUY}\nend`, { binding: 'messages: { pay: { unobservable: no spans } }' });
const UNSEEN = checked(SHOP, 'begin\nX -> Y  z\nend');
const ERROR = { severity: 'error', code: 'CLI415', message: 'm', hint: 'h', file: 'f', line: 1, column: 1 } as const;

const waived = (
  { diagram, spec }: CheckedDiagram,
  kind: NonNullable<SpecVerdict['waiver']>['kind'],
): CheckedDiagram => ({
  diagram,
  spec: { ...spec, waiver: { kind, reason: 'known' } },
});
const textsOf = (svg: string): string =>
  svg
    .replace(/^[^]*<\/style>/, '')
    .replace(/(?:<[^>]*>|\s)+/g, ' ')
    .trim();

describe('the SVG', () => {
  test('has the count, a symbol and words for each status, the legend and the reasons', () => {
    expect(textsOf(renderSvg(reportInput(PARTIAL)))).toBe(
      'shop.mmd ◐ conforms in part (1 of 2 calls checked) User Shop Bank ✓ buy ○ pay unobservable [1] ' +
        '✓ checked ✗ violated ○ not checked [1] no spans',
    );
    expect(textsOf(renderSvg(reportInput(UNPAID)))).toMatch(/✗ violates .* ✓ buy ✗ pay missing /);
    expect(textsOf(renderSvg(reportInput(UNSEEN)))).toMatch(/○ vacuous \(0 of 2 .* ○ buy never seen ○ pay never seen/);
  });

  test('does not change with the commit, the date, line numbers, the number of instances or another diagram', () => {
    const again = checked(`\n\n${SHOP}`, `begin\n${PAY}\n${PAY}\nend`);
    const origin = { project: 'shop', commit: 'abcdef12', date: '2026-03-01T09:30:05Z' };
    expect(again.spec.instances).toHaveLength(2);
    expect(renderSvgs({ ...reportInput(again, UNPAID), origin })[0]).toBe(renderSvg(reportInput(PAID)));
  });

  test.each<[string, Partial<ReportInput>]>([
    ['error', { errors: [ERROR] }],
    ['coverage too low', { run: { ...judgeRun([PAID.spec]), exitCode: 1, minCoverage: { percent: 90, reached: 50 } } }],
  ])('of a conforming diagram says that the check failed: %s', (word, change) => {
    expect(textsOf(renderSvgs({ ...reportInput(PAID), ...change })[0]!)).toContain(`✗ The check failed: ${word} `);
  });

  test('has no secrets', () => {
    const svg = renderSvgs(reportInput(checked(SHOP.replace('pay', 'GET /pay?api_key=hunter2'), BUY)))[0];
    expect(svg).toContain('api_key=•••');
    expect(svg).not.toContain('hunter2');
  });

  test('has only our own elements, and only characters that XML allows, for any diagram', async () => {
    await fc.assert(
      fc.property(arbitraryDiagram, fc.string({ unit: 'binary' }), (diagram, name) => {
        const svg = renderSvg(reportInput(violated({ ...diagram, name }, (index) => index % 2 === 0)));
        const text = svg.replace(
          /<\/?(?:svg|title|style|g|text|tspan|rect|line|path|circle)(?: +[\w-]+="[^"<]*")* *\/?>/g,
          '',
        );
        expect(text).not.toMatch(/[<>]|&(?!amp;|lt;|gt;|quot;|#39;)/);
        expect(svg).not.toMatch(/[^\t\n\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]|="[^"<>]*(?:NaN|Infinity)/u);
      }),
      { numRuns: caseCount(30, 300) },
    );
  });
});

describe('the badge', () => {
  const [GREEN, YELLOW, RED] = ['#4b0', '#d8b800', '#dd4343'];
  test.each<[string, string, ReportInput]>([
    ['4 of 4 arrows checked', GREEN, reportInput(PAID, PAID)],
    ['2 of 4 calls checked', YELLOW, reportInput(PARTIAL, PARTIAL)],
    ['1 of 2 calls and 2 of 2 arrows checked', YELLOW, reportInput(PAID, PARTIAL)],
    ['2 of 4 arrows checked', YELLOW, reportInput(PAID, waived(UNSEEN, 'unexercised'))],
    ['3 of 4 arrows checked, 1 expected failure', YELLOW, reportInput(PAID, waived(UNPAID, 'expected-failure'))],
    ['failing: violates', RED, reportInput(PAID, UNPAID)],
    ['failing: incomplete', RED, reportInput(checked(SHOP, `begin\n${BUY}`))],
    ['failing: vacuous', RED, reportInput(UNSEEN)],
    ['failing: unexpected pass', RED, reportInput(waived(PAID, 'unexpected-pass'))],
    ['failing: error', RED, { ...reportInput(PAID), errors: [ERROR] }],
  ])('says "%s" on %s', async (text, colour, input) => {
    const badge = await renderBadge(input);
    expect(badge).toContain(`<title>diagrams: ${text}</title>`);
    expect(badge).toContain(`fill="${colour}"`);
  });
});
