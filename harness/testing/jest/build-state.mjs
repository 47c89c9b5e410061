// Tells whether the bundled CLI must be built again before the tests (build-cli.mjs).
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** harness/packaging/bundle.mjs writes these first and last. */
const OUTPUTS = ['dist/bundle.cjs', 'dist/THIRD-PARTY-LICENSES.txt'];
const INPUTS = ['harness', 'package.json', 'package-lock.json'];
const NOT_BUNDLED = /^(?:testdata|testing)$|\.test\.ts$|\.md$/;

/**
 * True if the last build was complete, and no source was edited, added or removed after it.
 * @param {string} root
 * @returns {boolean}
 */
export function isBuildCurrent(root) {
  const [first, last] = OUTPUTS.map((file) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs);
  return first <= last && INPUTS.every((input) => lastChangeOf(join(root, input)) < first);
}

/**
 * @param {string} path
 * @returns {number}
 */
function lastChangeOf(path) {
  const stats = statSync(path);
  const names = stats.isDirectory() ? readdirSync(path).filter((name) => !NOT_BUNDLED.test(name)) : [];
  return Math.max(stats.mtimeMs, ...names.map((name) => lastChangeOf(join(path, name))));
}
