/** Checks the rules of a diagram against the runs of one trace. */
import { sizeOf } from '../matching/numbers.ts';
import { append } from '../../base/collections/index.ts';
import { placeName, type Contract, type Rule } from '../../contract/index.ts';
import { eventPlace, parseIsoTime } from '../../trace/index.ts';
import type { Excerpt, InstanceVerdict, Violation } from '../../verdict/index.ts';
import { showValue } from '../matching/value-marks.ts';
import { Warnings, type Counted } from '../summary/counted.ts';
import type { SavedMark } from '../summary/saved-mark.ts';
import { quote } from '../violations/excerpt.ts';
import { checkOf, type Mark, type PairCheck, type RunCheck, type Setting } from './checks.ts';
import { orderOf, type Order, type RuleTrace } from './order.ts';
import { pairsIn, type Pair } from './pairs.ts';
import { RunReader, type RuleRun } from './runs.ts';
import { savedMarksOf } from './shards.ts';

/** What a run that breaks a rule gets. */
export type Breach = Pick<InstanceVerdict, 'violations' | 'excerpt'>;

/** The result of all rules. */
export interface RuleResults {
  readonly breaches: ReadonlyMap<RuleRun, Breach>;
  /** Why some rules were not checked. They block a pass. */
  readonly doubts: readonly Counted[];
  /** Few checks save their result, so these are made on demand. */
  readonly marks: () => readonly SavedMark[];
}

/** The events of each run that an excerpt has on each side of the one at fault. */
const SHOWN_EACH_SIDE = 4;

/** `runs` need only be read once. */
export function checkRules(contract: Contract, runs: Iterable<RuleRun>, trace: RuleTrace): RuleResults {
  const checker = new RuleChecker(contract, trace);
  const order = orderOf(trace);
  if (typeof order === 'string') return checker.refuse(order);
  for (const run of runs) checker.addRun({ contract, order, reader: new RunReader(run, contract, trace.eventAt) });
  return checker.end(order);
}

/** The note for a rule that was not checked. */
export const uncheckedRule = (contract: Contract, { text, ...place }: Rule, why: string): Omit<Counted, 'count'> => ({
  kind: 'unread-rule',
  subjects: [text],
  key: `the rule "${text}" (${placeName(contract, place)}) is not checked: ${why}`,
});

/** The violation of a rule. `fault` follows the arrow's label, and `group` has the values of `per`. */
export function violationOfRule(
  contract: Contract,
  rule: Rule,
  { arrow, event }: Pick<Excerpt, 'arrow' | 'event'>,
  [fault, group]: readonly [fault: string, group: string],
): Violation {
  const { text, file, line } = rule;
  const broken = `which breaks "${text}" (${placeName(contract, rule)})${group === '' ? '' : ` for ${group}`}`;
  return {
    kind: checkOf(rule).violation,
    arrow,
    event,
    mustFollow: null,
    expected: [],
    rule: { text, file, line },
    text: `"${contract.drawn[Number(arrow)]?.text}" ${fault}, ${broken}`,
  };
}

class RuleChecker {
  readonly #contract: Contract;
  readonly #trace: RuleTrace;
  /** By rule, and by the values of its `per`. */
  readonly #groups: ReadonlyMap<Rule, Map<string, Mark[]>>;
  readonly #breaches = new Map<RuleRun, Breach>();
  readonly #doubts = new Warnings();

  constructor(contract: Contract, trace: RuleTrace) {
    this.#contract = contract;
    this.#trace = trace;
    this.#groups = new Map(contract.rules?.map((rule) => [rule, new Map()]));
  }

  addRun(setting: Setting): void {
    for (const [rule, groups] of this.#groups) {
      const check = checkOf(rule);
      if ('faultsOf' in check) this.#checkRun(rule, check, setting);
      else for (const mark of check.marksOf(rule, setting)) this.#addMark(mark, rule, groups, setting.reader);
    }
  }

