/** Silence is no evidence: an empty log beside others may be that of a node that has not flushed its output. */
import { basename } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { lifelineNamed, type Contract } from '../../core/contract/index.ts';
import { fileError, warning } from '../files/files.ts';

const HINT = 'its writer may buffer its output, or log to another file; if it had nothing to log, leave this file out';

/** `cache` for `logs/cache-2.log.1`. */
const writerOf = (file: string): string => basename(file).replace(/[-_]?\d*(?:\..*)?$/, '');

/**
 * A diagnostic for each empty file, unless another replica or rotation of its name has lines. It is an error if the file
 * is named after the sender of a drawn arrow, since neither a pass nor a missing message could be trusted.
 */
export function emptyLogProblems(
  empty: readonly string[],
  others: readonly string[],
  contracts: readonly Contract[],
): readonly Diagnostic[] {
  const writers = new Set(others.map(writerOf));
  return empty
    .filter((file) => !writers.has(writerOf(file)))
    .map((file) =>
      contracts.some((contract) => isSender(writerOf(file), contract))
        ? fileError('CLI408', file, `this log is empty, but ${writerOf(file)} sends drawn messages`, HINT)
        : warning('CLI408', file, 'this log is empty', HINT),
    );
}

const isSender = (name: string, { lifelines, messages }: Contract): boolean =>
  messages.some(({ from }) => from === lifelineNamed(lifelines, name));
