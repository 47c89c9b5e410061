import { MASK, showsAll } from '../../core/base/secrets/index.ts';

/** Says once where to read what a report hides. Empty if it hides nothing, or only secrets. */
export const hiddenTextLines = (report: string, hasWholeTexts = false): readonly string[] =>
  report.includes(MASK) && !hasWholeTexts && !showsAll()
    ? [`${MASK} is hidden: read it at its file:line or, for test data, set mask: { show: all }`]
    : [];
