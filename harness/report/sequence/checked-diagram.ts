import { emptyDiagram, wholeFile, type Diagram, type Message } from '../../core/diagram/index.ts';
import type { ArrowVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import type { SpecView } from '../html/spec-view.ts';

/** A diagram that can be drawn, and the verdict of each of its messages. */
export interface CheckedDiagram {
  readonly diagram: Diagram;
  /** By message index. */
  readonly arrows: readonly (ArrowVerdict | undefined)[];
}

type DrawnVerdict = Pick<SpecView, 'diagram' | 'messages'> & { readonly spec: Pick<SpecVerdict, 'spec' | 'arrows'> };

/** The lifeline of the steps for which the binding names no message. */
const NO_PARTICIPANT = '(no message)';

/** Numbered steps have no messages of their own, so each is drawn as an arrow between the ends of its first message. */
export function checkedDiagramOf({ spec, diagram, messages }: DrawnVerdict): CheckedDiagram {
  if (diagram !== null && diagram.dialect !== 'steps') {
    const arrows = new Map(spec.arrows.map((arrow) => [messages[arrow.index], arrow]));
    return { diagram, arrows: diagram.messages.map((message) => arrows.get(message)) };
  }
  const numbers = new Map(diagram?.steps.map(({ number, at }) => [at.line, `${number}. `]));
  const drawn = spec.arrows.map((arrow) => messageOf(arrow, numbers.get(arrow.line)));
  const ids = new Set(drawn.flatMap(({ from, to }) => [from, to]));
  return {
    arrows: spec.arrows,
    diagram: {
      ...emptyDiagram(wholeFile(spec.spec.file, spec.spec.name), spec.spec.dialect),
      participants: [...ids].map((id) => ({ id, label: id, kind: 'participant', at: { line: 1, column: 1 } })),
      messages: drawn,
      items: drawn.map((_, message) => ({ message })),
    },
  };
}

const messageOf = (arrow: ArrowVerdict, number = ''): Message & Readonly<Record<'from' | 'to', string>> => ({
  from: arrow.from || NO_PARTICIPANT,
  to: arrow.to || NO_PARTICIPANT,
  text: number + arrow.text,
  line: arrow.style === 'dashed' ? 'dashed' : 'solid',
  head: 'arrow',
  at: { line: arrow.line, column: arrow.column },
});
