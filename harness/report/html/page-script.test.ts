import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from '@jest/globals';
import { build, stop } from 'esbuild';
import { STYLE } from './style.ts';

const GENERATED = new URL('page-script.generated.ts', import.meta.url);

const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL('../page/main.ts', import.meta.url))],
  bundle: true,
  write: false,
  format: 'iife',
  target: 'es2022',
  // Minified identifiers would change with every edit to an imported file, even to its unused parts.
  minifyWhitespace: true,
  minifySyntax: true,
});
const script = outputFiles[0]!.text;
afterAll(() => stop());

test('the embedded script is up to date with page/ (rebuild: npm run test:accept -- page-script)', () => {
  const source = [
    '// Generated from ../page/main.ts by "npm run test:accept -- page-script". Do not edit.',
    `export const SCRIPT_HASH: string = 'sha256-${createHash('sha256').update(script).digest('base64')}';`,
    `export const SCRIPT: string = ${JSON.stringify(script)};`,
    '',
  ].join('\n');
  if (process.env['REWRITE'] !== undefined) writeFileSync(GENERATED, source);
  expect(readFileSync(GENERATED, 'utf8').replaceAll('\r\n', '\n') === source).toBe(true);
});

test('the script cannot end its element early', () => {
  expect(script).not.toMatch(/<\/script|<!--/i);
});

test('script and styles take at most 120 kB', () => {
  expect(Buffer.byteLength(script + STYLE)).toBeLessThanOrEqual(120_000);
});
