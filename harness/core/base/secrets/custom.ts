/** The secrets that the config adds. They are set for the whole process, so that no output can miss them. */

/** Regular expressions. */
export interface CustomSecrets {
  /** Every match in a text is masked. */
  readonly values?: readonly string[];
  /** An attribute is masked entirely if its name contains a match. */
  readonly attributes?: readonly string[];
  /** The names of further fields whose values are shown. These are no expressions: a star stands for any text. `all` shows all but secrets. */
  readonly show?: readonly string[] | 'all';
}

let values: readonly RegExp[] = [];
let attributes: readonly RegExp[] = [];
let shown: readonly string[] = [];
let isAllShown = false;

/** Replaces the custom secrets. Throws if an expression is invalid. */
export function setCustomSecrets(secrets: CustomSecrets = {}): void {
  values = (secrets.values ?? []).map((source) => new RegExp(source, 'g'));
  attributes = (secrets.attributes ?? []).map((source) => new RegExp(source));
  isAllShown = secrets.show === 'all';
  shown = [secrets.show ?? []].flat();
}

export const customShownFields = (): readonly string[] => shown;

/** Whether the config says that the trace has only test data. */
export const showsAll = (): boolean => isAllShown;

export const isCustomSecretName = (name: string): boolean => attributes.some((pattern) => pattern.test(name));

/** The start and end of each custom secret in a text. */
export const customRanges = (text: string): (readonly [number, number])[] =>
  values.flatMap((pattern) =>
    [...text.matchAll(pattern)]
      .filter(([match]) => match !== '')
      .map(({ 0: match, index }) => [index, index + match.length] as const),
  );
