import type { Diagram } from '../../../core/diagram/index.ts';
import type { FaultCell, FaultReport, FaultStep, FaultTable } from '../faults/index.ts';
import {
  cell,
  factList,
  replayBlock,
  OUTCOME_TONES,
  row,
  section,
  table,
  warningCard,
} from '../../../report/html/elements.ts';
import { diagramOfMessages, messageOf } from '../../../report/html/instance-view.ts';
import { staticPage } from '../../../report/html/summary-page.ts';
import { html, type Markup } from '../../../report/html/markup.ts';
import type { Origin } from '../../../report/wording/origin.ts';
import { drawSequence, type Mark } from '../../../report/sequence/sequence-svg.ts';
import { stepText } from './text.ts';
import {
  arrowName,
  CELL_STYLES,
  faultsOf,
  headingsOf,
  headOf,
  notesOf,
  otherFaultsOf,
  tableNote,
  totalsOf,
  warningsOf,
  type Finding,
} from './wording.ts';

const STYLE = `
.faults table { table-layout: fixed; min-width: 900px; } .faults th:first-child { width: 64px; }
.faults td { vertical-align: top; overflow-wrap: anywhere; padding-block: 8px; } .faults td p { padding: 0; font-size: 12px; }
.faults td.bad, .faults td.warn { background: var(--soft); }
.finding header { background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); } .finding > .bad .tone { white-space: normal; }
.finding .pane { padding: 8px 0; border-top: 1px solid var(--rule); }`;

/** A self-contained page with each finding as a sequence diagram, and the tables. The caller masks secrets. */
export function faultsHtml(report: FaultReport, origin?: Origin): string {
  const { outcome, command, seed, findings, tables } = report;
  return staticPage(
    { outcome, origin, title: `Faults in ${command}, seed ${seed}`, totals: totalsOf(report), head: headOf(report) },
    html`${findings.map(findingCard)} ${warningCard(warningsOf(report))} ${tables.map(tableCard)}`,
    STYLE,
  );
}

function findingCard(finding: Finding): Markup {
  const { spec, message, hint, replay, steps } = finding;
  const styles = steps.map((step) => {
    const mark = markOf(step);
    const name = stepText(step) + (mark === null ? '' : ` (${mark.text})`);
    return { attributes: html``, name, status: 'matched', gutter: `${step.timeMs} ms`, mark };
  });
  return html`<div class="card finding">
    <header class="bad"><h2 class="tone">✗ ${spec}: ${message}</h2></header>
    ${factList([
      ['Fault', faultsOf(finding).join('\n')],
      ...otherFaultsOf(finding).map((text) => ['Also with', text] as const),
      ...notesOf(finding).map((text) => ['Note', text] as const),
      ['Hint', hint],
    ])}
    <div class="next">${replayBlock(replay)}</div>
    <div class="pane" tabindex="0">${drawSequence({ diagram: diagramOf(finding), styles })}</div>
  </div>`;
}

function markOf({ fault, problem }: FaultStep): Mark | null {
  if (problem !== undefined) return { tone: 'bad', text: fault === undefined ? problem : `${fault}; ${problem}` };
  return fault === undefined ? null : { tone: 'warn', text: fault };
}

function diagramOf({ spec, participants, steps }: Finding): Diagram {
  const used = steps.flatMap(({ from, to }) => [from, to]);
  const names = new Set([...participants.filter((name) => used.includes(name)), ...used]);
  const lifelines = [...names].map((id) => ({ id, label: id, kind: 'participant' as const }));
  const isLost = ({ fault }: FaultStep): boolean => fault === 'reply lost' || fault?.startsWith('refused') === true;
  const messages = steps.map((step) => ({ ...messageOf(step), ...(isLost(step) && { head: 'cross' as const }) }));
  return diagramOfMessages(`${spec}, with the fault`, lifelines, messages);
}

function tableCard(faults: FaultTable): Markup {
  const rows = faults.rows.map(({ arrow, cells }) =>
    row(cell(arrow.line), cell(arrowName(arrow)), ...cells.map(cellOf)),
  );
  const heading = { title: faults.name, note: tableNote(faults), isOpen: faults.instances > 0 };
  return html`<div class="card faults">${section(heading, table(['line', 'call', ...headingsOf(faults)], rows))}</div>`;
}

function cellOf({ status, reason }: FaultCell): Markup {
  const { text, tone } = CELL_STYLES[status];
  return html`<td class="${OUTCOME_TONES[tone]}">
    <span class="tone">${text}</span>
    <p class="muted">${reason}</p>
  </td>`;
}
