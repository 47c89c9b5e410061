import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { build, stop } from 'esbuild';
import { STYLE } from './style.ts';

afterAll(() => stop());

describe.each([
  ['../page/main.ts', 'page-script.generated.ts'],
  ['../page/summary.ts', 'summary-script.generated.ts'],
  ['../../authoring/review-page/script/main.ts', '../../authoring/review-page/script.generated.ts'],
])('the script %s', (entry, output) => {
  const generated = new URL(output, import.meta.url);
  let script = '';

  beforeAll(async () => {
    const { outputFiles } = await build({
      entryPoints: [fileURLToPath(new URL(entry, import.meta.url))],
      bundle: true,
      write: false,
      format: 'iife',
      target: 'es2022',
      // Minified identifiers would change with every edit to an imported file, even to its unused parts.
      minifyWhitespace: true,
      minifySyntax: true,
    });
    script = outputFiles[0]!.text;
  });

  test('is embedded in its current form (rebuild: npm run test:accept -- page-script)', () => {
    const source = [
      `// Generated from ${entry} by "npm run test:accept -- page-script". Do not edit.`,
      `export const SCRIPT_HASH: string = 'sha256-${createHash('sha256').update(script).digest('base64')}';`,
      `export const SCRIPT: string = ${JSON.stringify(script)};`,
      '',
    ].join('\n');
    if (process.env['REWRITE'] !== undefined) writeFileSync(generated, source);
    expect(readFileSync(generated, 'utf8').replaceAll('\r\n', '\n') === source).toBe(true);
  });

  test('uses no method that only the newest browsers have', () => {
    expect(script).not.toContain('getOrInsert');
  });

  test('cannot end its element early', () => {
    expect(script).not.toMatch(/<\/script|<!--/i);
  });

  test('takes at most 120 kB with the styles', () => {
    expect(Buffer.byteLength(script + STYLE)).toBeLessThanOrEqual(120_000);
  });
});
