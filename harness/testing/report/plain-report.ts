/** Builds the input of a report from a diagram and plain events. */
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { wholeFile } from '../../core/diagram/index.ts';
import { readMermaid } from '../../core/mermaid/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { judgeRun } from '../../core/verdict/index.ts';
import { reporters, type ReportInput } from '../../report/index.ts';

/** An array on one line. Each event is `Sender>Receiver text`, with an optional ` @traceId`. */
export const traceText = (events: readonly string[]): string =>
  JSON.stringify(
    events.map((event) => /^(?<from>\w+)>(?<to>\w+) (?<message>.*?)(?: @(?<traceId>\w+))?$/.exec(event)?.groups),
  );

/** Checks the events against Mermaid arrows. */
export const checked = (arrows: readonly string[], events: readonly string[]): ReportInput =>
  checkedTrace(arrows, traceText(events));

/** The same for the text of a trace. */
export function checkedTrace(arrows: readonly string[], text: string): ReportInput {
  const diagram = readMermaid(['sequenceDiagram', ...arrows].join('\n'), wholeFile('flow.mmd', 'flow.mmd')).value;
  const trace = readTraceText(text, 'trace.json').value;
  const verdict = check(compileContract(diagram, []).value, trace, { complete: true, timelines: true });
  return { run: judgeRun([verdict]), diagrams: [diagram], sources: new Map() };
}

/** The report of this format. */
export const rendered = (format: string, input: ReportInput): string =>
  reporters.flatMap(({ name, render }) => (name === format ? render(input) : [])).join('');
