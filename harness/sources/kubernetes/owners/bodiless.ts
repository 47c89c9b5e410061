/** Allows for single writes whose bodies were not logged. The other arrows and runs are still checked. */
import type { Flow } from '../../../core/contract/index.ts';
import type { Claims } from './claims.ts';
import type { OwnerRun } from './excuses.ts';
import type { ObjectRequest } from './objects.ts';

/**
 * The claims of a run that has these writes. Each may have added a finalizer or entered a state, and a later write of its
 * object then seems to have done so.
 */
export function allowForBodiless(
  claims: Claims,
  writes: readonly ObjectRequest[],
  { steps }: Flow,
): Pick<OwnerRun, 'claims' | 'unknown' | 'bodiless'> {
  const causes = steps.map(({ request }) =>
    request?.needsBody === true ? writes.find(({ object }) => object.resource === request.resource) : undefined,
  );
  const unknown = [...causes.keys()].filter((message) => causes[message] !== undefined);
  return {
    unknown,
    bodiless: causes.find(Boolean),
    claims: claims.map((own, message) =>
      unknown.includes(message) ? own.map(({ request }) => ({ request, doubt: 'maybe-undrawn' })) : own,
    ),
  };
}
