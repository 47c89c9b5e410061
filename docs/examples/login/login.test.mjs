// Three users sign in at the same time. With HAR=folder, Playwright also saves what each browser did.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { chromium } from 'playwright-core';
import { startServices } from './services.mjs';

const { CHROMIUM, HAR, PATH = '' } = process.env;
const onPath = PATH.split(delimiter).flatMap((folder) =>
  ['chromium', 'google-chrome'].map((name) => join(folder, name)),
);

test('a user signs in and sees their account', async (t) => {
  const { urls, stop } = await startServices();
  t.after(stop);
  const browser = await chromium.launch({
    executablePath: CHROMIUM ?? onPath.find((file) => existsSync(file)),
    // The test needs no other host, so Chromium looks none up.
    args: ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1'],
  });
  t.after(() => browser.close());

  async function signIn(user) {
    const context = await browser.newContext(HAR ? { recordHar: { path: join(HAR, `${user}.har`) } } : {});
    const page = await context.newPage();
    await page.goto(`${urls.APP_URL}/login`);
    await page.fill('[name=user]', user);
    await page.fill('[name=password]', 'correct-horse-battery-staple');
    await page.click('text=Sign in');
    // The provider asks for consent only if the user has not given it before.
    await page.waitForSelector('text=/Allow|Signed in/');
    if (await page.isVisible('text=Allow')) await page.click('text=Allow');
    assert.equal(await page.textContent('text=Signed in'), `Signed in as ${user}@example.com`);
    await context.close();
  }
  await Promise.all(['user1', 'user2', 'user3'].map(signIn));
});
