/** Each log pairs a reply with its likeliest call. A violation that another pairing may explain is withdrawn. */
import type { Trace } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { violates } from '../correlation/trial.ts';
import { CONTESTED_REASON, contestedStretches, type Stretch } from '../matching/contested-stretches.ts';
import { withDrawnKinds } from '../matching/drawn-kinds.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { isGeneric } from '../matching/reply-texts.ts';
import { TRACE_KEY } from '../slicing/slices.ts';
import type { Findings } from '../summary/findings.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';

/** `recheck` checks the logs with only some of their matched events. */
export function allowForContestedReplies(
  { contract, inside, instances }: Pick<Findings, 'contract' | 'inside' | 'instances'>,
  logs: readonly Trace[],
  recheck: (inside: readonly MatchedEvent[]) => readonly InstanceVerdict[],
): readonly InstanceVerdict[] {
  if (!instances.some(violates)) return instances;
  const stretches = logs.flatMap((log) => contestedStretches(contract, withDrawnKinds(contract, log).events, inside));
  // A `pong` that was taken for an optional reply can simply be left out. An `OK` may also be a required one.
  const spare = new Set(stretches.map(({ spareText }) => spareText));
  const isSpare = ({ sourced: { event } }: MatchedEvent): boolean => spare.has(event.label) && !isGeneric(event);
  const spareTexts = new Set<string | undefined>(inside.filter(isSpare).map(({ sourced }) => sourced.event.label));
  const rechecked = spareTexts.size === 0 ? instances : recheck(inside.filter((one) => !isSpare(one)));
  const confirmed = new Set(rechecked.filter(violates).map(nameOf));
  const untried = stretches.filter(({ spareText }) => !spareTexts.has(spareText));
  return instances.map((one) =>
    confirmed.has(nameOf(one)) && !untried.some((stretch) => mayAffect(stretch, one))
      ? one
      : downgradeToInconclusive(one, CONTESTED_REASON),
  );
}

const nameOf = ({ key }: InstanceVerdict): string => JSON.stringify(key);

/** A fault of one log may show in any other, so it does not matter where the violation is. */
const mayAffect = ({ traceId }: Stretch, { key }: InstanceVerdict): boolean => (key[TRACE_KEY] ?? traceId) === traceId;
