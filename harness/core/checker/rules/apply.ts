/** Puts the results of the rules into the findings of a check in memory, and into those of merged shards. */
import { sentence, showAsIs } from '../../base/secrets/index.ts';
import { eventPlace, hasOneDomain, type Trace } from '../../trace/index.ts';
import { EMPTY_RUN, withViolations, type InstanceVerdict } from '../../verdict/index.ts';
import type { Findings } from '../summary/findings.ts';
import type { SavedMark } from '../summary/saved-mark.ts';
import { checkRules, uncheckedRule, violationOfRule, type Breach } from './check-rules.ts';
import { placesOf, stepsAmong, withoutSteps } from './runs.ts';
import { pairsAcross } from './shards.ts';

/** The run with the violations of the rules that it breaks. */
export const withBreach = (run: InstanceVerdict, { violations, excerpt }: Breach): InstanceVerdict => ({
  ...withViolations(run, violations),
  expected: [],
  excerpt,
});

/** Adds the violations and doubts of the contract's rules to the runs. */
export function withRules(
  findings: Findings,
  recorded: Omit<Trace, 'events'>,
  { skew }: { readonly skew?: number },
): Findings {
  const { contract, instances, trace } = findings;
  const { events } = trace;
  if (contract.rules === undefined) return findings;
  const places = placesOf(events);
  const runs = instances.map((one) => {
    const steps = stepsAmong(one, places);
    return steps && { ...one, ...steps };
  });
  const eventAt = (at: number): Trace['events'][number] => events[at] ?? noSuchEvent();
  const { breaches, doubts, marks } = checkRules(
    contract,
    runs.filter((run) => run !== undefined),
    { ...recorded, size: events.length, eventAt, hasDomains: !hasOneDomain(events), skewMs: contract.skewMs ?? skew },
  );
  const judged = instances.map(withoutSteps).map((one, at) => {
    const breach = runs[at] && breaches.get(runs[at]);
    return breach === undefined ? one : withBreach(one, breach);
  });
  return { ...findings, instances: judged, counted: [...(findings.counted ?? []), ...doubts], marks };
}

function noSuchEvent(): never {
  throw new Error('A run has only events of its trace.');
}

/** `shards` has the marks of each result whose rules were checked. */
export function withRulesAcross(findings: Findings, shards: readonly (readonly SavedMark[])[] | undefined): Findings {
  if (shards === undefined) return findings;
  const { contract, instances, counted = [] } = findings;
  const pairs = shards.length < 2 ? [] : pairsAcross(shards, contract.rules ?? []);
  const broken = pairs.flatMap(({ rule, isBroken, one, other }) => {
    const violation = violationOfRule(contract, rule, other, [
      sentence`also happened in ${showAsIs(eventPlace(one.event))}`,
      other.shown,
    ]);
    const excerpt = [
      { event: one.event, arrow: one.arrow, violating: false, isOfOtherRun: true },
      { event: other.event, arrow: other.arrow, violating: true },
    ] as const;
    return isBroken
      ? withBreach({ ...EMPTY_RUN, isUnnamed: true }, { violations: [{ ...violation, topic: 'shards' }], excerpt })
      : [];
  });
  const why = 'several shards have runs with the same values, and nothing orders them; check those traces together';
  const open = new Set(pairs.flatMap(({ rule, isBroken }) => (isBroken ? [] : rule)));
  const doubts = [...open].map((rule) => ({ ...uncheckedRule(contract, rule, why), count: 1 }));
  return {
    ...findings,
    instances: [...instances, ...broken],
    counted: [...counted, ...doubts],
    marks: () => shards.flat(),
  };
}
