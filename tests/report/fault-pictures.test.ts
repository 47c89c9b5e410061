// A picture draws each fault in its true place.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { judgeRun } from '../../harness/core/verdict/index.ts';
import { check, compileContract, readDocument, readTraceTexts } from '../../harness/index.ts';
import { detailOf } from '../../harness/report/html/instance-detail.ts';
import type { Step } from '../../harness/report/html/model.ts';
import { specViewsOf } from '../../harness/report/html/spec-view.ts';
import { caseCount } from '../../harness/testing/index.ts';
import { rendered } from '../../harness/testing/report/plain-report.ts';
import { faultLogsOf, LOGGED_ONCE, LOGGED_TWICE, PAYMENT, type FaultStory } from './testing/fault-logs.ts';
import { CRASH_MS, faultWireOf, nodeOf, WIRE_PAYMENT, type WireStory } from './testing/fault-wire.ts';

const specOf = (text: string) => {
  const diagram = readDocument(text, 'flow.mmd').value[0]!;
  return { diagram, contract: compileContract(diagram, []).value };
};
const [LOGGED, ON_WIRE] = [specOf(PAYMENT), specOf(WIRE_PAYMENT)];

/** The picture of each run that has a fault of this kind. */
function picturesIn(
  { diagram, contract }: typeof LOGGED,
  files: Parameters<typeof readTraceTexts>[0],
  kind: string,
): (readonly Step[])[] {
  const { value: trace } = readTraceTexts(files, { contracts: [contract] });
  const verdict = check(contract, trace, { timelines: true });
  const [view] = specViewsOf({ run: judgeRun([verdict]), diagrams: [diagram], sources: new Map() });
  return verdict.instances
    .map((run) => detailOf(view!, run, { isBrief: true }).steps.filter(({ source }) => source !== null))
    .filter((steps) => steps.some(({ label }) => label === kind));
}

const picturesOf = (story: FaultStory) => picturesIn(LOGGED, faultLogsOf(story).files, story.kind);

function terminalOf({ diagram, contract }: typeof LOGGED, files: Parameters<typeof readTraceTexts>[0]): string {
  const verdict = check(contract, readTraceTexts(files, { contracts: [contract] }).value);
  return rendered('text', { run: judgeRun([verdict]), diagrams: [diagram], sources: new Map() });
}

