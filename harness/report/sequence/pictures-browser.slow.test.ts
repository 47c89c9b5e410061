import { createRequire } from 'node:module';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { fromMarkdown } from 'mdast-util-from-markdown';
import type { Browser, Page } from 'playwright-core';
import type { Diagram } from '../../core/diagram/index.ts';
import { CHROMIUM, launchBrowser } from '../../testing/report/browser.ts';
import { checked, reportInput, violated, type CheckedDiagram } from '../../testing/report/report-inputs.ts';
import { renderBadge, renderSvg, reporters, type ReportInput } from '../index.ts';

/** Labels that must appear exactly as they are. */
const LITERAL = [
  '<script>alert(1)</script>',
  '<img src=/x onerror=alert(1)>',
  '<a href="/x">link</a>',
  '</text><image href="/x"/>',
  '<b>bold</b> <!-- c --> ]]>',
  '%%{init: {"theme":"forest"}}%%',
  '%% comment',
  '$$x^2$$ and $$$',
  '&lt; &#60; #60; #lt; &amp',
  'ﬂ°°60¶ß ﬂ°lt¶ß',
  'a; B->>A: b',
  'x # y',
  'end',
  'participant',
  'link A: x @ /x',
  'wrap: x',
  'style a:#b;',
  '``` `code` **b** [a](/x)',
  'a@{ "type": "queue" }',
  'url(/x)',
  '__proto__',
  'שלום (1) مرحبا',
  '注文 🛒',
];

/** Each label with the text that a reader sees. */
const LABELS: readonly (readonly [label: string, shown: string])[] = [
  ...LITERAL.map((label) => [label, label] as const),
  ['', ''],
  ['one\n```<br/>end', 'one ``` end'],
  ['a\u202eb\u0085c\ud800d\uffff', 'a�b�c�d�'],
  ['a\u2028b\tc', 'a b c'],
];

const TEMPLATE = `sequenceDiagram
  participant A as LABEL
  actor B as LABEL
  A->>+B: LABEL
  alt LABEL
    B->>B: LABEL
    note over A: LABEL
  else LABEL
    rect LABEL
      B-->>-A: LABEL
    end
  end`;
/** The message that is violated: the one to itself. */
const VIOLATED = 1;

/** The template with a label in every place that takes a user's text. */
function labelled(label: string): CheckedDiagram {
  const { diagram } = checked(TEMPLATE, '');
  const json = JSON.stringify({ ...diagram, name: 'LABEL', title: 'LABEL' });
  const filled = JSON.parse(json, (_, value: unknown) => (value === 'LABEL' ? label : value)) as Diagram;
  return violated(filled, (index) => index === VIOLATED);
}

/** The Mermaid of a summary, as a Markdown parser finds it. */
function mermaidOf(input: ReportInput): string {
  const markdown = reporters.find(({ name }) => name === 'markdown')!.render(input);
  const blocks = fromMarkdown(markdown).children.filter((node) => node.type === 'code');
  expect(blocks.map(({ lang }) => lang)).toEqual(['mermaid']);
  return blocks[0]!.value;
}

interface Drawn {
  readonly text: string;
  readonly fill: string;
  readonly top: number;
  readonly bottom: number;
  readonly left: number;
  readonly right: number;
}

