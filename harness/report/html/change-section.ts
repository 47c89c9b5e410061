import { html, NOTHING, type Markup } from './markup.ts';
import { shortened } from '../disclosure/long-text.ts';
import { CHANGE_GLYPHS, changedFlowOf, type ArrowChange } from '../sequence/changed-flow.ts';
import { drawSequence, type RowStyle } from '../sequence/sequence-svg.ts';
import { section } from './elements.ts';
import type { SpecView } from './spec-view.ts';

const TONES = { added: 'ok', removed: 'bad', moved: 'warn' } as const;
const LOCATION_LENGTH_MAX = 100;
const UNCHANGED: RowStyle = { attributes: NOTHING, name: 'unchanged', status: '', gutter: '', mark: null };

/** One diagram with the arrows that were added, removed and moved. */
export function changeSection(view: SpecView): Markup {
  const flow = changedFlowOf(view);
  if (flow === undefined) return NOTHING;
  const styles = flow.changes.map((change) => (change === undefined ? UNCHANGED : styleOf(change)));
  return section(
    { title: 'What changed', note: 'the recorded runs, compared with the diagram', isOpen: true },
    html`<div class="change" tabindex="0">${drawSequence({ diagram: flow.diagram, styles })}</div>`,
  );
}

const styleOf = ({ kind, words, location = '' }: ArrowChange): RowStyle => ({
  attributes: NOTHING,
  name: words,
  status: kind,
  gutter: `${CHANGE_GLYPHS[kind]} ${words} ${shortened(location, LOCATION_LENGTH_MAX)}`,
  mark: { tone: TONES[kind], text: '' },
});
