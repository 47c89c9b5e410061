import { expect, test } from '@jest/globals';
import { exampleCandidates, examplesEntry } from '../core/contract/index.ts';
import { compileContract, firstBinding, readDocument, readTraceText, recordDiagrams } from '../index.ts';
import type { Diagram, Trace } from '../index.ts';
import { compileLines } from './bind/verify.ts';

/** Three writes, each of which the leader copies to three followers. It answers when `awaited` of them have. */
function writes(leader: string, stem: string, awaited = 3): Trace {
  const followers = [1, 2, 3].map((number) => `${stem}-${number}`);
  const events = [0, 1, 2].flatMap((run) => {
    const acks = [...followers.slice(run), ...followers.slice(0, run)].map((one) => [one, leader, 'ack']);
    return [
      ['client', leader, 'write'],
      ...followers.map((one) => [leader, one, 'append']),
      ...acks.toSpliced(awaited, 0, [leader, 'client', 'done']),
    ].map(([from, to, message]) => JSON.stringify({ from, to, message, traceId: `t${run}` }));
  });
  return readTraceText(events.join('\n'), 'trace').value;
}

function diagramOf(text: string): Diagram {
  const [diagram] = readDocument(text, 'flow.mmd').value;
  if (diagram === undefined) throw new Error(`no diagram in ${text}`);
  return diagram;
}

const recorded = (trace: Trace): string => recordDiagrams(trace).diagrams[0]?.text ?? '';

test.each([
  [3, 'loop for each follower\n'],
  [2, 'loop for each follower, until a majority\n'],
])('record draws a fan-out inside its request, if %d answers are awaited', (awaited, loop) => {
  const text = recorded(writes('leader', 'follower', awaited));
  expect(text).toContain(`client->>leader: write\n    ${loop}`);
  expect(text).not.toMatch(/^\s*par\b/m);
});

test('the suggested examples leave out the node that calls the others, and compile', () => {
  const diagram = diagramOf(recorded(writes('node-0', 'node')));
  const candidates = exampleCandidates(compileContract(diagram, []).value);
  expect(candidates).toEqual([['node-1', 'node-2', 'node-3']]);
  expect(compileLines(diagram, candidates.map(examplesEntry))).not.toBeNull();
});

test('bind gives one pattern to the roles that numbered nodes share', () => {
  const arrows = 'client->>Chair: write\nloop for each delegate\nChair->>Delegate: append\nDelegate-->>Chair: ack\nend';
  const { text, sample } = firstBinding(
    diagramOf(`sequenceDiagram\n${arrows}\nChair-->>client: done\n`),
    writes('site-0', 'site'),
  );
  expect(text).toMatch(/participants:\n {2}Chair: site-\* .*\n {2}Delegate: site-\* /);
  expect(sample?.outcome).toBe('conforms');
});
