/** Step marks that one label cannot show to be marks: `F1` numbers `INVITE F1`, but is the key in `press F1`. */

/** The ways to mark the steps of a diagram. Each captures the step. */
const STYLES: readonly RegExp[] = [
  // `F1 INVITE`, `M1: PUBLISH` and `(F1) INVITE`.
  /^[([]?([FM]\d{1,3})[)\].:]?\s/u,
  // `INVITE F1` and `INVITE (F1)`, on any line of the label.
  /\s[([]?([FM]\d{1,3})[)\]]?$/mu,
  // `A. ship` and `[A] ship`.
  /^\[?([A-Z])[.\]]\s/u,
  // `(A)` or `(1)` on the arrow's line, with text above it.
  /^\(([A-Z]|\d{1,2})\)/mu,
  // `ship (A)` and `ship (1)`.
  /\s\(([A-Z]|\d{1,2})\)$/u,
];

/** The text of each marked label without its mark, by label. */
export function withoutStepMarks(labels: readonly string[]): ReadonlyMap<string, string> {
  const written = labels.filter((label) => label.trim() !== '');
  return new Map(STYLES.flatMap((style) => seriesIn(written, style)));
}

/** Marks form a series if most labels have one, none has the mark of another, and they are not all that differs. */
function seriesIn(labels: readonly string[], style: RegExp): readonly (readonly [string, string])[] {
  const marked = labels.filter((label) => style.test(label));
  // The two directions of one arrow have the same label.
  const pairs = [...new Set(marked)].map((label) => [label, label.replace(style, '').trim()] as const);
  const steps = new Set(marked.map((label) => style.exec(label)?.[1]));
  const texts = new Set(pairs.map(([, text]) => text));
  const isSeries = 2 * marked.length > labels.length && steps.size === pairs.length && texts.size > 1;
  return isSeries ? pairs.filter(([, text]) => text !== '') : [];
}
