import { counted } from '../../core/base/text/index.ts';
import { checkedShare, shareText, shareTotals } from '../wording/checked-share.ts';
import { specViewsOf } from '../html/spec-view.ts';
import { reportExitCode, runHead } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';

/** An SVG badge with the result of a run. It contains no user text. */
export async function renderBadge(input: ReportInput): Promise<string> {
  const { makeBadge } = await import('badge-maker');
  const badge = makeBadge({ label: 'diagrams', ...resultOf(input) });
  // report-files.ts recognizes our files by the first attribute.
  return `${badge.replace('<svg ', '<svg data-asdrawn="badge" ')}\n`;
}

/** A failure has no count, because "14 of 14 calls checked" would read as a pass. A pass with exceptions is yellow. */
function resultOf(input: ReportInput): { readonly message: string; readonly color: string } {
  const { word, tone } = runHead(input);
  if (reportExitCode(input) !== 0) return { message: `failing: ${word}`, color: 'red' };
  const totals = shareTotals(specViewsOf(input).map(({ spec }) => checkedShare(spec)));
  const waivers = input.run.specs.flatMap(({ waiver }) => waiver?.kind ?? []);
  const failures = waivers.filter((kind) => kind === 'expected-failure').length;
  const count = `${totals.map(shareText).join(' and ')} checked`;
  return {
    message: failures === 0 ? count : `${count}, ${counted(failures, 'expected failure')}`,
    color: tone === 'conforms' && waivers.length === 0 ? 'brightgreen' : 'yellow',
  };
}
