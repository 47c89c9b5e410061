import { basename } from 'node:path';
import type { SpecResult } from '../../checking/shards/index.ts';
import type { ContractMessage } from '../../core/contract/index.ts';
import type { LoadedSpec } from '../input/specs.ts';
import type { SavedResult } from './result-file.ts';

/** Puts saved results in the order of `specs`. If the specs are not the same, returns the name of one that differs. */
export function alignResults(saved: SavedResult, specs: readonly LoadedSpec[]): readonly SpecResult[] | string {
  const unused: (string | null)[] = saved.specs.map(fingerprintOf);
  const positions = specs.map((spec) => {
    const position = unused.indexOf(fingerprintOf(spec));
    if (position >= 0) unused[position] = null;
    return position;
  });
  const different = specs[positions.indexOf(-1)] ?? saved.specs.find((_, at) => unused[at] !== null);
  return different?.contract.spec.name ?? positions.flatMap((at) => saved.results[at] ?? []);
}

/** Ignores folders, because each shard may have its checkout in a different place. */
const fingerprintOf = ({ contract }: LoadedSpec): string =>
  JSON.stringify(
    // Up to 0.10.0, a contract had `isRecorded`, and no `written`.
    {
      ...contract,
      inlined: undefined,
      written: undefined,
      isRecorded: undefined,
      messages: contract.messages.map(withoutStem),
    },
    (name, value: unknown) =>
      (name === 'file' || name === 'binding') && typeof value === 'string'
        ? basename(value.replaceAll('\\', '/'))
        : value,
  );

/** A stem follows from the labels, and the results of earlier releases have none. */
const withoutStem = (message: ContractMessage): ContractMessage => ({
  ...message,
  match: { ...message.match, stem: undefined },
});
