/** The third property: `update` gives what `record` gives, and each of the author's words stays with its own call. */
import { recordCalls } from '../../../../authoring/record/index.ts';
import { unifiedDiff } from '../../../../authoring/update/index.ts';
import { applyRemedy, Gate } from './gate.ts';
import { DIAGRAM_FILE, type Files } from './project.ts';
import type { ProjectRecorder } from './recorder.ts';
import type { Language } from './scope.ts';

/** Two versions of one project. */
export interface Change {
  readonly before: Files;
  readonly after: Files;
  readonly language: Language;
}

/** A call below the entry: its indentation, its ends with its function, its receiver, and its arguments. */
const CALL = /^( +)((?!Caller)\w+-(?:>>|\))(\w+): [\w.]+)\((.*)\)$/gmu;
const REWORDED = /^ +%% above (\d+)\n( +.*)\(call (\d+)\)\n +Note right of \w+: below (\d+)$/gmu;

/** Returns one sentence for each way in which the property fails. */
export async function redrawingFaultsOf(change: Change, recorder: ProjectRecorder): Promise<string[]> {
  const drawn = await drawingOf(change.before, change.language, recorder);
  const wanted = await drawingOf(change.after, change.language, recorder);
  const calls: { readonly head: string; readonly list: string }[] = [];
  const reworded = drawn.replace(CALL, (_, indent: string, head: string, to: string, list: string) => {
    const number = calls.push({ head, list }) - 1;
    return [`%% above ${number}`, `${head}(call ${number})`, `Note right of ${to}: below ${number}`]
      .map((line) => indent + line)
      .join('\n');
  });
  const [plain = '', edited = ''] = await updated([drawn, reworded], change, recorder);
  const strays = [...edited.matchAll(REWORDED)].filter(
    ([, above, head = '', own, below]) =>
      above !== own || below !== own || nameIn(head) !== nameIn(calls[Number(own)]?.head),
  );
  const restored = edited.replace(/^ +(?:%% above|Note right of \w+: below) .*\n/gmu, '');
  const lost = calls.filter(
    ({ head }, number) => wanted.includes(`${head}(`) && !hasWords(edited, head, number, calls),
  );
  return [
    ...(plain === wanted ? [] : [`update differs from record:\n${unifiedDiff('', wanted, plain)}`]),
    ...(withoutArguments(restored) === withoutArguments(wanted)
      ? []
      : [
          `a reworded diagram gets other arrows:\n${unifiedDiff('', withoutArguments(wanted), withoutArguments(restored))}`,
        ]),
    ...strays.map(([text]) => `words have moved to another call:\n${text}`),
    ...lost.map(({ head }) => `the words of ${head}() are lost`),
  ];
}

const nameIn = (head = ''): string => head.replace(/^.*: /u, '');
const withoutArguments = (text: string): string => text.replace(/^( +\w+-(?:>>|\))\w+: [\w.]+)\(.*\)$/gmu, '$1()');

/** Of several arrows for one function, the code may have lost some. */
function hasWords(text: string, head: string, number: number, calls: readonly { readonly head: string }[]): boolean {
  const kept = [...text.matchAll(REWORDED)].map(([, , , own]) => Number(own));
  return calls.filter((one) => one.head === head).length > 1
    ? kept.some((one) => calls[one]?.head === head)
    : kept.includes(number);
}

async function drawingOf(files: Files, language: Language, recorder: ProjectRecorder): Promise<string> {
  const { trace, outlines } = await recorder.recordAll(files, language);
  const [diagram] = recordCalls(trace, { outlines, entry: 'Desk.handle' }).diagrams;
  return `\`\`\`mermaid\n${diagram?.text}\`\`\`\n`;
}

/** Each diagram after a gate was set up for the old code, and `update --write` has run on the new. */
async function updated(diagrams: readonly string[], change: Change, recorder: ProjectRecorder): Promise<string[]> {
  const results: string[] = [];
  for (const diagram of diagrams) {
    const gate = new Gate(recorder, change.language);
    await gate.init({ ...change.before, [DIAGRAM_FILE]: diagram });
    await applyRemedy(await gate.check(change.after));
    results.push(gate.read(DIAGRAM_FILE));
  }
  return results;
}
