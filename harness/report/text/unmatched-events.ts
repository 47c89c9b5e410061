/** The traffic between a diagram's participants that matched no arrow. */
import { printable } from '../../core/base/diagnostics/index.ts';
import type { SpecVerdict, UnmatchedTraffic } from '../../core/verdict/index.ts';
import type { Cause } from '../failures/causes.ts';
import { unmatchedTraffic } from '../wording/summary.ts';
import { cut } from './terminal.ts';
import type { TextContext } from './context.ts';

/** Lists the unmatched events that may explain a failure, such as a renamed request, and counts the others. */
export function unmatchedLines(spec: SpecVerdict, causes: readonly Cause[], context: TextContext): readonly string[] {
  const { detail, omissions } = context;
  const all = unmatchedTraffic(spec);
  // Without a cause, any event may be the reason, unless the reason is known.
  const isUnexplained = causes.length === 0 && !context.isStuck;
  const isListed = (row: UnmatchedTraffic): boolean =>
    detail.isVerbose || isUnexplained || causes.some((cause) => mayReplace(spec, cause, row));
  const shown = all.filter(isListed).slice(0, detail.unmatched);
  for (const row of all) if (!shown.includes(row)) omissions.add(row.events, 'unmatched event');
  const rows = shown.map(({ from, to, label, events }) => {
    const text = printable(`${from} → ${to}: ${label}`);
    return `  ${String(events).padStart(6)} × ${detail.isVerbose ? text : cut(text, 100)}`;
  });
  return rows.length === 0 ? [] : ['', 'unmatched events between participants of the diagram:', ...rows];
}

/** Whether the traffic may have been sent in place of the arrow that the cause lacks. */
function mayReplace({ arrows }: SpecVerdict, { arrow, instances }: Cause, row: UnmatchedTraffic): boolean {
  const [{ violations, excerpt }] = instances;
  if (arrow === undefined || (violations[0]?.kind ?? 'missing') !== 'missing') return false;
  // The verdict has the trace's names for unmatched events. The example shows which participants some of them are.
  const participants = new Map(arrows.flatMap(({ from, to }) => [from, to]).map((name) => [name.toLowerCase(), name]));
  for (const { event, arrow: index } of excerpt) {
    const drawn = arrows[index ?? -1];
    if (drawn !== undefined)
      participants.set(event.from.toLowerCase(), drawn.from).set(event.to.toLowerCase(), drawn.to);
  }
  const mayBe = (name: string, drawn: string): boolean => (participants.get(name.toLowerCase()) ?? drawn) === drawn;
  const isFromOutside = row.from === '(external)' && arrow.from !== arrows[0]?.from;
  return arrow.style === 'step' || (!isFromOutside && mayBe(row.from, arrow.from) && mayBe(row.to, arrow.to));
}
