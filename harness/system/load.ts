import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { asError, TIMEOUTS, within, type Timeouts } from './timeouts.ts';
import type { SystemUnderTest } from './types.ts';
import { fieldAt } from './user-client.ts';

/** Loads a control plane from the module named by `--system`. A string describes what is wrong with the module. */
export async function loadSystem(
  module: string,
  timeouts: Pick<Timeouts, 'loadMs'> = TIMEOUTS,
): Promise<SystemUnderTest | string> {
  const loaded = await importSystem(module, timeouts);
  if (typeof loaded === 'string') return loaded;
  if (isControlPlane(loaded.system)) return loaded.system;
  if (fieldAt(loaded.system, 'scenarios') !== undefined)
    return `${module} defines its own scenarios, so only \`asdrawn fuzz\` can run it`;
  return `${module} has no export "system" with a name and a start function`;
}

/** The `system` export of a JavaScript or TypeScript module, not yet validated. A string says why loading failed. */
export async function importSystem(
  module: string,
  { loadMs }: Pick<Timeouts, 'loadMs'> = TIMEOUTS,
): Promise<{ readonly system: unknown } | string> {
  try {
    const loaded = await within(loadMs, 'loading it', () => importModule(pathToFileURL(resolve(module)).href));
    // The exports of a CommonJS module may only be found under `default`.
    return { system: fieldAt(loaded, 'system') ?? fieldAt(loaded, 'default', 'system') };
  } catch (error) {
    return `cannot load ${module}: ${asError(error).message.split('\n', 2).join(' ')}`;
  }
}

/** Whether the value has the shape of a `SystemUnderTest`. */
export function isControlPlane(value: unknown): value is SystemUnderTest {
  return (
    typeof fieldAt(value, 'name') === 'string' &&
    typeof fieldAt(value, 'start') === 'function' &&
    fieldAt(value, 'scenarios') === undefined
  );
}

async function importModule(url: string): Promise<unknown> {
  // When asdrawn itself runs from its sources, a TypeScript loader is already active.
  if (/\.[cm]?tsx?$/.test(url) && !import.meta.url.endsWith('.ts')) {
    (await import('tsx/esm/api')).register();
    (await import('tsx/cjs/api')).register();
  }
  return import(url);
}
