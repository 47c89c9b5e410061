/** Processes that outlive the command, and the wait for them. Their later spans are not checked. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { someAndMore } from '../../core/base/text/index.ts';
import { type SpecVerdict, asNotes, withNotes } from '../../core/verdict/index.ts';
import { warning } from '../files/files.ts';
import { COMMAND_SOURCE } from './types.ts';

const CODE = 'CLI417';
const LISTED_MAX = 5;

export const survivorWarning = (survivors: readonly string[]): Diagnostic =>
  warning(
    CODE,
    COMMAND_SOURCE,
    `the command left processes running, whose later spans are not checked: ${someAndMore(survivors, LISTED_MAX)}`,
    'make the command stop them and wait for them, or raise --max-wait',
  );

/** Adds the warning to each verdict as a note, which blocks a pass. */
export function noteSurvivors(
  verdicts: readonly SpecVerdict[],
  diagnostics: readonly Diagnostic[],
): readonly SpecVerdict[] {
  if (!diagnostics.some(({ code }) => code === CODE)) return verdicts;
  return verdicts.map((verdict) =>
    withNotes(
      verdict,
      asNotes('running-process', ['a process outlived the command, and its later spans were not checked']),
    ),
  );
}
