/** Single lines about a diagram, for a command that prints results before its report. */
import { printable } from '../../core/base/diagnostics/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { passProviso } from '../scenarios/scenario-totals.ts';
import { specHead, totalsLine } from '../wording/summary.ts';

/** `✗ violates     pod.mmd   6 scenarios: 6 fail`. */
export function verdictLine(spec: SpecVerdict, name: string): string {
  const { glyph, word } = specHead(spec);
  return `${glyph} ${word.padEnd(12)} ${printable(name)}   ${totalsLine(spec)}${passProviso(spec)}`;
}
