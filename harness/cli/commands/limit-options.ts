import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { Option, type Command } from 'commander';
import { PARTITION_EVENTS_MAX } from '../../core/checker/index.ts';
import type { StreamOptions } from '../../checking/driver/index.ts';
import type { Decision, LimitOption, SpecVerdict } from '../../core/verdict/index.ts';
import { integerBetween } from './option-values.ts';

interface Limit {
  readonly flag: string;
  readonly option: keyof StreamOptions;
  readonly help: string;
}

const LIMITS = {
  maxEvents: {
    flag: '--max-events',
    option: 'eventsMax',
    help: 'events in a native trace (default: 10000000 per GB of memory)',
  },
  maxPartitionEvents: {
    flag: '--max-partition-events',
    option: 'partitionEventsMax',
    help: 'events checked together in memory (default: 1000000)',
  },
  maxInstances: {
    flag: '--max-instances',
    option: 'instancesMax',
    help: 'instances checked together (default: 100000)',
  },
  maxRuns: {
    flag: '--max-runs',
    option: 'runsMax',
    help: 'runs checked together (default: 100000)',
  },
  maxStates: {
    flag: '--max-states',
    option: 'termsMax',
    help: 'states of a compiled diagram (default: 500000)',
  },
  maxOrderStates: {
    flag: '--max-order-states',
    option: 'orderStatesMax',
    help: "states in the search for one instance's order (default: 50000)",
  },
  maxLoopMessages: {
    flag: '--max-loop-messages',
    option: 'messagesMax',
    help: 'messages of one instance after expanding its `each` loops (default: 20000)',
  },
} satisfies Record<string, Limit>;

/** The values of the limit flags. */
export type LimitFlags = Readonly<Partial<Record<keyof typeof LIMITS, number>>>;

/** The keys of `LimitFlags`. */
export const LIMIT_NAMES = Object.keys(LIMITS) as readonly (keyof LimitFlags)[];

/** Adds the flags that raise the checker's limits. */
export function addLimitOptions(command: Command): void {
  for (const { flag, help } of Object.values(LIMITS))
    command.addOption(new Option(`${flag} <n>`, help).argParser(integerBetween(1, 999_999_999)).helpGroup('Limits:'));
}

/** The checker options for the limit flags that were given. */
export const limitOptions = (flags: LimitFlags): Omit<StreamOptions, 'complete'> =>
  Object.fromEntries(
    LIMIT_NAMES.flatMap((name) => (flags[name] === undefined ? [] : [[LIMITS[name].option, flags[name]]])),
  );

/** The default of `--max-events`, at about 100 bytes per event. An error with a hint is better than running out of memory. */
export const eventsThatFit = (): number =>
  Math.floor(Math.min(totalmem(), process.constrainedMemory() || Infinity, 1e11) / 100);

/** The default of `--max-partition-events`. It is lower for a heap below 2 GB, because an event needs about 2 KB of it. */
export const partitionEventsThatFit = (): number =>
  Math.min(PARTITION_EVENTS_MAX, Math.floor(getHeapStatistics().heap_size_limit / 2_000_000) * 1_000);

const exceededOption = ({ finding }: Decision): LimitOption | undefined =>
  finding?.kind === 'limit' ? finding.option : undefined;

/** Whether a partition was too large to check. */
export const hasRefusedPartition = (verdict: SpecVerdict): boolean => exceededOption(verdict) === 'partitionEventsMax';

/** One hint line for each limit that these verdicts exceeded. */
export function limitHints(verdicts: readonly SpecVerdict[]): string[] {
  const exceeded = new Set<Limit['option'] | undefined>(
    verdicts.flatMap((verdict) => [verdict, ...verdict.instances].map(exceededOption)),
  );
  // The verdict itself names this flag.
  exceeded.delete('partitionEventsMax');
  return Object.values<Limit>(LIMITS)
    .filter(({ option }) => exceeded.has(option))
    .map(({ flag }) => `hint: a limit was exceeded; raise it with ${flag}\n`);
}
