/** Pairs each harmless change of a generated project with each bug. A bug shows in only one test, the one that is renamed. */
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { updateDiagram } from '../../../../authoring/update/index.ts';
import { compileContract } from '../../../../sources/index.ts';
import type { LockEntry } from '../../../../core/contract/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { statusesOfTests } from '../../recorders/index.ts';
import { picks, type Pick } from '../../testing/call-programs.ts';
import { readCalls, unitsIn } from '../../testing/call-shorthand.ts';
import { shuffled } from '../../testing/call-suites.ts';
import { caseCount } from '../../../../testing/jest/case-count.ts';
import { lockText, readLock } from '../../lock-file/index.ts';
import { check, withCheckedArrows } from '../../../../checking/driver/index.ts';

interface Statement {
  readonly call: string;
  readonly isConditional?: boolean;
  readonly helper?: string;
}

interface Case {
  readonly file: string;
  readonly suite: string;
  /** The rows of a table share it. */
  readonly title: string;
  readonly condition: boolean;
  readonly stopsAfter?: number;
  readonly isVictim?: boolean;
}

interface Project {
  readonly code: readonly Statement[];
  readonly cases: readonly Case[];
  readonly renamed?: readonly [string, string];
  readonly noise?: { readonly call: string; readonly at: number };
}

const DRAWN = ['Stock.hold', 'Till.charge', 'Ledger.enter', 'Courier.hire'];
const WRITES = [
  '~events.publish',
  'sql UPDATE stock SET n = ?',
  '> POST http://mail/letters 201',
  '~alarm.ring unused',
];

function projectOf(pick: Pick): Project {
  const calls = [...DRAWN.slice(0, 2 + pick(2)), ...shuffled(WRITES, pick).slice(0, 1 + pick(3))];
  const branch = { call: pick(2) === 0 ? 'Courier.hire' : '~cache.delete', isConditional: true };
  const code = shuffled<Statement>([...calls.map((call) => ({ call })), branch], pick);
  const titles = ['plain', 'special', 'other', 'carts', 'carts', 'carts'];
  const victim = pick(titles.length);
  return {
    code: code.map((one) => (pick(3) === 0 ? { ...one, helper: 'Shop.prepare' } : one)),
    cases: titles.map((title, at) => ({
      ...{ file: 'test_shop.py', suite: 'TestShop', title },
      condition: at < 2 ? at === 1 : pick(2) === 0,
      isVictim: at === victim,
    })),
  };
}

const withCases = (project: Project, change: (one: Case) => Partial<Case>): Project => ({
  ...project,
  cases: project.cases.map((one) => ({ ...one, ...change(one) })),
});

const victimOf = ({ cases }: Project) => cases.find(({ isVictim }) => isVictim)!.title;

const HARMLESS: Record<string, (project: Project, pick: Pick) => Project> = {
  'renaming a test': (project) =>
    withCases(project, ({ title }) => (title === victimOf(project) ? { title: `${title}_again` } : {})),
  'moving a test': (project) =>
    withCases(project, ({ title }) => (title === victimOf(project) ? { file: 'test_more.py' } : {})),
  'renaming a suite': (project) => withCases(project, () => ({ suite: 'TestBuying' })),
  'moving a file': (project) => withCases(project, () => ({ file: 'unit/test_buying.py' })),
  'renaming a class': (project) => ({ ...project, renamed: ['Till', 'Cashier'] }),
  'renaming a function': (project) => ({ ...project, renamed: ['hold', 'putAside'] }),
  'renaming a variable': (project) => ({ ...project, renamed: ['events', 'bus'] }),
  'renaming a helper': (project) => ({ ...project, renamed: ['prepare', 'arrange'] }),
  'moving a helper': (project) => ({ ...project, code: project.code.map((one) => ({ ...one, helper: 'steps.run' })) }),
  'reordering a table': (project, pick) => ({ ...project, cases: shuffled(project.cases, pick) }),
  'adding a test': (project, pick) => {
    const added = { ...project.cases[0]!, title: 'added', isVictim: false, stopsAfter: pick(8) };
    return { ...project, cases: [...project.cases, added] };
  },
  'adding logging': (project, pick) => ({ ...project, noise: { call: '~logger.info unused', at: pick(5) } }),
  'adding a read': (project, pick) => ({ ...project, noise: { call: 'sql SELECT n FROM stock', at: pick(5) } }),
};

type Bug = (made: Statement[], at: number, inverted: Statement[]) => Statement[];

const BUGS: Record<string, Bug> = {
  drop: (made, at) => made.toSpliced(at, 1),
  double: (made, at) => made.toSpliced(at, 0, made[at]!),
  swap: (made, at) => made.with(at, made.at(at - 1)!).with(at - 1, made[at]!),
  'early return': (made, at) => made.slice(0, at),
  'inverted condition': (_made, _at, inverted) => inverted,
  'new write': (made, at) => made.toSpliced(at, 0, { call: '~orders.delete' }),
};

