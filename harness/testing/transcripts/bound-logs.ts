/** Compares what bind proposes for a real program's log with its true lines. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { compilePhrase } from '../../core/trace/index.ts';
import { runIn } from '../cli/cases.ts';

const LOGS = ['good', 'good2', 'bug1', 'bug2'];

export const bindingIn = (folder: string): string => readFileSync(join(folder, 'flow.bindings.yaml'), 'utf8');

/** A log is a file or a folder. */
export const logIn = (folder: string, name: string): string => (existsSync(join(folder, name)) ? name : `${name}.log`);

/** The exit codes of the two correct and the two faulty logs, such as `0011`. */
export async function exitCodes(folder: string): Promise<string> {
  let codes = '';
  for (const name of LOGS) {
    const { code } = await runIn(folder, ['check', 'flow.mmd', '--trace', logIn(folder, name)]);
    codes += String(code);
  }
  return codes;
}

function linesOf(path: string): string[] {
  const files = statSync(path).isDirectory() ? readdirSync(path).map((file) => join(path, file)) : [path];
  return files.flatMap((file) => readFileSync(file, 'utf8').split('\n'));
}

/** For each label that the correct log has: whether the first phrase of its entry is right, and whether it is in force. */
export function proposalsIn(folder: string): { label: string; isRight: boolean; isTaken: boolean }[] {
  const lines = linesOf(join(folder, logIn(folder, 'good')));
  const truth = JSON.parse(readFileSync(join(folder, 'truth.json'), 'utf8')) as Record<string, string | null>;
  const entries = bindingIn(folder).split(/^(?= {2}[^#\s])/m);
  return Object.entries(truth).flatMap(([label, pattern]) => {
    const isTrue = (line: string): boolean => pattern !== null && new RegExp(pattern).test(line);
    const entry = entries.slice(1).find((one) => one.split('\n')[0]?.includes(label)) ?? '';
    const [, phrase] = /line: \[?'((?:[^']|'')*)'/.exec(entry) ?? [];
    const find = compilePhrase((phrase ?? '\0').replaceAll("''", "'"));
    const selected = lines.filter((line) => find(line) !== undefined);
    const isRight = selected.filter(isTrue).length > 0.75 * selected.length;
    return lines.some(isTrue) ? [{ label, isRight, isTaken: /^.*line: /.test(entry) }] : [];
  });
}
