import { arrowsSeen, checkRuns } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { mayBeAccepted } from '../../core/verdict/index.ts';
import type { InstanceVerdict, Outcome, SpecVerdict, Violation } from '../../core/verdict/index.ts';
import type { Mapping, MappingProblem } from './align/problem.ts';

/** The result of checking the sample against the binding or diagram that was inferred from it. */
export interface SampleCheck {
  readonly outcome: Outcome;
  readonly instances: number;
  readonly conforming: number;
  /** The first violation, or why there is no definite result. */
  readonly problem?: string;
  /** The lines of the arrows that the first violation of each run is about. */
  readonly lines?: readonly number[];
  /** A run only leaves out a call that other runs make, so the lock can accept it. */
  readonly isAcceptable?: true;
  /** Present if some calls were not checked. */
  readonly calls?: SpecVerdict['calls'];
}

/** A contract and how it fared on the sample. */
export interface Verified {
  readonly contract: Contract;
  readonly sample: SampleCheck;
  /** The arrows that match an event, by index. */
  readonly matched: ReadonlySet<number>;
  /** The number of events that the check assigns to each arrow. An event that matches several arrows counts for one. */
  readonly events: readonly number[];
  readonly instances: readonly InstanceVerdict[];
  readonly violations: readonly Violation[];
}

/** The result of one inference method. Arrows are listed by line. */
export interface Inferred extends Verified {
  /** The binding, without its header. */
  readonly lines: readonly string[];
  readonly open: readonly number[];
  readonly orderOnly: readonly number[];
  readonly isShapeOnly?: boolean;
  /** Some arrows match events, but were marked unobservable so that the sample conforms. */
  readonly hasDroppedArrows?: boolean;
  /** The search for repairs stopped at its limit. */
  readonly isCut?: boolean;
  /** The mapping, if it was found by structure. */
  readonly search?: { readonly problem: MappingProblem; readonly mapping: Mapping };
}

/** The result of the search for a mapping. */
export interface Guess {
  readonly best: Inferred;
  /** Too few names and labels resemble the sample, so it may show another flow. */
  readonly isRefused: boolean;
  /** The result without a binding, and the same if the sample conforms so. */
  readonly unbound: Verified;
  readonly accepted: Verified | undefined;
}

const FILE = 'inferred.bindings.yaml';

/** Compiles a diagram with the lines of a binding, as for its first entry in the lock, and returns the numbers of the lines that have errors. */
export function compileChecked(
  diagram: Diagram,
  lines: readonly string[],
): { readonly contract: Contract; readonly errors: readonly number[] } {
  const read = readBinding(`${lines.join('\n')}\n`, FILE);
  const isValid = read.diagnostics.every(({ severity }) => severity !== 'error');
  const compiled = compileContract(diagram, isValid ? read.value : [], { lock: {} });
  const errors = [...read.diagnostics, ...compiled.diagnostics].filter(
    ({ file, severity }) => file === FILE && severity === 'error',
  );
  return { contract: compiled.value, errors: errors.map(({ line }) => line) };
}

/** Compiles a diagram with the lines of a binding. Returns null if they have an error. */
export function compileLines(diagram: Diagram, lines: readonly string[]): Contract | null {
  const { contract, errors } = compileChecked(diagram, lines);
  return errors.length === 0 ? contract : null;
}

/** Checks the sample against a contract. */
export function verify(contract: Contract, trace: Trace): Verified {
  const verdict = checkRuns(contract, trace);
  const events = verdict.arrows.map((arrow) => arrow.events);
  const matched = verdict.isOfCalls
    ? new Set([...events.keys()].filter((arrow) => events[arrow] !== 0))
    : arrowsSeen(contract, trace);
  const { instances } = verdict;
  const violations = instances.flatMap((instance) => instance.violations);
  return { contract, sample: sampleCheckOf(verdict), matched, events, instances, violations };
}

/** The summary of a verdict on a sample. */
export function sampleCheckOf({ outcome, instances, unlisted = 0, reason, calls, arrows }: SpecVerdict): SampleCheck {
  const failed = instances.filter((instance) => instance.outcome !== 'conforms');
  const first = maskData(failed.find(({ violations }) => violations.length > 0) ?? failed[0]);
  const problem = first?.violations[0]?.text ?? first?.reason ?? maskData(reason);
  const total = instances.length + unlisted;
  const lines = failed.flatMap(({ violations: [one] }) =>
    typeof one?.arrow === 'number' ? (arrows[one.arrow]?.line ?? []) : [],
  );
  return {
    outcome,
    instances: total,
    conforming: total - failed.length,
    ...(problem === undefined ? {} : { problem }),
    ...(lines.length > 0 && { lines: [...new Set(lines)] }),
    ...(failed.some((one) => mayBeAccepted(one, instances)) && { isAcceptable: true }),
    ...(calls && { calls }),
  };
}

/**
 * The arrows that have an event. If the sample does not conform, every arrow that matches an event counts, because the
 * check may assign no events after a violation.
 */
export const arrowsReached = ({ matched, events, sample }: Verified): ReadonlySet<number> =>
  sample.outcome === 'conforms' ? new Set([...matched].filter((arrow) => events[arrow] !== 0)) : matched;

export const conformingShare = ({ sample }: Verified): number => sample.conforming / Math.max(1, sample.instances);

/**
 * A score for comparing inferred bindings: the number of matched arrows, counted up to double according to the share of
 * conforming runs.
 */
export const qualityOf = (one: Verified): number => one.matched.size * (1 + conformingShare(one));

/** Neither the words nor the shape fit, so the sample probably shows another flow. */
export const isUnrelated = ({ isShapeOnly, sample, open, matched }: Inferred): boolean =>
  isShapeOnly === true && sample.conforming === 0 && open.length * 3 > matched.size;

/** For example `the sample conforms (20 instances)`. */
export function describeSample({ outcome, instances, conforming, calls }: SampleCheck): string {
  const all = `${instances} instance${instances === 1 ? '' : 's'}`;
  if (outcome === 'conforms' && calls !== undefined)
    return `the sample conforms in part (${all}; ${calls.checked} of ${calls.drawn} calls checked)`;
  if (outcome === 'conforms') return `the sample conforms (${all})`;
  if (outcome === 'vacuous') return 'the sample does not exercise this diagram';
  const result = outcome === 'violates' ? 'the sample violates the diagram' : `the check of the sample is ${outcome}`;
  return `${result} (${conforming} of ${all} conforming)`;
}
