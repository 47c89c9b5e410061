import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../jest/case-count.ts';
import { Tally } from '../oracle/tally.ts';
import { toMermaid } from './diagram.ts';
import { LAYOUTS } from './execute.ts';
import { AMOUNTS } from './fan-outs.ts';
import { FORMATS } from './formats.ts';
import { constructNames } from './plan.ts';
import { programsWithFanOuts, programsWithoutFanOuts } from './programs.ts';
import { BUGS } from './thread.ts';
import { faultOf, recordingOf, resultsOf, trials, type Result, type Trial } from './trials.ts';

const TRIALS = Number(process.env['EXECUTIONS_TRIALS'] ?? caseCount(200, 1000));

const SITUATIONS = [
  'overtaking',
  'lost message in a counted copy',
  'lost message of a crossed arrow',
  'member contacted after the reply to the client',
  'heartbeat with pong',
  'heartbeat with OK',
  ...AMOUNTS.map((amount) => `count of ${amount}`),
];

// The last three tests read the counts of the first two.
describe('generated diagrams, executed as programs', () => {
  const correct = new Tally();
  const faulty = new Tally();

  /** What an execution exercises counts only if it gets the right verdict, and not an inconclusive one. */
  function count({ layout, format }: Trial, { execution: { bug, exercised }, oracle, outcome }: Result): void {
    const tally = bug === undefined ? correct : faulty;
    for (const name of ['all', oracle, outcome]) tally.add(name);
    if (outcome !== (bug === undefined ? 'passes' : 'violates')) return;
    for (const name of [layout.name, format.name, bug ?? exercised].flat()) tally.add(name);
  }

  function checkTrial(trial: Trial): void {
    for (const result of resultsOf(trial)) {
      const fault = faultOf(result);
      if (fault !== undefined) {
        const files = recordingOf(trial, result.execution).map(([name, text]) => `${name}.jsonl:\n${text}`);
        throw new Error([fault, ...result.reasons, toMermaid(trial.program.items), ...files].join('\n'));
      }
      count(trial, result);
    }
  }

  test.each([
    ['without fan-outs', trials(programsWithoutFanOuts, FORMATS)],
    // Separate logs do not support fan-outs.
    [
      'with fan-outs',
      trials(
        programsWithFanOuts,
        FORMATS.filter(({ flag }) => flag === '--trace'),
      ),
    ],
  ])('%s, no correct execution violates, and no faulty one passes --sure', async (_, arbitrary) => {
    await fc.assert(fc.property(arbitrary, checkTrial), { numRuns: TRIALS });
  });

  test('nearly all executions get a definite verdict', () => {
    expect(correct.frequent({ inconclusive: 0.05, 'passes with a note': 0.05 }, correct.count('all'))).toEqual([]);
    expect(faulty.frequent({ inconclusive: 0.01, 'passes with a note': 0.1 }, faulty.count('rejected'))).toEqual([]);
    expect(faulty.frequent({ undecided: 0.1, allowed: 0.4 }, faulty.count('all'))).toEqual([]);
  });

  test('every construct, situation, layout and format occurs in an execution that passes', () => {
    const names = [...constructNames, ...SITUATIONS, ...[...LAYOUTS, ...FORMATS].map(({ name }) => name)];
    expect(names.filter((name) => correct.count(name) === 0)).toEqual([]);
  });

  test('every bug is caught, and every format catches some', () => {
    const names = [...BUGS, ...FORMATS.map(({ name }) => name)];
    expect(names.filter((name) => faulty.count(name) === 0)).toEqual([]);
  });
});
