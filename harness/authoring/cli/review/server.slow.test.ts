import { request } from 'node:http';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { Browser, Page, Route } from 'playwright-core';
import type { Answer, CallTree, Candidate, ReviewedArrow } from '../../review/index.ts';
import { checkRuns } from '../../strength/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { axeViolations, CHROMIUM, launchBrowser } from '../../../testing/report/browser.ts';
import { readShorthand } from '../../../testing/index.ts';
import { serveReview, type ReviewServer, type ReviewSession } from './server.ts';

const HOSTILE = `</script><img src=x onerror="document.title='run'">`;
const NAMES = ['Shop', 'Orders', 'Stock', 'Payments', 'Database'];

/** A session over diagrams of these sizes. Of every four arrows one is a good guess, one guessed, one open and one known. */
function fakeSession(sizes: number[], text = 'reserve the items') {
  const saved: Answer[][] = [];
  const operation = (name: string) => ({
    value: `Stock.${name}`,
    call: `stock.${name}("${text}")`,
    receiver: text,
    location: `src/${text}.js:7`,
  });
  const candidate = (name: string): Candidate => ({ ...operation(name), line: '', tests: [text], testCount: 4 });
  const tree = (name: string, children: CallTree[] = []): CallTree => ({ ...operation(name), times: 2, children });
  const specs = sizes.map((size) => {
    const lines = Array.from({ length: size }, (_, at) => `${NAMES[at % 4]}->>${NAMES[(at % 4) + 1]}: step ${at}`);
    const read = readDocument(['sequenceDiagram', ...lines].join('\n'), 'shop.mmd').value[0]!;
    const diagram = { ...read, messages: read.messages.map((one) => ({ ...one, text: `${text} ${one.text}` })) };
    return { diagram, verdict: checkRuns(compileContract(read, []).value, readShorthand('')) };
  });
  const reviewOf = (answers: readonly Answer[]) =>
    specs.map(({ diagram: { messages } }, diagram) => {
      const arrows = messages.map((message, index): ReviewedArrow => {
        const value = answers.findLast((one) => one.diagram === diagram && one.arrow === index)?.value;
        const state = value === undefined ? (['guessed', 'guessed', 'open', 'known'] as const)[index % 4]! : 'known';
        const candidates = state === 'guessed' ? [candidate(`first${index}`), candidate(`second${index}`)] : [];
        const ends = { from: message.from!, to: message.to!, text: message.text, line: message.at.line };
        return {
          ...ends,
          index,
          depth: 0,
          state,
          key: '',
          value,
          note: text,
          candidates,
          isGoodGuess: index % 4 === 0,
        };
      });
      const strength = `${arrows.filter(({ state }) => state === 'known').length} checked`;
      const paths = diagram > 0 ? [] : [{ tree: tree('outer', [tree('inner')]), tests: [text], count: 1 }];
      return {
        file: text,
        name: `${text} ${diagram}`,
        binding: '',
        result: 'conforms in part',
        details: [text],
        calls: { checked: 0, drawn: arrows.length },
        strength,
        arrows,
        paths,
      };
    });
  const sources = {
    search: () => [candidate('found')],
    remediesOf: () => Promise.resolve({ remedies: [] }),
    excerptsAt: () => [],
  };
  const refuses = (answers: readonly Answer[], value: string) => answers.some((one) => one.value === value);
  const session: ReviewSession = {
    view: ({ answers }) =>
      Promise.resolve(
        refuses(answers, 'invalid')
          ? { error: `not a pattern: ${text}` }
          : {
              review: { v: 1, exitCode: 0, warnings: [text], diagrams: reviewOf([...saved.flat(), ...answers]) },
              specs,
              sources,
            },
      ),
    save({ answers }) {
      if (refuses(answers, 'unsavable')) return Promise.resolve({ error: 'the binding is read-only' });
      saved.push([...answers]);
      return Promise.resolve({ lines: [`wrote ${text}`] });
    },
  };
  return { session, saved };
}

let server: ReviewServer;
afterEach(() => server.close());

