/** The rules between runs hold across a fault. */
import type { Contract, Rule } from '../../contract/index.ts';
import type { Trace } from '../../trace/index.ts';
import { decide, type InstanceVerdict } from '../../verdict/index.ts';
import type { CheckOptions } from '../in-memory/options.ts';
import { withRules } from '../rules/apply.ts';
import type { Counted } from '../summary/counted.ts';
import type { Findings } from '../summary/findings.ts';
import { placeOf } from './attempts.ts';
import { isCalm, type FaultRun, type Sent } from './runs.ts';

/** The sends that a kind of rule counts. */
type Counts = (sent: Sent, run: FaultRun) => boolean;

/** A resend with the same token is no token that went back. */
const WITH_NEW_VALUES: Counts = ({ role }) => role !== 'resend';

const COUNTS: Partial<Record<Rule['kind'], Counts>> = {
  once: ({ sourced }) => sourced.event.kind !== 'lost',
  within: ({ role }, run) => role === 'step' && isCalm(run),
};

/** For each run, its verdict by the first rule that it breaks, if it does. And the rules that could not be checked. */
export function rulesOf(
  contract: Contract,
  runs: readonly FaultRun[],
  findings: Findings,
  { trace, options }: { readonly trace: Trace; readonly options: CheckOptions },
): { readonly breaches: readonly (InstanceVerdict | undefined)[]; readonly doubts: readonly Counted[] } {
  const results = (contract.rules ?? []).map((rule) => {
    const instances = runs.map((run) => withSteps(run, COUNTS[rule.kind] ?? WITH_NEW_VALUES));
    const events = withSends(trace, runs);
    const own = { contract: { ...contract, rules: [rule] }, trace: { ...trace, events }, instances, counted: [] };
    return withRules({ ...findings, ...own }, trace, options);
  });
  return {
    breaches: runs.map((_, at) =>
      results.map(({ instances }) => instances[at]).find((run) => run?.outcome === 'violates'),
    ),
    doubts: results.flatMap(({ counted = [] }) => counted),
  };
}

/** The order between logs rests on all their messages. */
function withSends({ events }: Trace, runs: readonly FaultRun[]): Trace['events'] {
  const read = new Map(runs.flatMap(({ sends }) => sends).map(({ sourced }) => [placeOf(sourced), sourced]));
  return events.map((sourced) => read.get(placeOf(sourced)) ?? sourced);
}

/** A run that has stopped counts as finished, so it has left its `critical` fragment with its last event. */
function withSteps(run: FaultRun, counts: Counts): InstanceVerdict {
  const items = new Map(run.verdict.steps?.map(({ sourced, item }) => [placeOf(sourced), item]));
  const steps = run.sends
    .filter((sent) => counts(sent, run))
    .map(({ sourced, arrow }) => ({ sourced, arrow, item: items.get(placeOf(sourced)) ?? '', hasKey: true }));
  return { ...run.verdict, ...decide([]), violations: [], steps };
}
