import type { BindingOptions } from '../../../cli/input/binding-files.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { isAudited } from '../../kubernetes/index.ts';

/** For a failure on an audit log, which the default bindings of the Kubernetes diagrams do not fit. */
export function auditBindingHints({ events }: Trace, { bindings, binding }: BindingOptions): readonly string[] {
  const lacksBindings = events.some(isAudited) && (bindings ?? binding) === undefined;
  return lacksBindings ? ['the trace is an audit log; for the Kubernetes diagrams, add --bindings audit'] : [];
}
