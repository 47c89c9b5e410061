// node bench/har/file.ts [MB]: the built CLI on two HAR files, against a process that only parses them.
import { createHash } from 'node:crypto';
import { mkdtemp, open, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expectVerdict, measure } from '../otlp/measure.ts';

const PARSE = "JSON.parse(require('node:fs').readFileSync(process.argv[1], 'utf8'))";
const SPEC = 'sequenceDiagram\nBrowser->>Shop: mutation Order\nShop-->>Browser: OK\n';
const RECORDING = 'harness/extras/spans/exchanges/testdata/browsers/chrome.har.gz';

interface Entry {
  startedDateTime: string;
  readonly request: { readonly url: string };
  readonly response: { readonly content: object };
}

const { log } = JSON.parse(gunzipSync(await readFile(RECORDING)).toString()) as { log: { entries: Entry[] } };
const style = log.entries.find(({ request }) => request.url.endsWith('.css'));
const source = await readFile('harness/cli/program.ts', 'utf8');
const text = source.repeat(Math.ceil(300_000 / source.length)).slice(0, 300_000);
const bundle = {
  ...style,
  response: { ...style?.response, content: { size: text.length, mimeType: 'text/css', text } },
};

/** Each is one visit of a real recording. Real archives owe most of their size to assets. */
const WORKLOADS = { 'with a 300 kB asset per visit': [...log.entries, bundle], 'small requests only': log.entries };

/** Repeats a visit, with its own times and credentials, until the file has this size. Returns the number of visits. */
async function writeArchive(name: string, entries: readonly object[], bytes: number): Promise<number> {
  const visit = JSON.stringify(entries, null, 2).slice(1, -1);
  const file = await open(name, 'w');
  await file.write('{"log":{"version":"1.2","entries":[');
  const visits = Math.ceil(bytes / visit.length);
  for (let index = 0; index < visits; index++) {
    const copy = visit
      .replaceAll('PLANTED', createHash('sha256').update(String(index)).digest('hex').slice(0, 7))
      .replace(/(?<="startedDateTime": ")[^"]+/gu, (time) => new Date(Date.parse(time) + index * 10_000).toISOString())
      .replace(/(?<="time": )\d{10}/gu, (seconds) => String(Number(seconds) + index * 10));
    await file.write(index === 0 ? copy : `,${copy}`);
  }
  await file.write(']}}');
  await file.close();
  return visits;
}

const megabytes = Number(process.argv[2] ?? 200);
const folder = await mkdtemp(join(tmpdir(), 'asdrawn-bench-'));
try {
  const [file, spec] = [join(folder, 'trace.har'), join(folder, 'order.mmd')];
  await writeFile(spec, SPEC);
  for (const [title, entries] of Object.entries(WORKLOADS)) {
    const visits = await writeArchive(file, entries, megabytes * 1e6);
    const baseline = await measure(['-e', PARSE, file]).usage;
    const checked = await measure(['dist/asdrawn.js', 'check', spec, '--trace', file]).usage;
    if (baseline.exitCode !== 0) throw new Error(`the baseline failed:\n${baseline.output}`);
    expectVerdict(checked, { requests: visits, violating: 0 });
    const ratio = (checked.cpuSeconds / baseline.cpuSeconds).toFixed(2);
    console.log(
      `${megabytes} MB, ${title}, ${visits * entries.length} entries: CPU ratio ${ratio}, peak memory ${checked.peakMb} MB`,
    );
  }
} finally {
  await rm(folder, { recursive: true });
}
