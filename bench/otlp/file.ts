// tsx bench/otlp/file.ts [CHECKOUTS]: the built CLI on an OTLP file, against a process that only parses its lines.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measure, printRatio } from './measure.ts';
import { CHECKOUTS_PER_COPY, SHOP_SPEC, SPANS_PER_COPY, writeShopFile } from './workload.ts';

const PARSE_LINES = String.raw`
  let rest = '';
  require('node:fs').createReadStream(process.argv[1], 'utf8').on('data', (chunk) => {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop();
    for (const line of lines) JSON.parse(line);
  });`;

const copies = Math.ceil(Number(process.argv[2] ?? 10_000) / CHECKOUTS_PER_COPY);
const checkouts = copies * CHECKOUTS_PER_COPY;
const folder = await mkdtemp(join(tmpdir(), 'asdrawn-bench-'));
try {
  const file = join(folder, 'spans.jsonl');
  await writeShopFile(file, copies);
  const baseline = await measure(['-e', PARSE_LINES, file]).usage;
  const checked = await measure(['dist/asdrawn.js', 'check', SHOP_SPEC, '--trace', file]).usage;
  printRatio(`${checkouts} checkouts, ${copies * SPANS_PER_COPY} spans`, checkouts, checked, baseline);
} finally {
  await rm(folder, { recursive: true });
}
