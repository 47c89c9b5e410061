/** The kinds of trace that each row is written as. */
export type FormName =
  | 'native events'
  | 'plain events'
  | 'plain events with receipts'
  | 'log lines'
  | 'spans'
  | 'calls without a lock'
  | 'calls of a locked test'
  | 'Kubernetes without a binding'
  | 'Kubernetes with an instance key'
  | 'a large native trace'
  | 'a large trace of spans';

/** Both forms of recorded function calls. */
export const CALLS: readonly FormName[] = ['calls without a lock', 'calls of a locked test'];

/** Both forms of a control plane's events. */
export const KUBERNETES: readonly FormName[] = ['Kubernetes without a binding', 'Kubernetes with an instance key'];
