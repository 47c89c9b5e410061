import { firstOf } from '../../core/base/text/index.ts';
import { isUncheckedCall, type ArrowVerdict } from '../../core/verdict/index.ts';
import {
  mermaidTextToRender,
  printMermaid,
  type Activation,
  type Diagram,
  type Fragment,
  type Item,
  type Note,
} from '../../core/diagram/index.ts';
import { causeLine, type Cause } from '../failures/causes.ts';
import type { SpecView } from '../html/spec-view.ts';
import { meaningOf, OUTCOME_GLYPH } from '../wording/summary.ts';
import { violationsByArrow } from './arrow-status.ts';
import { CHANGE_GLYPHS, changedFlowOf, type ArrowChange } from './changed-flow.ts';
import { checkedDiagramOf } from './checked-diagram.ts';
import { portableDiagram, wrapped } from './portable-mermaid.ts';

/** The highlight of one arrow: a band behind it, a symbol before its label, and a note below it. */
interface Mark {
  readonly glyph: string;
  /** Translucent, so that labels are readable on it in a light and in a dark theme. */
  readonly colour: string;
  readonly lines: readonly string[];
}

const VIOLATED = { glyph: OUTCOME_GLYPH.violates, colour: 'rgba(248, 81, 73, 0.25)' };
const UNDECIDED = { glyph: OUTCOME_GLYPH.inconclusive, colour: 'rgba(210, 153, 34, 0.25)' };
const CHANGE_COLOURS = { added: 'rgba(63, 185, 80, 0.25)', removed: VIOLATED.colour, moved: UNDECIDED.colour };
const CAUSES_MAX = 2;
/** Mermaid does not widen a note over two neighbours to fit its text. */
const NOTE_WIDTH = 200;

/** A failing diagram as Mermaid, with its causes at their arrows. Null if there is nothing to mark. */
export function markedMermaid(view: SpecView): string | null {
  const { diagram, arrows } = checkedDiagramOf(view);
  const causes = Map.groupBy(view.causes, ({ arrow }) => arrow?.index);
  const violations = violationsByArrow(view.spec);
  const marks = arrows.map(
    (arrow) =>
      arrow && (causeMark(view, causes.get(arrow.index), arrow) ?? statusMark(view, arrow, violations[arrow.index])),
  );
  const general = causeMark(view, causes.get(undefined));
  if ([...marks, general].every((mark) => mark === undefined)) return null;
  return printMermaid(withMarks(portableDiagram(diagram), marks, general), mermaidTextToRender);
}

/** A changed flow as Mermaid, with its added, removed and moved arrows marked. Null if no remedy changes an arrow. */
export function changedMermaid(view: SpecView): string | null {
  const flow = changedFlowOf(view);
  if (flow === undefined) return null;
  const marks = flow.changes.map((change) => change && changeMark(change));
  return printMermaid(withMarks(portableDiagram(flow.diagram), marks, undefined), mermaidTextToRender);
}

const changeMark = ({ kind, words, location = '' }: ArrowChange): Mark => ({
  glyph: CHANGE_GLYPHS[kind],
  colour: CHANGE_COLOURS[kind],
  lines: [`${words}\n${location}`.trim()],
});

function causeMark({ spec }: SpecView, causes: readonly Cause[] = [], arrow?: ArrowVerdict): Mark | undefined {
  if (causes.length === 0) return undefined;
  const isViolated = arrow?.status === 'violates' || causes.some(({ outcome }) => outcome === 'violates');
  const lines = causes.map((cause) => causeLine(spec, cause));
  return { ...(isViolated ? VIOLATED : UNDECIDED), lines: firstOf(lines, CAUSES_MAX) };
}

/** For an arrow that is not the first fault of any instance. Unchecked calls matter only if nothing is violated. */
function statusMark({ spec }: SpecView, arrow: ArrowVerdict, violations = ''): Mark | undefined {
  if (arrow.status === 'violates') return { ...VIOLATED, lines: [violations] };
  const isUndecided = spec.outcome === 'incomplete' || spec.outcome === 'inconclusive';
  return isUndecided && isUncheckedCall(arrow) ? { ...UNDECIDED, lines: [meaningOf(arrow)] } : undefined;
}

/** `marks` is by message index. `general` belongs to no arrow, and becomes a note at the end. */
function withMarks(diagram: Diagram, marks: readonly (Mark | undefined)[], general: Mark | undefined): Diagram {
  const bands: Fragment[] = [];
  const banded = (item: Item): Item => {
    const mark = 'message' in item ? marks[item.message] : undefined;
    if (mark === undefined) return item;
    bands.push({ kind: 'rect', at: NOWHERE, operands: [{ guard: mark.colour, at: NOWHERE, items: [item] }] });
    return { fragment: diagram.fragments.length + bands.length - 1 };
  };
  const items = diagram.items.map(banded);
  const fragments = diagram.fragments.map((fragment) => ({
    ...fragment,
    operands: fragment.operands.map((operand) => ({ ...operand, items: operand.items.map(banded) })),
  }));
  // The end of a band is one more border between its message and whatever follows.
  const belowBand = <T extends Note | Activation>(one: T): T =>
    marks[one.before - 1] === undefined ? one : { ...one, borders: (one.borders ?? 0) + 1 };
  const ids = diagram.participants.map(({ id }) => id);
  const notes = [
    ...diagram.messages.flatMap(({ from, to }, index) => {
      const ends = ids.filter((id) => id === from || id === to);
      return notesOf(marks[index], { participants: ends, before: index + 1 });
    }),
    ...diagram.notes.map(belowBand),
    ...notesOf(general, { participants: ids, before: diagram.messages.length, borders: Infinity }),
  ];
  return {
    ...diagram,
    items,
    fragments: [...fragments, ...bands],
    messages: diagram.messages.map((message, index) => ({ ...message, text: prefixed(marks[index], message.text) })),
    notes: notes.toSorted((one, other) => one.before - other.before),
    activations: diagram.activations.map(belowBand),
  };
}

const NOWHERE = { line: 1, column: 1 };

const prefixed = (mark: Mark | undefined, text: string): string =>
  mark === undefined ? text : `${mark.glyph} ${text}`.trimEnd();

function notesOf(mark: Mark | undefined, place: Pick<Note, 'participants' | 'before' | 'borders'>): Note[] {
  if (mark === undefined) return [];
  const text = mark.lines.map((line) => wrapped(prefixed(mark, line), NOTE_WIDTH)).join('\n');
  return [{ ...place, text, placement: 'over', at: NOWHERE }];
}
