/** Which fields name one thing. */
import { partsOfName } from './names.ts';

const ID_NAME = /(?:Id|ID|_id|^id|\.id)$/u;
/** The source of a regular expression. */
export const UUID = String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`;
const WHOLE_UUID = new RegExp(`^${UUID}$`, 'u');

/** Whether a field names one thing, by its name or its value. */
export const isId = (name: string, value?: unknown): boolean => ID_NAME.test(name) || WHOLE_UUID.test(String(value));

/** The ID of a writer, an owner or a kind of line is the same in several runs, or changes within one. */
const OTHER_THING =
  /(?:^| )(?:process|thread|goroutine|host|node|machine|boot|container|docker|pod|instance|worker|server|service|app|cluster|stream|invocation|user|customer|account|tenant|client|span|parent|event)(?: id)?$/;

/** Whether a field of a log is an ID, and may be that of a run. */
export const isIdOfRun = (name: string, value: unknown): boolean =>
  isId(name, value) && !OTHER_THING.test(partsOfName(name).join(' '));
