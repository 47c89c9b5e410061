// Measures the HTML report of many failing requests. Usage: npm run build && node bench/report-size.ts [REQUESTS]
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { PageData } from '../harness/report/html/model.ts';

const SHOP = 'harness/extras/spans/testdata/shop';
const REQUESTS_PER_COPY = 20;
const requests = Number(process.argv[2] ?? 10_000);
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-report-'));
const [spec, trace, report] = [join(folder, 'shop.mmd'), join(folder, 'spans.jsonl'), join(folder, 'report.html')];

/** Copies the recording with new trace and order IDs, and adds an arrow that every request lacks. */
function writeInput(): void {
  const diagram = readFileSync(`${SHOP}/technical.mmd`, 'utf8');
  appendFileSync(spec, diagram.replace('    par\n', '    Orders->>Payments: GET /limits\n    par\n'));
  const spans = gunzipSync(readFileSync(`${SHOP}/good.jsonl.gz`)).toString();
  for (let copy = 0; copy < requests / REQUESTS_PER_COPY; copy++) {
    const newId = (id: string): string => createHash('sha256').update(`${copy}${id}`).digest('hex').slice(0, id.length);
    appendFileSync(
      trace,
      spans
        .replace(/(?<=Id":")[\da-f]+/g, newId)
        .replace(/\/(?:orders|reservations)\/\d+/g, (path) => `${path}${copy}`),
    );
  }
}

try {
  writeInput();
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ['dist/asdrawn.js', 'check', spec, '--trace', trace, '--html', report],
    { encoding: 'utf8' },
  );
  if (status !== 1) throw new Error(`expected violations:\n${stdout}${stderr}`);
  const page = readFileSync(report, 'utf8');
  const part = (pattern: RegExp): string => pattern.exec(page)?.[1] ?? '';
  const instances = (JSON.parse(part(/id="data">([^<]*)/)) as PageData).specs.flatMap((one) => one.instances);
  console.log(stdout.split('\n', 1)[0]);
  console.table({
    'report bytes': Buffer.byteLength(page),
    'script and style bytes': Buffer.byteLength(part(/<style>([^]*?)<\/style>/) + part(/<script>([^]*?)<\/script>/)),
    'instances listed': instances.length,
    'instances with events': instances.filter(({ detail }) => (detail?.[1].length ?? 0) > 0).length,
  });
} finally {
  rmSync(folder, { recursive: true });
}
