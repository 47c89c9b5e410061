import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, readTraceText } from '../../../harness/index.ts';
import { flatten, nodeOf, toMermaid, type Arrow } from '../../../harness/testing/executions/diagram.ts';
import { correctExecution, LAYOUTS } from '../../../harness/testing/executions/execute.ts';
import { FORMATS, logOf } from '../../../harness/testing/executions/formats.ts';
import { judge } from '../../../harness/testing/executions/oracle.ts';
import { cyclic } from '../../../harness/testing/executions/plan.ts';
import { programsWithFanOuts, programsWithoutFanOuts } from '../../../harness/testing/executions/programs.ts';
import type { Message } from '../../../harness/testing/executions/thread.ts';
import { CHECK_OPTIONS, contractOf, recordingOf, trials, valueOf, type Trial } from '../../../harness/testing/executions/trials.ts';
import { caseCount } from '../../../harness/testing/jest/case-count.ts';
import { Tally } from '../../../harness/testing/oracle/tally.ts';

const KINDS = { '->>': 'call', '-->>': 'reply', '-)': 'async', '-x': 'async' } as const;

const kindOf = ({ from, to, line }: Arrow): Message['kind'] => (from === to ? 'self' : KINDS[line]);

/** The message of an arrow, sent and received directly before the nth entry of the log, or after the last. */
function inserted({ program: { members } }: Trial, messages: readonly Message[], arrow: Arrow, nth: number): Message {
  const times = logOf(messages).map(({ time }) => time);
  const place = nth % (times.length + 1);
  const [before, after] = [times[place - 1] ?? Number(times[0]) - 1, times[place] ?? Number(times.at(-1)) + 1];
  const copy = { Replica: cyclic(members.Replica, nth), Shard: cyclic(members.Shard, nth) };
  const [from, to] = [nodeOf(arrow.from, copy), nodeOf(arrow.to, copy)];
  const [sent, received] = [(2 * before + after) / 3, (before + 2 * after) / 3];
  return { kind: kindOf(arrow), from, to, text: arrow.text, sent, received, holdsBack: 'none' };
}

const FORMATS_OF_ONE_FILE = FORMATS.filter(({ flag }) => flag === '--trace');
const ONE_REQUEST = { layout: cyclic(LAYOUTS, 0), hasHeartbeats: false, network: { loses: false, reorders: false } };

test.each([
  ['without fan-outs', programsWithoutFanOuts],
  ['with fan-outs', programsWithFanOuts],
])('%s, a run with one further drawn event passes only if the oracle allows it', async (_, programs) => {
  const tally = new Tally();
  const property = fc.property(trials(programs, FORMATS_OF_ONE_FILE), fc.noBias(fc.nat()), (generated, place) => {
    const trial = { ...generated, ...ONE_REQUEST };
    const { program, format } = trial;
    const [contract, execution] = [contractOf(trial), correctExecution(trial)];
    const arrows = flatten(program.items).filter((item) => item.kind === 'arrow');
    for (const [at, arrow] of arrows.entries()) {
      const messages = [...execution.messages, inserted(trial, execution.messages, arrow, place * (at + 1))];
      const [name, text] = cyclic(recordingOf(trial, { ...execution, messages }), 0);
      const { outcome } = check(contract, valueOf(readTraceText(text, name)), CHECK_OPTIONS);
      tally.add(outcome === 'conforms' ? 'passes' : `caught ${kindOf(arrow)}`);
      if (outcome === 'conforms' && judge(program.items, program.members, format.shows(logOf(messages))) === 'rejected')
        throw new Error([`a further "${arrow.text}" passes`, toMermaid(program.items), text].join('\n'));
    }
  });
  await fc.assert(property, { numRuns: caseCount(25, 1000), endOnFailure: true });
  const outcomes = ['passes', 'caught call', 'caught reply', 'caught async', 'caught self'];
  expect(outcomes.filter((name) => tally.count(name) === 0)).toEqual([]);
});