  refuse(why: string): RuleResults {
    for (const rule of this.#groups.keys()) this.#doubts.add(uncheckedRule(this.#contract, rule, why));
    return { breaches: this.#breaches, doubts: this.#doubts.list, marks: () => [] };
  }

  end(order: Order): RuleResults {
    for (const [rule, groups] of this.#groups) {
      const check = checkOf(rule);
      for (const marks of groups.values())
        if ('judge' in check && marks.length > 1)
          for (const pair of pairsIn(marks, rule, check, order)) this.#report(pair, rule, check);
    }
    const marks = (): readonly SavedMark[] =>
      [...this.#groups].flatMap(([rule, groups], number) =>
        savedMarksOf(number, rule, groups, (mark) => ({
          ...this.#rowOf(mark.run, mark.step),
          shown: this.#groupText(rule, mark),
        })),
      );
    return { breaches: this.#breaches, doubts: this.#doubts.list, marks };
  }

  #checkRun(rule: Rule, { faultsOf }: RunCheck, setting: Setting): void {
    const { reader } = setting;
    for (const fault of faultsOf(rule, setting))
      if ('doubt' in fault)
        this.#doubts.add(uncheckedRule(this.#contract, rule, fault.doubt), reader.eventOf(fault.step));
      else this.#addBreach(rule, { run: reader.run, step: fault.step }, [fault.text, ''], []);
  }

  #addMark(mark: Mark, rule: Rule, groups: Map<string, Mark[]>, reader: RunReader): void {
    const values = rule.per.map((name) => reader.valueOf(name, mark.step));
    const lack = lackIn(rule, mark, values);
    if (lack === undefined) append(groups, values.join('\n'), mark);
    else this.#doubts.add(uncheckedRule(this.#contract, rule, lack), reader.eventOf(mark.step));
  }

  #report({ judgment, earlier, later }: Pair, rule: Rule, check: PairCheck): void {
    const { event, arrow } = this.#rowOf(earlier.run, earlier.step);
    if (judgment === 'unordered') {
      const why =
        'no single log and no message shows the order of two runs; log both arrows at the node that they share';
      this.#doubts.add(
        uncheckedRule(this.#contract, rule, why),
        this.#trace.eventAt(Number(later.run.events[later.step])),
      );
      return;
    }
    const fault = check.message(
      rule,
      earlier,
      later,
      `"${this.#contract.drawn[Number(arrow)]?.text}" (${eventPlace(event)})`,
    );
    const others = earlier.run === later.run ? [] : this.#rowsAround(earlier);
    this.#addBreach(rule, later, [fault, this.#groupText(rule, later)], others);
  }

  /** The excerpt is that of the run's first violation. */
  #addBreach(
    rule: Rule,
    at: Pick<Mark, 'run' | 'step'>,
    texts: readonly [string, string],
    others: readonly Excerpt[],
  ): void {
    const known = this.#breaches.get(at.run);
    if (known?.violations.some((one) => one.rule?.text === rule.text) === true) return;
    const culprit = this.#rowOf(at.run, at.step);
    const own = this.#rowsAround(at).map((row) => ({
      ...row,
      violating: row.event.seq === culprit.event.seq && row.arrow === culprit.arrow,
    }));
    const rows = [...others.map((row) => ({ ...row, isOfOtherRun: true }) as const), ...own];
    this.#breaches.set(at.run, {
      violations: [...(known?.violations ?? []), violationOfRule(this.#contract, rule, culprit, texts)],
      excerpt: known?.excerpt ?? rows.sort((one, other) => one.event.seq - other.event.seq),
    });
  }

  #rowsAround({ run, step, lastStep }: Pick<Mark, 'run' | 'step' | 'lastStep'>): readonly Excerpt[] {
    const steps = [...run.events.keys()].filter((one) => Math.abs(one - step) <= SHOWN_EACH_SIDE || one === lastStep);
    return steps.map((one) => this.#rowOf(run, one));
  }

  #rowOf({ events, arrows }: RuleRun, step: number): Excerpt {
    return { event: quote(this.#trace.eventAt(Number(events[step]))), arrow: Number(arrows[step]), violating: false };
  }

  #groupText({ per }: Rule, { run, step }: Mark): string {
    const reader = new RunReader(run, this.#contract, this.#trace.eventAt);
    return per.map((name) => `${name}=${showValue(name, reader.valueOf(name, step) ?? '')}`).join(' ');
  }
}

/** Why a mark cannot be compared with others. */
function lackIn(rule: Rule, { value }: Mark, values: readonly unknown[]): string | undefined {
  const absent = rule.per[values.indexOf(undefined)];
  if (absent !== undefined) return `a run has no field or participant "${absent}"`;
  const isUnordered = rule.kind === 'never-decreases' && (sizeOf(value) ?? parseIsoTime(String(value))) === null;
  return isUnordered ? `a run has no number or time in "${rule.field}"` : undefined;
}
