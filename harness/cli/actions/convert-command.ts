import { hasErrors, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import {
  type Diagram,
  type Place,
  describeDifference,
  marksMoved,
  overtakings,
  printAscii,
  printMermaid,
  wholeFile,
} from '../../core/diagram/index.ts';
import { cellsOf, readAscii } from '../../notations/index.ts';
import { fileError, warning } from '../files/files.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { readDiagrams } from '../input/specs.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';

export interface ConvertOptions {
  readonly to: 'mermaid' | 'ascii';
  /** Convert only the diagram with this name. */
  readonly diagram?: string;
}

/**
 * `asdrawn convert SPEC… --to mermaid|ascii`: prints diagrams in another notation. A diagram with errors is not
 * printed, since the result would differ from what its author drew.
 */
export async function convertCommand(
  io: Io,
  paths: readonly string[],
  options: ConvertOptions,
  unmaskedOut: Io['out'],
): Promise<number> {
  const { diagrams, diagnostics, sources } = await readDiagrams(paths, options.diagram);
  if (printDiagnostics(io, diagnostics, sources)) return EXIT_AUTHOR_ERROR;
  const found: Diagnostic[] = [];
  const printed: string[] = [];
  for (const diagram of diagrams) {
    const { text, told } = convert(diagram, options.to);
    if (text !== null) printed.push(diagrams.length > 1 ? `${captionOf(diagram, options.to)}${text}` : text);
    found.push(...told);
  }
  unmaskedOut(printed.join('\n'));
  printDiagnostics(io, found, new Map());
  return hasErrors(found) ? EXIT_AUTHOR_ERROR : 0;
}

interface Printed {
  readonly text: string | null;
  readonly told: readonly Diagnostic[];
}

/** A caption that identifies the diagram when several are printed. */
const captionOf = ({ name }: Diagram, to: ConvertOptions['to']): string =>
  to === 'mermaid' ? `%% ${name.replace(/[\r\n]/g, ' ')}\n` : `${name.replace(/[\r\n]/g, ' ')}\n\n`;

function convert(diagram: Diagram, to: ConvertOptions['to']): Printed {
  if (diagram.dialect !== 'steps') return to === 'mermaid' ? asMermaid(diagram) : asArt(diagram);
  const message = `"${diagram.name}" is a list of steps, which names no participants`;
  return { text: null, told: [fileError('CLI142', diagram.file, message, 'only diagrams can be converted')] };
}

function asMermaid(diagram: Diagram): Printed {
  const told: Diagnostic[] = [];
  const unnamed = diagram.fragments.find(({ kind }) => kind === 'group' || kind === 'ref');
  if (unnamed !== undefined) {
    const name = unnamed.operands[0]?.guard ?? '';
    const message = `Mermaid has no ${unnamed.kind}: ${name === '' ? 'it becomes' : `"${name}" becomes`} a rect without a name`;
    const hint = 'put its name in a note; only the first group or reference is reported';
    told.push(placed(warning('CLI143', diagram.file, message, hint), unnamed.at));
  }
  const outside = diagram.messages.find(({ from, to }) => from === null || to === null);
  if (outside !== undefined) {
    const message =
      'Mermaid has no messages from or to the outside: they use the added participants "found" and "lost"';
    const hint = 'name the sender or receiver; only the first such message is reported';
    told.push(placed(warning('CLI144', diagram.file, message, hint), outside.at));
  }
  const [overtaken] = overtakings(diagram);
  const late = diagram.messages[overtaken?.first ?? -1];
  if (late !== undefined) {
    const message = `Mermaid has no messages that overtake each other: ${late.text === '' ? 'this one' : `"${late.text}"`} is received where it is sent`;
    const hint =
      'keep the text diagram, or list both messages under "unordered" in the binding; only the first pair is reported';
    told.push(placed(warning('CLI145', diagram.file, message, hint), late.at));
  }
  const [early] = marksMoved(diagram);
  if (early !== undefined) {
    const ids = 'on' in early ? [early.participant] : early.participants;
    const created = diagram.participants.find(({ id, createdBy }) => createdBy !== undefined && ids.includes(id));
    const [what, at] = 'on' in early ? ['bars', created?.at] : ['notes', early.at];
    const message = `Mermaid has no ${what} on a participant before its creation: this one moves to where ${created?.label ?? 'that'} is created`;
    const hint = 'draw it below the creation; only the first case is reported';
    told.push(placed(warning('CLI146', diagram.file, message, hint), at));
  }
  return { text: printMermaid(diagram), told };
}

/** Prints ASCII art and verifies it by parsing it again, because a label that contains lines may look like an arrow. */
function asArt(diagram: Diagram): Printed {
  const shown = withBreaks(diagram);
  const text = printAscii(shown, cellsOf);
  if (text === null) {
    const message = `"${diagram.name}" is too large to be drawn`;
    return { text, told: [fileError('CLI140', diagram.file, message, 'convert it with --to mermaid')] };
  }
  const { value, diagnostics } = readAscii(text, wholeFile(diagram.file, diagram.name));
  const difference =
    diagnostics.find(({ severity }) => severity === 'error')?.message ??
    describeDifference(shown, value, undefined, { texts: 'compare' })[0]?.replace(/^.*?: /, '') ??
    detailLost(shown, value);
  if (difference === undefined) return { text, told: [] };
  const message = `the text rendering of "${diagram.name}" does not read back as the same diagram: ${difference}`;
  return {
    text,
    told: [warning('CLI141', diagram.file, message, 'convert it with --to mermaid, or change that text')],
  };
}

const BREAK = /\s*<br\s*\/?>\s*/gi;

/** Converts Mermaid's `<br/>` to a line break, or to a space where ASCII art has room for only one row. */
function withBreaks(diagram: Diagram): Diagram {
  const inRows = <Texted extends { readonly text: string }>(one: Texted): Texted => ({
    ...one,
    text: one.text.replace(BREAK, '\n'),
  });
  const inOneRow = (text: string): string => text.replace(BREAK, ' ');
  return {
    ...diagram,
    ...(diagram.title === undefined ? {} : { title: inOneRow(diagram.title) }),
    participants: diagram.participants.map((one) => ({ ...one, label: inOneRow(one.label) })),
    messages: diagram.messages.map(inRows),
    notes: diagram.notes.map(inRows),
    fragments: diagram.fragments.map((one) => ({
      ...one,
      operands: one.operands.map((operand) => ({ ...operand, guard: inOneRow(operand.guard) })),
    })),
  };
}

/**
 * The first detail, such as a title or note, that differs between the two diagrams without affecting order. Undefined
 * if none does.
 */
function detailLost(drawn: Diagram, read: Diagram): string | undefined {
  const details = ({ title, participants, messages, notes, activations }: Diagram) => {
    const labels = new Map(participants.map(({ id, label }) => [id, label]));
    return {
      'the title': title ?? '',
      'a kind of participant': participants.map(({ kind }) => kind),
      'a create or destroy': participants.map(({ createdBy, destroyedBy }) => [createdBy, destroyedBy]),
      'an arrowhead': messages.map(({ head }) => head),
      'a note': notes.map(({ text, placement, before, borders = 0 }) => [text, placement, before, borders]),
      'an activation': activations.map(({ participant, on, before, borders = 0 }) => [
        labels.get(participant),
        on,
        before,
        borders,
      ]),
    };
  };
  const other: Record<string, unknown> = details(read);
  const lost = Object.entries(details(drawn)).find(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(other[name]),
  );
  return lost === undefined ? undefined : `${lost[0]} is lost or changed`;
}

const placed = (diagnostic: Diagnostic, at: Place | undefined): Diagnostic =>
  at === undefined ? diagnostic : { ...diagnostic, line: at.line, column: at.column };
