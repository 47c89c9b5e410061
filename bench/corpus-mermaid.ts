import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { differenceFrom, LATER_MERMAID } from '../harness/core/mermaid/testing/comparable.ts';
import { askMermaid } from '../harness/core/mermaid/testing/mermaid.ts';
import { externalDataOrExit } from '../harness/testing/jest/external-data.ts';

/**
 * `node bench/corpus-mermaid.ts` parses the diagrams of an external corpus with both our parser and Mermaid, and
 * compares acceptance, participants, messages, blocks, notes and activations. The corpus contains third-party texts, so
 * it is not in this repository. `ASDRAWN_MERMAID_CORPUS` sets its folder, which needs an `index.tsv` whose first column
 * is a file.
 */
const CORPUS = process.env['ASDRAWN_MERMAID_CORPUS'] ?? externalDataOrExit('corpus/mermaid');

function main(): number {
  const index = join(CORPUS, 'index.tsv');
  const rows = readFileSync(index, 'utf8').trim().split('\n').slice(1);
  if (rows.length === 0) throw new Error(`Nothing was compared: ${index} lists no diagram.`);
  const files = rows.map((row) => row.split('\t', 1)[0] ?? '');
  const texts = files.map((file) => readFileSync(join(CORPUS, file), 'utf8'));
  const answers = askMermaid(texts);
  let unlike = 0;
  for (const [at, text] of texts.entries()) {
    const difference = differenceFrom(text, answers[at] ?? { ok: false });
    if (difference === null || difference.kind === LATER_MERMAID.name) continue;
    unlike += 1;
    console.log(`${files[at] ?? ''}: ${JSON.stringify(difference)}`);
  }
  const accepted = answers.filter(({ ok }) => ok).length;
  const messages = answers.reduce(
    (sum, { messages = [] }) =>
      sum + messages.filter(({ n, from }) => from !== undefined && !/^(?:ACT|NOTE|CEN)/.test(n)).length,
    0,
  );
  console.log(
    `${files.length - unlike} of ${files.length} diagrams as Mermaid has them (${accepted} accepted, ${files.length - accepted} refused, ${messages} messages)`,
  );
  return unlike === 0 ? 0 : 1;
}

process.exitCode = main();
