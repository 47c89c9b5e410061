/**
 * Takes each diagram to a gate with only the answers and remedies that asdrawn offers, and prints what the gate catches:
 * node bench/first-gates.ts FOLDER... [--only TEXT] [--verbose]
 *
 * Each subfolder has diagrams and recordings, as in harness/authoring/cli/review/testdata.
 */
import { basename, dirname, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { diagramsIn, firstGate, type FirstGate } from '../harness/authoring/testing/first-gate.ts';

const { positionals: folders, values } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string', default: '' }, verbose: { type: 'boolean', default: false } },
});
if (folders.length === 0) throw new Error('Usage: node bench/first-gates.ts FOLDER... [--only TEXT] [--verbose]');

const gates: FirstGate[] = [];
for (const diagram of folders.flatMap((folder) => diagramsIn(resolve(folder)))) {
  const name = `${basename(dirname(diagram))}/${basename(diagram)}`;
  if (!name.includes(values.only)) continue;
  const gate = await firstGate(diagram);
  const { ranks, remedies, rejected, caught, missed, binding } = gate;
  gates.push(gate);
  console.log(`${name}: ranks [${ranks.join(' ')}]; catches ${caught.length} of ${caught.length + missed.length}`);
  for (const text of remedies) console.log(text.trimEnd().replace(/^/gmu, '  '));
  for (const file of rejected) console.log(`  REJECTS ${file}`);
  for (const file of missed) console.log(`  misses ${file}`);
  if (values.verbose) console.log(binding);
}

const ranks = gates.flatMap((gate) => gate.ranks);
const within = (max: number): number => ranks.filter((rank) => rank > 0 && rank <= max).length;
const [caught, missed] = [gates.flatMap((gate) => gate.caught), gates.flatMap((gate) => gate.missed)];
const passing = gates.filter(({ rejected }) => rejected.length === 0);
console.log(`${passing.length} of ${gates.length} gates pass the correct runs`);
console.log(`${caught.length} of ${caught.length + missed.length} bugs caught`);
console.log(
  `right candidate: first for ${within(1)} of ${ranks.length} arrows, among the first three for ${within(3)}`,
);
process.exitCode = passing.length === gates.length ? 0 : 1;
