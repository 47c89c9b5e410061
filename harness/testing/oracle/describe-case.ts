import { stringify } from 'yaml';
import { overtakings, printAscii, printMermaid, type Diagram } from '../../core/diagram/index.ts';
import { cellsOf } from '../../notations/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import type { JudgedCase } from './judged-case.ts';

/** Formats a case as transcript stanzas: diagram, binding and trace. */
export function describeCase({ drawn, events }: Pick<JudgedCase, 'drawn' | 'events'>): string {
  const check = events.map(({ event }) => describeEvent(event));
  return [
    [...diagramStanza(drawn.diagram), '----', 'ok'],
    ['bind', stringify(drawn.content).trimEnd(), '----', 'ok'],
    ['check', 'begin', ...check, '----'],
  ]
    .map((stanza) => stanza.join('\n'))
    .join('\n\n');
}

/** Prints a text diagram if the case has overtaking, or found or lost messages, which Mermaid cannot express. */
function diagramStanza(diagram: Diagram): readonly string[] {
  const hasOpenEnd = diagram.messages.some(({ from, to }) => from === null || to === null);
  if (hasOpenEnd || overtakings(diagram).length > 0) return ['draw art', ...rowsOf(printAscii(diagram, cellsOf) ?? '')];
  const rows = printMermaid(diagram).split('\n').slice(1);
  return ['draw', ...rowsOf(rows.map((row) => row.slice(2)).join('\n'))];
}

const rowsOf = (text: string): readonly string[] => text.split('\n').filter((row) => row !== '');

function describeEvent(event: TraceEvent): string {
  const { seq, receivedSeq, from, to, label, kind, id, replyTo, point, status, parent, attributes = {} } = event;
  const fields = {
    kind,
    at: receivedSeq === undefined ? seq : `${seq}..${receivedSeq}`,
    point,
    id,
    reply: replyTo,
    status,
    parent,
    ...attributes,
  };
  const words = Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]));
  return [from, '->', to, label, ...words].join(' ');
}
