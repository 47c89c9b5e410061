/** Checks the rules of a diagram against the runs of one trace. */
import { sizeOf } from '../matching/numbers.ts';
import { append } from '../../base/collections/index.ts';
import { measuresTime, placeName, type Contract, type Rule } from '../../contract/index.ts';
import { eventPlace, parseIsoTime } from '../../trace/index.ts';
import type { Excerpt, InstanceVerdict, Violation } from '../../verdict/index.ts';
import { showValue } from '../matching/value-marks.ts';
import { Warnings, type Counted } from '../summary/counted.ts';
import type { SavedMark } from '../summary/saved-mark.ts';
import { quote } from '../violations/excerpt.ts';
import { checkOf } from './checks.ts';
import { Clocks, type RuleTrace } from './clocks.ts';
import type { Break, Doubt, Mark, PairCheck, Readings, RunCheck, Setting } from './marks.ts';
import { orderOf, orderOfTimes, type Order } from './order.ts';
import { pairsIn, type Pair } from './pairs.ts';
import { RunReader, type RuleRun } from './runs.ts';
import { savedMarksOf } from './shards.ts';
import { MASK, sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';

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

/** Checks each rule in each run, and then between the runs. */
export function checkRules(contract: Contract, runs: readonly RuleRun[], trace: RuleTrace): RuleResults {
  const checker = new RuleChecker(contract, trace);
  const clocks = new Clocks(trace);
  const order = contract.rules?.every(measuresTime) === true ? orderOfTimes(clocks) : orderOf(trace, clocks);
  if (typeof order === 'string') return checker.refuse(order);
  const guessed = new Map<number, readonly number[]>();
  const guessedAs = (arrow: number): readonly number[] =>
    guessed.getOrInsertComputed(arrow, () => guessedIn(runs, arrow));
  for (const run of runs)
    checker.addRun({ contract, order, clocks, guessedAs, reader: new RunReader(run, contract, trace.eventAt) });
  return checker.end(order, clocks);
}

const guessedIn = (runs: readonly RuleRun[], arrow: number): readonly number[] =>
  runs
    .flatMap(({ guessed = [], events, arrows }) =>
      guessed.flatMap((step) => (arrows[step] === arrow ? Number(events[step]) : [])),
    )
    .sort((one, other) => one - other);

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
  { arrow, event }: Pick<Violation, 'arrow' | 'event'>,
  [fault, group]: readonly [fault: ShownText, group: string],
): Violation {
  const { text, file, line } = rule;
  const broken = sentence`which breaks "${showAsIs(text)}" (${showAsIs(placeName(contract, rule))})${group === '' ? '' : sentence` for ${showAsIs(group)}`}`;
  return {
    kind: checkOf(rule).violation,
    arrow,
    event,
    mustFollow: null,
    expected: [],
    rule: { text, file, line },
    text: sentence`"${showAsIs(contract.drawn[Number(arrow)]?.text)}" ${fault}, ${broken}`,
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

  end(order: Order, clocks: Clocks): RuleResults {
    // The groups whose runs certainly are compared with each other.
    const shared = new Set<readonly Mark[]>();
    for (const [rule, groups] of this.#groups)
      for (const marks of groups.values())
        if (this.#checkGroup(rule, marks, { order, clocks }).certain[0] === marks) shared.add(marks);
    const marks = (): readonly SavedMark[] =>
      [...this.#groups].flatMap(([rule, groups], number) =>
        savedMarksOf(number, rule, groups, (mark, group) => ({
          ...this.#rowOf(mark.run, mark.step),
          shown: this.#groupText(rule, mark),
          isCertain: shared.has(group),
          isHidden: rule.kind === 'never-decreases' && this.#orderedText(rule.field, mark) === MASK,
        })),
      );
    return { breaches: this.#breaches, doubts: this.#doubts.list, marks };
  }

  #checkGroup(rule: Rule, marks: readonly Mark[], { order, clocks }: Pick<Setting, 'order' | 'clocks'>): Readings {
    const check = checkOf(rule);
    if (!('judge' in check)) return { certain: [] };
    const readings = check.readingsOf?.(rule, marks) ?? { certain: [marks] };
    const pairsOf = (own: readonly Mark[]): readonly Pair[] => (own.length > 1 ? pairsIn(own, rule, check, order) : []);
    const pairs = readings.certain.flatMap(pairsOf);
    for (const pair of pairs)
      if (pair.judgment === 'broken') this.#report(pair, rule, check);
      else this.#addDoubt(rule, doubtOfOrder(pair, clocks), pair.later);
    const { groups = [], advice = '' } = pairs.length === 0 ? (readings.possible ?? {}) : {};
    for (const { later } of groups.flatMap(pairsOf)) this.#addDoubt(rule, { doubt: advice }, later);
    return readings;
  }

  #checkRun(rule: Rule, { faultsOf }: RunCheck, setting: Setting): void {
    const { run } = setting.reader;
    for (const { step, ...fault } of faultsOf(rule, setting))
      if ('doubt' in fault) this.#addDoubt(rule, fault, { run, step });
      else this.#addBreach(rule, { run, step }, { ...fault, group: '' }, []);
  }

  #addDoubt(rule: Rule, { doubt, isOfSkew = false }: Doubt, { run, step }: Pick<Mark, 'run' | 'step'>): void {
    const note = uncheckedRule(this.#contract, rule, doubt);
    this.#doubts.add(isOfSkew ? { ...note, kind: 'clock-skew' } : note, this.#trace.eventAt(Number(run.events[step])));
  }

  #addMark(mark: Mark, rule: Rule, groups: Map<string, Mark[]>, reader: RunReader): void {
    const values = rule.per.map((name) => reader.valueOf(name, mark.step));
    const lack = lackIn(rule, mark, values);
    if (lack === undefined) append(groups, values.join('\n'), mark);
    else this.#addDoubt(rule, { doubt: lack }, mark);
  }

  #report({ earlier, later }: Pair, rule: Rule, check: PairCheck): void {
    const { event, arrow } = this.#rowOf(earlier.run, earlier.step);
    const fault = check.message(
      rule,
      earlier,
      later,
      sentence`"${showAsIs(this.#contract.drawn[Number(arrow)]?.text)}" (${showAsIs(eventPlace(event))})`,
      (field, mark) => this.#orderedText(field, mark),
    );
    const others = earlier.run === later.run ? [] : this.#rowsAround(earlier);
    this.#addBreach(rule, later, { text: fault, group: this.#groupText(rule, later) }, others);
  }

  /** The excerpt is that of the run's first violation. */
  #addBreach(
    rule: Rule,
    at: Pick<Mark, 'run' | 'step'>,
    { text, group, start = -1, missing }: Break & { readonly group: string },
    others: readonly Excerpt[],
  ): void {
    const known = this.#breaches.get(at.run);
    if (known?.violations.some((one) => one.rule?.text === rule.text) === true) return;
    const culprit = this.#rowOf(at.run, at.step);
    const own = this.#rowsAround(at).map((row) => ({
      ...row,
      violating: missing === undefined && row.event.seq === culprit.event.seq && row.arrow === culprit.arrow,
    }));
    const rows = [...others.map((row) => ({ ...row, isOfOtherRun: true }) as const), ...own];
    const blamed = missing === undefined ? culprit : { arrow: missing, event: null };
    const violation = violationOfRule(this.#contract, rule, blamed, [text, group]);
    this.#breaches.set(at.run, {
      violations: [...(known?.violations ?? []), { ...violation, mustFollow: at.run.arrows[start] ?? null }],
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

  /** A number that a rule orders, such as a fencing token, is no secret. */
  #orderedText(field: string, { run, value = '' }: Mark): ShownText {
    return new RunReader(run, this.#contract, this.#trace.eventAt).isHidden(field)
      ? sentence`${MASK}`
      : showValue('', value);
  }

  #groupText({ per }: Rule, { run, step }: Mark): string {
    const reader = new RunReader(run, this.#contract, this.#trace.eventAt);
    return per
      .map((name) => `${name}=${reader.isHidden(name) ? MASK : showValue(name, reader.valueOf(name, step) ?? '')}`)
      .join(' ');
  }
}

function doubtOfOrder({ earlier, later }: Pair, clocks: Clocks): Doubt {
  const isOfSkew = [earlier.start, earlier.end ?? earlier.start].some(({ stamp }) =>
    clocks.isSkewed(stamp, later.start.stamp),
  );
  const doubt = isOfSkew
    ? 'only the times of different clocks show the order of two runs, and they are too close to prove it'
    : 'no single log, message or time shows the order of two runs; log both arrows at the node that they share';
  return { doubt, isOfSkew };
}

/** Why a mark cannot be compared with others. */
function lackIn(rule: Rule, { value }: Mark, values: readonly unknown[]): string | undefined {
  const absent = rule.per[values.indexOf(undefined)];
  if (absent !== undefined) return `a run has no field or participant "${absent}"`;
  const isUnordered = rule.kind === 'never-decreases' && (sizeOf(value) ?? parseIsoTime(String(value))) === null;
  return isUnordered ? `a run has no number or time in "${rule.field}"` : undefined;
}
