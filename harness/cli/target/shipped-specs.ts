import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BindingOptions } from '../input/binding-files.ts';
import type { TargetOptions } from './options.ts';

const SCENARIO = join('specs', 'conformance.scenario.json');

/** The scenario in the project's own `specs` folder, or else the one in the package. */
export const defaultScenario = (): string => (existsSync(SCENARIO) ? SCENARIO : shippedScenario());

/** The folder of the Kubernetes diagrams in the package. */
export const shippedSpecs = (): string => dirname(shippedScenario());

/** Whether the file is one of the Kubernetes diagrams in the package. Only those have invariants. */
export const isShippedSpec = (file: string): boolean => isShipped(file, file.replace(/\.\w+$/, ''));

/** Each Kubernetes diagram has a binding for audit logs, whose name starts with `stem`. */
const isShipped = (file: string, stem: string): boolean =>
  existsSync(`${stem}.audit.bindings.yaml`) && resolve(realpathSync(file), '../..') === realpathSync(shippedSpecs());

/** Whether the file is the binding of one of the Kubernetes diagrams in the package. */
export const isShippedBinding = (file: string | null): boolean =>
  file !== null && existsSync(file) && isShipped(file, file.replace(/(?:\.\w+)?\.bindings\.yaml$/, ''));

/**
 * Without spec arguments, selects the Kubernetes diagrams in the package. For a cluster with trace files, it also selects
 * their bindings for audit logs.
 */
export function withShippedSpecs<T extends BindingOptions & TargetOptions>(
  paths: readonly string[],
  options: T,
): { readonly paths: readonly string[]; readonly options: T } {
  if (paths.length > 0) return { paths, options: { ...options, bindsShippedCopies: true } };
  const usesAuditLog = options.kubeconfig !== undefined && options.trace !== undefined && options.binding === undefined;
  return { paths: [shippedSpecs()], options: usesAuditLog ? { bindings: 'audit', ...options } : options };
}

/** This file is at a different depth in the sources and in the bundle, so the package root is searched for. */
function shippedScenario(): string {
  let dir = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(dir, SCENARIO)) && dirname(dir) !== dir) dir = dirname(dir);
  const path = join(dir, SCENARIO);
  return relative('', path).startsWith('..') ? path : relative('', path);
}
