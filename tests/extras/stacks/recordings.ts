import { readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Stack, Variant } from './stacks.ts';

/** The host name in the committed recordings. It is replaced, not removed, because spans of one host share a clock. */
export const RECORDED_HOST = 'example-host';

/** Attributes that describe the machine or hold its paths. */
const PRIVATE_KEY =
  /^(host\.(?!name$)|os\.|container\.|process\.(command|executable|owner)|code\.file|exception\.stacktrace)/;

/** The path of a committed recording. */
export const recordingPath = (stack: Stack, variant: Variant): string =>
  join(import.meta.dirname, 'recordings', `${stack.name}-${variant}.jsonl.gz`);

/** Replaces a committed recording with the spans in a `--save-trace` file, without the details of this machine. */
export function saveRecording(stack: Stack, variant: Variant, spansPath: string): void {
  const lines = readFileSync(spansPath, 'utf8').trimEnd().split('\n');
  const scrubbed = lines.map((line) => `${JSON.stringify(JSON.parse(line, scrub))}\n`);
  writeFileSync(recordingPath(stack, variant), gzipSync(scrubbed.join(''), { level: 9 }));
}

function scrub(key: string, value: unknown): unknown {
  if (key === 'attributes' && Array.isArray(value))
    return (value as { key: string }[]).filter((attribute) => !PRIVATE_KEY.test(attribute.key));
  // Celery names its workers NAME@HOST.
  if (key === 'stringValue' && typeof value === 'string')
    return value.replace(/[^@]+$/, (host) => (host === hostname() ? RECORDED_HOST : host));
  return value;
}
