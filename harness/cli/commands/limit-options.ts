import { totalmem } from 'node:os';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { StreamOptions } from '../../checking/checker/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';

/** The values of the limit flags. */
export interface LimitFlags {
  readonly maxEvents?: number;
  readonly maxPartitionEvents?: number;
  readonly maxInstances?: number;
  readonly maxRuns?: number;
  readonly maxStates?: number;
  readonly maxOrderStates?: number;
  readonly maxLoopMessages?: number;
}

interface Limit {
  readonly flag: string;
  readonly value: keyof LimitFlags;
  readonly option: keyof StreamOptions;
  readonly help: string;
  /** Matches a verdict's reason that reports this limit without naming the flag. */
  readonly reason?: RegExp;
}

const LIMITS: readonly Limit[] = [
  {
    flag: '--max-events',
    value: 'maxEvents',
    option: 'eventsMax',
    help: 'events in a native trace (default: 10000000 per GB of memory)',
  },
  {
    flag: '--max-partition-events',
    value: 'maxPartitionEvents',
    option: 'partitionEventsMax',
    help: 'events checked together in memory (default: 1000000)',
  },
  {
    flag: '--max-instances',
    value: 'maxInstances',
    option: 'instancesMax',
    help: 'instances checked together (default: 100000)',
    reason: /exceeded: \d+ instances/,
  },
  {
    flag: '--max-runs',
    value: 'maxRuns',
    option: 'runsMax',
    help: 'runs checked together (default: 100000)',
    reason: /exceeded: \d+ runs/,
  },
  {
    flag: '--max-states',
    value: 'maxStates',
    option: 'termsMax',
    help: 'states of a compiled diagram (default: 500000)',
    reason: /\d+ distinct states/,
  },
  {
    flag: '--max-order-states',
    value: 'maxOrderStates',
    option: 'orderStatesMax',
    help: "states in the search for one instance's order (default: 50000)",
    reason: /search over unordered events/,
  },
  {
    flag: '--max-loop-messages',
    value: 'maxLoopMessages',
    option: 'messagesMax',
    help: 'messages of one instance after expanding its `each` loops (default: 20000)',
    reason: /exceeded: \d+ messages/,
  },
];

/** Adds the flags that raise the checker's limits. */
export function addLimitOptions(command: Command): void {
  for (const { flag, help } of LIMITS)
    command.addOption(new Option(`${flag} <n>`, help).argParser(parseLimit).helpGroup('Limits:'));
}

function parseLimit(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('Use an integer from 1 to 999999999.');
  return Number(text);
}

/** The checker options for the limit flags that were given. */
export const limitOptions = (flags: LimitFlags): Omit<StreamOptions, 'complete'> =>
  Object.fromEntries(
    LIMITS.flatMap(({ value, option }) => (flags[value] === undefined ? [] : [[option, flags[value]]])),
  );

/** The default of `--max-events`, at about 100 bytes per event. An error with a hint is better than running out of memory. */
export const eventsThatFit = (): number =>
  Math.floor(Math.min(totalmem(), process.constrainedMemory() || Infinity, 1e11) / 100);

/** One hint line for each limit that these verdicts exceeded. */
export function limitHints(verdicts: readonly SpecVerdict[]): string[] {
  const reasons = verdicts.flatMap((verdict) => [verdict, ...verdict.instances].flatMap(({ reason }) => reason ?? []));
  return LIMITS.filter(({ reason }) => reasons.some((text) => reason?.test(text))).map(
    ({ flag }) => `hint: a limit was exceeded; raise it with ${flag}\n`,
  );
}
