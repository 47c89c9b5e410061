/** Confirms a violation, and reduces its faults to the fewest that still cause it. */
import { failsAgain } from '../../../core/verdict/index.ts';
import type { Sighting, Violated } from './finding.ts';
import { callKey, type Shot } from './sites.ts';

/** Runs the command with these faults. Returns its violations, or undefined if no more runs are allowed. */
export type Attempt = (shots: readonly Shot[]) => Promise<readonly Sighting[] | undefined>;

/** Equal for violations that one change to the system would fix. */
export function signatureOf({ drawing, decision: { cause } }: Violated): string {
  const { name, file } = drawing.contract.spec;
  return JSON.stringify([file, name, cause.problem, cause.arrow]);
}

/**
 * Picks the clearest occurrence of one cause: that in which the fault is on the arrow to fix. An occurrence that shows
 * a missing wait is preferred, because a missing wait also explains an ignored error.
 */
export function clearest(first: Sighting, ...others: readonly Sighting[]): Sighting {
  const clarity = ({ violated: { strike, decision } }: Sighting): number =>
    strike === undefined
      ? -1
      : Number(strike.message.drawn === decision.cause.arrow) + 2 * Number(decision.kind === 'violation');
  return others.reduce((best, one) => (clarity(one) > clarity(best) ? one : best), first);
}

/**
 * Reproduces a violation with as few faults as possible. Tries its own fault, then all faults of its request, then all
 * of its run; and then removes halves, quarters and so on, down to single faults.
 */
export async function shrink(seen: Sighting, attempt: Attempt): Promise<{ sighting: Sighting; isConfirmed: boolean }> {
  const signature = signatureOf(seen.violated);
  const tried = new Set<string>();
  let latest = seen;
  const fails = async (shots: readonly Shot[]): Promise<boolean> => {
    const found = (await attempt(shots))?.find(({ violated }) => signatureOf(violated) === signature);
    latest = found ?? latest;
    return found !== undefined;
  };
  const isNew = (shots: readonly Shot[]): boolean => {
    const key = shots.map(callKey).join();
    return !tried.has(key) && tried.add(key).has(key);
  };
  const confirm = async (shots: readonly Shot[]): Promise<Sighting | undefined> =>
    (await failsAgain(() => fails(shots))) === true ? latest : undefined;
  const own = ownShots(seen);
  let confirmed: Sighting | undefined;
  for (const shots of [own.fault, own.request, seen.shots])
    confirmed ??= isNew(shots) ? await confirm(shots) : undefined;
  if (confirmed === undefined) return { sighting: seen, isConfirmed: false };
  const fewest = await withFewerFaults(confirmed, async (shots) =>
    isNew(shots) && (await fails(shots)) ? latest : undefined,
  );
  return { sighting: (fewest === confirmed ? undefined : await confirm(fewest.shots)) ?? confirmed, isConfirmed: true };
}

async function withFewerFaults(
  first: Sighting,
  reproduce: (shots: readonly Shot[]) => Promise<Sighting | undefined>,
): Promise<Sighting> {
  let best = first;
  for (let size = best.shots.length; size > 1;) {
    size = Math.ceil(Math.min(size, best.shots.length) / 2);
    const keys = best.shots.map(callKey).reverse();
    for (let start = 0; start < keys.length; start += size) {
      const removed = keys.slice(start, start + size);
      const rest: readonly Shot[] = best.shots.filter((one) => !removed.includes(callKey(one)));
      if (rest.length > 0 && rest.length < best.shots.length) best = (await reproduce(rest)) ?? best;
    }
  }
  return best;
}

/** The violation's own fault, and all faults of its request. Both are empty for a request without a fault. */
function ownShots({ violated: { strike }, shots, judgements }: Sighting): Record<'fault' | 'request', readonly Shot[]> {
  if (strike === undefined) return { fault: [], request: [] };
  const keys = judgements.flatMap((one) =>
    one.strike?.injected.at.traceId === strike.injected.at.traceId && one.strike ? callKey(one.strike) : [],
  );
  return {
    fault: shots.filter((shot) => callKey(shot) === callKey(strike)),
    request: shots.filter((shot) => keys.includes(callKey(shot))),
  };
}
