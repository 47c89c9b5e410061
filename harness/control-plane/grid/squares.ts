/** Turns a square into a scenario, and into an ID such as `replicaset=3,down=1/Docker:Kubelet=150`, and back. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { KINDS, operationName, SITUATIONS, stepsOf } from '../../sources/kubernetes/situations/index.ts';
import { PLAIN_START, type Scenario } from '../scenario-runner/index.ts';
import { replicasIn } from './operations.ts';
import { scheduleOf } from './schedules.ts';
import type { Square } from './types.ts';

const REPLICAS_MAX = 1000;
export const DELAY_MAX_MS = 10_000;

type Entry = readonly [name: string, value: number | undefined];

/** Whether the operation can be performed at this size. */
export const isPlayable = ({ operation, size }: Omit<Square, 'schedule'>): boolean =>
  stepsOf(operation, size) !== undefined;

/** The steps of a playable square. The stage applies the schedule. */
export function scenarioOf({ operation, size, schedule }: Square): Scenario {
  const steps = stepsOf(operation, size);
  if (steps === undefined) throw new Error('only playable squares are planned');
  const replicas = replicasIn(steps);
  const name = [operationName(operation), ...(replicas === '' ? [] : [`replicas: ${replicas}`]), schedule.name].join(
    ', ',
  );
  return { name, start: PLAIN_START, steps };
}

/** Says all that a replay needs, so it stays valid when the diagram or the seed changes. */
export function idOf({ operation: { kind, actions }, size, schedule }: Square): string {
  const steps: Entry[] = [
    [kind, kind === 'pod' ? undefined : size.replicas],
    ...actions.map(({ id }): Entry => [id, id === 'up' || id === 'down' ? size[id] : undefined]),
  ];
  const timing: Entry[] = Object.entries(schedule.delaysMs);
  if (schedule.order !== undefined) timing.push(['order', schedule.order]);
  return [steps, timing]
    .filter((entries) => entries.length > 0)
    .map((entries) => entries.map(entryText).join(','))
    .join('/');
}

/** `name=value`, or only the name. */
export const entryText = ([name, value]: Entry): string => (value === undefined ? name : `${name}=${value}`);

/** The square with this ID. Throws `FuzzError` if there is none. */
export function squareOf(id: string): Square {
  const [stepsText = '', ...timingTexts] = id.split('/');
  const [first, ...rest] = entriesIn(stepsText, REPLICAS_MAX);
  const kind = KINDS.find((one) => one === first?.[0]);
  const actions = rest.flatMap(([name]) => SITUATIONS.filter((action) => action.id === name));
  if (kind === undefined || actions.length < rest.length) throw invalid(`"${stepsText}" is not an operation`);
  const { up, down } = Object.fromEntries(rest);
  const row = { operation: { kind, actions }, size: { replicas: first?.[1] ?? 1, up, down } };
  if (!isPlayable(row)) throw invalid(`"${stepsText}" cannot be performed`);
  const timing = timingTexts.flatMap((text) => entriesIn(text, DELAY_MAX_MS));
  const { order, ...delays } = Object.fromEntries(timing.map(withValue));
  return { ...row, schedule: scheduleOf(delays, order) };
}

/** Throws `FuzzError` for an entry without a number. */
export function withValue([name, value]: Entry): readonly [string, number] {
  if (value === undefined) throw invalid(`"${name}" needs a number of milliseconds`);
  return [name, value];
}

/** The entries of one part of an ID. */
export function entriesIn(text: string, max: number): readonly Entry[] {
  return text.split(',').map((entry) => {
    const [, name = entry, value] = /^(.*)=(\d+)$/.exec(entry) ?? [];
    if (Number(value) > max) throw invalid(`the number in "${entry}" is above ${max}`);
    return [name, value === undefined ? undefined : Number(value)];
  });
}

/** The error for an ID that cannot be replayed. */
export const invalid = (problem: string): FuzzError =>
  new FuzzError(
    `cannot replay: ${problem}`,
    'copy the command from a report, or write it like replicaset=3,down=1/Docker:Kubelet=150; for nodes, like backup=3,clients=2/primary:backup=200',
  );
