/** The committed span recordings of correct runs, each with a diagram that it conforms to. */
import { createReadStream, existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { compileContract } from '../../../../sources/index.ts';
import { readBinding, type Contract } from '../../../../core/contract/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { firstBinding } from '../../../../authoring/bind/index.ts';
import { holdsSpans, readSpans, traceOfSpans, type Span } from '../../../../sources/span-files/index.ts';
import { caseIn, hasSharedFiles } from '../../../../testing/cli/case-folders.ts';

const ROOT = join(import.meta.dirname, '../../../../..');

export interface Recording {
  readonly name: string;
  readonly spec: string;
  readonly trace: string;
  /** Whether it was recorded from real services, rather than written as a small test case. */
  readonly isReal: boolean;
}

/** Lists the recordings of real systems, and the cases that are expected to pass. */
export function correctRecordings(): readonly Recording[] {
  const systems = subfolders('harness/extras/spans/testdata').flatMap((folder) => {
    const files = readdirSync(folder).map((file) => join(folder, file));
    const specs = files.filter((file) => /\.m?md$/u.test(file) && basename(file) !== 'README.md');
    return specs.flatMap((spec) =>
      files.filter((file) => basename(file).startsWith('good')).map((trace) => [spec, trace]),
    );
  });
  const examples = ['go', 'java', 'python'].flatMap((stack) => {
    const docs = join(ROOT, 'docs/examples', stack, 'docs');
    return readdirSync(docs).map((spec) => [
      join(docs, spec),
      join(ROOT, `tests/extras/stacks/recordings/${stack}-good.jsonl.gz`),
    ]);
  });
  const cases = ['stacks', 'outcomes']
    .flatMap((group) => subfolders(`harness/extras/spans/cli/testdata/${group}`))
    .flatMap(passingCase);
  return [...systems, ...examples, ...cases].map(([spec = '', trace = ''], at) => ({
    name: `${relative(ROOT, spec)} with ${basename(trace)}`,
    spec,
    trace,
    isReal: at < systems.length + examples.length,
  }));
}

const subfolders = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder)).map((name) => join(ROOT, folder, name));

function passingCase(folder: string): readonly (readonly string[])[] {
  const { args, exit } = caseIn(folder);
  const [command, spec = '', flag, trace = ''] = args;
  if (command !== 'check' || flag !== '--trace' || exit !== 0) return [];
  // A binding is found next to its diagram, so the diagram must be in this folder.
  if (hasSharedFiles(folder)) throw new Error(`${folder} is used as a recording, so it must store its own inputs`);
  return [[join(folder, spec), join(folder, trace)]];
}

/** Reads a recording. A prose diagram gets the unedited binding from its system's first recording. Null for a native trace. */
export async function loadRecording({
  spec,
  trace,
}: Recording): Promise<{ contract: Contract; spans: readonly Span[] } | null> {
  const [diagram] = readDocument(readFileSync(spec, 'utf8'), basename(spec)).value;
  if (diagram === undefined || !(await holdsSpans(inputOf(trace)))) return null;
  const spans = (await readSpans(inputOf(trace))).value;
  const file = spec.replace(/\.\w+$/u, '.bindings.yaml');
  let binding = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  if (basename(spec).startsWith('prose')) {
    const sample = join(dirname(spec), 'good.jsonl.gz');
    binding = firstBinding(
      diagram,
      traceOfSpans(sample === trace ? spans : (await readSpans(inputOf(sample))).value),
    ).text;
  }
  return {
    contract: compileContract(diagram, binding === undefined ? [] : readBinding(binding, file).value).value,
    spans,
  };
}

const inputOf = (name: string): Parameters<typeof readSpans>[0] => ({ name, read: () => createReadStream(name) });
