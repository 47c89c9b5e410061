/** Diagrams and plain logs on one line each, for tables of cases. */
import { check } from '../../checking/driver/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { wholeFile } from '../../core/diagram/index.ts';
import { readMermaid } from '../../core/mermaid/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { compileContract } from '../../sources/index.ts';
import { withRemarks } from './verdict-remarks.ts';

/** Compiles Mermaid lines that semicolons separate. */
export function shortContract(lines: string): Contract {
  const text = `sequenceDiagram\n${lines.replaceAll(';', '\n')}`;
  return compileContract(readMermaid(text, wholeFile('flow.mmd', 'flow.mmd')).value, []).value;
}

/** JSON lines for `A>B text field=1; B>A other`. `textField` is the name of the field with the text. */
export function shortLog(events: string, textField = 'label'): string {
  const lines = events.split(';').map((event) => {
    const [from, to, text, ...rest] = event.trim().split(/[> ]+/);
    const fields = rest
      .map((field) => field.split('='))
      .map(([name = '', value = '']) => [name, valueOf(value)] as const);
    return `${JSON.stringify({ from, to, [textField]: text, ...Object.fromEntries(fields) })}\n`;
  });
  return lines.join('');
}

const valueOf = (text: string): unknown => (/^(?:\d+|true|false|\[.*\])$/.test(text) ? JSON.parse(text) : text);

/** The verdict of a complete log that was read without the diagram. */
export const shortVerdict = (lines: string, events: string): SpecVerdict =>
  check(shortContract(lines), readTraceText(shortLog(events), 'log').value, { complete: true });

/** The outcome, or `unsure` for a pass that fails `--sure`, or `blocked` if only a note prevents a pass. */
export const resultOf = (verdict: SpecVerdict): string => {
  const { outcome, unchecked } = withRemarks(verdict);
  if (verdict.settlement !== undefined) return 'blocked';
  return outcome === 'conforms' && unchecked !== undefined ? 'unsure' : outcome;
};
