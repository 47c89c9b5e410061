/** The kinds of finding, and the effect of each on a verdict. docs/reference/verdicts.md lists them for users. */

/**
 * The result of a check. `conforms`: the trace follows the diagram. `violates`: it does not. `incomplete`: required
 * messages are missing from a trace that may continue. `inconclusive`: the trace cannot decide it. `vacuous`: no event
 * matched the diagram.
 */
export type Outcome = 'conforms' | 'violates' | 'incomplete' | 'inconclusive' | 'vacuous';

/** It gives a run or a diagram this outcome, in place of one of those that it `replaces`. */
export interface Deciding {
  readonly outcome: Outcome;
  readonly replaces: readonly Outcome[];
}

const ALL_BUT_VIOLATES: readonly Outcome[] = ['conforms', 'incomplete', 'inconclusive', 'vacuous'];

/** The findings that a stage of the check acts on at once. */
export const DECIDING = {
  /** A rule or an invariant is broken. */
  violation: { outcome: 'violates', replaces: ALL_BUT_VIOLATES },
  /** A search or a table reached its limit. */
  limit: { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** The trace has several readings, and they have different outcomes. */
  ambiguous: { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** The start of the run is not in the trace. */
  'begun-before': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** Something that could change the outcome was not recorded. */
  'missing-evidence': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** The grid ended before all scenarios of the diagram were played. */
  unfinished: { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** Something that could change the outcome was recorded, but could not be used. */
  'unused-evidence': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** The author has to say what an arrow means, or correct the binding. */
  'needs-review': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  /** Something was left out of a check that has to cover everything, as with `--sure`. */
  'partly-checked': { outcome: 'inconclusive', replaces: ['conforms'] },
  /** A part of the diagram that must be checked was not reached. */
  unreached: { outcome: 'incomplete', replaces: ALL_BUT_VIOLATES },
  /** No event matched an arrow. */
  'nothing-matched': { outcome: 'vacuous', replaces: ['conforms', 'incomplete', 'vacuous'] },
  /** The tests that follow the diagram did not run. */
  'tests-not-run': { outcome: 'vacuous', replaces: ['conforms', 'incomplete', 'vacuous'] },
  /** The exceptions of the binding allow the run. */
  excused: { outcome: 'conforms', replaces: ['conforms', 'incomplete'] },
  /** Separate logs can be interleaved to give one run, or several in a row. */
  'possible-run': { outcome: 'conforms', replaces: ['conforms'] },
  'possible-runs': { outcome: 'conforms', replaces: ['conforms'] },
} as const satisfies Record<string, Deciding>;

/** The notes that change no outcome. `--sure` fails one that `assumes`. */
export const INFORMING = {
  /** A node, caller, peer, line or order was guessed, and no event speaks against the guess. */
  assumed: 'assumes',
  /** The lines of an arrow do not say which member is at one of its ends. */
  'unnamed-member': 'assumes',
  /** The recording cannot show something, such as a status or a count. */
  unrecorded: 'assumes',
  /** A number of replicas was not compared in this trace. */
  'uncounted-replicas': 'assumes',
  /** A test, a step, a scenario or a timing was not tried. */
  untried: 'assumes',
  /** With function calls: an arrow needs review. The lock records what was checked. */
  'unreviewed-call': 'assumes',
  /** A finding that would block, but that the binding accepts. */
  accepted: 'assumes',
  /** Background, or advice. */
  advice: 'informs',
  /** The members of a group in this trace. */
  'group-size': 'informs',
  /** Arrows or situations that this trace does not have. */
  'never-seen': 'informs',
  /** A way in which the trace may differ from the diagram, and does. */
  difference: 'informs',
  /** The advice to leave failed requests out. */
  'entry-status': 'informs',
  /** How to settle which lines of a log are the arrows, if some are or if none is. */
  'open-lines': 'informs',
  'no-lines': 'informs',
} as const satisfies Record<string, 'assumes' | 'informs'>;
