// Checks `visit.mmd` against the files in `logs` with the built library, as the manual shows it.
import { createReadStream, existsSync, readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import {
  check,
  checkStream,
  compileContract,
  judgeRun,
  openSpanSource,
  readBinding,
  readDocument,
  readTraceTexts,
} from 'asdrawn';

/** @type {(file: string) => string} */
const textOf = (file) => (file.endsWith('.gz') ? gunzipSync(readFileSync(file)) : readFileSync(file)).toString();

const [diagram] = readDocument(textOf('visit.mmd'), 'visit.mmd').value;
const binding = 'visit.bindings.yaml';
const contract = compileContract(diagram, existsSync(binding) ? readBinding(textOf(binding), binding).value : []).value;
const files = readdirSync('logs').map((name) => `logs/${name}`);

/** @type {() => Promise<readonly import('asdrawn').SpecVerdict[]>} */
async function checkSpans() {
  const source = await openSpanSource(files.map((name) => ({ name, read: () => createReadStream(name) })));
  return (await checkStream([contract], source).finally(source.dispose)).verdicts;
}

/** @type {() => readonly import('asdrawn').SpecVerdict[]} */
function checkLines() {
  const logs = files.map((source) => ({ source, text: textOf(source) }));
  const trace = readTraceTexts(logs, { contracts: [contract], eventsMax: 10_000_000 }).value;
  return [check(contract, trace, { complete: true })];
}

const hasSpans = files.some((name) => /\.(?:otlp|har)$/.test(name));
process.exitCode = judgeRun(hasSpans ? await checkSpans() : checkLines()).exitCode;
