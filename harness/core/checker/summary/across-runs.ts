/** What only all runs together show: that a small difference is no noise, or that the recording loses spans. */
import type { Finding, InstanceVerdict } from '../../verdict/index.ts';
import type { Counted } from './counted.ts';
import { timesTaken, type Findings } from './findings.ts';

/** Rounding falls on either side, so ten equal results have a chance of about one in a thousand. */
const RUNS_MIN = 10;

/** Whether a warning about a difference within the margin of a clock is left out, because some runs lack it. */
export function isNoise({ count, inverted }: Counted, findings: Findings): boolean {
  if (inverted === undefined) return false;
  return count < Math.max(RUNS_MIN, Math.min(...inverted.map((arrow) => timesTaken(findings, arrow))));
}

/** A lost span without children leaves no sign in its own trace. But another trace may show that its service loses spans. */
export function lostSpansDoubt({ counted = [] }: Findings): (run: InstanceVerdict) => Finding | undefined {
  return ({ violations: [first] }) => {
    const loss = counted.find(({ mayHide = [] }) => first?.kind === 'missing' && mayHide.includes(Number(first.arrow)));
    return (
      loss && {
        kind: 'missing-evidence',
        text: `the same service lost spans in another trace; in the recorded spans, ${first?.text}`,
      }
    );
  };
}
