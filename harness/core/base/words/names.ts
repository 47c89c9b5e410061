/** Splits a name into its words. */

/** Before a capital that follows a small letter or a digit, and before the last capital of `APIServer`. */
const WORD_START = /(?<=[\p{Ll}\p{N}])(?=\p{Lu}\p{Ll})|(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})/gu;

/** `API Server2.get Pod` for `APIServer2.getPod`. The plural `IDs` stays one word. */
export const withSpacedWords = (name: string): string => name.replace(WORD_START, ' ');

/** The lower-case words of an identifier: `RunStep:score_credit` gives `run`, `step`, `score` and `credit`. */
export const partsOfName = (name: string): string[] =>
  withSpacedWords(name)
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];
