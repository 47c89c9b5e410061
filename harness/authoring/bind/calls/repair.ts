/** Edits a draft until the sample shows no violation that the search's own guesses have caused. */
import { check, drawnInside, type CallArrow, type CallDiagram } from '../../../checking/checker/index.ts';
import type { Diagram } from '../../../diagrams/diagram/index.ts';
import type { Trace } from '../../../traces/trace/index.ts';
import type { Violation } from '../../../checking/verdict/index.ts';
import { improve, isBetter, type Judged } from '../search/improve.ts';
import { compileLines } from '../verify.ts';
import { draftLines, isSure, type Draft, type Entry } from './draft.ts';
import { effectOf } from './resemblance.ts';

/** What to repair a draft against. */
export interface Subject {
  readonly diagram: Diagram;
  readonly calls: CallDiagram;
  readonly sample: Trace;
}

interface Result extends Judged {
  readonly draft: Draft;
  readonly taken: ReadonlySet<number>;
  readonly violations: readonly Violation[];
  /** The arrows before which runs stop early. */
  readonly excused: readonly Violation[];
  /** The arrows of the violations that are not real differences. */
  readonly blamed: ReadonlySet<number | null>;
}

/** Every run is listed, and none gets the costly search for its smallest fix. */
export const JUDGING = { listAll: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };

/** The most drafts that are checked for one diagram. */
export const CHECKS_MAX = 120;

/**
 * The share of a call's planted faults that an arrow catches. One that is matched only by its participants takes any
 * other call in place of a missing one, and ignores a second. A guess loses worth with each run
 * that stops before it, and a false violation costs more than any arrow is worth.
 */
const WORTH = { named: 1, '1+': 0.75, '0..1': 0.6, byEnds: 0.4, earlyExit: -0.15, falseViolation: -2 };
const PLURAL = /\b(?:all|each|every)\b|^\S+.* \S*[^su\s]s\b/iu;

/** The best draft that small edits reach from the proposal, or the empty one if that is better. */
export function repair(subject: Subject, proposal: Draft): { readonly draft: Draft; readonly isCut: boolean } {
  const plain = proposal.size === 0 ? undefined : judge(subject, new Map(), undefined);
  const start = plain && judge(subject, proposal, plain);
  if (plain === undefined || start === undefined) return { draft: new Map(), isCut: false };
  const improved = (first: Result): { readonly best: Result; readonly isCut: boolean } =>
    improve(first, {
      judge: (draft: Draft) => judge(subject, draft, plain),
      editsOf: (result) => editsOf(subject.calls, result),
      checksMax: CHECKS_MAX,
    });
  const full = improved(start);
  // Wrong guesses in a row each hide the next one's violation, so no single edit helps. Start again without them.
  const cautious =
    full.best.blamed.size === 0 ? undefined : judge(subject, withoutGuesses(subject.calls, proposal), plain);
  const second = cautious && improved(cautious);
  const { best, isCut } = second !== undefined && second.best.blamed.size < full.best.blamed.size ? second : full;
  const unbound = plain.violations.length === 0 ? plain : (judge(subject, plain.draft, plain) ?? plain);
  return { draft: best.blamed.size > unbound.blamed.size || isBetter(unbound, best) ? plain.draft : best.draft, isCut };
}

/** Leaves unchecked each call to a participant without code, such as a database, that its label does not single out. */
const withoutGuesses = ({ participants }: CallDiagram, draft: Draft): Draft =>
  new Map(
    [...draft].map(([arrow, entry]) => {
      const isInner = arrow.parent !== undefined || (entry.kind === 'mapped' && entry.caller !== undefined);
      const isKept = !isInner || arrow.kind !== 'prose' || isSure(entry) || participants.isFound(arrow.message.to);
      return [arrow, isKept ? entry : { kind: 'unobservable' }];
    }),
  );

function judge({ diagram, calls, sample }: Subject, draft: Draft, plain: Result | undefined): Result | undefined {
  const contract = compileLines(diagram, ['order: lifeline', ...draftLines(calls, draft)]);
  if (contract === null) return undefined;
  const verdict = check(contract, sample, JUDGING);
  const violations = verdict.instances.flatMap((run) => run.violations);
  const taken = new Set(verdict.arrows.flatMap(({ index, events }) => (events > 0 ? index : [])));
  const excused = verdict.paths?.earlyExits ?? [];
  const arrows = new Map<number | null, CallArrow>([...calls.arrows.values()].map((one) => [one.message.drawn, one]));
  const isReal = (violation: Violation): boolean => {
    const [arrow, earlier] = [arrows.get(violation.arrow), arrows.get(violation.mustFollow)];
    const isPlain =
      plain?.violations.some((one) => one.kind === violation.kind && one.arrow === violation.arrow) === true;
    // What plain `check` reports is real, unless it rests on a guess about a participant.
    if (isPlain && (arrow?.kind !== 'prose' || calls.participants.isCertain(arrow.message.to))) return true;
    return arrow !== undefined && isDifference(calls, draft, { ...violation, arrow, earlier });
  };
  const blamed = new Set(violations.filter((one) => !isReal(one)).map(({ arrow }) => arrow));
  const worth = [...arrows.values()].reduce((sum, arrow) => {
    const index = arrow.message.drawn;
    const entry = draft.get(arrow);
    const own =
      entry?.kind === 'mapped'
        ? (entry.times ?? 'named')
        : arrow.kind === 'prose' || arrow.kind === 'stale'
          ? 'byEnds'
          : 'named';
    const stops = entry?.kind === 'mapped' && !isSure(entry) ? excused.filter((one) => one.arrow === index).length : 0;
    const isChecked = taken.has(index) || violations.some((one) => one.arrow === index);
    return sum + (isChecked ? Math.max(0, WORTH[own] + WORTH.earlyExit * stops) : 0);
  }, 0);
  const merit = [Math.round(100 * (worth + WORTH.falseViolation * blamed.size)), -excused.length, -draft.size];
  return { draft, taken, violations, excused, blamed, merit };
}

