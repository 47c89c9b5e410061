/** Checks a recording as `check` would, and describes each diagram's result in its words. */
import { counted } from '../../base/text/index.ts';
import { sampleCheckOf } from '../../authoring/bind/index.ts';
import type { Reviewed } from '../../authoring/review/index.ts';
import { check, checkCalls } from '../../checking/checker/index.ts';
import { strengthOf } from '../../checking/strength/index.ts';
import { callsAmong, ownCalls, unsettledArrows, type SpecVerdict } from '../../checking/verdict/index.ts';
import { hasErrors, type Diagnostic } from '../../base/diagnostics/index.ts';
import { maskText } from '../../base/secrets/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { strengthText } from '../generate/binding-summary.ts';
import { settleVerdicts } from '../input/conclude.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import type { LoadedSpecs } from '../specs.ts';
import { applyGate, type Gate } from '../write-reports.ts';

/** A recording in memory, with what was wrong with it. */
export interface Recorded {
  readonly trace: Trace;
  readonly diagnostics: readonly Diagnostic[];
}

/** Each diagram with its verdict, and the exit code of `check`. */
export function judgeRecording(
  io: Io,
  loaded: LoadedSpecs,
  { trace, diagnostics }: Recorded,
  gate: Gate,
): { readonly specs: readonly Reviewed[]; readonly exitCode: number } {
  const contracts = loaded.specs.map(({ contract }) => contract);
  const options = {
    timelines: true,
    listAll: gate.listAll === true,
    ...(gate.partial === true && { complete: false }),
  };
  const plain = checkCalls(contracts, trace, options) ?? contracts.map((contract) => check(contract, trace, options));
  const verdicts = settleVerdicts(io, { ...loaded, passedOver: [] }, plain, diagnostics);
  const { value: run, diagnostics: own } = applyGate(loaded, verdicts, gate);
  return {
    specs: loaded.specs.flatMap((spec, at) => (run.specs[at] === undefined ? [] : { ...spec, verdict: run.specs[at] })),
    exitCode: hasErrors([...loaded.diagnostics, ...own]) ? EXIT_AUTHOR_ERROR : run.exitCode,
  };
}

/** The sentences that explain a result. */
export function detailsOf({ contract, verdict }: Reviewed): string[] {
  const unsettled = unsettledArrows(verdict);
  const drawn = ownCalls(contract, verdict.arrows).length;
  const review = unsettled.length === 0 ? [] : [`needs review: ${unsettled.length} of ${counted(drawn, 'call')}`];
  return [...(verdict.outcome === 'vacuous' ? [] : review), ...problemsOf(verdict)];
}

function problemsOf(verdict: SpecVerdict): string[] {
  const { outcome, instances, conforming, problem = '', lines = [] } = sampleCheckOf(verdict);
  if (outcome === 'conforms' || problem.startsWith('needs review')) return [];
  if (outcome === 'vacuous')
    return [verdict.waiver === undefined ? problem || 'no event matches it' : 'no test runs it'];
  if (outcome !== 'violates') return [problem];
  const { file } = verdict.spec;
  const where = lines.length === 0 ? '' : `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}: `;
  const text = problem.replace(` (${file}:${lines.join()})`, '').replaceAll(`(${file}:`, '(line ');
  const { test } = verdict.instances.find(({ violations }) => violations.length > 0)?.key ?? {};
  const count = `${instances - conforming} of ${counted(instances, 'run')} differ`;
  return [where + text, test === undefined ? count : `${count}, such as "${maskText(test)}"`];
}

/** How much a pass would be worth. Empty unless the diagram passes. */
export function strengthOfSpec({ diagram, contract, verdict }: Reviewed, trace: Trace): string {
  if (diagram.dialect === 'steps' || verdict.outcome !== 'conforms') return '';
  const strength = strengthOf(diagram, contract, trace, verdict);
  const { checked, drawn } = strength.calls;
  // Self-arrows and those of actors are not in the count, so their lines are named if they are unchecked.
  const unchecked = callsAmong(contract, verdict.arrows).flatMap(({ index, events }) => (events === 0 ? index : []));
  const unprotected = [...new Set([...strength.unprotected, ...unchecked])].sort((one, other) => one - other);
  // The share of checked calls comes first: faults are planted only in those.
  const share = drawn === 0 ? '' : `${checked} of ${counted(drawn, 'call')} checked`;
  return [share, strengthText([{ diagram, strength: { ...strength, unprotected } }])].filter(Boolean).join('; ');
}
