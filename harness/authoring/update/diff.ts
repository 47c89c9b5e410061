import { formatPatch, OMIT_HEADERS, structuredPatch } from 'jsdiff';

/** A unified diff of one file, as `git apply` and `patch -p1` read it. `before` is null for a new file. */
export function unifiedDiff(file: string, before: string | null, after: string | null): string {
  if (before === after) return '';
  const path = file.replaceAll('\\', '/').replace(/^\.?\//u, '');
  const hunks = formatPatch(structuredPatch('', '', before ?? '', after ?? '', '', '', { context: 3 }), OMIT_HEADERS);
  return `--- ${before === null ? '/dev/null' : `a/${path}`}\n+++ b/${path}\n${hunks}`;
}
