import { append } from '../../base/collections/index.ts';
import { type Diagram } from '../../diagram/index.ts';
import {
  isList,
  type BindingContent,
  type Path,
  type ShownMessage,
  type StepBinding,
  type StepDetails,
} from '../binding/binding.ts';
import { sequence, type Built } from '../compile/term.ts';
import type { Findings } from '../findings.ts';
import { quoted, suggest } from '../patterns/names.ts';
import type { DrawnArrow, Node } from '../types.ts';
import { detailsOf, omissionOf, type Bound, type Omission } from './bound-arrows.ts';
import { Lifelines, type Arrow, type Drawing } from './drawing.ts';

/** A numbered step, with the arrows and settings from its binding entry. */
export interface ShownStep {
  readonly drawn: number;
  /** Its messages, by arrow index. */
  readonly arrows: readonly number[];
  readonly omitted: Omission | null;
  /** The text that the entry was written for, if it says so. */
  readonly writtenFor: string | undefined;
  /** If the step is a precondition, the reason that the binding gives. */
  readonly standing: string | null;
  /** The index of the step that this one is concurrent with (`while`), or else its own index. */
  readonly beside: number;
}

export interface ShownSteps {
  readonly drawing: Drawing;
  readonly bound: ReadonlyMap<number, Bound>;
  readonly steps: readonly ShownStep[];
}

/** Builds the arrows of a list of steps from the binding, since the list itself has none. */
export function showSteps(diagram: Diagram, content: BindingContent, findings: Findings): ShownSteps {
  const entries = entriesByNumber(diagram, content, findings);
  const lifelines = new Lifelines();
  const arrows: Arrow[] = [];
  const bound = new Map<number, Bound>();
  const steps: ShownStep[] = [];
  for (const [drawn, step] of diagram.steps.entries()) {
    const path: Path = ['steps', String(step.number)];
    const binding = entries.get(step.number);
    const details: StepDetails = binding === undefined || isShown(binding) ? {} : binding;
    const [shown, shownPath] =
      binding !== undefined && isShown(binding) ? [binding, path] : [details.show ?? [], [...path, 'show']];
    const first = arrows.length;
    for (const [position, entry] of shown.entries())
      for (const [text, bindingOf] of Object.entries(entry)) {
        const message = detailsOf(bindingOf);
        // Use the pattern as the label, so that another step can refer to it: `Scheduler -> ApiServer: POST`.
        arrows.push(arrowOf(text, { index: arrows.length, drawn, at: step.at, text: message.match ?? '' }, lifelines));
        bound.set(arrows.length - 1, { details: message, path: [...shownPath, position, text] });
      }
    if (details.standing !== undefined && arrows.length - first !== 1)
      findings.atValue([...path, 'show'], {
        code: 'BND132',
        message: `step ${step.number} is a precondition (standing), so it needs exactly one message`,
        hint: 'under show, list only the message that establishes it',
      });
    steps.push({
      drawn,
      arrows: arrows.slice(first).map(({ index }) => index),
      omitted: omissionOf(details),
      writtenFor: details.drawn,
      standing: details.standing ?? null,
      beside: besideOf(diagram, drawn, details, steps, findings),
    });
  }
  const visits = arrows.map(({ index }) => ({ kind: 'message', index }) as const);
  return {
    drawing: { lifelines: lifelines.list, drawn: drawnSteps(diagram, arrows, lifelines), arrows, visits },
    bound,
    steps,
  };
}

const isShown = (entry: StepBinding): entry is readonly ShownMessage[] => isList(entry);

