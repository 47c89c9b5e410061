/** A run that lacks an arrow, beside an event of that arrow with an ID that no run has, has most likely sent the wrong ID. */
import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { NO_CAST } from '../monitor/members/nodes.ts';
import { checkValues } from '../monitor/values/check-values.ts';
import type { Findings } from '../summary/findings.ts';

/** Only this many runs without a start are considered. */
const STRAYS_MAX = 20;

/** Names both IDs in such a violation. This changes no outcome. */
export function withOtherIds({ contract, instances, inside }: Findings): readonly InstanceVerdict[] {
  const [name] = contract.key;
  const startless = instances.filter(({ finding }) => finding?.kind === 'begun-before').slice(0, STRAYS_MAX);
  if (name === undefined || startless.length === 0) return instances;
  const byKey = Map.groupBy(inside, ({ values }) => values.get(name));
  const eventsOf = ({ key }: InstanceVerdict): readonly MatchedEvent[] => byKey.get(key[name]) ?? [];
  const strays = startless.flatMap((run) => eventsOf(run).slice(0, 1));
  return instances.map((run) => {
    const [missing, ...others] = run.violations;
    const wrong = missing?.kind === 'missing' ? wrongId(contract, missing, eventsOf(run), strays) : undefined;
    return wrong === undefined ? run : { ...run, violations: [wrong, ...others] };
  });
}

function wrongId(
  contract: Contract,
  missing: Violation,
  own: readonly MatchedEvent[],
  strays: readonly MatchedEvent[],
): Violation | undefined {
  const end = missing.event?.seq ?? Infinity;
  const stray = strays.find(
    ({ index, messages, sourced }) =>
      messages.some((message) => messageAt(contract, message).drawn === missing.arrow) &&
      own.some((one) => one.index < index) &&
      sourced.event.seq < end,
  );
  if (stray === undefined) return undefined;
  const consumed = [...own, stray].flatMap((event) =>
    event.messages.map((message) => ({ event, message, cast: NO_CAST })),
  );
  return checkValues(contract, consumed).violations.find(({ event }) => event?.seq === stray.sourced.event.seq);
}
