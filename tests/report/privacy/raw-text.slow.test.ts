// The text of a violation is a `ShownText`, but that of a note is still any string. So the compiler cannot keep `RawText` out of it.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import ts from 'typescript';

/** The code that writes the sentences of a verdict. */
const FOLDERS = ['harness/core/checker', 'harness/checking/driver'];
/** These build keys, and labels that stay in an event until a report chooses from it. */
const NO_SENTENCES = /matching\/(?:value-marks|reply-texts)\.ts$/;
/** Asking for a type is slow, so only the expressions with such a name are looked at. */
const MAY_BE_RAW = /\b(?:labels?|text|raw|message)\b/;
const OPTIONS: ts.CompilerOptions = {
  ...{ target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.NodeNext, lib: ['lib.es2023.d.ts'], types: [] },
  ...{ strict: true, noEmit: true, allowImportingTsExtensions: true },
};
const SAMPLE = 'harness/core/sample.ts';
const SAMPLE_TEXT = `import { shownLabel } from './contract/index.ts';
  import type { TraceEvent } from './trace/index.ts';
  export const raw = ({ label }: TraceEvent) => \`got \${JSON.stringify(label.trim())}\`;
  export const chosen = (event: TraceEvent) => \`got \${shownLabel([], event, event.label)} of \${event.label.length}\`;`;

function programOf(files: readonly string[]): ts.Program {
  const host = ts.createCompilerHost(OPTIONS);
  const readFile = (file: string): string | undefined => (file === SAMPLE ? SAMPLE_TEXT : ts.sys.readFile(file));
  // Types of other packages cannot make a text raw.
  const fileExists = (file: string): boolean => !file.includes('node_modules') && ts.sys.fileExists(file);
  return ts.createProgram(files, OPTIONS, Object.assign(host, { readFile, fileExists }));
}

/** Whether the value of an expression is raw text, or is made from it without `showText`. */
function hasRawText(node: ts.Node, checker: ts.TypeChecker): boolean {
  if (!MAY_BE_RAW.test(node.getText()) || ts.isTemplateExpression(node)) return false;
  const type = checker.getNonNullableType(checker.getTypeAtLocation(node));
  if (type.getProperty('isRawText') !== undefined) return true;
  const isChosen = (type.isUnion() ? type.types : [type]).some((one) => one.getProperty('isShownText'));
  const isNoText = (type.flags & (ts.TypeFlags.NumberLike | ts.TypeFlags.BooleanLike)) !== 0;
  return !isChosen && !isNoText && ts.forEachChild(node, (child) => hasRawText(child, checker)) === true;
}

/** A template with nothing but spaces between its parts is a key. */
function sentencesIn(node: ts.Node): ts.TemplateExpression[] {
  const found: ts.TemplateExpression[] = [];
  ts.forEachChild(node, (child) => void found.push(...sentencesIn(child)));
  if (!ts.isTemplateExpression(node)) return found;
  const between = [node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join('');
  return between.trim() === '' ? found : [node, ...found];
}

test('no sentence of a verdict is built from the raw text of a trace', () => {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  ).filter((file) => /(?<!\.test)\.ts$/.test(file) && !NO_SENTENCES.test(file));
  const program = programOf([SAMPLE, ...files]);
  const checker = program.getTypeChecker();
  const faults = [SAMPLE, ...files].flatMap((file) =>
    sentencesIn(program.getSourceFile(file)!)
      .filter(({ templateSpans }) => templateSpans.some(({ expression }) => hasRawText(expression, checker)))
      .map((sentence) => `${file}: ${sentence.getText()}`),
  );
  expect(faults).toEqual([`${SAMPLE}: \`got \${JSON.stringify(label.trim())}\``]);
});
