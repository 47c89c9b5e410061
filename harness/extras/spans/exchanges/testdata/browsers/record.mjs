// node record.mjs TOOL FOLDER: records shop.mjs on loopback. TOOL is chrome, playwright, mitmproxy or firefox.
// It needs chromium and openssl on the PATH, and mitmdump or firefox-esr for those tools.
import { execFileSync, spawn } from 'node:child_process';
import { createHash, createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createSecureServer } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import { serveShop } from './shop.mjs';

const [tool, folder] = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), 'har-'));
const isSecure = tool === 'chrome' || tool === 'playwright';

// Chromium does not cache responses with certificate errors, unless it trusts the key.
let keyHash = '';

function certificate() {
  const [key, cert] = ['key', 'cert'].map((name) => join(scratch, name));
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=shop.localhost', '-keyout', key, '-out', cert], { stdio: 'ignore' });
  keyHash = createHash('sha256').update(createPublicKey(readFileSync(key)).export({ type: 'spki', format: 'der' })).digest('base64');
  return { key: readFileSync(key), cert: readFileSync(cert), allowHTTP1: true };
}

async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

const server = isSecure ? createSecureServer(certificate()) : createServer();
let onLogout;
const finished = new Promise((resolve) => (onLogout = resolve)).then(() => delay(500));
serveShop(server, () => onLogout());
const port = await listen(server);
const url = `${isSecure ? 'https' : 'http'}://shop.localhost:${port}/`;

const launch = (options = {}, args = []) =>
  chromium.launchPersistentContext(join(scratch, `profile-${Date.now()}`), {
    executablePath: execFileSync('which', ['chromium']).toString().trim(),
    args: [`--ignore-certificate-errors-spki-list=${keyHash}`, '--host-resolver-rules=MAP *.localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', ...args],
    ...options,
  });

async function visit(page, address = url) {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.setBlockedURLs', { urls: ['*/blocked'] });
  await page.goto(address);
  await page.waitForFunction(() => document.title === 'done');
  return session;
}

const TOOLS = {
  async playwright() {
    for (const content of ['embed', 'attach', 'omit']) {
      const context = await launch({ recordHar: { path: join(folder, `playwright-${content}.har`), content } });
      await visit(await context.newPage());
      await delay(300);
      await context.close();
    }
  },

  // The export of DevTools itself, which runs in a second tab.
  async chrome() {
    const context = await launch({}, ['--remote-debugging-port=0', '--remote-allow-origins=*']);
    const profile = readdirSync(scratch).find((name) => name.startsWith('profile-'));
    const address = `127.0.0.1:${readFileSync(join(scratch, profile, 'DevToolsActivePort'), 'utf8').split('\n')[0]}`;
    const [page, devtools] = [await context.newPage(), await context.newPage()];
    const { targetInfo } = await (await context.newCDPSession(page)).send('Target.getTargetInfo');
    await devtools.goto(`http://${address}/devtools/inspector.html?panel=network&ws=${address}/devtools/page/${targetInfo.targetId}`);
    await delay(5000);
    await devtools.evaluate(`import('./core/common/common.js').then(({ Settings }) =>
      Settings.Settings.instance().moduleSetting('network-log.preserve-log').set(true))`);
    await visit(page);
    await delay(1000);
    for (const sanitize of [false, true]) {
      const text = await devtools.evaluate(`(async () => {
        const [HAR, Logs, Common] = await Promise.all(['models/har/har', 'models/logs/logs', 'core/common/common'].map((name) => import('./' + name + '.js')));
        let text = '';
        const stream = { write: async (chunk) => void (text += chunk), close: async () => undefined };
        await HAR.Writer.Writer.write(stream, Logs.NetworkLog.NetworkLog.instance().requests(), { sanitize: ${sanitize} }, new Common.Progress.Progress());
        return text;
      })()`);
      writeFileSync(join(folder, sanitize ? 'chrome-sanitized.har' : 'chrome.har'), text);
    }
    await context.close();
  },

  async mitmproxy() {
    const spare = createServer();
    const proxyPort = await listen(spare);
    await once(spare.close(), 'close');
    const settings = [`hardump=${join(folder, 'mitmproxy.har')}`, `confdir=${scratch}`, 'keep_host_header=true'];
    const mode = `reverse:http://127.0.0.1:${port}@127.0.0.1:${proxyPort}`;
    const proxy = spawn('mitmdump', ['-q', '--mode', mode, ...settings.flatMap((one) => ['--set', one])], { stdio: 'inherit' });
    await delay(6000);
    const context = await launch();
    await visit(await context.newPage(), `http://shop.localhost:${proxyPort}/`).finally(() => context.close().then(() => proxy.kill('SIGINT')));
    await once(proxy, 'exit');
  },

  async firefox() {
    const preferences = {
      'devtools.netmonitor.har.enableAutoExportToFile': true,
      'devtools.netmonitor.har.defaultLogDir': scratch,
      'devtools.netmonitor.har.pageLoadedTimeout': 3000,
      'devtools.netmonitor.persistlog': true,
      'devtools.toolbox.selectedTool': 'netmonitor',
      'datareporting.policy.dataSubmissionEnabled': false,
      'toolkit.telemetry.enabled': false,
      // Anything that is not for loopback goes to the shop too, which refuses it.
      'network.proxy.type': 1,
      ...Object.fromEntries(['http', 'ssl'].flatMap((kind) => [[`network.proxy.${kind}`, '127.0.0.1'], [`network.proxy.${kind}_port`, port]])),
      'network.proxy.failover_direct': false,
      'network.proxy.allow_bypass': false,
      'network.trr.mode': 5,
    };
    writeFileSync(join(scratch, 'user.js'), Object.entries(preferences).map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});\n`).join(''));
    writeFileSync(join(scratch, 'start.html'), `<meta http-equiv=refresh content="15;url=${url}">`);
    const firefox = spawn('firefox-esr', ['--headless', '--profile', scratch, '--devtools', join(scratch, 'start.html')], { stdio: 'ignore', env: { ...process.env, HOME: scratch } });
    await Promise.race([finished.then(() => delay(8000)), delay(70_000)]);
    firefox.kill();
    await once(firefox, 'exit');
    const files = readdirSync(scratch, { recursive: true }).filter((name) => name.endsWith('.har'));
    for (const [index, name] of files.sort().entries()) copyFileSync(join(scratch, name), join(folder, `firefox-${index}.har`));
  },
};

await TOOLS[tool]().finally(() => rmSync(scratch, { recursive: true, force: true }));
process.exit(0);
