import { inlineReferences } from '../../core/contract/index.ts';
import { hasErrors, printableJson, printableLines } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { readDiagrams } from '../input/specs.ts';
import { printAllDiagnostics } from '../output/print-diagnostics.ts';

/** `asdrawn parse SPEC… [--json]`: prints the diagrams as they were parsed. */
export async function parseCommand(
  io: Io,
  paths: readonly string[],
  options: { readonly json?: boolean },
  unmaskedOut: Io['out'],
): Promise<number> {
  const { diagrams, refused, diagnostics: found, sources } = await readDiagrams(paths);
  const inlined = diagrams.map((diagram) => inlineReferences(diagram, diagrams));
  const diagnostics = [...found, ...inlined.flatMap((one) => one.diagnostics)];
  if (options.json === true) unmaskedOut(`${printableJson({ v: 1, diagrams, diagnostics })}\n`);
  else {
    for (const [index, diagram] of diagrams.entries()) {
      const summary = summaryOf(diagram, refused.has(diagram));
      io.out(printableLines(`${summary}${referenceLines(inlined[index]?.value ?? diagram)}`));
    }
    printAllDiagnostics(io, diagnostics, sources);
  }
  return hasErrors(diagnostics) ? EXIT_AUTHOR_ERROR : 0;
}

/** Lists what each reference resolves to, including the references inside inlined diagrams. */
function referenceLines({ file: own, fragments }: Diagram): string {
  const rows = fragments.flatMap(({ kind, at, operands, inlined }) => {
    if (kind !== 'ref') return [];
    const place = at.file === undefined || at.file === own ? String(at.line) : `${at.file}:${at.line}`;
    const stands = inlined === undefined ? 'a gap: anything may happen there' : `${inlined.name} (${inlined.file})`;
    const text = operands[0]?.guard ?? '';
    return [`  ${place}: ref ${text === '' ? '(no name)' : text} = ${stands}\n`];
  });
  return rows.join('');
}

function summaryOf(diagram: Diagram, isRefused: boolean): string {
  const { name, file, dialect, participants, messages, fragments, steps } = diagram;
  const head = `${file}: ${name} (${dialect})\n`;
  if (dialect === 'steps')
    return `${head}  ${steps.length} steps\n${steps.map((step) => `  ${step.at.line}: ${step.number}. ${step.text}\n`).join('')}`;
  const rows = messages.map((message, index) => {
    const shaft = message.line === 'dashed' ? '-->' : '->';
    const text = message.text === '' ? '' : `: ${message.text}`;
    return `  ${message.at.line}: ${message.from ?? '[*]'} ${shaft} ${message.to ?? '[*]'}${text}${onTheWay(diagram, index)}\n`;
  });
  const fragmentKinds = fragments.map(({ kind }) => kind).join(', ');
  const counts = `  ${participants.length} participants, ${messages.length} messages${fragments.length > 0 ? `, ${fragments.length} fragments (${fragmentKinds})` : ''}\n`;
  // After an error in a text diagram, pieces of its arrows may have been read as labels.
  const caution = isRefused && dialect === 'ascii' ? '  because of errors, these messages may be wrong:\n' : '';
  return `${head}${counts}${rows.length > 0 ? caution : ''}${rows.join('')}`;
}

/** Describes the messages that are sent while this one is in flight. */
function onTheWay({ messages }: Diagram, index: number): string {
  const received = messages[index]?.received;
  if (received === undefined) return '';
  const lines = messages.slice(index + 1, received.after + 1).map(({ at }) => at.line);
  if (lines.length === 0) return ' (received below others)';
  return ` (in flight while line ${lines.join(', ')} is sent)`;
}
