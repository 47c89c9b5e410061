/** Reads the arrows of a diagram in the table, and compiles the diagram in the words of a form. */
import {
  compileContract,
  inlineReferences,
  readBinding,
  readDocument,
  type CompileOptions,
  type Contract,
  type Read,
} from '../../../harness/index.ts';
import type { Meaning } from './types.ts';

/** One arrow. Its `name` is the first word of its label. */
export interface Arrow {
  readonly from: string;
  readonly type: string;
  readonly to: string;
  readonly label: string;
  readonly name: string;
  readonly kind: 'call' | 'reply' | 'async' | 'self';
}

/** How a form writes a diagram. It keeps every line in its place. */
export interface Wording {
  readonly arrow: (arrow: Arrow) => Arrow;
  /** For the name after `create participant`, `destroy` or `ref over`. */
  readonly participant?: (name: string) => string;
  /** An arrow to draw directly below the entry. */
  readonly belowEntry?: string;
  readonly binding?: string;
}

/** The name of the arrow that starts every diagram and every run. */
export const ENTRY = 'order';

/** Keeps a line free for `Wording.belowEntry`. */
const BELOW_ENTRY = '(free)';
const ARROW = /^(\w+)(<<->>|--?>>?|--?\)|--?x)(\w+): ((\w+).*)$/u;
const PARTICIPANT = /(?<=^(?:create participant|destroy|ref over) )\w+/u;

/** The contract of a diagram, after a form has reworded it. */
export function contractOf(meaning: Meaning, wording: Wording, options: CompileOptions = {}): Contract {
  const text = linesOf(meaning).map((line) => reword(line, wording));
  const diagrams = valueOf(readDocument(text.join('\n'), 'flow.md'));
  const [first] = diagrams;
  if (first === undefined) throw new Error(`"${meaning.construct}" has no diagram`);
  const bindings = wording.binding === undefined ? [] : valueOf(readBinding(wording.binding, 'flow.bindings.yaml'));
  return valueOf(compileContract(valueOf(inlineReferences(first, diagrams)), bindings, options));
}

/** The arrows of a diagram, from the top. */
export const arrowsOf = (meaning: Meaning): Arrow[] => linesOf(meaning).flatMap((line) => readArrow(line) ?? []);

/** The name of the arrow in a line that a verdict gives. */
export const arrowNameAt = (meaning: Meaning, line: number): string | undefined =>
  readArrow(linesOf(meaning)[line - 1] ?? '')?.name;

/** The value that a reader returned. The table has only valid input, so an error is thrown. */
export function valueOf<Value>({ value, diagnostics }: Read<Value>): Value {
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) throw new Error(`${error.code} ${error.message}`);
  return value;
}

function linesOf({ diagram, part }: Meaning): string[] {
  const body = `Web->Shop: ${ENTRY}\n${BELOW_ENTRY}\n${diagram.trim()}`;
  const text = part === undefined ? mermaid(body.replace('->', '->>')) : `${plantUml(body)}\n# Part\n${plantUml(part)}`;
  return text.split('\n').map((line) => line.trim());
}

const mermaid = (body: string): string => ['```mermaid', 'sequenceDiagram', body, '```'].join('\n');
const plantUml = (body: string): string => ['```plantuml', '@startuml', body, '@enduml', '```'].join('\n');

function readArrow(line: string): Arrow | undefined {
  const [, from, type = '', to = '', label = '', name = ''] = ARROW.exec(line) ?? [];
  return from === undefined ? undefined : { from, type, to, label, name, kind: kindOf(from, type, to) };
}

function kindOf(from: string, type: string, to: string): Arrow['kind'] {
  if (from === to) return 'self';
  if (type.endsWith(')')) return 'async';
  return type.startsWith('--') ? 'reply' : 'call';
}

function reword(line: string, wording: Wording): string {
  if (line === BELOW_ENTRY) return wording.belowEntry ?? '';
  const arrow = readArrow(line);
  if (arrow === undefined) return line.replace(PARTICIPANT, (name) => wording.participant?.(name) ?? name);
  const { from, type, to, label } = wording.arrow(arrow);
  return `${from}${type}${to}: ${label}`;
}
