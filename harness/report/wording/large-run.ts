import { printable } from '../../core/base/diagnostics/index.ts';
import { counted, firstOf } from '../../core/base/text/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { specHead } from './summary.ts';
import type { Paint } from '../text/terminal.ts';

/** With more specs than this, the terminal report is a summary. */
const SPECS_MAX = 20;
const FILES_MAX = 10;
/** How many failing specs a summary explains in full. */
export const EXPLAINED_MAX = 5;

/** Whether a run has too many specs to describe each of them. */
export const isLargeRun = (specs: readonly unknown[]): boolean => specs.length > SPECS_MAX;

/**
 * Whether a spec matched no event, and is not an expected failure. A summary counts these instead of listing them. Such
 * a spec is inconclusive if events were lost.
 */
export const isUnexercised = ({ outcome, waiver, instances, counts }: SpecVerdict): boolean =>
  (outcome === 'vacuous' || (outcome === 'inconclusive' && instances.length + counts.taken === 0)) &&
  (waiver === undefined || waiver.kind === 'unexercised');

/** Counts the specs that matched no event by their result, and names their first files. A few that fail the run are named. */
export function unexercisedLines(specs: readonly SpecVerdict[], paint: Paint): readonly string[] {
  return ['inconclusive', 'vacuous', 'not exercised'].flatMap((result) => {
    const group = specs.filter((spec) => isUnexercised(spec) && specHead(spec).word === result);
    if (group[0] === undefined) return [];
    const { glyph, word, tone } = specHead(group[0]);
    const isNamed = result === 'vacuous' && group.length <= FILES_MAX;
    const byPlace = Map.groupBy(group, ({ spec: { file, name } }) =>
      isNamed && !file.endsWith(name) ? `${file}#${name}` : file,
    );
    const files = [...byPlace].map(([file, { length }]) => `  ${printable(file)}${length > 1 ? ` (${length})` : ''}`);
    const reasons = new Set(result === 'inconclusive' ? group.flatMap(({ reason }) => reason ?? []) : []);
    return [
      `${paint(tone, `${glyph} ${word.padEnd(12)}`)} ${counted(group.length, 'diagram')} matched no event, in:`,
      ...firstOf(files, FILES_MAX, (count) => `  and ${counted(count, 'more file')}`),
      ...[...reasons].slice(0, EXPLAINED_MAX).map((reason) => `  because ${printable(reason)}`),
      ...(result === 'vacuous'
        ? ['  next: add a test for each, or list it under "allowUnexercised" in the config']
        : []),
    ];
  });
}