/** A name that is gone, swapped calls and a doubled write are real differences, if the labels single those calls out. */
function isDifference(
  { contract, arrows }: CallDiagram,
  draft: Draft,
  { kind, arrow, earlier }: { kind: Violation['kind']; arrow: CallArrow; earlier: CallArrow | undefined },
): boolean {
  const [entry, outer] = [draft.get(arrow), arrows.get(arrow.parent ?? -1)];
  if (earlier !== undefined && draft.get(earlier)?.kind === 'mapped' && !isSure(draft.get(earlier))) return false;
  if (entry === undefined)
    return arrow.kind === 'stale' || (arrow.kind === 'named' && outer !== undefined && isSure(draft.get(outer)));
  if (entry.kind === 'unobservable' || !isSure(entry)) return false;
  if (kind === 'out-of-order') return earlier !== undefined && isSure(draft.get(earlier));
  const isWrite =
    effectOf(entry.operation) === 'write' && !PLURAL.test(contract.drawn[arrow.message.drawn]?.text ?? '');
  return kind === 'repeated' && (entry.kind === 'named' || isWrite);
}

/** The edits around the false violations. Without any: those for the entries that check nothing. */
function* editsOf(calls: CallDiagram, { draft, taken, violations, excused, blamed }: Result): Generator<Draft> {
  const edited = (changes: readonly (readonly [CallArrow, Entry | undefined])[]): Draft => {
    const next = new Map(draft);
    for (const [arrow, entry] of changes)
      if (entry === undefined) next.delete(arrow);
      else next.set(arrow, entry);
    return next;
  };
  const all = [...calls.arrows.values()];
  const callOf = (drawn: number | null): CallArrow[] => {
    const message = calls.contract.messages.find((one) => one.drawn === drawn)?.index ?? -1;
    return [calls.arrows.get(message) ?? calls.arrows.get(calls.layers.get(message)?.parent ?? -1) ?? []].flat();
  };
  const idle = all.filter((one) => draft.get(one)?.kind === 'mapped' && !taken.has(one.message.drawn));
  const own = violations.filter(({ arrow }) => blamed.has(arrow));
  // A wrong entry may also show as runs that stop early.
  const wrong = own.length === 0 ? excused : own;
  const mayWeaken = own.length > 0 || idle.length > 0;
  const isOpen = (one: CallArrow): boolean =>
    one.kind === 'prose' &&
    !draft.has(one) &&
    !taken.has(one.message.drawn) &&
    one.message.from !== one.message.to &&
    !violations.some(({ arrow }) => arrow === one.message.drawn && !blamed.has(arrow));
  const suspects = new Set(wrong.flatMap(({ arrow, mustFollow }) => [...callOf(arrow), ...callOf(mustFollow)]));
  for (const arrow of suspects) {
    const entry = draft.get(arrow);
    const kinds = new Set(wrong.filter((one) => one.arrow === arrow.message.drawn).map(({ kind }) => kind));
    if (entry?.kind === 'mapped' && entry.rival !== undefined)
      yield edited([[arrow, { kind: 'mapped', ...entry.rival, rival: entry }]]);
    if (!mayWeaken && (entry === undefined || isSure(entry))) continue;
    if (entry?.kind === 'mapped' && entry.times === undefined)
      yield edited([[arrow, { ...entry, times: kinds.has('missing') ? '0..1' : '1+' }]]);
    if (entry !== undefined) yield edited([[arrow, undefined]]);
    // Only the first of several missing arrows is reported, so those that nothing fits go together.
    const hidden = isOpen(arrow) ? all.filter((one) => one.parent === arrow.parent && isOpen(one)) : [arrow];
    const inside = hidden.flatMap((one) => [one, ...drawnInside(calls.contract, one.message.drawn).flatMap(callOf)]);
    if (inside.every(({ kind }) => kind === 'prose'))
      yield edited(inside.map((one) => [one, { kind: 'unobservable' }]));
  }
  // A wrong outer function or participant shows as violations inside it.
  for (const { parent } of mayWeaken ? suspects : []) {
    const outer = calls.arrows.get(parent ?? -1);
    if (outer !== undefined && draft.has(outer) && !suspects.has(outer)) yield edited([[outer, undefined]]);
  }
  if (own.length === 0) for (const arrow of idle) yield edited([[arrow, undefined]]);
}
