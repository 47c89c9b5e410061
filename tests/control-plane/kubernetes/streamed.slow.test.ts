import { describe, expect, test } from '@jest/globals';
import { check, checkStream } from '../../../harness/checking/driver/index.ts';
import { readTraceText, type Contract, type SpecVerdict } from '../../../harness/index.ts';
import { caseCount } from '../../../harness/testing/jest/case-count.ts';
import { byteSourceOf, withSortedInstances } from '../../../harness/testing/generators/stream-cases.ts';
import { CREATIONS, DELETIONS, recordingText } from './testing/kubernetes-recordings.ts';
import { loadContract, SEED_FILES } from '../../specs/testing/load-specs.ts';

const contracts: readonly Contract[] = SEED_FILES.flatMap((file) =>
  loadContract(file, file.replace(/\.[^.]*$/, '.kubernetes.bindings.yaml')),
);

/** The streamed and the in-memory verdict of each contract. */
async function bothWays(name: string, text: string): Promise<readonly (readonly [SpecVerdict, SpecVerdict])[]> {
  const { verdicts } = await checkStream(contracts, byteSourceOf(text, name, 10_007), { complete: true });
  const { value } = readTraceText(text, name);
  return contracts.map((contract, index) => [
    withSortedInstances(verdicts[index])!,
    withSortedInstances(check(contract, value, { complete: true }))!,
  ]);
}

describe('a streamed recording of Kubernetes', () => {
  test.each([...CREATIONS, ...DELETIONS])('%s gets the same verdicts as in memory', async (name) => {
    const pairs = await bothWays(`${name}.ndjson`, recordingText(name));
    expect(pairs).toHaveLength(contracts.length);
    for (const [streamed, inMemory] of pairs) expect(streamed).toEqual(inMemory);
  });

  test('gets the same verdicts as in memory when events are missing', async () => {
    let violations = 0;
    for (const name of ['a-deployment-create-3', 'd-pod-create', 'repeat-d3-e-pod-delete'])
      for (const every of [7, 11, 29].slice(0, caseCount(1, 3))) {
        const lines = recordingText(name).split('\n');
        const text = lines.filter((_, index) => index === 0 || index % every !== 0).join('\n');
        for (const [streamed, inMemory] of await bothWays(`${name}.ndjson`, text)) {
          expect(streamed).toEqual(inMemory);
          violations += inMemory.instances.filter(({ outcome }) => outcome === 'violates').length;
        }
      }
    expect(violations).toBeGreaterThan(0);
  });
});