const namesOf = (steps: readonly Step[]): string[] =>
  steps.map(({ label, kind, received }) =>
    [label.replace(/\(.*/, ''), kind === 'lost' ? 'lost' : [], received ? 'late' : []].flat().join(' '),
  );

function expectSilenceWhileDown(pictures: readonly (readonly Step[])[], node: string | undefined): void {
  expect(pictures).not.toEqual([]);
  for (const steps of pictures) {
    const [crash = -1, restart = -1] = ['crash', 'restart'].map((kind) =>
      steps.findIndex(({ label }) => label === kind),
    );
    const isDown = (position: number): boolean => crash < position && position < restart;
    const isNode = (name: string | null): boolean => name?.toLowerCase() === node;
    const active = steps.filter(
      ({ from, to, kind, received }, at) =>
        (isNode(from) && isDown(at)) || (isNode(to) && kind !== 'lost' && isDown(received ? received.after + 0.5 : at)),
    );
    expect([crash < restart, active]).toEqual([true, []]);
  }
}

/** The node goes down at some line, or a little later. The run then ends, goes on, or repeats some steps. */
const crashes = fc
  .record({
    usual: fc.constantFrom(LOGGED_ONCE, LOGGED_TWICE),
    node: fc.constantFrom('shop', 'bank'),
    at: fc.nat(),
    further: fc.nat(2),
    resends: fc.nat(2),
    resumesAt: fc.nat(),
  })
  .map(({ usual, node, at, further, resends, resumesAt }): FaultStory => {
    const trigger = at % usual.length;
    const earlier = usual.slice(0, trigger + 1 + further);
    const unheard = node === 'bank' && earlier.length > 1 ? Array<string>(resends).fill(usual[1]!) : [];
    const later = usual.slice([0, 1, earlier.length, usual.length][resumesAt % 4]);
    const lastBeforeEnd = earlier.length + unheard.length - 1;
    return { usual, victim: [...earlier, ...unheard, ...later], kind: 'crash', node, trigger, lastBeforeEnd };
  });

test('no node sends or receives between its crash and its restart', async () => {
  const property = fc.property(crashes, (story) => {
    expectSilenceWhileDown(picturesOf(story), story.node);
  });
  await fc.assert(property, { seed: 181, numRuns: caseCount(60, 1000) });
});

const crashesOnWire = fc
  .record<WireStory>({
    trigger: fc.nat(3),
    end: fc.constantFrom('from', 'to'),
    delivery: fc.constantFrom('before', 'during', 'never'),
    resends: fc.nat(2),
    isRetried: fc.boolean(),
  })
  .filter((story) => nodeOf(story) !== undefined);

test('nor does it on the wire, where each message is on its true side of the crash, or is drawn as lost', async () => {
  const property = fc.property(crashesOnWire, (story) => {
    const { files, messageAt } = faultWireOf(story);
    const pictures = picturesIn(ON_WIRE, files, 'crash');
    expectSilenceWhileDown(pictures, nodeOf(story));
    for (const steps of pictures) {
      const crash = steps.findIndex(({ label }) => label === 'crash');
      for (const [at, { source, line, kind, received }] of steps.entries()) {
        if (source !== 'wire.json') continue;
        const { to, readMs, deliveredMs } = messageAt(line)!;
        const isGot = to === nodeOf(story) && kind !== 'lost' && (received?.after ?? at) < crash;
        expect([at < crash, kind === 'lost', isGot]).toEqual([
          readMs < CRASH_MS,
          deliveredMs === undefined,
          to === nodeOf(story) && Number(deliveredMs) < CRASH_MS,
        ]);
      }
    }
  });
  await fc.assert(property, { seed: 181, numRuns: caseCount(60, 1000) });
});

test('on the wire, a request that is sent again is drawn each time', () => {
  const { files } = faultWireOf({ trigger: 1, end: 'to', delivery: 'never', resends: 1, isRetried: true });
  expect(namesOf(picturesIn(ON_WIRE, files, 'crash')[0]!).join(', ')).toBe(
    'place, charge lost, crash, charge lost, charge late, restart, approved, paid',
  );
});

test('a crash stands below the line that set it off, and each line of its node is on the right side of it', async () => {
  const property = fc.property(crashes, (story) => {
    const { lines } = faultLogsOf(story);
    const indexOf = ({ source, line }: Step): number =>
      lines.findIndex((one) => one.source === source && one.line === line);
    const steps = picturesOf(story).find((one) => one.some((step) => indexOf(step) >= 0)) ?? [];
    const crash = steps.findIndex(({ label }) => label === 'crash');
    const isEarlier = (step: Step): boolean =>
      indexOf(step) <= (step.source === `${story.node}.log` ? story.lastBeforeEnd : story.trigger);
    const own = steps.filter((step) => indexOf(step) >= 0 && (isEarlier(step) || step.source === `${story.node}.log`));
    expect(own.filter((step) => isEarlier(step) !== steps.indexOf(step) < crash)).toEqual([]);
    expect(own).not.toEqual([]);
  });
  await fc.assert(property, { seed: 181, numRuns: caseCount(60, 1000) });
});

const rowsOf = (story: FaultStory): string[] => namesOf(picturesOf(story)[0]!);

test.each([
  ['crash', ['place', 'charge lost', 'crash', 'charge late', 'restart', 'debit', 'approved', 'paid']],
  ['partition', ['place', 'charge lost', 'partition', 'charge late', 'heal', 'debit', 'approved', 'paid']],
  ['pause', ['place', 'charge late', 'pause', 'charge late', 'heal', 'debit', 'approved', 'paid']],
] as const)('a request that is sent again during a %s is drawn each time', (kind, rows) => {
  const victim = LOGGED_ONCE.toSpliced(1, 0, 'shop charge');
  expect(rowsOf({ usual: LOGGED_ONCE, victim, kind, node: 'bank', trigger: 1, lastBeforeEnd: 2 })).toEqual(rows);
});

test('JSON has neither the faults nor the timeline of a run', () => {
  const victim = ['shop place', 'shop charge', 'shop paid'];
  const { files } = faultLogsOf({
    usual: LOGGED_ONCE,
    victim,
    kind: 'crash',
    node: 'bank',
    trigger: 1,
    lastBeforeEnd: 2,
  });
  const { diagram, contract } = LOGGED;
  const verdict = check(contract, readTraceTexts(files, { contracts: [contract] }).value);
  const input = { run: judgeRun([verdict]), diagrams: [diagram], sources: new Map() };
  expect(rendered('text', input)).toContain('· crash of bank');
  expect(rendered('json', input)).not.toMatch(/"timeline"|"isFault"/);
});

test('a send that no receipt answers is drawn as lost', () => {
  const victim = LOGGED_TWICE.slice(0, 2);
  const story = { usual: LOGGED_TWICE, victim, kind: 'crash', node: 'bank', trigger: 1, lastBeforeEnd: 1 } as const;
  expect(rowsOf(story)).toEqual(['place', 'charge lost', 'crash', 'restart']);
});

test('the terminal marks the sends that were lost, and has repeated ones once', () => {
  const victim = ['shop place', ...Array<string>(3).fill('shop charge'), 'shop paid'];
  const { files } = faultLogsOf({
    usual: LOGGED_ONCE,
    victim,
    kind: 'crash',
    node: 'bank',
    trigger: 1,
    lastBeforeEnd: 4,
  });
  expect(terminalOf(LOGGED, files)).toMatch(/INFO charge.*← lost\n.*crash of bank/);
  const wire = faultWireOf({
    trigger: 1,
    end: 'to',
    delivery: 'never',
    resends: 2,
    isRetried: false,
    isConfirmed: true,
  });
  expect(terminalOf(ON_WIRE, wire.files).match(/charge.*← lost|crash of bank +← fault/g)).toEqual([
    expect.stringContaining('lost'),
    expect.stringContaining('fault'),
  ]);
});
