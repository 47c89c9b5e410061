/** Drives Debian's Firefox by WebDriver BiDi. Playwright cannot: it needs `emulation.setMediaFeaturesOverride`, which ESR 153 lacks. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, afterEach, beforeAll, describe, expect } from '@jest/globals';
import { onPath } from '../../../harness/testing/report/browser.ts';
import { displayed, ReportPage, SCREEN } from './report-page.ts';

const FIREFOX = process.env['FIREFOX_PATH'] ?? onPath('firefox-esr');
const START_MS = 120_000;

/** It looks up no name, and sends no telemetry. */
const OFFLINE = {
  'network.dns.disabled': true,
  'network.trr.mode': 5,
  'network.proxy.type': 0,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'app.normandy.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'browser.startup.page': 0,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'toolkit.telemetry.enabled': false,
  'toolkit.telemetry.unified': false,
};

/** A reply to a command, or an event. */
interface Received {
  readonly id?: number;
  readonly type: 'success' | 'error' | 'event';
  readonly result?: unknown;
  readonly message?: string;
  readonly params?: { readonly text: string };
}

interface Evaluated {
  readonly result?: { readonly value: string };
  readonly exceptionDetails?: { readonly text: string };
}

class FirefoxTab extends ReportPage {
  /** What the pages have logged, including their errors. */
  readonly logged: string[] = [];
  readonly #waiting = new Map<number | undefined, (reply: Received) => void>();
  #profile = '';
  #process: ChildProcess | undefined;
  #socket: WebSocket | undefined;
  #context = '';

  async start(): Promise<void> {
    this.#socket = new WebSocket(`${await this.#launch()}/session`);
    this.#socket.onmessage = ({ data }) => {
      const received = JSON.parse(String(data)) as Received;
      if (received.type === 'event') this.logged.push(String(received.params?.text));
      this.#waiting.get(received.id)?.(received);
    };
    await once(this.#socket, 'open');
    await this.#send('session.new', { capabilities: {} });
    const { context } = await this.#send<{ context: string }>('browsingContext.create', { type: 'tab' });
    this.#context = context;
    await this.#send('browsingContext.setViewport', { context, viewport: SCREEN });
    await this.#send('session.subscribe', { events: ['log.entryAdded'], contexts: [context] });
  }

  /** Returns the address on loopback at which it takes commands. */
  async #launch(): Promise<string> {
    this.#profile = mkdtempSync(join(tmpdir(), 'asdrawn-firefox-'));
    const lines = Object.entries(OFFLINE).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`);
    writeFileSync(join(this.#profile, 'user.js'), lines.join(''));
    const args = ['--headless', '--no-remote', '--profile', this.#profile, '--remote-debugging-port=0'];
    const env = { ...process.env, HOME: this.#profile, MOZ_CRASHREPORTER_DISABLE: '1' };
    const firefox = spawn(String(FIREFOX), args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
    this.#process = firefox;
    for await (const line of createInterface(firefox.stderr)) {
      const [address] = /ws:\/\/127\.0\.0\.1:\d+/.exec(line) ?? [];
      if (address === undefined) continue;
      // A full pipe would stop it.
      setImmediate(() => firefox.stderr.resume());
      return address;
    }
    throw new Error('Firefox has ended before it took commands');
  }

  async stop(): Promise<void> {
    this.#socket?.close();
    if (this.#process?.kill() === true) await once(this.#process, 'exit');
    this.#process?.stderr?.destroy();
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }

  async #send<Result>(method: string, params: object): Promise<Result> {
    const id = this.#waiting.size;
    const reply = new Promise<Received>((resolve) => this.#waiting.set(id, resolve));
    this.#socket?.send(JSON.stringify({ id, method, params }));
    const { type, result, message } = await reply;
    if (type === 'error') throw new Error(`${method}: ${message}`);
    return result as Result;
  }

  protected goto(url: string): Promise<unknown> {
    return this.#send('browsingContext.navigate', { context: this.#context, url, wait: 'complete' });
  }

  async evaluate<Value>(expression: string): Promise<Value> {
    const { result, exceptionDetails } = await this.#send<Evaluated>('script.evaluate', {
      expression: `Promise.resolve(${expression}).then(JSON.stringify)`,
      target: { context: this.#context },
      awaitPromise: true,
    });
    if (result === undefined) throw new Error(exceptionDetails?.text);
    return JSON.parse(result.value) as Value;
  }

  async click(selector: string): Promise<void> {
    const centre = await this.evaluate<object>(`((element) => {
      element.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
    })(${displayed(selector)})`);
    const presses = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
    const mouse = { type: 'pointer', id: 'mouse', actions: [{ type: 'pointerMove', ...centre }, ...presses] };
    await this.#send('input.performActions', { context: this.#context, actions: [mouse] });
  }
}

/** Declares a suite that is skipped without Firefox. An error in a page fails its test. */
export function inFirefox(name: string, declare: (tab: ReportPage) => void): void {
  (FIREFOX === undefined ? describe.skip : describe)(`${name} (needs firefox-esr on PATH or in FIREFOX_PATH)`, () => {
    const tab = new FirefoxTab();
    beforeAll(() => tab.start(), START_MS);
    afterEach(() => {
      expect(tab.logged.splice(0)).toEqual([]);
    });
    afterAll(() => tab.stop());
    declare(tab);
  });
}
