import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const SCENARIO = join('specs', 'conformance.scenario.json');

/** The scenario in the project's own `specs` folder, or else the one in the package. */
export const defaultScenario = (): string => (existsSync(SCENARIO) ? SCENARIO : shippedScenario());

/** The folder of the Kubernetes diagrams in the package. */
export const shippedSpecs = (): string => dirname(shippedScenario());

/** Whether the file is one of the Kubernetes diagrams in the package. Only those have invariants. */
export const isShippedSpec = (file: string): boolean => isShipped(file, file.replace(/\.\w+$/, ''));

/**
 * Whether the file is in the package's `specs/lifecycle`, and was found by a search that began above it. Those diagrams
 * belong to no conformance level, so a control plane is held to them only if their folder is named.
 */
export function isUnrequestedSpec(file: string, searched: string): boolean {
  const folder = dirname(resolve(file));
  if (basename(folder) !== 'lifecycle' || folder === resolve(searched)) return false;
  return existsSync(shippedScenario()) && realpathSync(dirname(folder)) === realpathSync(shippedSpecs());
}

/** Each Kubernetes diagram has a binding for audit logs, whose name starts with `stem`. */
const isShipped = (file: string, stem: string): boolean =>
  existsSync(`${stem}.audit.bindings.yaml`) && resolve(realpathSync(file), '../..') === realpathSync(shippedSpecs());

/** Whether the file is the binding of one of the Kubernetes diagrams in the package. */
export const isShippedBinding = (file: string | null): boolean =>
  file !== null && existsSync(file) && isShipped(file, file.replace(/(?:\.\w+)?\.bindings\.yaml$/, ''));

/** This file is at a different depth in the sources and in the bundle, so the package root is searched for. */
function shippedScenario(): string {
  let dir = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(dir, SCENARIO)) && dirname(dir) !== dir) dir = dirname(dir);
  const path = join(dir, SCENARIO);
  return relative('', path).startsWith('..') ? path : relative('', path);
}
