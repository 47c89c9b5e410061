import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, compileContract, readBinding, readDocument, readTraceText } from '../../../harness/index.ts';
import { flatten, nodeOf, toMermaid, type Arrow } from '../../../harness/testing/executions/diagram.ts';
import { correctExecution, LAYOUTS } from '../../../harness/testing/executions/execute.ts';
import { FORMATS, logOf } from '../../../harness/testing/executions/formats.ts';
import { judge } from '../../../harness/testing/executions/oracle.ts';
import { cyclic } from '../../../harness/testing/executions/plan.ts';
import { programsWithFanOuts, programsWithoutFanOuts } from '../../../harness/testing/executions/programs.ts';
import type { Message } from '../../../harness/testing/executions/thread.ts';
import {
  CHECK_OPTIONS,
  contractOf,
  recordingOf,
  trials,
  valueOf,
  type Trial,
} from '../../../harness/testing/executions/trials.ts';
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

/** Any call may get an `OK`, also one without a reply arrow. The oracle knows only drawn replies. */
function mayAnswerUndrawn(
  { from, to, text }: Message,
  messages: readonly Message[],
  arrows: readonly Arrow[],
): boolean {
  const isDrawn = (reply: Message): boolean => arrows.some((one) => one.text === reply.text);
  const calls = messages.filter((one) => one.kind === 'call' && one.from === to && one.to === from);
  return (
    text === 'OK' &&
    calls.some((call) => !messages.some((one) => one.kind === 'reply' && one.handling === call && isDrawn(one)))
  );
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
    const outcomeOf = (messages: readonly Message[]): [outcome: string, text: string] => {
      const [name, text] = cyclic(recordingOf(trial, { ...execution, messages }), 0);
      return [check(contract, valueOf(readTraceText(text, name)), CHECK_OPTIONS).outcome, text];
    };
    fc.pre(outcomeOf(execution.messages)[0] === 'conforms');
    for (const [at, arrow] of arrows.entries()) {
      const further = inserted(trial, execution.messages, arrow, place * (at + 1));
      if (mayAnswerUndrawn(further, execution.messages, arrows)) continue;
      const messages = [...execution.messages, further];
      const [outcome, text] = outcomeOf(messages);
      tally.add(outcome === 'conforms' ? 'passes' : `caught ${kindOf(arrow)}`);
      if (outcome === 'conforms' && judge(program.items, program.members, format.shows(logOf(messages))) === 'rejected')
        throw new Error([`a further "${arrow.text}" passes`, toMermaid(program.items), text].join('\n'));
    }
  });
  await fc.assert(property, { numRuns: caseCount(20, 1000) });
  const outcomes = ['caught call', 'caught reply', 'caught async', 'caught self'];
  expect(outcomes.filter((name) => tally.count(name) === 0)).toEqual([]);
});

/** Every arrow has the manager at one end, so its lifeline orders all events, and a regular expression is an oracle. */
const ARROWS = {
  launch: 'Manager->>Worker',
  drain: 'Manager->>Worker',
  gone: 'Worker-->>Manager',
  drained: 'Worker-->>Manager',
  nudge: 'Manager-)Worker',
  report: 'Worker--)Manager',
  mark: 'Manager->>Manager',
} as const;
type Label = keyof typeof ARROWS;
const LABELS = Object.keys(ARROWS) as Label[];

/** A part of a diagram, the runs that it allows, and one of those. */
interface Part {
  readonly lines: readonly string[];
  readonly pattern: string;
  readonly run: readonly Label[];
}

const partOf = (labels: readonly Label[]): Part => ({
  lines: labels.map((label) => `${ARROWS[label]}: ${label}`),
  pattern: labels.map((label) => `${label},`).join(''),
  run: labels,
});

const stretches = fc.uniqueArray(fc.constantFrom(...LABELS), { minLength: 1, maxLength: 3 }).map(partOf);
const fragments = fc
  .tuple(fc.constantFrom('loop', 'opt'), stretches, fc.nat(1))
  .map(([kind, { lines, pattern, run }, passes]): Part => ({
    lines: [kind, ...lines, 'end'],
    pattern: `(?:${pattern})${kind === 'loop' ? '*' : '?'}`,
    run: passes === 0 ? [] : run,
  }));

/** A reply below an optional call may answer each of the calls above it. */
function answersFurtherCall(diagram: string, label: Label, run: readonly Label[]): boolean {
  const countOf = (arrow: string): number => run.filter((one) => ARROWS[one] === arrow).length;
  const isBelowOptionalCall = new RegExp(`(?:opt|loop)\n[^]*Manager->>Worker[^]*end\n[^]*-->>Manager: ${label}`, 'u');
  return isBelowOptionalCall.test(diagram) && countOf(ARROWS.gone) <= countOf(ARROWS.launch);
}

const RECORDINGS = {
  'plain events': (run: readonly Label[]) =>
    run.map((message) => {
      const [from, to] = ARROWS[message].split(/-+[>)]+/u);
      return JSON.stringify({ from, to, message });
    }),
  'bound lines': (run: readonly Label[]) => run.map((label, at) => `2027-01-04T10:00:${10 + at}.001Z INFO <${label}>`),
};

test.each(Object.entries(RECORDINGS))(
  'in %s, no further event vanishes from a stretch, a loop or an opt',
  async (source, record) => {
    const tally = new Tally();
    const diagrams = fc.array(fc.oneof(stretches, fragments), { minLength: 1, maxLength: 3 });
    const property = fc.property(fc.noBias(diagrams), fc.noBias(fc.nat()), (generated, place) => {
      const parts = [partOf(['launch']), ...generated];
      const diagram = ['sequenceDiagram', ...parts.flatMap(({ lines }) => lines)].join('\n');
      const drawn = LABELS.filter((label) => `${diagram}\n`.includes(`: ${label}\n`));
      const binding =
        source === 'bound lines'
          ? { messages: Object.fromEntries(drawn.map((label) => [label, { line: `<${label}>` }])) }
          : {};
      const contract = valueOf(
        compileContract(
          cyclic(valueOf(readDocument(diagram, 'flow.mmd')), 0),
          valueOf(readBinding(JSON.stringify(binding), 'flow.bindings.yaml')),
        ),
      );
      const passes = (run: readonly Label[]): boolean => {
        const trace = readTraceText(`${record(run).join('\n')}\n`, 'trace', { contracts: [contract] });
        return check(contract, valueOf(trace), CHECK_OPTIONS).outcome === 'conforms';
      };
      const run = parts.flatMap((part) => part.run);
      fc.pre(passes(run));
      const oracle = new RegExp(`^(?:${parts.map(({ pattern }) => pattern).join('')})+$`, 'u');
      for (const [at, label] of drawn.entries()) {
        const longer = run.toSpliced((place + at) % (run.length + 1), 0, label);
        if (answersFurtherCall(diagram, label, longer)) continue;
        const isPass = passes(longer);
        tally.add(isPass ? 'passes' : label);
        if (isPass && !oracle.test(`${longer.join()},`))
          throw new Error(['a further event passes', longer.join(), diagram].join('\n'));
      }
    });
    await fc.assert(property, { numRuns: caseCount(100, 5000) });
    expect(['passes', ...LABELS].filter((name) => tally.count(name) === 0)).toEqual([]);
  },
);
