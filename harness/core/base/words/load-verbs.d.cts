/** The parts of compromise that conjugate a verb. Its own types leave them open. */
export interface Verbs {
  readonly model: unknown;
  readonly methods: {
    readonly two: {
      readonly transform: {
        readonly verb: {
          readonly toInfinitive: (word: string, model: unknown) => string;
          readonly conjugate: (
            infinitive: string,
            model: unknown,
          ) => Partial<Record<'PastTense' | 'Gerund' | 'Participle', string>>;
        };
      };
    };
  };
}

/** Loads the library on its first call. */
export function loadVerbs(): Verbs;
