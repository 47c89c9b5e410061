import { maskData, maskText } from '../secrets/index.ts';
import { renderHtml } from './html.ts';
import { renderJson } from './json.ts';
import { renderJunit } from './junit.ts';
import { renderText } from './text.ts';
import type { Reporter, ReportInput } from './types.ts';

function maskSecrets(input: ReportInput): ReportInput {
  if (input.showSecrets === true) return input;
  // Reports quote only the specs. The other sources include the trace, which can be very large.
  const specFiles = new Set(input.run.specs.map(({ spec }) => spec.file));
  const quoted = [...input.sources].filter(([file]) => specFiles.has(file));
  return {
    ...input,
    run: maskData(input.run),
    diagrams: maskData(input.diagrams),
    sources: new Map(quoted.map(([file, text]) => [file, maskText(text)])),
  };
}

/** Secrets are masked here, before any reporter truncates or escapes them. */
const masked =
  (render: Reporter['render']): Reporter['render'] =>
  (input: ReportInput) =>
    render(maskSecrets(input));

/** Every report there is. A new one is a file and a row. */
export const reporters: readonly Reporter[] = [
  { name: 'text', extension: 'txt', render: masked(renderText) },
  { name: 'html', extension: 'html', render: masked(renderHtml) },
  { name: 'junit', extension: 'xml', render: masked(renderJunit) },
  { name: 'json', extension: 'json', render: masked(renderJson) },
];
