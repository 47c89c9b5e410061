/** The parts of a scenario's ID. */
import { FuzzError } from '../core/base/diagnostics/index.ts';

export const DELAY_MAX_MS = 10_000;

/** One part of an ID, such as `down=1`. */
export type Entry = readonly [name: string, value: number | undefined];

/** `name=value`, or only the name. */
export const entryText = ([name, value]: Entry): string => (value === undefined ? name : `${name}=${value}`);

/** Throws `FuzzError` for an entry without a number. */
export function withValue([name, value]: Entry): readonly [string, number] {
  if (value === undefined) throw invalidId(`"${name}" needs a number of milliseconds`);
  return [name, value];
}

/** The entries of one part of an ID. */
export function entriesIn(text: string, max: number): readonly Entry[] {
  return text.split(',').map((entry) => {
    const [, name = entry, value] = /^(.*)=(\d+)$/.exec(entry) ?? [];
    if (Number(value) > max) throw invalidId(`the number in "${entry}" is above ${max}`);
    return [name, value === undefined ? undefined : Number(value)];
  });
}

/** The error for an ID that cannot be replayed. */
export const invalidId = (problem: string): FuzzError =>
  new FuzzError(
    `cannot replay: ${problem}`,
    'copy the command from a report, or write it like replicaset=3,down=1/Docker:Kubelet=150; for nodes, like backup=3,clients=2/primary:backup=200',
  );
