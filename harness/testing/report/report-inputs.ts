/** Inputs for the tests of reports that draw diagrams. */
import { check } from '../../checking/driver/index.ts';
import { judgeRun, type ArrowVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import type { ReportInput } from '../../report/index.ts';
import { readShorthand } from '../transcripts/shorthand.ts';

export interface CheckedDiagram {
  readonly diagram: Diagram;
  readonly spec: SpecVerdict;
}

/** Checks the first diagram of a document against a trace in shorthand. */
export function checked(text: string, trace: string, { file = 'shop.mmd', binding = '' } = {}): CheckedDiagram {
  const [diagram] = readDocument(text, file).value;
  if (diagram === undefined) throw new Error(`${file} has no diagram`);
  const bindings = binding === '' ? [] : readBinding(binding, 'shop.bindings.yaml').value;
  return { diagram, spec: check(compileContract(diagram, bindings).value, readShorthand(trace)) };
}

export const reportInput = (...results: readonly CheckedDiagram[]): ReportInput => ({
  run: judgeRun(results.map(({ spec }) => spec)),
  diagrams: results.map(({ diagram }) => diagram),
  sources: new Map(),
});

/** A verdict in which the chosen messages are violated, for a diagram that need not compile. */
export function violated(diagram: Diagram, isViolated: (index: number) => boolean): CheckedDiagram {
  const { spec } = checked('sequenceDiagram\nA->>B: x', 'begin\nA -> B  x\nend');
  const arrows = diagram.messages.map(({ from, to, text, line, at }, index): ArrowVerdict => ({
    ...{ index, from: from ?? '', to: to ?? '', text, style: line, file: diagram.file, ...at },
    ...{ events: 1, instances: 1, violations: Number(isViolated(index)), erratum: false },
    status: isViolated(index) ? 'violates' : 'conforms',
    callStatus: 'checked',
  }));
  const { name, file, dialect } = diagram;
  return { diagram, spec: { ...spec, spec: { name, file, dialect }, outcome: 'violates', arrows } };
}

/** The contents of the Mermaid blocks of a Markdown summary. */
export const mermaidBlocks = (markdown: string): string[] =>
  [...markdown.matchAll(/^```mermaid\n([^]*?)^```$/gm)].map(([, text = '']) => text);
