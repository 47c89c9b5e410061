/** Shortens the summary that `npm test` prints. */
import { counted } from '../../../harness/core/base/text/index.ts';

/** `asdrawn conformance` prints two lines for each declared difference. Here those of a diagram share one line. */
export const withBriefDifferences = (text: string): string =>
  text.replace(/(?:^ +≠ line \d+ .*\n +sent .*\n)+/gmu, (differences) => {
    const lines = differences.match(/(?<=^ +≠ line )\d+/gmu) ?? [];
    const place = `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`;
    return `  ≠ ${counted(lines.length, 'declared difference')}, at ${place}; the HTML report has the details\n`;
  });
