import { expect, test } from '@jest/globals';
import { check, checkStream, compileContract, readDocument, type CheckOptions } from '../../../../index.ts';
import { readShorthand } from '../../../../testing/index.ts';
import { byteSourceOf, ndjsonOf } from '../../../../testing/generators/stream-cases.ts';

const DIAGRAM = `sequenceDiagram
Client-)Boss: write
loop for each peer, until a majority sent yes
  Boss-)Peer: ask
  alt
    Peer-)Boss: yes
  else
    Peer-)Boss: no
  end
end
Boss-)Client: done`;
const contract = compileContract(readDocument(DIAGRAM, 'flow.mmd').value[0]!, []).value;
const PEERS = Array.from({ length: 21 }, (_, at) => `peer-${at + 1}`);

/** Other peers answer in each run, and the rest never do. So every answer may be that of many earlier runs. */
function runWith(votes: number, run: number): string[] {
  const voters = [...PEERS, ...PEERS].slice(run % PEERS.length).slice(0, votes + 3);
  return [
    'Client -> Boss write',
    ...PEERS.map((peer) => `Boss -> ${peer} ask`),
    ...voters.map((peer, at) => `${peer} -> Boss ${at < 3 ? 'no' : 'yes'}`),
    'Boss -> Client done',
  ];
}

const verdictOf = (lines: readonly string[], options: CheckOptions = {}) =>
  check(contract, readShorthand(lines.join('\n')), { complete: true, ...options });

test('one short quorum is found among many runs whose answers have no links', () => {
  const { instances } = verdictOf(Array.from({ length: 30 }, (_, run) => runWith(run === 25 ? 10 : 11, run)).flat());
  expect(instances).toHaveLength(30);
  expect(instances.filter(({ outcome }) => outcome !== 'conforms')).toMatchObject([
    { run: 26, outcome: 'violates', violations: [{ count: { answered: 10, needed: 11, size: 21 } }] },
  ]);
});

test('a search that reaches its limit is inconclusive, and names the option that raises it', () => {
  const overlapping = runWith(10, 0).flatMap((line) => [line, line, line]);
  const { outcome, instances } = verdictOf(overlapping, { orderStatesMax: 1 });
  expect(outcome).toBe('inconclusive');
  expect(instances[0]?.finding).toMatchObject({ kind: 'limit', option: 'orderStatesMax' });
});

test.each([
  ['ask', 'inconclusive'],
  ['ping', 'conforms'],
])('in a streamed trace, an unknown node that first gets "%s" at the end: %s', async (label, outcome) => {
  const lines = [
    'Boss -> east hello',
    ...Array.from({ length: 30 }, (_, run) => runWith(11, run)).flat(),
    `Boss -> east ${label}`,
  ];
  const source = byteSourceOf(ndjsonOf(readShorthand(lines.join('\n'))));
  const { verdicts } = await checkStream([contract], source, { complete: true, batchEvents: 0 });
  expect(verdicts[0]?.outcome).toBe(outcome);
});