describe('the server', () => {
  const state = (...answers: unknown[]) => JSON.stringify({ answers, selection: { diagram: 0, arrow: 0 } });
  const GOOD = { diagram: 0, arrow: 0, value: 'save' };

  const send = (path: string, headers: Record<string, string>, body?: string) =>
    new Promise<{ status: number | undefined; headers: Record<string, unknown> }>((resolve, reject) => {
      const url = new URL(server.url);
      const options = {
        path: path.replace('TOKEN', url.searchParams.get('token')!),
        method: body === undefined ? 'GET' : 'POST',
        headers,
      };
      request(url, options, (response) => {
        resolve({ status: response.resume().statusCode, headers: response.headers });
      })
        .on('error', reject)
        .end(body);
    });

  test.each([
    ['no token', '/save', {}, state(GOOD), 403],
    ['a wrong token', '/save?token=TOKENx', {}, state(GOOD), 403],
    ['no token for the page', '/', {}, undefined, 403],
    ['another host', '/save?token=TOKEN', { host: 'shop.example' }, state(GOOD), 403],
    ['another origin', '/save?token=TOKEN', { origin: 'http://shop.example' }, state(GOOD), 403],
    ['another port as its origin', '/save?token=TOKEN', { origin: 'http://127.0.0.1:1' }, state(GOOD), 403],
    ['an opaque origin', '/save?token=TOKEN', { origin: 'null' }, state(GOOD), 403],
    ['the wrong method', '/save?token=TOKEN', {}, undefined, 404],
    ['the path of a file', '/package.json?token=TOKEN', {}, undefined, 404],
    ['a body that is not JSON', '/save?token=TOKEN', {}, '{', 400],
    ['a value of two lines', '/save?token=TOKEN', {}, state({ ...GOOD, value: 'a\nb' }), 400],
    ['an answer without an arrow', '/save?token=TOKEN', {}, state({ diagram: 0, value: 'a' }), 400],
    ['malformed participants', '/save?token=TOKEN', {}, state({ ...GOOD, participants: { A: 'b' } }), 400],
    [
      'a remedy without a rule',
      '/save?token=TOKEN',
      {},
      state(GOOD).replace('{', '{"rounds":[{"answers":[],"diagram":0}],'),
      400,
    ],
    ['an oversized body', '/save?token=TOKEN', {}, state({ ...GOOD, value: 'a'.repeat(1_000_000) }), 413],
  ])('refuses a request with %s, and writes nothing', async (...[, path, headers, body, status]) => {
    const { session, saved } = fakeSession([1]);
    server = await serveReview(session, {});
    expect((await send(path, headers, body)).status).toBe(status);
    expect(saved).toEqual([]);
    expect((await send('/save?token=TOKEN', { origin: new URL(server.url).origin }, state(GOOD))).status).toBe(200);
    expect(saved).toEqual([[GOOD]]);
  });

  test('serves the page on loopback, and keeps its token out of Referer', async () => {
    server = await serveReview(fakeSession([1]).session, {});
    expect(server.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?token=[\w-]{32}$/u);
    expect((await send('/?token=TOKEN', {})).headers).toMatchObject({
      'referrer-policy': 'no-referrer',
      'content-security-policy': expect.stringMatching(/^default-src 'none'; script-src 'sha256-[^' ]+';/u),
    });
  });

  test('outlives a session that throws, and reports a port that is taken', async () => {
    const { session } = fakeSession([1]);
    server = await serveReview({ ...session, save: () => Promise.reject(new Error('disk full')) }, {});
    expect((await send('/save?token=TOKEN', {}, state(GOOD))).status).toBe(500);
    expect((await send('/view?token=TOKEN', {}, state(GOOD))).status).toBe(200);
    await expect(serveReview(session, { port: Number(new URL(server.url).port) })).rejects.toMatchObject({
      code: 'EADDRINUSE',
    });
  });
});

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('the review page (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  let browser: Browser;
  let page: Page;
  const problems: string[] = [];
  const dialogs: string[] = [];

  const idle = () => page.waitForSelector('main[aria-busy=false]');
  const textOf = async (selector: string) => (await page.locator(selector).innerText()).trim();
  const click = (selector: string) => page.click(selector).then(idle);
  async function press(...keys: string[]) {
    for (const key of keys) await page.keyboard.press(key).then(idle);
  }
  async function open(session: ReviewSession) {
    server = await serveReview(session, {});
    await page.goto(server.url).then(idle);
    dialogs.length = 0;
  }

  beforeAll(async () => {
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(15_000);
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('dialog', (dialog) => void dialog.accept().then(() => dialogs.push(dialog.type())));
  });
  afterEach(() => {
    expect(problems.splice(0)).toEqual([]);
  });
  afterAll(() => browser.close());

  test('takes answers by mouse, goes on through the diagrams, and undoes', async () => {
    const { session, saved } = fakeSession([5, 3]);
    await open(session);
    expect(await page.locator('.badge').allTextContents()).toEqual([
      '≈ good guess',
      '? guessed',
      '! open',
      '○ never seen',
      '≈ good guess',
    ]);
    await click('#confirm');
    expect(await textOf('#strength')).toBe('3 checked');
    await page.dblclick('.candidate:has-text("second1")').then(idle);
    expect(await textOf('#question')).toContain('step 2');
    await click('#paths button:has-text("inner")');
    expect(await page.inputValue('#picker')).toBe('1');
    expect(await textOf('#paths')).toContain('Does a test run it?');
    await click('#undo');
    expect(await textOf('#progress')).toBe('3 arrows need review');
    await click('button:has-text("Not a call")');
    await page.selectOption('#picker', '0').then(idle);
    await click('#arrow-4');
    await click('#remove');
    await click('#save');
    expect(saved[0]!.map(({ diagram, arrow, value }) => `${diagram}.${arrow} ${value}`)).toEqual([
      '0.0 Stock.first0',
      '1.0 Stock.first0',
      '0.1 Stock.second1',
      '0.2 not a call',
    ]);
    expect(await textOf('#notice')).toBe('Saved.\nwrote reserve the items');
    await page.reload().then(idle);
    expect(dialogs).toEqual([]);
  });

  test('keeps the answers after a refusal, and warns before they are lost', async () => {
    await open(fakeSession([5]).session);
    await press('1');
    await page.fill('#typed', 'invalid');
    await click('#use');
    expect([await textOf('#notice'), await textOf('#save')]).toEqual([
      'not a pattern: reserve the items',
      'Save 1 answer',
    ]);
    expect(await page.inputValue('#typed')).toBe('invalid');
    await page.fill('#typed', 'unsavable');
    await click('#use:has-text("unsavable")');
    await press('s');
    expect([await textOf('#notice'), await textOf('#save')]).toEqual(['the binding is read-only', 'Save 2 answers']);
    await page.reload().then(idle);
    expect(dialogs).toEqual(['beforeunload']);
  });

  test('ignores a response that a later click has overtaken', async () => {
    await open(fakeSession([5]).session);
    const held: Route[] = [];
    await page.route('**/view?*', (route) => held.push(route), { times: 1 });
    await page.click('#arrow-1');
    await click('#arrow-2');
    await Promise.all([page.waitForEvent('requestfinished'), held[0]!.continue()]);
    await press('n');
    expect(await page.locator('.gutter').allTextContents()).toEqual(['2', '3', '4*', '5', '6']);
  });

  test('keeps the selected arrow of a long diagram in view', async () => {
    await open(fakeSession([40]).session);
    await click('#arrow-37');
    await press('n', 'n', 'Escape', 'ArrowDown');
    const { y } = (await page.locator('#arrow-1.selected:focus').boundingBox())!;
    expect(y).toBeGreaterThan((await page.locator('#diagram').boundingBox())!.y);
  });

  test.each([
    ['light', 1280],
    ['dark', 400],
  ] as const)('shows HTML as text, fits the window and passes axe (%s, %i pixels)', async (colorScheme, width) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    await open(fakeSession([5, 1], `${HOSTILE} ${'long'.repeat(40)}`).session);
    await press('1', '1', 'Escape', 'ArrowDown', 'ArrowDown', 's');
    for (const part of ['#notice', '#warnings', '#result', '#details', '#question', '.candidate >> nth=0', '#paths'])
      expect(await textOf(part)).toContain(HOSTILE);
    expect(await page.locator('img, main script').count()).toBe(0);
    expect(await page.evaluate('[document.title, document.documentElement.scrollWidth]')).toEqual([
      'asdrawn review',
      width,
    ]);
    expect(await axeViolations(page)).toEqual([]);
  });
});