function entriesByNumber(
  diagram: Diagram,
  content: BindingContent,
  findings: Findings,
): ReadonlyMap<number, StepBinding> {
  const entries = new Map(Object.entries(content.steps ?? {}).map(([number, step]) => [Number(number), step]));
  const numbers = diagram.steps.map(({ number }) => number);
  for (const number of entries.keys())
    if (!numbers.includes(number))
      findings.atKey(['steps', String(number)], {
        code: 'BND130',
        message: `there is no step ${number}`,
        hint: suggest(String(number), numbers.map(String), 'steps'),
      });
  const unbound = diagram.steps.filter(({ number }) => !entries.has(number));
  // If the binding has no `steps` at all, one diagnostic is enough.
  for (const { number, text, at } of content.steps === undefined ? unbound.slice(0, 1) : unbound)
    findings.inDrawing(at, {
      code: 'CON106',
      message: `step ${number} has no binding: ${quoted(text)}`,
      hint: `add under steps: ${number}: [From -> To: pattern], or ${number}: { absent: reason } or { unobservable: reason }`,
    });
  for (const [position, { number, at }] of diagram.steps.entries())
    if (numbers.indexOf(number) < position)
      findings.inDrawing(at, {
        code: 'CON109',
        message: `a second step has the number ${number}`,
        hint: 'give each step its own number, because the binding refers to steps by number',
      });
  return entries;
}

const STEP_ARROW = /^\s*(.+?)\s+(-->>|-->|->>|->|-x|-\))\s+(.+?)\s*$/su;

function arrowOf(text: string, place: Pick<Arrow, 'index' | 'drawn' | 'at' | 'text'>, lifelines: Lifelines): Arrow {
  const [, from, shaft, to] = STEP_ARROW.exec(text) ?? [];
  if (from === undefined || shaft === undefined || to === undefined)
    throw new Error(`"${text}" is not an arrow, although the schema accepted it`);
  return {
    ...place,
    from: lifelines.indexOf(from),
    to: lifelines.indexOf(to),
    line: shaft.startsWith('--') ? 'dashed' : 'solid',
    isOneWay: shaft === '-x' || shaft === '-)',
    mayBeLost: shaft === '-x',
    within: null,
  };
}

function besideOf(
  diagram: Diagram,
  drawn: number,
  details: StepDetails,
  earlier: readonly ShownStep[],
  findings: Findings,
): number {
  if (details.while === undefined) return drawn;
  const other = diagram.steps.findIndex(({ number }) => number === details.while);
  if (other >= 0 && other < drawn) return earlier[other]?.beside ?? other;
  findings.atValue(['steps', String(diagram.steps[drawn]?.number ?? 0), 'while'], {
    code: 'BND132',
    message: `there is no earlier step ${details.while}`,
    hint: 'set while to the number of an earlier step',
  });
  return drawn;
}

function drawnSteps(diagram: Diagram, arrows: readonly Arrow[], lifelines: Lifelines): DrawnArrow[] {
  const nameOf = (lifeline: number | null | undefined): string => lifelines.list[lifeline ?? -1]?.label ?? '';
  return diagram.steps.map(({ text, at }, index) => {
    const first = arrows.find(({ drawn }) => drawn === index);
    const { line, column } = at;
    return {
      index,
      file: diagram.file,
      line,
      column,
      from: nameOf(first?.from),
      to: nameOf(first?.to),
      text,
      style: 'step',
    };
  });
}

/** The fragment index of a `par` of concurrent steps, which has no fragment in the diagram. */
const NOT_DRAWN = -1;

/** The term of a list of steps: a sequence in which concurrent steps form a `par`. Preconditions are left out. */
export function stepsTerm(steps: readonly ShownStep[], termOf: (arrow: number) => Built): Node {
  const groups = new Map<number, Built[]>();
  for (const { beside, arrows, standing } of steps) {
    if (standing !== null || arrows.length === 0) continue;
    append(groups, beside, sequence(arrows.map(termOf)));
  }
  const inOrder = [...groups].sort(([one], [other]) => one - other).map(([, group]) => group);
  return sequence(inOrder.map(besides)).node;
}

function besides(group: readonly Built[]): Built {
  const [only] = group;
  if (only !== undefined && group.length === 1) return only;
  const operands = group.map(({ node }) => node);
  return { node: { kind: 'par', operands, fragment: NOT_DRAWN }, keyed: group.some(({ keyed }) => keyed) };
}
