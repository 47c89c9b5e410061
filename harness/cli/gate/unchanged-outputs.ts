/** Tells by a checksum whether somebody has changed a file since asdrawn wrote it. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readFile, realpath } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { readText, statOf, writeText } from '../files/files.ts';
import { isOwnOutput, startOf } from './own-outputs.ts';

/** Each finds a checksum and the text that it covers: in markup, in SARIF, and in a result. */
const SEALS = [
  /^(?<text>[^]*)<!-- asdrawn sha256:(?<sum>\w{64}) -->\n$/,
  /^(?<text>[^]*),\n {2}"properties": \{ "asdrawn\.sha256": "(?<sum>\w{64})" \}\n\}\n$/,
  /^\{"v":\d+,"format":"[\w-]+","sha256":"(?<sum>\w{64})","result":(?<text>[^]*)\}\n$/,
];

/** A report with its checksum. It is inside the file, because an SVG may be committed and then replaced on another machine. */
export function sealed(report: string): string {
  if (!report.startsWith('{')) return `${report}<!-- asdrawn sha256:${checksumOf(report)} -->\n`;
  const open = report.slice(0, report.lastIndexOf('}')).trimEnd();
  return `${open},\n  "properties": { "asdrawn.sha256": "${checksumOf(open)}" }\n}\n`;
}

/** Whether a file is exactly as asdrawn wrote it. If that cannot be shown, it counts as changed. */
export async function isUnchangedOutput(file: string): Promise<boolean> {
  try {
    if (!isOwnOutput(await startOf(file)))
      return (await readText(await entryOf(file))) === (await checksumOfFile(file));
    const whole = withUnixLines(await readFile(file, 'utf8'));
    const { text = '', sum } = SEALS.map((seal) => seal.exec(whole)).find(Boolean)?.groups ?? {};
    return checksumOf(text) === sum;
  } catch {
    return false;
  }
}

/** Keeps the checksum of a file whose format has no place for one. If that fails, the next run makes a needless copy. */
export async function rememberOutput(file: string): Promise<void> {
  if ((await statOf(file))?.isFile() === true) await writeText(await entryOf(file), await checksumOfFile(file));
}

async function entryOf(file: string): Promise<string> {
  const caches = process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');
  return join(caches, 'asdrawn', 'written', checksumOf(await realpath(file)));
}

/** Git may convert the line ends of a committed file. */
const withUnixLines = (text: string): string => text.replaceAll('\r\n', '\n');

const checksumOf = (text: string): string => createHash('sha256').update(withUnixLines(text)).digest('hex');

async function checksumOfFile(file: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(file), hash);
  return hash.digest('hex');
}
