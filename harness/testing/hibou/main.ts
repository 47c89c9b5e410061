import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { gunzipSync } from 'node:zlib';
import { externalDataOrExit } from '../jest/external-data.ts';
import { compareWithHibou, describeComparison } from './corpus.ts';

/*
 * `node harness/testing/hibou/main.ts [FOLDER] [--cut]` compares the multi-trace checker with HIBOU's labels for
 * 115,561 multi-traces. The corpus belongs to another project and is not included. Without it, the script fails.
 */
const { argv } = process;
const folder = argv.slice(2).find((argument) => !argument.startsWith('-')) ?? externalDataOrExit('oracles/hibou');
const interactions = join(folder, 'hibou_interactions.json');
const corpus = join(folder, 'hibou_multitrace_corpus.ndjson.gz');

if (existsSync(interactions) && existsSync(corpus)) {
  const comparison = compareWithHibou({
    interactions: readFileSync(interactions, 'utf8'),
    corpus: gunzipSync(readFileSync(corpus)).toString('utf8'),
    oneIn: 1,
    now: () => performance.now(),
    cut: argv.includes('--cut'),
  });
  console.log(describeComparison(comparison));
  process.exitCode = comparison.different.length === 0 ? 0 : 1;
} else {
  console.error(`Nothing was compared: ${interactions} and ${corpus} must both exist.`);
  process.exitCode = 1;
}
