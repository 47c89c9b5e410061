import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import { verdictIo } from '../../testing/cli/capture-io.ts';
import type { RunVerdict } from '../../core/verdict/index.ts';
import { runProgram } from '../index.ts';

const SHOP = fileURLToPath(new URL('../../extras/spans/testdata/shop/', import.meta.url));
const PLANTUML = fileURLToPath(new URL('testdata/shop.puml', import.meta.url));

test.each(readdirSync(SHOP).filter((name) => name.endsWith('.gz')))(
  'the shop diagram gets the same verdict in PlantUML as in Mermaid on %s',
  async (trace) => {
    const io = verdictIo();
    const code = await runProgram(
      io,
      ['check', `${SHOP}technical.mmd`, PLANTUML, '--trace', SHOP + trace, '--json'],
      '0.0.0',
    );
    expect(code).toBe(trace.startsWith('good') ? 0 : 1);
    // The two files have each arrow on the same line. A remedy edits the text, so it differs between dialects.
    const { specs } = JSON.parse(io.printed().replaceAll(PLANTUML, `${SHOP}technical.mmd`), (key, value: unknown) =>
      ['spec', 'file', 'column', 'remedies', 'isRemedySearchCut'].includes(key) ? undefined : value,
    ) as RunVerdict;
    expect(specs).toHaveLength(2);
    expect(specs[1]).toEqual(specs[0]);
  },
);
