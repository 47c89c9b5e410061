import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { ALIGNMENT_BOUNDS } from '../../core/checker/index.ts';
import { check, checkStream, compileContract, readDocument, readTraceText } from '../../index.ts';
import type { Contract, SpecVerdict } from '../../index.ts';
import { caseCount } from '../jest/case-count.ts';
import { toMermaid } from './diagram.ts';
import { correctExecution, faultyExecutions, LAYOUTS, type Execution } from './execute.ts';
import { FORMATS, logOf } from './formats.ts';
import { programsWithFanOuts, programsWithoutFanOuts } from './programs.ts';
import { trials, type Trial } from './trials.ts';
import { withDrawnField, withRequestField } from './drawn-ids.ts';

const numRuns = Number(process.env['EXECUTIONS_TRIALS'] ?? caseCount(12, 500));
const OPTIONS = { complete: true, alignment: { ...ALIGNMENT_BOUNDS, instancesMax: 0 } };

const overlapping = trials(
  fc.oneof(programsWithoutFanOuts, programsWithFanOuts),
  FORMATS.filter(({ flag }) => flag === '--trace'),
).map((trial): Trial => ({ ...trial, layout: LAYOUTS.find(({ hasIds }) => hasIds)! }));

const diagramOf = ({ program }: Trial, drawsAll: boolean) => toMermaid(withDrawnField(program.items, () => drawsAll));
const contractOf = (diagram: string): Contract =>
  compileContract(readDocument(diagram, 'flow.mmd').value[0]!, []).value;
const textOf = (events: readonly object[]) => events.map((event) => `${JSON.stringify(event)}\n`).join('');

const eventsOf = ({ format }: Trial, { messages }: Execution, keepsTraceId: boolean): object[] =>
  withRequestField(Object.values(format.files(logOf(messages)))[0]!, { keepsTraceId });

const inMemory = (contract: Contract, events: readonly object[]): SpecVerdict =>
  check(contract, readTraceText(textOf(events), 'trace').value, OPTIONS);

/** Bytes are always checked as a large trace is: in an index, one partition at a time. */
async function indexed(contract: Contract, events: readonly object[]): Promise<SpecVerdict> {
  const bytes = async function* () {
    yield await Promise.resolve(Buffer.from(textOf(events)));
  };
  return (await checkStream([contract], { name: 'trace', bytes }, { ...OPTIONS, batchEvents: 1 })).verdicts[0]!;
}

const explain = (diagram: string, events: readonly object[], { reason, instances }: SpecVerdict): string =>
  [
    reason,
    ...instances.flatMap((one) => one.reason ?? one.violations.map(({ text }) => text)),
    diagram,
    textOf(events),
  ].join('\n');

/** A heartbeat's `OK` has no drawn ID. Only trace IDs show that it is not a drawn `OK` that lacks one. */
const doubtsHeartbeat = ({ outcome, instances }: SpecVerdict): boolean =>
  outcome === 'inconclusive' && instances.some(({ reason }) => reason?.includes('call that has no reply arrow'));

/** A step that has the ID of another open call is nested in that call, and so is not the drawn one. Trace IDs show no nesting. */
const isInOtherCall = ({ outcome, unmatched, arrows }: SpecVerdict, { bug }: Execution): boolean =>
  bug === 'send early' &&
  outcome === 'conforms' &&
  unmatched.some(({ label }) => arrows.some(({ text }) => text === label));

describe('overlapping runs whose first arrow draws an ID', () => {
  test('have the same outcome without their trace IDs, also in an index', async () => {
    const seen = new Set<string>();
    let excused = 0;
    const property = fc.property(overlapping, fc.boolean(), async (trial, drawsAll) => {
      const diagram = diagramOf(trial, drawsAll);
      const contract = contractOf(diagram);
      for (const execution of [correctExecution(trial), ...faultyExecutions(trial, trial.bugs).slice(0, 3)]) {
        const { outcome } = inMemory(contract, eventsOf(trial, execution, true));
        const events = eventsOf(trial, execution, false);
        const verdicts = [inMemory(contract, events), await indexed(contract, events)];
        for (const verdict of verdicts.filter((one) => one.outcome !== outcome))
          if (doubtsHeartbeat(verdict) || isInOtherCall(verdict, execution)) excused++;
          else throw new Error(`${verdict.outcome}, but ${outcome} with IDs\n${explain(diagram, events, verdict)}`);
        if (execution.bug === undefined) expect(outcome).not.toBe('violates');
        seen.add(outcome);
      }
    });
    await fc.assert(property, { numRuns });
    expect([...seen]).toEqual(expect.arrayContaining(['conforms', 'violates']));
    expect(excused).toBeLessThanOrEqual(numRuns / 50);
  });
});