function outlineOf({ code, cases, noise }: Project, bug: Bug, place: number): string {
  const rows = cases.filter(({ title }) => title.startsWith('carts'));
  const madeIf = (condition: boolean) => code.filter(({ isConditional }) => condition || !isConditional);
  const lines = cases.flatMap((one) => {
    const right = madeIf(one.condition).slice(0, one.stopsAfter);
    const made = one.isVictim ? bug(right, place % right.length, madeIf(!one.condition)) : right;
    return [
      `test ${one.file}::${one.suite}::test_${one.title}${rows.includes(one) ? `[cart${rows.indexOf(one)}]` : ''}`,
      '  Shop.buy',
      ...(noise ? made.toSpliced(noise.at, 0, noise) : made).map(({ call, helper }) =>
        helper === undefined ? `    ${call}` : `    ${helper}\n      ${call}`,
      ),
    ];
  });
  return lines.join('\n');
}

function traceOf(project: Project, entry?: LockEntry, bug: Bug = (made) => made, place = 0) {
  const { cases, renamed: [old, name] = ['Shop', 'Shop'] } = project;
  const outline = outlineOf(project, bug, place).replaceAll(old, name);
  const units = unitsIn(`Shop.buy Shop.prepare steps.run ${DRAWN.join(' ')}`.replaceAll(old, name));
  const textOf = ({ suite, title }: Case) => `class ${suite}:\n  def test_${title}(cart): pass\n`;
  const source = {
    list: () => [...new Set(cases.map(({ file }) => file))],
    read: (file: string) =>
      cases
        .filter((one) => one.file === file)
        .map(textOf)
        .join('') || undefined,
  };
  const locked = entry?.paths.flatMap(({ tests }) => tests) ?? [];
  return readCalls(outline, {
    ...{ units, gaps: [], isBroad: true },
    functions: [old, ...units.flatMap(({ functions }) => functions)],
    absent: old === 'hold' ? [{ name: old, renamedTo: name }] : [],
    tests: statusesOfTests(locked, new Set(outline.match(/(?<=^test ).*/gmu)), source),
  });
}

function diagramOf({ code }: Project): string {
  const arrows = code
    .filter(({ call }) => DRAWN.includes(call))
    .map(({ call, isConditional }) => {
      const arrow = `Shop->>${call.replace('.', ': ')}()`;
      return isConditional ? `opt special\n${arrow}\nend` : arrow;
    });
  return ['sequenceDiagram', 'actor User', 'User->>Shop: buy()', ...arrows, ''].join('\n');
}

function verdictOf(document: string, trace: ReturnType<typeof traceOf>, entry?: LockEntry) {
  const contract = compileContract(readDocument(document, 'd.mmd').value[0]!, [], { lock: { entry } }).value;
  return withCheckedArrows(check(contract, trace), contract, false);
}

/** The lock is not updated, so it must follow the edit. */
function updated(document: string, project: Project, entry: LockEntry): string {
  if (!document.includes(project.renamed?.[0] ?? 'nothing')) return document;
  const subject = { file: 'd.mmd', name: 'd.mmd', bindingFile: 'b.yaml', compileOptions: { lock: { entry } } };
  const update = updateDiagram(subject, { document, binding: null }, traceOf(project, entry), {});
  return update.kind === 'edited' ? update.texts.document : document;
}

test.each(Object.keys(HARMLESS))('%s passes, and hides no bug', async (name) => {
  const property = (pick: Pick) => {
    const project = projectOf(pick);
    const original = diagramOf(project);
    const first = verdictOf(original, traceOf(project)).paths!.entry;
    const entry = readLock(lockText([{ file: 'd.mmd', name: 'd.mmd', ...first }]), 'asdrawn.lock').value[0]!;
    const changed = HARMLESS[name]!(project, pick);
    const document = updated(original, changed, entry);
    const verdict = verdictOf(document, traceOf(changed, entry), entry);
    const { reason, instances } = verdict;
    const faults = instances.flatMap(({ violations }) => violations.map(({ text }) => text));
    // Numbered cases that swap their paths look like a bug, so the lock has to be updated.
    const outcome = reason?.startsWith('numbered cases have swapped') ? 'conforms' : verdict.outcome;
    expect([outcome, faults]).toEqual(['conforms', []]);
    const missed = Object.keys(BUGS).filter((bug) => {
      const trace = traceOf(changed, entry, BUGS[bug], pick(8));
      return [...new Set([original, document])].some((one) => verdictOf(one, trace, entry).outcome === 'conforms');
    });
    expect(missed).toEqual([]);
  };
  await fc.assert(fc.property(fc.noBias(picks), property), {
    numRuns: caseCount(4, 100),
    endOnFailure: true,
  });
});
