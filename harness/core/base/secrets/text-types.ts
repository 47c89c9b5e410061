/** The types that separate the text of a trace from the text that a verdict may have, and the ways to build a sentence. */

/** Text as a trace has it. Neither `sentence` nor `showAsIs` takes it. */
export type RawText = string & { readonly isRawText?: true };

/** Text that an output may have. Only the functions that choose from a text, and `sentence`, make one. */
export type ShownText = (string & { readonly isShownText: true }) | '';

/**
 * A shown text, a number, or a literal of our own code. Any other string may have come from a trace. Only with a literal
 * does the record have a required key.
 */
type Part<Value> = Value extends ShownText | number | undefined
  ? Value
  : Record<'', true> extends Record<Value & string, true>
    ? never
    : Value;

/** The tag of a template that builds a shown text. */
export const sentence = <Values extends readonly (string | number | undefined)[]>(
  words: TemplateStringsArray,
  ...values: { readonly [At in keyof Values]: Part<Values[At]> }
): ShownText => String.raw({ raw: words }, ...values) as ShownText;

/** Lists shown texts. */
export const joined = <Separator extends string>(texts: readonly ShownText[], separator: Part<Separator>): ShownText =>
  texts.join(separator) as ShownText;

type Unmarked = string & { readonly isRawText?: never; readonly isShownText?: never };

/** For what is shown whole: the words of a diagram or a binding, a name in the system, or the value of a used field. */
export const showAsIs = (text: Unmarked | undefined): ShownText => (text ?? '') as ShownText;

/** The label of a recorded call is the name of a function or of an error's class, and no free text. */
export const showCodeName = ({ label }: { readonly label: RawText }): ShownText => label as ShownText;
