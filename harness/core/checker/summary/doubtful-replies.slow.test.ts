import { expect, test } from '@jest/globals';
import { check, checkStream } from '../../../checking/driver/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { table } from '../../../testing/transcripts/log-tables.ts';
import { byteSourceOf } from '../../../testing/generators/stream-cases.ts';
import { readTraceText } from '../../trace/index.ts';

const paid = (reply: string): string => `W>S bestellen; S>B buchen; B>S ${reply}; S>D liefern`;
const ORDER = 'W-)S: bestellen; S->>B: buchen; B-->>S: der Beleg; S-)D: liefern';

table('a reply in prose that reports a failure in another language', ORDER, [
  ['blocked', 'in every run', `${paid('Fehler')}; ${paid('Fehler')}`],
  ['blocked', 'in a later run', `${paid('erledigt')}; ${paid('abgelehnt')}`],
  ['blocked', 'without word boundaries', paid('支付失败')],
  ['blocked', 'a success', `${paid('erledigt')}; ${paid('fehlerfrei')}`],
  ['blocked', 'a negation is no failure', paid('keine')],
  ['violates', 'another fault remains one', 'W>S bestellen; S>B buchen; B>S Fehler'],
]);

table('a diagram that draws the failure', `${ORDER}; opt Fehler; S-)W: absagen; end`, [
  ['blocked', 'may have that reply', `${paid('Fehler')}; S>W absagen`],
]);

/** The outcomes in memory and from an index. The diagram has a warning, which `table` does not allow. */
async function outcomesOf(replies: readonly string[], arrow = 'Ready'): Promise<string[]> {
  const arrows = `A-)C: open; opt; A->>B: read; end; opt; A->>B: write; end; B-->>A: ${arrow}`;
  const diagrams = readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value;
  const contracts = diagrams.map((diagram) => compileContract(diagram, []).value);
  const events = [['A', 'C', 'open'], ['A', 'B', 'read'], ...replies.map((type) => ['B', 'A', type])];
  const text = events.map(([from, to, type]) => `${JSON.stringify({ from, to, type })}\n`).join('');
  const inMemory = contracts.map((contract) => check(contract, readTraceText(text, 't').value, { complete: true }));
  const { verdicts } = await checkStream(contracts, byteSourceOf(text), { complete: true });
  return [...inMemory, ...verdicts].map(({ outcome }) => outcome);
}

test('a reply that no call can be paired with does not pass if the trace has it', async () => {
  expect(await outcomesOf(['Ready', 'Ready'])).toEqual(['inconclusive', 'inconclusive']);
  expect(await outcomesOf(['ready'], 'Ready(state)')).toEqual(['inconclusive', 'inconclusive']);
});

test('in prose, it does not pass either', async () => {
  expect(await outcomesOf(['17'], 'the number left')).toEqual(['inconclusive', 'inconclusive']);
});
