import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

/** How much each copy of the scenario adds to these fields. */
const STEPS: Readonly<Record<string, number>> = {
  seq: 1e4,
  receivedSeq: 1e4,
  time: 6e4,
  receivedTime: 6e4,
  'etcd.revision': 1e3,
};

/** Writes a recording of the reference control plane: its start-up once, then its scenario repeatedly under new names. */
export function writeReferenceTrace(file: string, eventsMin: number): void {
  const recording = gunzipSync(readFileSync(new URL('reference-run.ndjson.gz', import.meta.url)));
  const lines = recording.toString().trim().split('\n').slice(1, -1);
  const first = lines.findIndex((line) => line.includes('"from":"User"'));
  const scenario = `${lines.slice(first).join('\n')}\n`;
  const copyOf = (copy: number): string =>
    scenario
      .replace(
        /"(seq|receivedSeq|time|receivedTime|etcd\.revision)":(\d+)/g,
        (_, key: string, value: string) => `"${key}":${Number(value) + copy * (STEPS[key] ?? 0)}`,
      )
      .replace(/"1-(\d+)"/g, `"${copy + 1}-$1"`)
      .replace(/bare|shop|front/g, `$&${copy}`);
  writeFileSync(file, `{"kind":"begin"}\n${lines.slice(0, first).join('\n')}\n`);
  for (let copy = 0; copy < eventsMin / (lines.length - first); copy++) appendFileSync(file, copyOf(copy));
  appendFileSync(file, '{"kind":"end"}\n');
}
