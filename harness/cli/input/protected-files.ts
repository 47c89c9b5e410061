import { fileTypeOf, loadDocument } from '../../notations/lazy.ts';
import { isOwnOutput } from '../gate/own-outputs.ts';
import { readStart } from './file-start.ts';

/** The kinds of file that are the user's work, and that an output must not replace by accident. */
export type InputKind = 'diagram' | 'binding' | 'trace' | 'configuration' | 'document';

const INSPECTED_BYTES_MAX = 4 * 1024 * 1024;
const TRACE_FILE = /\.(?:ndjson|jsonl|pb|binpb|otlp|json\.gz)(?:\.gz)?$/i;
const DOCUMENT_FILE = /\.(?:md|markdown|mdx|rst|adoc|asciidoc)$/i;
const TRACE_FIELD = /"(?:resourceSpans|traceID|traceId|auditID)"\s*:|"kind"\s*:\s*"(?:begin|call|reply|async)"/;
/** Verdicts and SARIF logs quote events too. */
const RESULT_START = /^\s*\{\s*"(?:v|version|\$schema)"\s*:/;

/** Whether a text is an HTML or Markdown report of ours. Reports quote diagrams, but are not specs. */
export const isOwnReport = (text: string): boolean =>
  /^<!-- asdrawn/.test(text) ||
  (/^<!doctype html>[^]{0,600}default-src (?:'|&#39;)none/.test(text) && text.includes('asdrawn'));

/** Which kind of input an existing regular file is, by its name and content. Null for anything else. */
export async function inputKindOf(file: string): Promise<InputKind | null> {
  const text = (await readStart(file, INSPECTED_BYTES_MAX)).toString();
  if (text === '' || isOwnReport(text) || isOwnOutput(text) || RESULT_START.test(text)) return null;
  if (/\.bindings\.ya?ml$/i.test(file)) return 'binding';
  if (/asdrawn\.config\.ya?ml$/i.test(file)) return 'configuration';
  if (TRACE_FILE.test(file) || (/^\s*[{[]/.test(text) && TRACE_FIELD.test(text.slice(0, 4096)))) return 'trace';
  if (fileTypeOf(file) === null) return null;
  const { diagrams } = await loadDocument(text, file, { isDiscovered: true });
  if (diagrams.length > 0) return 'diagram';
  return DOCUMENT_FILE.test(file) ? 'document' : null;
}
