import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';

/** A preparation long before its query looks like a second query, so its arrow in a diagram from an earlier `record` stays required. */
export function recordAgainNotes({ isRecorded, drawn }: Contract, instances: readonly InstanceVerdict[]): string[] {
  if (isRecorded !== true) return [];
  const missing = instances.flatMap(({ violations }) => violations.filter(({ kind }) => kind === 'missing'));
  const isDrawnTwice = [...new Set(missing.map(({ arrow }) => drawn[arrow ?? -1]?.text ?? ''))].some(
    (label) =>
      /^(?:SELECT|INSERT|UPDATE|DELETE) \w/u.test(label) && drawn.filter(({ text }) => text === label).length > 1,
  );
  return isDrawnTwice
    ? ['an earlier release drew a prepared statement twice; if it recorded this diagram, run `record` again']
    : [];
}
