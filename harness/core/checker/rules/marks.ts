/** What the check of a rule looks at, and what it yields. */
import type { ShownText } from '../../base/secrets/index.ts';
import type { Contract, Rule } from '../../contract/index.ts';
import type { Attribute } from '../../trace/index.ts';
import type { ViolationKind } from '../../verdict/index.ts';
import type { Clocks, End } from './clocks.ts';
import type { Order, Point } from './order.ts';
import type { RuleRun, RunReader } from './runs.ts';

/** What a run contributes to a rule. */
export interface Mark {
  readonly run: RuleRun;
  /** The step of the run that it is about. */
  readonly step: number;
  /** The last step of a section. */
  readonly lastStep?: number;
  readonly start: Point;
  /** For a section: where it ends, unless it is still open. For a value: the other end of its event. */
  readonly end?: Point | undefined;
  readonly value?: Attribute | undefined;
  /** For a pass of a loop: the copy of the fan-outs around it, if that is known. */
  readonly copy?: string | undefined;
}

/** The run and the order that a check looks at. */
export interface Setting {
  readonly contract: Contract;
  readonly reader: RunReader;
  readonly order: Order;
  readonly clocks: Clocks;
  /** The events of an arrow that some run got by a guess, in order. */
  readonly guessedAs: (arrow: number) => readonly number[];
}

/** `unordered`: it depends on an order that the trace does not prove. */
export type Judgment = 'holds' | 'broken' | 'unordered';

/** Why a rule is undecided. `isOfSkew`: clocks that agree exactly would say more. */
export interface Doubt {
  readonly doubt: string;
  readonly isOfSkew?: boolean;
}

/** A step of one run that breaks a rule. For a limit, `start` is where it begins, and `missing` an arrow that never came. */
export interface Break {
  readonly text: ShownText;
  readonly start?: number;
  readonly missing?: number;
}

export type Fault = { readonly step: number } & (Break | Doubt);

/** The lists of marks that must each obey a rule, and those that only another reading of it compares. */
export interface Readings {
  readonly certain: readonly (readonly Mark[])[];
  /** `advice` has the sentence for each reading. */
  readonly possible?: { readonly groups: Readings['certain']; readonly advice: string };
}

/** A rule between runs compares the marks of one group in pairs. */
export interface PairCheck<Own extends Rule = Rule> {
  readonly violation: ViolationKind;
  readonly marksOf: (rule: Own, setting: Setting) => readonly Mark[];
  /** By default, all marks of a group are compared. */
  readonly readingsOf?: (rule: Own, marks: readonly Mark[]) => Readings;
  /** `earlier` has the lower rank. */
  readonly judge: (rule: Own, earlier: Mark, later: Mark, order: Order) => Judgment;
  /** Whether further marks need only be compared with the later one. */
  readonly replaces: (earlier: Mark, later: Mark, order: Order) => boolean;
  /** What the later mark does wrong. `other` names the earlier one's event, and `show` gives the value of a mark. */
  readonly message: (
    rule: Own,
    earlier: Mark,
    later: Mark,
    other: ShownText,
    show: (field: string, mark: Mark) => ShownText,
  ) => ShownText;
}

/** A rule within one run. */
export interface RunCheck<Own extends Rule = Rule> {
  readonly violation: ViolationKind;
  readonly faultsOf: (rule: Own, setting: Setting) => readonly Fault[];
}

export const stepsOf = ({ reader }: Setting, arrows: readonly number[]): number[] =>
  reader.run.arrows.map((arrow, step) => (arrows.includes(arrow) ? step : -1)).filter((step) => step >= 0);

export const pointOf = ({ reader, order }: Setting, step: number, end: End): Point =>
  order.pointOf(Number(reader.run.events[step]), reader.eventOf(step), end);

export const arrowAt = ({ contract, reader }: Setting, step: number): Contract['drawn'][number] | undefined =>
  contract.drawn[Number(reader.run.arrows[step])];
