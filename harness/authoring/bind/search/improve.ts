/** Improves a binding by small edits, and checks the trace after each. `bind` and the remedies for spans share this search. */

/** A binding that the sample was checked with. */
export interface Judged {
  /**
   * The measures of the binding, the most important first. Greater is better. The usual order is: no violation other
   * than a real difference, more planted faults caught, more words shared with the labels, and fewer entries.
   * A costly measure may be a function, which is only called to break a tie.
   */
  readonly merit: readonly (number | (() => number))[];
}

/** What to improve. A `Draft` is a binding in any form that is easy to edit. */
export interface Improvement<Draft, Result extends Judged> {
  /** Checks the sample. Undefined if the draft is not a valid binding. */
  readonly judge: (draft: Draft) => Result | undefined;
  /** The drafts that differ from this one by one edit that may help. Among equals, the first wins. */
  readonly editsOf: (result: Result) => Iterable<Draft>;
  /** The most drafts to check. */
  readonly checksMax: number;
  /** Which of the edits that help to take. Default: the best. */
  readonly takes?: 'best' | 'first';
}

/** Makes one edit after another until none helps. `isCut`: the search stopped at `checksMax`. */
export function improve<Draft, Result extends Judged>(
  start: Result,
  { judge, editsOf, checksMax, takes = 'best' }: Improvement<Draft, Result>,
): { readonly best: Result; readonly isCut: boolean } {
  let [best, checks] = [start, 0];
  for (let edited: Result | undefined; edited !== best;) {
    edited = best;
    for (const draft of editsOf(edited)) {
      if (++checks > checksMax) return { best, isCut: true };
      const result = judge(draft);
      if (result === undefined || !isBetter(result, best)) continue;
      best = result;
      if (takes === 'first') break;
    }
  }
  return { best, isCut: false };
}

/** Whether one binding wins in the first measure in which the two differ. */
export function isBetter({ merit }: Judged, other: Judged): boolean {
  const valueOf = (measure: Judged['merit'][number] = 0): number => (typeof measure === 'number' ? measure : measure());
  for (const [at, measure] of merit.entries()) {
    const difference = valueOf(measure) - valueOf(other.merit[at]);
    if (difference !== 0) return difference > 0;
  }
  return false;
}