const drawn = (page: Page, selector: string): Promise<Drawn[]> =>
  page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].map((element) => ({
    ...element.getBoundingClientRect().toJSON(),
    text: element.children.length > 0 ? [...element.children].map((line) => line.textContent).join(' ') : element.textContent,
    fill: getComputedStyle(element).fill,
  }))`);

/** Long labels are wrapped, so white space is left out of the comparison. */
const squeezed = (text: string): string => text.replace(/[\s\u200b]/g, '');
const textOf = async (page: Page, selector: string): Promise<string> =>
  squeezed((await drawn(page, selector)).map(({ text }) => text).join(''));
const isWithin = (outer: Drawn, { top, bottom }: Drawn): boolean => outer.top <= top && bottom <= outer.bottom;

type Colour = readonly number[];
const colourOf = (css: string): Colour => css.match(/[\d.]+/g)!.map(Number);
const over = (back: Colour, [red = 0, green = 0, blue = 0, alpha = 1]: Colour): Colour =>
  [red, green, blue].map((value, index) => value * alpha + back[index]! * (1 - alpha));

/** The contrast ratio of WCAG 2.2. */
function contrast(...colours: readonly [Colour, Colour]): number {
  const [one = 0, other = 0] = colours.map((colour) =>
    [0.2126, 0.7152, 0.0722].reduce(
      (sum, weight, index) => sum + weight * ((colour[index]! / 255 + 0.055) / 1.055) ** 2.4,
      0.05,
    ),
  );
  return Math.max(one / other, other / one);
}

const ACTIVE_CONTENT = 'svg :is(script, foreignObject, a, img, image, iframe, use, math, b, [onerror], [href])';

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('pictures in a browser (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  let browser: Browser;
  const problems: string[] = [];

  async function newPage(colorScheme: 'light' | 'dark'): Promise<Page> {
    const page = await browser.newPage({ colorScheme });
    page.on('dialog', (dialog) => void dialog.dismiss().then(() => problems.push('a script ran')));
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('request', (request) => request.url().startsWith('data:') || problems.push(request.url()));
    return page;
  }
  const urlOf = (svg: string): string => `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`;

  beforeAll(async () => {
    browser = await launchBrowser();
  }, 60_000);
  afterAll(() => browser.close());
  afterEach(() => {
    expect(problems.splice(0)).toEqual([]);
  });

  describe.each([
    ['light', 'default', [255, 255, 255]],
    ['dark', 'dark', [13, 17, 23]],
  ] as const)('in the %s theme', (scheme, theme, pageColour) => {
    let mermaidPage: Page;
    let svgPage: Page;

    beforeAll(async () => {
      svgPage = await newPage(scheme);
      mermaidPage = await newPage(scheme);
      await mermaidPage.addScriptTag({ path: createRequire(import.meta.url).resolve('mermaid/dist/mermaid.min.js') });
      // At this level Mermaid does not sanitize its output, so only our escaping is tested.
      await mermaidPage.evaluate(`mermaid.initialize({ theme: '${theme}', securityLevel: 'loose' })`);
    }, 60_000);

    async function showMermaid(text: string): Promise<Page> {
      await mermaidPage.evaluate(`document.body.innerHTML = '';
        mermaid.render('picture', ${JSON.stringify(text)}).then(({ svg }) => { document.body.innerHTML = svg; })`);
      return mermaidPage;
    }

    test.each(LABELS)('Mermaid shows label %# as text, and marks the violated arrow', async (label, shown) => {
      const page = await showMermaid(mermaidOf(reportInput(labelled(label))));
      const text = squeezed(shown);
      expect(await textOf(page, '.messageText')).toBe(`${text}✗${text}${text}`);
      expect(await textOf(page, '.noteText')).toBe(`✗violated${text}`);
      expect(await textOf(page, 'text.actor')).toBe(text.repeat(4));
      // Mermaid hyphenates a long guard.
      const guards = (await textOf(page, '.loopText, .sectionTitle')).replaceAll('-', '');
      expect(guards).toBe(label === '' ? '' : `[${text}]`.replaceAll('-', '').repeat(2));
      expect(await drawn(page, ACTIVE_CONTENT)).toEqual([]);
      const bands = await drawn(page, 'rect.rect');
      expect(bands.map(({ fill }) => fill.slice(0, 5))).toEqual(['rgba(', 'rgba(']);
      const mark = bands.find(({ fill }) => colourOf(fill)[0]! > 200)!;
      const lines = await drawn(page, '.messageLine0, .messageLine1');
      expect(lines.map((line) => isWithin(mark, line))).toEqual([false, true, false]);
    });

    test("Mermaid's labels are readable on the mark", async () => {
      const page = await showMermaid(mermaidOf(reportInput(labelled('pay'))));
      const [label] = await drawn(page, '.messageText');
      for (const { fill } of await drawn(page, 'rect.rect'))
        expect(contrast(colourOf(label!.fill), over(pageColour, colourOf(fill)))).toBeGreaterThan(4.5);
    });

    test('the SVG shows every label as text, and marks the violated arrows', async () => {
      await svgPage.goto(urlOf(renderSvg(reportInput(...LABELS.map(([label]) => labelled(label))))));
      const repeated = (count: number, form = (text: string) => text): string =>
        LABELS.map(([, shown]) => form(squeezed(shown)).repeat(count)).join('');
      expect(await drawn(svgPage, `parsererror, ${ACTIVE_CONTENT}`)).toEqual([]);
      expect(await textOf(svgPage, '.label')).toBe(repeated(3));
      expect(await textOf(svgPage, '.head, .note-text, .name')).toBe(repeated(4));
      expect(await textOf(svgPage, '.guard')).toBe(repeated(2, (text) => text && `[${text}]`));
      expect(await textOf(svgPage, '.arrow .glyph')).toBe('✓✗✓'.repeat(LABELS.length));
      const marks = await drawn(svgPage, '.band');
      const lines = await drawn(svgPage, '.shaft');
      expect(lines.map((line) => marks.some((mark) => isWithin(mark, line)))).toEqual(
        LABELS.flatMap(() => [false, true, false]),
      );
      const [card] = await drawn(svgPage, '.card');
      const isCut = (text: Drawn): boolean =>
        !isWithin(card!, text) || text.left < card!.left || text.right > card!.right;
      expect((await drawn(svgPage, 'text')).filter(isCut)).toEqual([]);
    });

    test('the SVG has its own background, so it is readable on a page of either theme', async () => {
      const binding = 'messages: { tell: needs review }';
      const partial = checked('sequenceDiagram\nA->>B: buy\nB->>C: tell', 'begin\nA -> B  buy\nend', { binding });
      await svgPage.goto(urlOf(renderSvg(reportInput(partial, labelled('pay')))));
      const [card] = await drawn(svgPage, '.card');
      const background = colourOf(card!.fill);
      expect(background).toHaveLength(3);
      expect(contrast(background, pageColour)).toBeLessThan(1.5);
      const backgrounds = await drawn(svgPage, '.card, .band, .box, .note, .tab, .tint');
      for (const text of await drawn(svgPage, 'text'))
        for (const { fill } of backgrounds) expect(contrast(colourOf(text.fill), colourOf(fill))).toBeGreaterThan(4.5);
    });

    test('the SVG and the badge load as images', async () => {
      const input = reportInput(labelled(LITERAL.join(' ')));
      for (const svg of [renderSvg(input), await renderBadge(input)]) {
        const load = `const image = new Image(); image.src = '${urlOf(svg)}'; image.decode().then(() => image.naturalWidth)`;
        expect(await mermaidPage.evaluate(`{ ${load} }`)).toBe(Number(/ width="(\d+)"/.exec(svg)![1]));
      }
    });
  });
});
