/**
 * Measures how far `bind` depends on words: node bench/bind-trials.ts FOLDER... [--list]
 *
 * Each subfolder is a recorded system with `good.jsonl.gz` and `expected.tsv`, as in harness/extras/spans/testdata. Every prose
 * label of a diagram is replaced with nonsense, and the result is bound. The diagram stays right if every correct run
 * conforms, no bug passes, and four in five bugs are reported at a listed line. An entry is wrong if its arrow matches
 * other calls than it does with the original label.
 */
import { createReadStream, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { arrowsOfEvents } from '../harness/checking/driver/index.ts';
import type { Contract } from '../harness/core/contract/index.ts';
import {
  check,
  compileContract,
  firstBinding,
  readBinding,
  readDocument,
  type Diagram,
  type Trace,
} from '../harness/index.ts';
import { readSpans, traceOfSpans } from '../harness/sources/span-files/index.ts';
import { withNonsense } from '../harness/authoring/testing/nonsense.ts';

const folders = process.argv.slice(2).filter((argument) => argument !== '--list');
if (folders.length === 0) throw new Error('Usage: node bench/bind-trials.ts FOLDER... [--list]');

const traceOf = async (name: string): Promise<Trace> =>
  traceOfSpans((await readSpans({ name, read: () => createReadStream(name) })).value);

function bind(diagram: Diagram, sample: Trace): { text: string; contract: Contract } {
  const { text } = firstBinding(diagram, sample);
  return { text, contract: compileContract(diagram, readBinding(text, 'inferred.bindings.yaml').value).value };
}

/** For each arrow, the calls that it matches. */
function callsByArrow(contract: Contract, sample: Trace): string[] {
  const arrows = arrowsOfEvents(contract, sample);
  const calls = [...sample.events.keys()].filter((at) => sample.events[at]?.event.kind !== 'reply');
  return contract.drawn.map(({ index }) => calls.filter((at) => arrows[at]?.includes(index)).join());
}

async function isRight(contract: Contract, system: string, rows: readonly string[][]): Promise<boolean> {
  let [bugs, located] = [0, 0];
  for (const [, file = '', exit, lines = ''] of rows) {
    const { outcome, instances, arrows } = check(contract, await traceOf(join(system, file)));
    if ((outcome === 'conforms') !== (exit === '0')) return false;
    const blamed = instances.map(({ violations: [first] }) => String(arrows[first?.arrow ?? -1]?.line));
    bugs += Number(exit === '1');
    located += Number(exit === '1' && blamed.some((line) => lines.split('|').includes(line)));
  }
  return located >= 0.8 * bugs;
}

const total = { diagrams: 0, right: 0, refused: 0, wrongEntries: 0, unmarked: 0 };
for (const system of folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))) {
  if (!existsSync(join(system, 'expected.tsv'))) continue;
  const [, ...rows] = readFileSync(join(system, 'expected.tsv'), 'utf8')
    .trim()
    .split('\n')
    .map((row) => row.split('\t'));
  const sample = await traceOf(join(system, 'good.jsonl.gz'));
  for (const spec of new Set(rows.map(([name = '']) => name))) {
    const [original] = readDocument(readFileSync(join(system, spec), 'utf8'), spec).value;
    if (original === undefined) continue;
    const diagram = withNonsense(original);
    const { text, contract } = bind(diagram, sample);
    const [expected, found] = [callsByArrow(bind(original, sample).contract, sample), callsByArrow(contract, sample)];
    const wrong = contract.drawn.flatMap(({ index, line }) => {
      const entry = text.split('\n').find((one) => new RegExp(`^ +[^ #].* # line (\\d+, )*${line}\\b`, 'u').test(one));
      return entry === undefined || expected[index] === found[index] ? [] : [entry];
    });
    const unmarked = wrong.filter((entry) => !/REVIEW|ORDER ONLY/u.test(entry));
    const isRefused = text.includes('No flow in the sample resembles');
    const stays = await isRight(
      contract,
      system,
      rows.filter(([name]) => name === spec),
    );
    const result = stays ? 'right' : isRefused ? 'refused' : 'wrong';
    console.log(`${join(system, spec)}: ${result}, ${wrong.length} wrong entries, ${unmarked.length} without a mark`);
    if (process.argv.includes('--list')) console.log(stays ? unmarked.join('\n') : text);
    total.diagrams += 1;
    total.right += Number(stays);
    total.refused += Number(isRefused);
    total.wrongEntries += wrong.length;
    total.unmarked += unmarked.length;
  }
}
console.log(total);
