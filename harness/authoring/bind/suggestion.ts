/**
 * Filters the binding suggestions of `check`, so that following a suggestion cannot hide a violation that `check` has
 * just reported.
 */
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { labelTestOf } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { effectOf } from '../../core/operations/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { hasOnlyApiPrefix, isTechnical } from './contradictions.ts';
import { inferBest, showsOtherFlow } from './first-binding.ts';
import { sampleOf } from './sample.ts';
import { isQuickToBind } from './trial.ts';
import { accessOfLabel } from './align/label-similarity.ts';

/** A contract, and the arrows that consumed no event when it was checked. */
export interface Checked {
  readonly contract: Contract;
  readonly unseen: ReadonlySet<number>;
}

/** A binding for a diagram that has none. */
export interface Suggestion {
  /** The arrows that had no event in the check, and that match events with this binding. */
  readonly solved: readonly number[];
  /** The lines of the binding. Empty if any entry would hide a violation. */
  readonly lines: readonly string[];
  /** The traced name of each lifeline that the binding maps. */
  readonly names?: ReadonlyMap<number, string>;
  /** The unseen arrows that match only if the binding declares their labels wrong, and what the trace has instead. */
  readonly errata: readonly { readonly drawn: number; readonly reason: string }[];
}

const NO_SUGGESTION: Suggestion = { solved: [], lines: [], errata: [] };

/** Infers a binding as `bind` does, but from a trace that may have a bug. */
export function suggestBinding(diagram: Diagram, checked: Checked, trace: Trace): Suggestion {
  if (!isQuickToBind(diagram)) return NO_SUGGESTION;
  // A suggestion must not slow the check down, so it uses a smaller sample and search than `bind`.
  const sample = sampleOf(trace, 2_000);
  const inferred = inferBest({ diagram, sample, searchWidth: 20 });
  if (showsOtherFlow(diagram, inferred, sample)) return NO_SUGGESTION;
  const hiding = new Set(
    arrowsOfEvents(inferred.contract, sample.trace).flatMap((arrows, at) =>
      arrows.filter((arrow) => hidesFinding(checked, arrow, sample.trace.events[at]?.event)),
    ),
  );
  const isDoubtful = inferred.isShapeOnly === true && inferred.sample.conforming === 0;
  const solved = [...inferred.matched].filter((arrow) => checked.unseen.has(arrow) && !hiding.has(arrow));
  const excusesCall = inferred.contract.notes.some(({ drawn }) => isTechnicalCall(checked.contract, drawn));
  const entries = inferred.lines.filter((line) => !line.trimStart().startsWith('#'));
  const isRelaxed = inferred.hasDroppedArrows === true || entries.some((line) => RELAXATION.test(line));
  const isLenient = isPartlyMatched(checked) && (excusesCall || isRelaxed);
  const errata = inferred.contract.notes.filter(({ kind, drawn }) => kind === 'erratum' && solved.includes(drawn));
  const lines = hiding.size > 0 || isLenient ? [] : entries;
  const names = new Map(
    inferred.contract.lifelines.flatMap(({ isMapped, traced: [one] }, at) => (isMapped && one ? [[at, one.name]] : [])),
  );
  return isDoubtful ? { solved: [], lines, errata: [] } : { solved, lines, errata, names };
}

/** The keys that `bind` adds to allow repeated calls in its sample. */
const RELAXATION = /\btimes: "|^unordered:|^retry:/u;

/** Whether binding an unseen arrow to the event would accept another operation than the one that its label describes. */
export function hidesFinding(checked: Checked, arrow: number, event: TraceEvent | undefined): boolean {
  const { contract, unseen } = checked;
  const match = contract.messages.find(({ drawn }) => drawn === arrow)?.match;
  if (match === undefined || event === undefined || event.kind === 'reply') return false;
  if (!unseen.has(arrow) || !isPartlyMatched(checked) || labelTestOf(match)(event)) return false;
  const label = contract.drawn[arrow]?.text ?? '';
  if (isTechnical(label, match.template)) return !hasOnlyApiPrefix(match, event);
  const [access, effect] = [accessOfLabel(label), effectOf(event)];
  return access !== undefined && effect !== 'unknown' && access !== effect && !isOpaque(event);
}

/**
 * Whether the event could be either a read or a write: a `POST` may carry a query, and an async message any command.
 */
const isOpaque = ({ label, kind }: TraceEvent): boolean => kind !== 'call' || label.startsWith('POST ');

/**
 * Whether any arrow matched. If none did, the diagram just uses other words than the trace, so there is no violation
 * that a suggestion could hide.
 */
const isPartlyMatched = ({ contract, unseen }: Checked): boolean =>
  contract.messages.some(({ kind, drawn }) => kind !== 'reply' && !unseen.has(drawn));

const isTechnicalCall = ({ messages, drawn }: Contract, arrow: number): boolean =>
  messages.some(
    ({ kind, drawn: own, from, to, match }) =>
      own === arrow && kind !== 'reply' && from !== to && isTechnical(drawn[arrow]?.text ?? '', match.template),
  );
