import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { axeViolations, CHROMIUM, launchBrowser } from '../../../testing/report/browser.ts';
import { BUILT_CLI } from '../../../testing/cli/built-cli.ts';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const FILES = {
  'package.json': '{ "type": "module" }\n',
  'checkout.md': `# Checkout

\`\`\`mermaid
sequenceDiagram
  Customer->>Shop: buys the basket
  Shop->>Stock: reserve the items
  Shop->>Bank: collects the money
  Shop->>Shop: the order is now paid
  Shop->>Mailer: says thanks <img src=x onerror=alert(1)>
\`\`\`
`,
  'parts.js': `export class Stock {
  reserveItems(items) { return items.length; }
}
export class Bank {
  quote(count) { return count * 5; }
  debit(amount) { return amount > 0; }
}
export class Mailer {
  deliver(body) { return body.length; }
}
`,
  'shop.js': `import { Bank, Mailer, Stock } from './parts.js';
export class Shop {
  stock = new Stock();
  bank = new Bank();
  mailer = new Mailer();
  submit(items) {
    const amount = this.bank.quote(this.stock.reserveItems(items));
    this.bank.debit(amount);
    this.mailer.deliver(items);
    return 'paid';
  }
}
`,
  'shop.test.js': `import assert from 'node:assert';
import { test } from 'node:test';
import { Shop } from './shop.js';
test('sells <b>tea</b>', () => assert.equal(new Shop().submit(['tea']), 'paid'));
`,
};
/** The code debits before it mails, and the second diagram is of code that does not exist. */
const STALE = {
  ...FILES,
  'checkout.md': `# Checkout

\`\`\`mermaid
sequenceDiagram
  actor Customer
  Customer->>Shop: submit(items)
  Shop->>Stock: reserve the items
  Shop->>Mailer: deliver(items)
  Shop->>Bank: debit(amount)
\`\`\`

# Refunds

\`\`\`mermaid
sequenceDiagram
  Clerk->>Ledger: books the refund
\`\`\`
`,
};
const BINDING = 'checkout.bindings.yaml';
const TESTS = ['--', 'node', '--test'];

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('from init to a gate, through the review page (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  let [scratch, cwd] = ['', ''];
  let browser: Browser;
  let page: Page;
  let review: ChildProcess;

  function run(...args: string[]) {
    const { status, stdout, stderr } = runCli(args, { cwd });
    return { status, said: stdout + stderr };
  }
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const idle = () => page.waitForSelector('main[aria-busy=false]');
  const click = (selector: string) => page.click(selector).then(idle);
  async function press(...keys: string[]) {
    for (const key of keys) await page.keyboard.press(key).then(idle);
  }

  /** Opens the review of a fresh copy of the project, and returns its URL. */
  async function open(name: string, from = 'base'): Promise<string> {
    cwd = join(scratch, name);
    cpSync(join(scratch, from), cwd, { recursive: true, preserveTimestamps: true });
    review = spawn(process.execPath, [BUILT_CLI, 'review', '--page'], { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    const [printed] = (await once(review.stdout!, 'data')) as [Buffer];
    const url = /http:\S+/u.exec(printed.toString())![0];
    await page.goto(url).then(idle);
    return url;
  }

  async function expectWorkingGate() {
    expect(await page.innerText('#notice')).toContain(`written: ${BINDING}`);
    expect(await page.innerText('#outcome')).toBe('conforms');
    expect(run('check', ...TESTS)).toMatchObject({ status: 0 });
    writeFileSync(join(cwd, 'shop.js'), FILES['shop.js'].replace('this.bank.debit(amount);', ''));
    expect(run('check', ...TESTS)).toEqual({ status: 1, said: expect.stringContaining('collects the money') });
  }

  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'asdrawn-page-'));
    cwd = join(scratch, 'base');
    mkdirSync(cwd);
    for (const [file, text] of Object.entries(FILES)) writeFileSync(join(cwd, file), text);
    expect(run('init', ...TESTS).said).toContain('needs review');
    cwd = join(scratch, 'red');
    mkdirSync(cwd);
    for (const [file, text] of Object.entries(STALE)) writeFileSync(join(cwd, file), text);
    expect(run('init', ...TESTS).said).toContain('check will return 1');
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(15_000);
  });
  afterEach(async () => {
    const exited = once(review, 'exit');
    review.kill('SIGINT');
    await exited;
  });
  afterAll(async () => {
    await browser.close();
    rmSync(scratch, { recursive: true });
  });

  test('by mouse, with an edit by hand while the page is open', async () => {
    await open('mouse');
    expect(await axeViolations(page)).toEqual([]);
    const before = await page.innerText('#result');
    await click('#confirm');
    for (const [arrow, call] of [
      [0, 'submit'],
      [2, 'debit'],
      [4, 'deliver'],
    ] as const) {
      await click(`#arrow-${arrow}`);
      await click(`#calls [data-meaning]:has-text("${call}") >> nth=0`);
    }
    await click('button:has-text("Not a call")');
    expect(await page.innerText('#progress')).toBe('✓ The check passes once you save');
    expect(await page.innerText('#result')).not.toBe(before);
    expect(await page.innerText('#strength')).toContain('4 of 4');
    const edited = `# Ask the shop team first.\n\nretry: 0 # never\n${read(BINDING)}`;
    writeFileSync(join(cwd, BINDING), edited);
    await click('#save');
    const comments = (text: string) => text.split('\n').filter((line) => /^(?:#|retry)(?! messages:)/u.test(line));
    expect(comments(read(BINDING))).toEqual(comments(edited));
    await expectWorkingGate();
  });

  test('by keyboard, with HTML in a label and in the name of a test', async () => {
    await open('keyboard');
    await press('Enter', '1');
    await press('/', 'd', 'e', 'b', 'Enter');
    expect(await page.innerText('#found button:focus')).toContain('debit(amount)');
    await press('Enter', 'n');
    const calls = await page.innerText('#calls');
    for (const text of ['<img src=x onerror=alert(1)>', '<b>tea</b>']) expect(calls).toContain(text);
    expect(await page.locator('img, #calls b').count()).toBe(0);
    await press('Escape', 'Enter', 'Enter');
    expect(await page.locator('#save:focus').innerText()).toBe('Save 5 answers');
    await press('Enter');
    await expectWorkingGate();
  });

  async function expectRedArrow() {
    expect(await page.getAttribute('#progress', 'class')).toBe('tone bad');
    expect(await page.innerText('#violation')).toMatch(/"debit.* before "deliver[^]*sells <b>tea<\/b>/u);
    expect(await page.locator('#run [data-mark=bad]').count()).toBe(1);
    expect(await page.locator('#code .marked').allInnerTexts()).toContainEqual(
      expect.stringContaining('this.bank.debit(amount);'),
    );
    expect(await axeViolations(page)).toEqual([]);
  }

  async function expectGreenGate() {
    expect(await page.getAttribute('#progress', 'class')).toBe('tone ok');
    expect(await page.innerText('#notice')).toContain('Saved.');
    expect(read('checkout.md')).toMatch(/debit\(amount\)\n.*deliver\(items\)/u);
    expect(read('checkout.md.bak')).toBe(STALE['checkout.md']);
    expect(read('asdrawn.config.yaml')).toContain('checkout.md#Refunds');
    expect(run('check').status).toBe(0);
    writeFileSync(join(cwd, 'shop.js'), FILES['shop.js'].replace('this.stock.reserveItems(items)', '1'));
    expect(run('check')).toEqual({ status: 1, said: expect.stringContaining('reserve the items') });
  }

  test('from a red arrow to a green gate, by mouse', async () => {
    await open('red-mouse', 'red');
    await click('.candidate:has-text("reserveItems")');
    await page.selectOption('#picker', '1').then(idle);
    await click('#aside');
    await click('#diagram .arrow.violates');
    await expectRedArrow();
    await click('.remedy >> nth=0');
    await click('#undo');
    await expectRedArrow();
    await click('.remedy >> nth=0');
    expect([await page.innerText('#save'), read('checkout.md')]).toEqual([
      'Save 1 answer and 2 remedies',
      STALE['checkout.md'],
    ]);
    await click('#save');
    await expectGreenGate();
  });

  test('from a red arrow to a green gate, by keyboard alone', async () => {
    await open('red-keyboard', 'red');
    await press('1');
    while (!(await page.locator('#aside:focus').isVisible())) await press('Shift+Tab');
    await press('Enter');
    await expectRedArrow();
    await press('Escape', 'r', 'Enter');
    expect(await page.locator('#save:focus').isVisible()).toBe(true);
    await press('Enter');
    await expectGreenGate();
  });

  test('not without the token, and not from another origin', async () => {
    const { origin, search } = new URL(await open('refused'));
    const files = () =>
      readdirSync(cwd, { withFileTypes: true }).flatMap((one) => (one.isFile() ? [one.name, read(one.name)] : []));
    const before = files();
    const selection = { diagram: 0, arrow: 2 };
    const request = {
      method: 'POST',
      body: JSON.stringify({ selection, answers: [{ ...selection, value: 'debit' }] }),
    };
    expect((await fetch(`${origin}/save`, request)).status).toBe(403);
    expect(
      (await fetch(`${origin}/save${search}`, { ...request, headers: { origin: 'http://shop.example' } })).status,
    ).toBe(403);
    expect(files()).toEqual(before);
    expect((await fetch(`${origin}/save${search}`, request)).status).toBe(200);
    expect(read(BINDING)).toContain('collects the money: debit');
  });
});
