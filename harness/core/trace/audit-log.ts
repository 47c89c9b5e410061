import type { Trace } from './types.ts';

/** Whether the events come from a Kubernetes audit log, which is the one format that cannot show a container runtime. */
export const isAuditLog = ({ unobservable = [] }: Pick<Trace, 'unobservable'>): boolean =>
  unobservable.some(({ participant }) => participant === 'Docker');
