import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, readTraceText, type Contract } from '../../index.ts';
import { caseCount } from '../jest/case-count.ts';
import { toMermaid } from './diagram.ts';
import { correctExecution, LAYOUTS, type Execution } from './execute.ts';
import { FORMATS, logOf } from './formats.ts';
import { cyclic } from './plan.ts';
import { programsWithFanOuts, programsWithoutFanOuts } from './programs.ts';
import { CHECK_OPTIONS, contractOf, executionsOf, reasonsOf, trials, type Trial } from './trials.ts';

const numRuns = Number(process.env['EXECUTIONS_TRIALS'] ?? caseCount(12, 300));
const formats = FORMATS.filter(({ flag }) => flag === '--trace');

type Style = (number: number) => string;
const styles = fc.constantFrom<Style>(
  (number) => `node${number}`,
  (number) => `127.0.0.1:${5300 + number}`,
  (number) => `10.0.0.${number}`,
);

const textOf = ({ format }: Trial, { messages }: Pick<Execution, 'messages'>): string =>
  Object.values(format.files(logOf(messages)))[0]!
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');

function renamed(text: string, nodes: readonly string[], style: Style): string {
  const names = new Map<string, string>();
  return text.replace(/"([^"]*)"/g, (whole, name: string) =>
    nodes.includes(name) ? `"${names.getOrInsertComputed(name, () => style(names.size + 1))}"` : whole,
  );
}

function resultOf(trial: Trial, contract: Contract, text: string) {
  const verdict = check(contract, readTraceText(text, 'trace').value, CHECK_OPTIONS);
  return {
    outcome: verdict.outcome,
    details: [...reasonsOf(verdict), toMermaid(trial.program.items), text].join('\n'),
  };
}

test("renaming a group's nodes reverses no verdict", async () => {
  const kept: boolean[] = [];
  const property = fc.property(trials(programsWithFanOuts, formats), styles, (trial, style) => {
    const contract = contractOf(trial);
    for (const execution of executionsOf(trial)) {
      const text = textOf(trial, execution);
      const before = resultOf(trial, contract, text).outcome;
      const { outcome, details } = resultOf(trial, contract, renamed(text, trial.program.members.Replica, style));
      if ([before, outcome].sort().join() === 'conforms,violates')
        throw new Error(`It no longer ${before}: ${details}`);
      kept.push(before === outcome);
    }
  });
  await fc.assert(property, { numRuns });
  expect(kept.filter(Boolean).length / kept.length).toBeGreaterThan(0.9);
});

test('a drawn message that goes to another drawn participant never passes, whatever the nodes are called', async () => {
  let faults = 0;
  const programs = fc.oneof(programsWithoutFanOuts, programsWithFanOuts);
  const property = fc.property(trials(programs, formats), styles, fc.nat(99), fc.nat(9), (given, style, at, other) => {
    const trial = { ...given, layout: LAYOUTS.find(({ hasIds }) => hasIds)!, hasHeartbeats: false };
    const contract = contractOf(trial);
    const { messages } = correctExecution(trial);
    const nodes = [...new Set(messages.flatMap(({ from, to }) => [from, to]))];
    const wrong = cyclic(
      messages.filter(({ kind }) => kind === 'call' || kind === 'async'),
      at,
    );
    const participantOf = (node: string): string => node.replace(/-\d+$/, '');
    const to = cyclic(
      nodes.filter((node) => participantOf(node) !== participantOf(wrong.to)),
      other,
    );
    // The wrong node answers, as the right one would have.
    for (const reply of messages.filter(({ kind, handling }) => kind === 'reply' && handling === wrong))
      Object.assign(reply, { from: to });
    Object.assign(wrong, { to });
    const text = textOf(trial, { messages });
    // Without an optional message, the run is still correct.
    if (resultOf(trial, contract, text).outcome === 'conforms') return;
    faults += 1;
    const { outcome, details } = resultOf(trial, contract, renamed(text, nodes, style));
    if (outcome === 'conforms') throw new Error(`"${wrong.text}" went to ${to}: ${details}`);
  });
  await fc.assert(property, { numRuns: 3 * numRuns });
  expect(faults).toBeGreaterThan(numRuns);
});
