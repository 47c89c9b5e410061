/** Which fields name one thing. */

const ID_NAME = /(?:Id|ID|_id|^id|\.id)$/u;
/** The source of a regular expression. */
export const UUID = String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`;
const WHOLE_UUID = new RegExp(`^${UUID}$`, 'u');

/** Whether a field names one thing, by its name or its value. */
export const isId = (name: string, value?: unknown): boolean => ID_NAME.test(name) || WHOLE_UUID.test(String(value));
