// Checks `visit.mmd` against the files in `logs` with the built library, as the manual shows it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { check, compileContract, judgeRun, readBinding, readDocument, readTraceTexts } from 'asdrawn';

/** @type {(file: string) => string} */
const textOf = (file) => (file.endsWith('.gz') ? gunzipSync(readFileSync(file)) : readFileSync(file)).toString();

const [diagram] = readDocument(textOf('visit.mmd'), 'visit.mmd').value;
const binding = 'visit.bindings.yaml';
const contract = compileContract(diagram, existsSync(binding) ? readBinding(textOf(binding), binding).value : []).value;
const logs = readdirSync('logs').map((source) => ({ source, text: textOf(`logs/${source}`) }));
const trace = readTraceTexts(logs, { contracts: [contract], eventsMax: 10_000_000 }).value;
process.exitCode = judgeRun([check(contract, trace, { complete: true })]).exitCode;
