/** Checks an instance without telling the rest of the trace's check, so that the result can still be dropped. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { BufferedRuns } from '../alignment/failed-runs.ts';
import { AnonymousRuns } from './anonymous-runs.ts';
import type { InstanceContext, RunEvents, TraceFacts } from './trace-facts.ts';

/** `commit` passes on what the check has collected, and returns the verdicts that are no duplicates. */
export interface Draft {
  readonly verdicts: readonly InstanceVerdict[];
  readonly commit: () => InstanceVerdict[];
}

type Collectors = { -readonly [Name in keyof TraceFacts]: TraceFacts[Name] };

export function draftOf(context: InstanceContext, check: (context: InstanceContext) => InstanceVerdict[]): Draft {
  const facts: Collectors = { ...context.facts };
  const effects: (() => void)[] = [];
  bufferEvents(facts, effects);
  bufferRuns(facts, effects);
  const anonymous = facts.anonymousRuns && new AnonymousRuns();
  facts.anonymousRuns = anonymous;
  const verdicts = check({ ...context, facts });
  const commit = (): InstanceVerdict[] => {
    for (const effect of effects) effect();
    const duplicates = anonymous && context.facts.anonymousRuns?.merge(anonymous);
    return verdicts.filter((verdict) => duplicates?.has(verdict) !== true);
  };
  return { verdicts, commit };
}

function bufferEvents(facts: Collectors, effects: (() => void)[]): void {
  const { onSkipped, onConsumed } = facts;
  if (onSkipped !== undefined) facts.onSkipped = (index, skip) => effects.push(onSkipped.bind(undefined, index, skip));
  if (onConsumed !== undefined) facts.onConsumed = (event) => effects.push(onConsumed.bind(undefined, event));
  for (const name of ['accounted', 'rejected'] as const) {
    const target = facts[name];
    if (target === undefined) continue;
    const buffer = new Set<number>();
    facts[name] = buffer;
    effects.push(() => {
      for (const index of buffer) target.add(index);
    });
  }
}

function bufferRuns(facts: Collectors, effects: (() => void)[]): void {
  for (const name of ['failed', 'unfinished'] as const) {
    const target = facts[name];
    if (target === undefined) continue;
    const buffer = new BufferedRuns();
    facts[name] = buffer;
    effects.push(buffer.release.bind(buffer, target));
  }
  const { runEvents } = facts;
  const runs = new Map<number, RunEvents>();
  if (runEvents !== undefined) facts.runEvents = runs;
  effects.push(() => {
    for (const [run, events] of runs) runEvents?.set(run, events);
  });
}
