/** Takes a diagram to a gate as a newcomer would: with `init`, the answers that `review` offers, and `update`. */
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { Review, ReviewedArrow } from '../review/index.ts';
import { runProgram } from '../../cli/index.ts';
import { verdictIo } from '../../testing/cli/capture-io.ts';

const ROUNDS_MAX = 4;
const MEANINGS = join(import.meta.dirname, '../cli/review/testdata/meanings.json');

/** By line: a part of the right answer. */
type Meanings = Readonly<Record<string, string>>;

/** What happened on the way, and what the gate does. Recordings are listed by file name. */
export interface FirstGate {
  /** For each arrow that means an operation: the position of the right candidate, from 1, or 0 if it was not offered. */
  readonly ranks: readonly number[];
  /** What `update` printed, for each time that a correct recording needed it. */
  readonly remedies: readonly string[];
  /** The correct recordings that the gate rejects. */
  readonly rejected: readonly string[];
  /** The bugs that violate the diagram, and the others. */
  readonly caught: readonly string[];
  readonly missed: readonly string[];
  readonly binding: string;
}

/** The diagrams in the subfolders of a folder that have recordings. */
export const diagramsIn = (root: string): string[] =>
  readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => /^[^/\\]+[/\\](?:prose|technical|published|diagram)\.(?:mmd|mdx?)$/u.test(file))
    .map((file) => join(root, file))
    .sort();

/** The recordings lie beside the diagram: `bug-*` has a planted bug, and the others are correct. It changes the current folder. */
export async function firstGate(diagram: string): Promise<FirstGate> {
  const home = process.cwd();
  const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-gate-'));
  cpSync(diagram, join(scratch, basename(diagram)));
  process.chdir(scratch);
  try {
    return await gateHere(diagram);
  } finally {
    process.chdir(home);
    rmSync(scratch, { recursive: true });
  }
}

async function gateHere(diagram: string): Promise<FirstGate> {
  const { correct, bugs } = recordingsOf(diagram);
  const on = (file: string): string[] => [basename(diagram), '--trace', join(dirname(diagram), file)];
  const sample = on(correct[0] ?? '');
  await run('init', ...sample);
  const ranks = await answerAll(sample, meaningsOf(diagram));
  const remedies: string[] = [];
  const exits = new Map<string, number>();
  for (const file of correct) {
    exits.set(file, (await run('check', ...on(file))).code);
    if (exits.get(file) !== 0) remedies.push((await run('update', ...on(file), '--write')).err);
  }
  for (const file of [...(remedies.length > 0 ? correct : []), ...bugs])
    exits.set(file, (await run('check', ...on(file))).code);
  const binding = readdirSync('.').find((file) => file.endsWith('.bindings.yaml'));
  return {
    ranks,
    remedies,
    rejected: correct.filter((file) => exits.get(file) !== 0),
    caught: bugs.filter((file) => exits.get(file) === 1),
    missed: bugs.filter((file) => exits.get(file) !== 1),
    binding: binding === undefined ? '' : readFileSync(binding, 'utf8'),
  };
}

async function run(...args: string[]): Promise<{ code: number; out: string; err: string }> {
  const io = verdictIo();
  return { code: await runProgram(io, args, '0.0.0'), out: io.printed(), err: io.complained() };
}

/** The sample, `good.*`, comes first. An `expected.tsv` says which recordings apply to this diagram. */
function recordingsOf(diagram: string): { correct: string[]; bugs: string[] } {
  const table = join(dirname(diagram), 'expected.tsv');
  const rows = existsSync(table) ? readFileSync(table, 'utf8').split('\n') : undefined;
  const listed = rows?.map((row) => row.split('\t')).filter(([name]) => name === basename(diagram));
  const exitOf = (file: string): string | undefined =>
    listed === undefined ? String(Number(file.startsWith('bug'))) : listed.find(([, name]) => name === file)?.[2];
  const files = readdirSync(dirname(diagram))
    .filter((file) => file.endsWith('.gz') && !file.startsWith('spans.'))
    .sort((one, other) => Number(other.startsWith('good.')) - Number(one.startsWith('good.')));
  return { correct: files.filter((file) => exitOf(file) === '0'), bugs: files.filter((file) => exitOf(file) === '1') };
}

function meaningsOf(diagram: string): Meanings {
  const all = JSON.parse(readFileSync(MEANINGS, 'utf8')) as Readonly<Record<string, Meanings>>;
  return all[`${basename(dirname(diagram))}/${basename(diagram)}`] ?? {};
}

/** Answers each question once, and returns the ranks. An answer that is not offered is typed. */
async function answerAll(source: readonly string[], meanings: Meanings): Promise<number[]> {
  const ranks = new Map<number, number>();
  let answers: string[] = [];
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const { out, err, code } = await run('review', ...source, '--json', ...answers);
    if (code !== 0) throw new Error(`The review refused ${answers.join(' ')}: ${err}`);
    const arrows = (JSON.parse(out) as Review).diagrams.flatMap((one) => one.arrows);
    const asked = arrows.filter((arrow) => isQuestion(arrow) && !ranks.has(arrow.line));
    if (asked.length === 0) break;
    for (const { line, candidates } of asked)
      ranks.set(line, candidates.findIndex(({ value }) => value.includes(meanings[line] ?? '\0')) + 1);
    answers = ['--answer', ...asked.map(({ line }) => `${line}=${ranks.get(line) || (meanings[line] ?? 0)}`)];
  }
  return [...ranks].flatMap(([line, rank]) => (line in meanings ? rank : []));
}

const isQuestion = ({ state, callStatus }: ReviewedArrow): boolean =>
  state === 'guessed' || callStatus === 'needs-review';
