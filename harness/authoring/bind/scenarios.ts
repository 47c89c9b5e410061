/** Decides whether a diagram holds several scenarios that run independently, or the phases of one flow. */
import { valuesOf } from '../../core/checker/index.ts';
import { compileContract } from '../../sources/index.ts';
import { cutScenarios, ownStartsOf, storiesOf, type Story } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { callsOf, checkRuns } from '../strength/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import type { BindingText } from './first-binding.ts';
import { arrowsOf, isConditional, type Arrow } from './align/arrows.ts';
import { arrowsReached, compileLines, verify } from './verify.ts';
import { usesVocabulary } from './vocabulary.ts';
import { comment } from './yaml-text.ts';

/** A diagram or one of its scenarios, with its binding. */
export interface Bound {
  readonly diagram: Diagram;
  readonly binding: BindingText;
}

/** Binds a diagram as a whole, or each of its scenarios if the sample shows that they run independently. */
export function bindScenarios(diagram: Diagram, trace: Trace, bind: (part: Diagram) => BindingText): readonly Bound[] {
  const stories = storiesToBind(diagram, trace);
  const bindWhole = (): Bound => ({ diagram, binding: bind(diagram) });
  const known = new Map<string, BindingText>();
  const bindParts = (some: readonly Story[]): Bound[] =>
    cutScenarios(
      diagram,
      some.map(({ key }) => key),
    ).map((part) => {
      const id = `${part.name} ${part.messages.length}`;
      const binding = known.get(id) ?? bind(part);
      known.set(id, binding);
      return { diagram: part, binding };
    });
  // The calls that tests make from outside are never ordered, so only a mark can tell that they are separate stories.
  if (trace.calls !== undefined) {
    const parts = stories[1]?.isMarked === true ? bindParts(stories) : [];
    if (parts.length > 0 && !parts.some(isViolated)) return parts;
    // A function that two stories draw in different ways conforms only if they stay together.
    const whole = bindWhole();
    if (parts.length > 0) return isViolated(whole) ? parts : [whole];
    const starts = ownStartsOf(diagram);
    const separate = starts.length > 1 ? bindParts(starts) : [];
    const isBetter = separate.reduce((sum, { binding }) => sum + binding.matched, 0) > whole.binding.matched;
    return isBetter && !separate.some(isViolated) ? separate : [whole];
  }
  const whole = bindWhole();
  const { sample, open, unobservable = [], matched } = whole.binding;
  // An internal step or a branch without events is no sign of another story.
  const isMissing = ({ drawn, from, to, scopes }: Arrow): boolean =>
    from !== to && !scopes.some(isConditional) && [...open, ...unobservable].includes(drawn.line);
  const isWhole =
    sample?.outcome === 'conforms' && !arrowsOf(diagram, compileContract(diagram, []).value).some(isMissing);
  if (stories.length === 0 || isWhole) return [whole];
  const runs = withOwnRuns(bindParts(stories), trace).map((part) => runsOf(part, trace));
  const separate = stories.filter(({ isMarked, isBlock }, at) => {
    const earlier = runs.slice(0, at).findLast((one) => one.length > 0) ?? [];
    const later = runs[at] ?? [];
    // A note may only name the next phase, which is then missing rather than untested.
    return at === 0 || areIndependent(earlier, later, earlier.length * later.length === 0 ? isBlock : isMarked);
  });
  const parts = separate.length > 1 ? withOwnRuns(bindParts(separate), trace) : [];
  const total = parts.reduce((sum, { binding }) => sum + binding.matched, 0);
  // Untested scenarios pass, so a split must lose no arrow to them, and must not rest on one story that was only guessed.
  const tested = parts.filter(({ binding }) => binding.matched > 0);
  const isGuess = tested.length === 1 && tested.every((part) => emptyBinding(part.diagram, trace).matched === 0);
  if (tested.length < parts.length && (total < matched || isGuess)) return [whole];
  return total > matched || (total > 0 && sample?.outcome !== 'conforms') ? parts : [whole];
}

/** A binding without entries, for a diagram that needs none or that the sample does not show. */
export function emptyBinding(diagram: Diagram, trace: Trace): BindingText {
  const verified = verify(compileContract(diagram, []).value, trace);
  const seen = arrowsReached(verified);
  const unseen = diagram.messages.flatMap(({ at }, index) => (seen.has(index) ? [] : at.line));
  const text = `${comment(`A first binding for ${diagram.name}, inferred from a sample trace.`)}\n`;
  return { text, arrows: diagram.messages.length, matched: seen.size, open: [], unseen, sample: verified.sample };
}

/** Empties the binding of a story that the sample lacks, and that was mapped to the requests of one that fits them better. */
function withOwnRuns(parts: readonly Bound[], trace: Trace): Bound[] {
  const entries = parts.map((part) => runsOf(part, trace).map(([first]) => first));
  const fitOf = ({ binding }: Bound): number => binding.matched / binding.arrows + (binding.sample?.conforming ?? 0);
  return parts.map((part, at) =>
    parts.some(
      (other, index) => fitOf(other) > fitOf(part) && entries[index]?.some((one) => entries[at]?.includes(one)),
    )
      ? { ...part, binding: emptyBinding(part.diagram, trace) }
      : part,
  );
}

const isViolated = ({ binding }: Bound): boolean => binding.sample?.outcome === 'violates';

/** The calls of each run of a scenario. */
function runsOf({ diagram, binding }: Bound, trace: Trace): TraceEvent[][] {
  const contract = compileLines(diagram, [binding.text]);
  return (contract === null ? [] : checkRuns(contract, trace).instances)
    .map((instance) => callsOf(instance, trace.events).map(({ sourced }) => sourced.event))
    .filter((calls) => calls.length > 0);
}

/**
 * Whether the runs of two stories are no phases of one flow. A phase has the trace ID of the one before it, or repeats
 * one of its values, or always follows it. Stories that the diagram marks may share values, as a list and an edit do.
 */
function areIndependent(earlier: readonly TraceEvent[][], later: readonly TraceEvent[][], isMarked: boolean): boolean {
  const share = (read: (event: TraceEvent) => readonly string[]): boolean => {
    const known = new Set(earlier.flat().flatMap(read));
    return later.flat().some((event) => read(event).some((one) => known.has(one)));
  };
  if (share(({ traceId }) => (traceId === undefined ? [] : [traceId]))) return false;
  if (earlier.length === 0 || later.length === 0)
    return isMarked && [...earlier, ...later].every(([first]) => first?.parent === undefined);
  const startsOf = (runs: readonly TraceEvent[][]): number[] =>
    runs.map(([first]) => first?.time ?? first?.seq ?? 0).sort((one, other) => one - other);
  const before = startsOf(earlier);
  const isAhead = startsOf(later).some((start, at) => start < (before[at] ?? Infinity));
  const isLinked = share((event) => valuesOf(event, undefined).map(({ text }) => text));
  return isLinked ? isMarked && isAhead : isAhead || (isMarked && earlier.length !== later.length);
}

/** The vocabulary reads a diagram as one flow. */
const storiesToBind = (diagram: Diagram, trace: Trace): readonly Story[] =>
  usesVocabulary(diagram, trace) || trace.lines !== undefined ? [] : storiesOf(diagram);
