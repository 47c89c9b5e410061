import { printable } from '../diagnostics/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { counted, specHead } from './summary.ts';
import type { Paint } from './terminal.ts';

/** With more specs than this, the terminal report is a summary. */
const SPECS_MAX = 20;
const FILES_MAX = 10;
/** How many failing specs a summary explains in full. */
export const EXPLAINED_MAX = 5;

/** Whether a run has too many specs to describe each of them. */
export const isLargeRun = (specs: readonly unknown[]): boolean => specs.length > SPECS_MAX;

/** Whether a spec matched no event, and is not an expected failure. A summary counts these instead of listing them. */
export const isUnexercised = ({ outcome, waiver }: SpecVerdict): boolean =>
  outcome === 'vacuous' && (waiver === undefined || waiver.kind === 'unexercised');

/** Counts the specs that matched no event, and names their first files. Optional ones are counted separately. */
export function unexercisedLines(specs: readonly SpecVerdict[], paint: Paint): readonly string[] {
  return [false, true].flatMap((isOptional) => {
    const group = specs.filter((spec) => isUnexercised(spec) && (spec.waiver !== undefined) === isOptional);
    if (group[0] === undefined) return [];
    const { glyph, word, tone } = specHead(group[0]);
    const counts = new Map<string, number>();
    for (const { spec } of group) counts.set(spec.file, (counts.get(spec.file) ?? 0) + 1);
    const files = [...counts].map(([file, count]) => `  ${printable(file)}${count > 1 ? ` (${count})` : ''}`);
    return [
      `${paint(tone, `${glyph} ${word.padEnd(12)}`)} ${counted(group.length, 'spec')} matched no event, in:`,
      ...files.slice(0, FILES_MAX),
      ...(files.length > FILES_MAX ? [`  and ${counted(files.length - FILES_MAX, 'more file')}`] : []),
    ];
  });
}
