import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { packagePath } from '../../sources/files/index.ts';
import { CONTROL_PLANE, findInvalid } from './field-rules.ts';
import { asError, TIMEOUTS, within } from './timeouts.ts';
import type { SystemUnderTest } from './types.ts';
import { fieldAt } from './field-at.ts';

/** Loads a control plane from the module named by `--system`. A string describes what is wrong with the module. */
export async function loadSystem(module: string): Promise<SystemUnderTest | string> {
  const loaded = await importSystem(module);
  if (typeof loaded === 'string') return loaded;
  const { system } = loaded;
  if (fieldAt(system, 'scenarios') !== undefined)
    return `${module} defines its own scenarios, so only \`asdrawn fuzz\` can run it`;
  if (findInvalid(system, CONTROL_PLANE) === undefined) return system as SystemUnderTest;
  return `${module} has no export "system" with a name and a start function`;
}

/** The `system` or default export of a JavaScript or TypeScript module, not yet validated. A string says why loading failed. */
export async function importSystem(module: string): Promise<{ readonly system: unknown } | string> {
  try {
    const loaded = await within(TIMEOUTS.loadMs, 'loading it', () => importModule(pathToFileURL(resolve(module)).href));
    // The exports of a CommonJS module may only be found under `default`.
    const named = fieldAt(loaded, 'system') ?? fieldAt(loaded, 'default', 'system');
    const defaults = [fieldAt(loaded, 'default', 'default'), fieldAt(loaded, 'default')];
    return {
      system: named ?? defaults.find((value) => (fieldAt(value, 'play') ?? fieldAt(value, 'start')) !== undefined),
    };
  } catch (error) {
    if (!existsSync(module)) return `cannot load ${module}: there is no such file`;
    return `cannot load ${module}: ${asError(error).message.split('\n', 2).join(' ')}`;
  }
}

const isOfReference = (file: string): boolean =>
  file.startsWith(join(dirname(packagePath('package.json')), 'reference-impl', sep));

async function importModule(url: string): Promise<unknown> {
  // Node only strips types. That serves the reference, but not a user's enums, decorators or imports without an extension.
  if (/\.[cm]?tsx?$/.test(url) && !isOfReference(fileURLToPath(url))) {
    (await import('tsx/esm/api')).register();
    (await import('tsx/cjs/api')).register();
    // With import(), the modules that a .cts file requires would not be compiled.
    if (url.endsWith('.cts')) return createRequire(url)(fileURLToPath(url));
  }
  return import(url);
}
