/** Intercepts code on its way to V8: in the CommonJS loader, and in `node:vm`, which Jest and Vitest use. */
import Module from 'node:module';
import vm from 'node:vm';
import { toPath } from '../paths.ts';
import { attempt } from './guard.ts';
import { isOfInterest, prepare } from './prepare.ts';
import { addModule, exposeRuntime } from './runtime.ts';
import type { Callable } from './tests.ts';
import { wrap } from './wrap.ts';

interface CompileOptions {
  readonly filename?: string;
  readonly identifier?: string;
  readonly columnOffset?: number;
  readonly parsingContext?: object;
  readonly context?: object;
}

/** The start of a script in which a runner has wrapped a module. Other scripts are the project's own business. */
const WRAPPER = /^(?:\(\{"Object\.<anonymous>":function|'use strict';async ?|\(function ?)\([^)]*\)(?:=>| )?\{+/;

const changedScripts = new WeakSet<object>();

/** Returns the code to run in place of a module's code. */
export function intercept(code: unknown, name: unknown, context?: object, wrapperLength?: number): unknown {
  if (typeof code !== 'string' || typeof name !== 'string' || !isOfInterest(toPath(name))) return code;
  const changed = attempt('a module', () => {
    const prepared = prepare(code, toPath(name), wrapperLength);
    addModule(prepared.module);
    if (prepared.code !== code) exposeRuntime(context);
    return prepared.code;
  });
  return changed ?? code;
}

export function observeCompilers(): void {
  wrap(Module.prototype, '_compile', (compile, module, [code, name, ...rest]) =>
    compile.call(module, intercept(code, name), name, ...rest),
  );
  wrap(vm, 'compileFunction', (compile, self, [code, ...rest]) => {
    const { filename, parsingContext } = optionsOf(rest[1]);
    return compile.call(self, intercept(code, filename, parsingContext), ...rest);
  });
  wrap(vm, 'runInThisContext', (run, self, [code, ...rest]) => run.call(self, interceptScript(code, rest[0]), ...rest));
  wrap(vm, 'runInContext', (run, self, [code, ...rest]) =>
    run.call(self, interceptScript(code, rest[1], rest[0] as object), ...rest),
  );
  wrapClass('Script', interceptScript);
  wrapClass('SourceTextModule', (code, options) =>
    intercept(code, optionsOf(options).identifier, optionsOf(options).context),
  );
  wrap(vm.Script.prototype, 'runInContext', (run, script, args) => {
    if (changedScripts.has(script as object)) exposeRuntime(args[0] as object);
    return run.apply(script, args);
  });
}

function interceptScript(code: unknown, options: unknown, context?: object): unknown {
  if (typeof code !== 'string' || !WRAPPER.test(code)) return code;
  const { filename, columnOffset = 0 } = optionsOf(options);
  return intercept(code, filename, context, -columnOffset);
}

function wrapClass(name: string, change: (code: unknown, options: unknown) => unknown): void {
  const original: unknown = Reflect.get(vm, name);
  if (typeof original !== 'function') return;
  const proxy = new Proxy(original as Callable, {
    construct(target, [code, ...rest]: unknown[], newTarget): object {
      const changed = change(code, rest[0]);
      const script = Reflect.construct(target, [changed, ...rest], newTarget) as object;
      if (changed !== code) changedScripts.add(script);
      return script;
    },
  });
  Reflect.set(vm, name, proxy);
}

function optionsOf(options: unknown): CompileOptions {
  return typeof options === 'string' ? { filename: options } : (options ?? {});
}
