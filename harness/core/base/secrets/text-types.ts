/** The types that separate the text of a trace from the text that a verdict may have. */

/** Text as a trace has it. A test in `tests/report/privacy` fails if a sentence of a verdict is built from it. */
export type RawText = string & { readonly isRawText?: true };

/** Text of a trace after the choice of what is shown. Only `showText` makes one. */
export type ShownText = string & { readonly isShownText: true };
