import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';

/** How much each copy of the scenario adds to these fields. */
const STEPS: Readonly<Record<string, number>> = {
  seq: 1e4,
  receivedSeq: 1e4,
  time: 6e4,
  receivedTime: 6e4,
  'etcd.revision': 1e3,
  'k8s.object.resource_version': 1e3,
};

/** Records the reference control plane, and writes its start-up once, then its scenario repeatedly under new names. */
export function writeReferenceTrace(file: string, eventsMin: number): void {
  const conformance = ['conformance', '--system', 'reference-impl/system.ts', '--save-trace', file];
  execFileSync(process.execPath, ['dist/asdrawn.js', ...conformance]);
  const lines = readFileSync(file, 'utf8').trim().split('\n').slice(1, -1);
  const first = lines.findIndex((line) => line.includes('"from":"User"'));
  const scenario = `${lines.slice(first).join('\n')}\n`;
  const copyOf = (copy: number): string =>
    scenario
      .replace(
        /"(seq|receivedSeq|time|receivedTime|etcd\.revision|k8s\.object\.resource_version)":("?)(\d+)/g,
        (_, key: string, quote: string, value: string) =>
          `"${key}":${quote}${Number(value) + copy * (STEPS[key] ?? 0)}`,
      )
      .replace(/"1-(\d+)"/g, `"${copy + 1}-$1"`)
      .replace(/bare|shop|front|idle/g, `$&${copy}`);
  writeFileSync(file, `{"kind":"begin"}\n${lines.slice(0, first).join('\n')}\n`);
  for (let copy = 0; copy < eventsMin / (lines.length - first); copy++) appendFileSync(file, copyOf(copy));
  appendFileSync(file, '{"kind":"end"}\n');
}
