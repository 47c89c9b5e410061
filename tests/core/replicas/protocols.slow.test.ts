import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import {
  check,
  checkStream,
  compileContract,
  readBinding,
  readDocument,
  readTraceText,
  type Contract,
} from '../../../harness/index.ts';
import { PROTOCOLS, simulate } from '../../../harness/testing/replicas/known-protocols.ts';
import { withRemarks } from '../../../harness/testing/transcripts/verdict-remarks.ts';

const read = (file: string) => readFileSync(join(import.meta.dirname, file));

const contractOf = (file: string, binding = '{}') =>
  compileContract(readDocument(String(read(file)), file).value[0]!, readBinding(binding, 'flow.bindings.yaml').value)
    .value;

/** In memory and in partitions: the outcome, and for a pass the number of notes that `--sure` counts. */
async function resultsOf(contract: Contract, text: string) {
  const source = { name: 'trace.json', bytes: () => Readable.from([Buffer.from(text)]) };
  const { verdicts } = await checkStream([contract], source, { complete: true, batchEvents: 10 });
  return [check(contract, readTraceText(text, 'trace.json').value, { complete: true }), ...verdicts].map((verdict) => {
    const { outcome, unchecked = 0 } = withRemarks(verdict);
    return outcome === 'conforms' ? `conforms, ${unchecked} unchecked` : outcome;
  });
}

const PASSES = ['conforms, 0 unchecked', 'conforms, 0 unchecked'];
const FAILS = ['violates', 'violates'];

describe.each(Object.entries(PROTOCOLS))('%s', (name, protocol) => {
  const contract = contractOf(`protocols/${name}.mmd`);
  const faults = protocol.sizes.flatMap((size) =>
    Object.entries(protocol.bugs).flatMap(([bug, smallest]) => (size >= smallest ? { size, bug } : [])),
  );

  test.each(protocol.sizes)('conforms with %d replicas', async (size) => {
    expect(await resultsOf(contract, JSON.stringify(simulate(protocol, size)))).toEqual(PASSES);
  });

  test.each(faults)('violates with $size replicas and the bug "$bug"', async ({ size, bug }) => {
    expect(await resultsOf(contract, JSON.stringify(simulate(protocol, size, bug)))).toEqual(FAILS);
  });
});

describe.each([3, 4, 5, 7])('elections among %d nodes', (size) => {
  const contract = contractOf('etcd-election/election.mmd', String(read('etcd-election/election.bindings.yaml')));
  const traceOf = (kind: string) => String(gunzipSync(read(`etcd-election/${kind}-${size}.jsonl.gz`)));

  test('conform', async () => {
    expect(await resultsOf(contract, traceOf('good'))).toEqual(PASSES);
  });

  test('violate if half of the votes are enough', async () => {
    expect(await resultsOf(contract, traceOf('bad'))).toEqual(FAILS);
  });
});
