/** Says whether the values of a log show that it began during runs which overlap its own. */
import type { ValuePlan } from '../../contract/index.ts';
import { changeOfOpenRuns, endsMoreThanStart } from '../slicing/run-balance.ts';
import { keyDefinitions } from './run-clues.ts';
import type { Placement } from './run-finder.ts';
import type { Survey } from './survey.ts';

/** An event with a part of a key, or with a key that is used again, may be an earlier run's too. */
export function earlierRunsOf(survey: Survey, placement: Placement): Pick<ValuePlan, 'earlierRuns'> {
  if (!isOverlapped(survey, placement)) return {};
  const names = new Set(keyDefinitions(survey.drawn, survey.rules).map(({ name }) => name));
  return { earlierRuns: names.size > 1 || placement.reusesKeys ? 'any-key' : 'other-keys' };
}

/** If no event of an earlier run is known after the first start, its end must be there. */
function isOverlapped({ contract, reader, events }: Survey, { lastOfNoRun, starts: [start] }: Placement): boolean {
  if (lastOfNoRun === undefined || start === undefined) return false;
  const changeAt = (at: number): number => changeOfOpenRuns(contract, reader.read(events.eventAt(at).event).messages);
  return lastOfNoRun > start || endsMoreThanStart(Array.from({ length: events.size }, (_, at) => changeAt(at)));
}
