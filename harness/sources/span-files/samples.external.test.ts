import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { externalData } from '../../testing/jest/external-data.ts';
import { collectTrace } from '../../core/trace/index.ts';
import { holdsSpans, openSpanSource } from './index.ts';

test.each(['otlp', 'jaeger', 'zipkin'])('third-party %s samples are read', async (format) => {
  const folder = externalData(`samples/${format}`);
  expect(readdirSync(folder)).not.toEqual([]);
  for (const name of readdirSync(folder)) {
    const bytes = readFileSync(join(folder, name));
    const input = { name, read: () => [bytes] };
    const source = await openSpanSource([input]);
    const { value, diagnostics } = await collectTrace(source).finally(source.dispose);
    const isLogs = bytes.includes('resourceLogs');
    expect([name, await holdsSpans(input), value.events.length > 0, diagnostics.map(({ code }) => code)]).toEqual([
      name,
      true,
      !isLogs,
      isLogs ? ['SPN406'] : [],
    ]);
  }
});
