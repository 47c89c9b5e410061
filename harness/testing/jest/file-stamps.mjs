// Tells watch mode whether files have changed.
import { createHash } from 'node:crypto';
import { lstatSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');

/** Everything that a diagram's verdict depends on, except the diagram and its binding. */
export const CODE = ['harness', 'reference-impl', 'tests/specs/testing', 'package-lock.json'];

/** Tests may write to these, and editors keep their swap files under hidden names. */
const IGNORED = /^(?:\..*|node_modules|__pycache__|testdata|reports|dist)$/;

/**
 * A text that changes when a file at or below these paths is saved, added, renamed or deleted.
 * @param {string[]} paths
 * @returns {string}
 */
export function stampOf(paths) {
  const versions = paths.flatMap((path) => versionsAt(resolve(ROOT, path)));
  return createHash('sha256').update(versions.join('\n')).digest('hex');
}

/**
 * @param {string} path
 * @returns {string[]}
 */
function versionsAt(path) {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return [`${path} ${stats.size} ${stats.ctimeMs}`];
  const names = namesIn(path).filter((name) => !IGNORED.test(name));
  return names.flatMap((name) => versionsAt(join(path, name)));
}

/**
 * @param {string} folder
 * @returns {string[]}
 */
function namesIn(folder) {
  try {
    return readdirSync(folder);
  } catch (error) {
    // The folder was deleted a moment ago, as during a checkout.
    if (error.code === 'ENOENT') return [];
    throw error;
  }
}
