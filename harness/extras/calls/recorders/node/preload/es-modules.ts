/** Intercepts the ES modules that Node loads itself, after any loader such as tsx has compiled them. */
import fs from 'node:fs';
import Module from 'node:module';
import { join } from 'node:path';
import { MessageChannel } from 'node:worker_threads';
import { toPath } from '../paths.ts';
import { intercept } from './compilers.ts';
import { sourceText, type LoadContext, type Loaded } from './loaded-source.ts';
import { isOfInterest } from './prepare.ts';
import { receiveModules } from './runtime.ts';
import type { Callable } from './tests.ts';
import { wrap } from './wrap.ts';

/**
 * By major version: the first release with a working `registerHooks`. In earlier ones, a single hook makes an imported
 * CommonJS module lose `require.cache`, and crashes the hooks of `module.register`.
 */
const SOUND_HOOKS_SINCE: Readonly<Record<string, string>> = { 22: '22.22.3', 23: '24', 24: '24.11.1', 25: '25.2' };

let lastHooks: { deregister: () => void } | undefined;

export function observeEsModules(): void {
  const registerOurs = staysLast('register', registerInHooksThread);
  if (/--(?:experimental-)?loader\b/.test([process.env['NODE_OPTIONS'], ...process.execArgv].join(' '))) registerOurs();
  // A project that calls `registerHooks` itself has its faults already.
  const registerSync = 'registerHooks' in Module ? staysLast('registerHooks', registerInThread) : undefined;
  if (registerSync !== undefined && hasSoundHooks(process.versions.node)) registerSync();
  else observeLoaderReads();
}

function hasSoundHooks(version: string): boolean {
  const rankOf = (text: string): number =>
    text.split('.').reduce((rank, part, index) => rank + parseInt(part) / 1000 ** index, 0);
  return rankOf(version) >= rankOf(SOUND_HOOKS_SINCE[parseInt(version)] ?? '0');
}

/** Registers our hook again after each of the project's, because the last hook gets the others' results. */
function staysLast(name: string, registerOurs: (register: Callable) => void): () => void {
  const register = Reflect.get(Module, name) as Callable;
  wrap(Module, name, (_, self, args) => {
    const result = register.apply(self, args);
    registerOurs(register);
    return result;
  });
  return () => {
    registerOurs(register);
  };
}

function registerInThread(registerHooks: Callable): void {
  lastHooks?.deregister();
  lastHooks = registerHooks({
    load(url: string, context: LoadContext, next: (url: string, context: LoadContext) => Loaded): Loaded {
      const loaded = next(url, context);
      // What `require` loads is still to be compiled, and is intercepted then.
      if ([...context.conditions].includes('require') || !isOfInterest(toPath(url))) return loaded;
      const code = sourceText(loaded);
      return code === undefined ? loaded : { ...loaded, source: intercept(code, url) as string };
    },
  }) as typeof lastHooks;
}

function registerInHooksThread(register: Callable): void {
  const { port1, port2 } = new MessageChannel();
  receiveModules(port1);
  register(hooksUrl(), { data: port2, transferList: [port2] });
}

/** The project's hooks would compile a file of ours that is outside `node_modules`. Under Playwright's, it cannot load. */
function hooksUrl(): string {
  const path = JSON.stringify(join(__dirname, 'calls-hooks.cjs'));
  const code = `import { createRequire } from 'node:module'; export const { initialize, load } = createRequire(${path})(${path});`;
  return `data:text/javascript,${encodeURIComponent(code)}`;
}

/**
 * A hook of `module.register` costs every process a thread, and misses the imports of a required ES module. Node's
 * loader reads through these two functions, though. Any other reader gets the file as it is.
 */
function observeLoaderReads(): void {
  const change = (content: unknown, url: unknown): unknown => intercept(String(content), String(url));
  wrap(fs, 'readFileSync', (read, self, args) => {
    const content = read.apply(self, args);
    return isLoaderRead(args) ? change(content, args[0]) : content;
  });
  wrap(fs.promises, 'readFile', (read, self, args) => {
    const content = read.apply(self, args) as Promise<unknown>;
    return isLoaderRead(args) ? content.then((bytes) => change(bytes, args[0])) : content;
  });
}

function isLoaderRead([url, options]: unknown[]): boolean {
  if (lastHooks !== undefined) return false;
  if (!(url instanceof URL) || options !== undefined || !isOfInterest(toPath(url.href))) return false;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 8;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return /at getSource(?:Sync)? \(node:internal/.test(stack);
}
