/** Reads the limits of a rolling update, which decide whether its first step adds a pod or removes one. */
import type { Sign } from './types.ts';

const DEFAULT_LIMIT = '25%';

/** Whether an old pod must go before a new one is created. */
export const hasNoSurge = ({ workload }: Sign): boolean => Number.parseInt(String(workload.maxSurge)) === 0;

/** Whether a new pod must be ready before an old one goes. Kubernetes rounds a percentage down. */
export function keepsAllAvailable(sign: Sign): boolean {
  const { strategy, desired = 0, maxUnavailable = DEFAULT_LIMIT } = sign.workload;
  const podsPerUnit = String(maxUnavailable).endsWith('%') ? Number(desired) / 100 : 1;
  return strategy !== 'Recreate' && !hasNoSurge(sign) && Number.parseInt(String(maxUnavailable)) * podsPerUnit < 1;
}
