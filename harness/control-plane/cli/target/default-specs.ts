import type { BindingOptions } from '../../../cli/input/binding-files.ts';
import { shippedSpecs } from '../../../cli/input/shipped-specs.ts';
import type { TargetOptions } from './options.ts';

/**
 * Without spec arguments, selects the Kubernetes diagrams in the package. For a cluster with trace files, it also selects
 * their bindings for audit logs.
 */
export function withShippedSpecs<T extends BindingOptions & TargetOptions>(
  paths: readonly string[],
  options: T,
): { readonly paths: readonly string[]; readonly options: T } {
  if (paths.length > 0) return { paths, options: { ...options, bindsShippedCopies: true, vocabulary: true } };
  const usesAuditLog = options.kubeconfig !== undefined && options.trace !== undefined && options.binding === undefined;
  return {
    paths: [shippedSpecs()],
    options: { ...(usesAuditLog && { bindings: 'audit' }), ...options, vocabulary: true },
  };
}
