/** Intercepts the ES modules that Node loads itself, after any loader such as tsx has compiled them. */
import Module, { type LoadFnOutput, type LoadHookSync } from 'node:module';
import { toPath } from '../paths.ts';
import { intercept } from './compilers.ts';
import { isOfInterest } from './prepare.ts';
import { wrap } from './wrap.ts';

/**
 * Registers our hook again after each of the project's, because the last hook gets the others' results. The hooks of
 * `module.register` and `--loader` always come before it.
 */
export function observeEsModules(): void {
  const { registerHooks } = Module;
  let ours = registerHooks({ load });
  wrap(Module, 'registerHooks', (register, self, args) => {
    const theirs = register.apply(self, args);
    ours.deregister();
    ours = registerHooks({ load });
    return theirs;
  });
}

const load: LoadHookSync = (url, context, next) => {
  const loaded = next(url, context);
  // What `require` loads is still to be compiled, and is intercepted then.
  if ([...context.conditions].includes('require') || !isOfInterest(toPath(url))) return loaded;
  const code = sourceText(loaded);
  return code === undefined ? loaded : { ...loaded, source: intercept(code, url) as string };
};

/** The text of a loaded script. Node leaves it out for a CommonJS module that its other loader will read. */
function sourceText({ format, source }: LoadFnOutput): string | undefined {
  if (!source || !/^(?:module|commonjs)/.test(format ?? '')) return undefined;
  return typeof source === 'string' ? source : new TextDecoder().decode(source);
}
