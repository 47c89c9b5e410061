/** Turns a square into a scenario, and into an ID such as `replicaset=3,down=1/Docker:Kubelet=150`, and back. */
import { DELAY_MAX_MS, entriesIn, entryText, invalidId, withValue, type Entry, type Place } from '../../grid/index.ts';
import { KINDS, operationName, SITUATIONS, stepsOf } from '../../sources/kubernetes/situations/index.ts';
import { PLAIN_START, type Scenario } from '../scenario-runner/index.ts';
import { countsIn, replicasIn } from './operations.ts';
import { scheduleOf } from './schedules.ts';
import type { AnySquare, Square } from './types.ts';

const REPLICAS_MAX = 1000;

/** The ID of the fixed scenario, which no operation has. */
export const GENERAL_ID = 'conformance';

/** Whether the operation can be performed at this size. */
export const isPlayable = ({ operation, size }: Omit<Square, 'schedule'>): boolean =>
  stepsOf(operation, size) !== undefined;

/** The steps of a playable square. The plane applies the schedule. */
export function scenarioOf(square: AnySquare): Scenario {
  if ('general' in square) return square.general;
  const { operation, size, schedule } = square;
  const steps = stepsOf(operation, size);
  if (steps === undefined) throw new Error('only playable squares are planned');
  const replicas = replicasIn(steps);
  const name = [operationName(operation), ...(replicas === '' ? [] : [`replicas: ${replicas}`]), schedule.name].join(
    ', ',
  );
  return { name, start: PLAIN_START, steps };
}

export function placeOf(square: AnySquare): Place {
  const { steps } = scenarioOf(square);
  const place = { schedule: square.schedule, size: { steps: steps.length, replicas: Math.max(0, ...countsIn(steps)) } };
  if ('general' in square)
    return { ...place, id: GENERAL_ID, operation: 'the conformance scenario', replicas: 'several' };
  return { ...place, id: idOf(square), operation: operationName(square.operation), replicas: replicasIn(steps) };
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

/** The square with this ID. Throws `FuzzError` if there is none. */
export function squareOf(id: string): Square {
  const [stepsText = '', ...timingTexts] = id.split('/');
  const [first, ...rest] = entriesIn(stepsText, REPLICAS_MAX);
  const kind = KINDS.find((one) => one === first?.[0]);
  const actions = rest.flatMap(([name]) => SITUATIONS.filter((action) => action.id === name));
  if (kind === undefined || actions.length < rest.length) throw invalidId(`"${stepsText}" is not an operation`);
  const { up, down } = Object.fromEntries(rest);
  const row = { operation: { kind, actions }, size: { replicas: first?.[1] ?? 1, up, down } };
  if (!isPlayable(row)) throw invalidId(`"${stepsText}" cannot be performed`);
  const timing = timingTexts.flatMap((text) => entriesIn(text, DELAY_MAX_MS));
  const { order, ...delays } = Object.fromEntries(timing.map(withValue));
  return { ...row, schedule: scheduleOf(delays, order) };
}
