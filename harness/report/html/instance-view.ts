// The markup for one instance. The reporter renders the first instance with it, and the page's script all others.
import { counted } from '../../core/base/text/index.ts';
import type { Diagram, Message } from '../../core/diagram/index.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { drawSequence } from '../sequence/sequence-svg.ts';
import { milliseconds, withoutBreaks } from '../wording/summary.ts';
import { capitalized, factList, outcomeText, section, table } from './elements.ts';
import { foldedSteps } from './folded-steps.ts';
import type { Detail, PageInstance, PageSpec, Step } from './model.ts';

const NOWHERE = { line: 0, column: 0 };

/** The events of an instance as a sequence diagram, on the same lifelines as the author's. */
export function actualDiagram(
  spec: PageSpec,
  instance: PageInstance | undefined,
  detail: Detail | undefined,
  { isUnfolded = false } = {},
): Markup {
  if (instance === undefined && detail === undefined)
    return html`<p class="empty">No ${spec.noun} of this diagram is listed.</p>`;
  if (detail === undefined || detail.steps.length === 0)
    return html`<p class="empty">
      The report does not include the events of this ${spec.noun}. To see them, run "asdrawn check" with --html on a
      small trace that contains it.
    </p>`;
  const folded = foldedSteps(detail.steps);
  if (folded.size === 0) return drawSteps(spec, detail.steps);
  const action = `${isUnfolded ? 'Hide' : 'Show'} ${counted(folded.size, 'unmatched event')}`;
  return html`${drawSteps(spec, detail.steps, isUnfolded ? new Set() : folded)}
    <p class="fold">
      <button class="link scripted" data-fold="">${action}</button>
      <span class="static muted">The table below also has the unmatched events.</span>
    </p>`;
}

/** Draws events on these lifelines, and adds those that are missing. */
export function drawSteps(
  spec: Pick<PageSpec, 'participants'>,
  all: readonly Step[],
  folded: ReadonlySet<Step> = new Set(),
): Markup {
  const isDrawn = (step: Step): boolean => !folded.has(step) && step.kind !== 'line';
  const steps = all.filter(isDrawn);
  const participants = new Map(spec.participants.flatMap((one) => lifelinesOf(one, steps)).map((one) => [one.id, one]));
  for (const id of steps.flatMap(({ from, to }) => [from, to]))
    if (id !== null && !participants.has(id)) participants.set(id, { id, label: id, kind: 'participant' });
  const shownAt = (index: number): number => all.slice(0, index + 1).filter(isDrawn).length - 1;
  const messages = steps.map(({ received, ...step }) => ({
    ...messageOf(step),
    ...(received && { received: { ...received, after: shownAt(received.after) } }),
  }));
  const diagram = diagramOfMessages('what actually happened', [...participants.values()], messages);
  const styles = steps.map((step) => ({
    attributes: html`data-step="${all.indexOf(step)}"`,
    name: [stepName(spec, step), ...[step.mark?.text ?? [], step.delay ?? []].flat().map((text) => `(${text})`)].join(
      ' ',
    ),
    status: statusOf(step) + (step.delay === undefined ? '' : ' slow'),
    gutter: timeText(step.startMs),
    badge: step.delay,
    mark: step.mark,
  }));
  return drawSequence({ diagram, styles });
}

const statusOf = ({ source, arrow }: Step): string =>
  source === null ? 'placeholder' : arrow === null ? 'unseen' : 'matched';

/** A participant with members gets one lifeline for each. */
function lifelinesOf(participant: PageSpec['participants'][number], steps: readonly Step[]): PageSpec['participants'] {
  const members = steps
    .flatMap((step) => step.members?.filter(([id]) => id === participant.id) ?? [])
    .map(([, member]) => member);
  const sorted = members.sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  return members.length === 0 ? [participant] : sorted.map((id) => ({ ...participant, id, label: id }));
}

/** A diagram that has only participants and messages, and no source. */
export const diagramOfMessages = (
  name: string,
  participants: PageSpec['participants'],
  messages: readonly Message[],
): Diagram => ({
  name,
  file: '',
  dialect: 'mermaid',
  participants: participants.map((participant) => ({ ...participant, at: NOWHERE })),
  messages,
  items: messages.map((_, message) => ({ message })),
  fragments: [],
  notes: [],
  activations: [],
  steps: [],
});

