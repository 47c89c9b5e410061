/** Trace IDs or values separate the runs, but a drawn ID still names one thing. So a second run with it may be a double charge. */
import type { Definition, ValueRules } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { nameMessage } from '../monitor/members/texts.ts';
import type { Counted, Warnings } from '../summary/counted.ts';
import { isId, isIdOfRun } from '../../base/words/index.ts';
import type { Take } from './marked-events.ts';
import { keyDefinitions } from './run-clues.ts';
import type { Placement } from './run-finder.ts';
import type { Survey } from './survey.ts';
import { keepsKey } from './value-plan.ts';
import { MESSAGES_MARK, valueMark } from '../matching/value-marks.ts';

/** In `book(flightId)`, followed by `reserve(bookingId)` and `issue(bookingId)`, many runs may have one flight. */
function namesRun(keys: readonly Definition[], { constraints }: ValueRules): boolean {
  const carried = constraints
    .flatMap(({ sources }) => sources.flat())
    .filter(({ field, isOfRun }) => isOfRun && isId(field));
  return keys.some(({ name }) => carried.length === 0 || carried.some((one) => one.name === name));
}

/** The note on an ID with which values have started two runs. Merged runs have one key, so the summary sees their repeat. */
export function restartNotes({ drawn, rules }: Survey, { starts, places }: Placement): Omit<Counted, 'count'>[] {
  const keys = keyDefinitions(drawn, rules);
  if (drawn.written?.settings['runs'] !== undefined || !namesRun(keys, rules)) return [];
  const reused = starts
    .map((at) => places[at])
    .filter((run) => typeof run === 'object')
    .filter(({ number, namesakes }) => number > 1 && !namesakes.areMerged);
  const id = keys.find(({ field }) => reused.some(({ namesakes }) => isIdOfRun(field, namesakes.key)));
  if (id === undefined) return [];
  return [{ kind: 'repeated-id', key: `${nameMessage(drawn, id.message)} starts two runs with the same ${id.field}` }];
}

/** The fields that start runs, if a second trace with the same values deserves a warning. */
export function watchedKeysOf({ drawn, rules, hasTraceIds }: Survey): readonly Definition[] {
  const keys = keyDefinitions(drawn, rules);
  const isDeclared = keepsKey(drawn, rules) || drawn.written?.settings['runs'] !== undefined;
  return hasTraceIds && !isDeclared && namesRun(keys, rules) ? keys : [];
}

/** Passes on each marked event, and warns if it starts a run with the IDs that one in another trace started with. */
export function watchingIds(survey: Survey, warnings: Warnings, take: Take): Take {
  const { drawn, reader } = survey;
  const keys = watchedKeysOf(survey);
  if (keys.length === 0) return take;
  const { fields } = reader;
  const marked = keys.map(({ message, field }) => ({
    message,
    field,
    mark: valueMark(fields.names[fields.numberOf(field)] ?? field),
  }));
  const traceOf = new Map<string, string | undefined>();
  const watch = (sourced: SourcedEvent): void => {
    const { attributes = {}, traceId } = sourced.event;
    const own = marked.filter(
      ({ message, mark }) => mark in attributes && String(attributes[MESSAGES_MARK]).includes(`,${message},`),
    );
    const id = own.find(({ field, mark }) => isId(field, attributes[mark]));
    if (id === undefined) return;
    const key = JSON.stringify([id.message, ...own.map(({ mark }) => attributes[mark])]);
    if (!traceOf.has(key)) traceOf.set(key, traceId);
    else if (traceOf.get(key) !== traceId)
      warnings.add(
        { kind: 'repeated-id', key: `${nameMessage(drawn, id.message)} has the ${id.field} of a run in another trace` },
        sourced,
      );
  };
  return (sourced) => {
    watch(sourced);
    take(sourced);
  };
}
