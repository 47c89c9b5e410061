/** Which fields name one thing. */
import { partsOfName } from './names.ts';

const ID_NAME = /(?:Id|ID|_id|^id|\.id)$/u;
/** The source of a regular expression. */
export const UUID = String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`;
const WHOLE_UUID = new RegExp(`^${UUID}$`, 'u');

/** Whether a field names one thing, by its name or its value. */
export const isId = (name: string, value?: unknown): boolean => ID_NAME.test(name) || WHOLE_UUID.test(String(value));

/**
 * The ID of such a thing is the same in several runs, or changes within one. Only the name tells two sales in one store
 * from two charges of one order, so an unknown name counts as a run's.
 */
const OTHER_THINGS = {
  writers: 'process|thread|goroutine|host|node|machine|boot|container|docker|pod|instance|worker|server|service|app',
  deployments: 'application|cluster|env|environment|namespace|release|version|broker|replica|gateway|terminal|device',
  places: 'store|shop|site|branch|warehouse|location|region|zone|datacenter|dc|country|market',
  owners: 'user|customer|account|tenant|client|merchant|seller|vendor|partner|org|organization|organisation|company',
  groups: 'team|project|workspace|group',
  lines: 'stream|invocation|span|parent|event',
};
const OTHER_THING = new RegExp(`(?:^| )(${Object.values(OTHER_THINGS).join('|')})(?: id)?$`, 'u');

/** The place, owner or writer that a field names, such as `store` for `storeId`. */
export const otherThingOf = (name: string): string | undefined => OTHER_THING.exec(partsOfName(name).join(' '))?.[1];

/** Whether a field of a log is an ID, and may be that of a run. */
export const isIdOfRun = (name: string, value: unknown): boolean =>
  isId(name, value) && otherThingOf(name) === undefined;