export const messageOf = ({ from, to, label, kind }: Pick<Step, 'from' | 'to' | 'label' | 'kind'>): Message => ({
  from,
  to,
  text: label,
  line: kind === 'reply' ? 'dashed' : 'solid',
  head: kind === 'async' ? 'open' : kind === 'lost' ? 'cross' : 'arrow',
  at: NOWHERE,
});

/** Where the event of a step was read. Empty for a missing message. */
export const stepPlace = ({ source, line, column }: Step): string =>
  source === null ? '' : [source, line, column ?? []].flat().join(':');

export const timeText = (ms: number | null): string => (ms === null ? '' : milliseconds(ms));

/** Names a step: `Orders → Postgres: UPDATE orders`. */
export function stepName({ participants }: Pick<PageSpec, 'participants'>, { from, to, kind, label }: Step): string {
  const nameOf = (id: string | null): string => participants.find((one) => one.id === id)?.label ?? id ?? '';
  const ends = from === null && to === null ? '' : `${nameOf(from)} ${kind === 'reply' ? '⇢' : '→'} ${nameOf(to)}: `;
  return withoutBreaks(ends + label);
}

/** A link to the instance in the team's trace viewer. Only http and https templates are used. */
export function traceLink(template: string | null, detail: Detail | undefined): Markup {
  if (template === null || !/^https?:\/\//.test(template) || detail === undefined || detail.traceId === '')
    return NOTHING;
  const url = template.replaceAll('{traceId}', encodeURIComponent(detail.traceId.replace(/\p{Cs}/gu, '�')));
  return html`<a href="${url}" target="_blank" rel="noreferrer">Open trace ↗</a>`;
}

/** The explanation of an instance, and its events as a table with a waterfall if they have times. */
export function instanceDetails(spec: PageSpec, detail: Detail | undefined): Markup {
  if (detail === undefined) return NOTHING;
  const { steps, explanation } = detail;
  if (steps.length === 0) return factList(explanation);
  const totalMs = Math.max(...steps.map(({ startMs, durationMs }) => (startMs ?? 0) + (durationMs ?? 0)));
  const isTimed = totalMs > 0;
  const rows = steps.map(
    (step, index) =>
      html`<tr class="${step.mark === null ? '' : `marked ${step.mark.tone}`}">
        <td class="long">
          <button class="link" data-step="${index}">${stepName(spec, step)}</button>
          <span class="tone">${step.mark?.text ?? ''}</span>
        </td>
        <td class="mono muted">${stepPlace(step)}</td>
        ${isTimed ? timeCells(step, totalMs) : NOTHING}
      </tr>`,
  );
  const headings = [
    'Message',
    'Location',
    ...(isTimed ? ['#Start', '#Duration', `0 to ${milliseconds(totalMs)}`] : []),
  ];
  const note = counted(steps.filter(({ source }) => source !== null).length, 'event');
  return html`${factList(explanation)}${section({ title: isTimed ? 'Waterfall' : 'Events', note, isOpen: explanation.length > 0 }, table(headings, rows))}`;
}

function timeCells({ startMs, durationMs }: Step, totalMs: number): Markup {
  const percent = (ms: number): string => `${((100 * ms) / totalMs).toFixed(1)}%`;
  const bar =
    startMs === null
      ? NOTHING
      : html`<i style="${`margin-left:${percent(startMs)};width:${percent(durationMs ?? 0)}`}"></i>`;
  return html`<td class="number">${timeText(startMs)}</td>
    <td class="number">${timeText(durationMs)}</td>
    <td class="waterfall">${bar}</td>`;
}

/** The number of instances that the table and the picker show at a time. */
export const INSTANCES_PER_PAGE = 200;

export function instanceTable(spec: PageSpec, instances: readonly PageInstance[], start = 0): Markup {
  const rows = instances.map(
    ({ name, outcome, cause }, index) =>
      html`<tr>
        <td>${outcomeText(outcome)}</td>
        <td class="long"><button class="link mono" data-instance="${start + index}">${name}</button></td>
        <td class="long">${spec.causes[cause] ?? ''}</td>
      </tr>`,
  );
  return table(['Outcome', capitalized(spec.noun), 'Cause'], rows);
}
