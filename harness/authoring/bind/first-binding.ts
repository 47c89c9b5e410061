import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { exampleCandidates, examplesEntry, NEEDS_REVIEW } from '../../core/contract/index.ts';
import { unsettledArrows } from '../../core/verdict/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { baselineTest, withoutBinding } from './baseline.ts';
import { bindCalls, type BindingLines } from './calls/binding.ts';
import { hasEvidence } from './evidence.ts';
import { knownPartOf } from './known.ts';
import { inferFromProposals } from './proposals.ts';
import { withRacesProposed } from './races.ts';
import { withRoles } from './roles.ts';
import { RULES_PENDING } from './rules/pending-rules.ts';
import { GUESSED, REVIEW } from './rules/rule.ts';
import { withStrictRules } from './rules/strict-rules.ts';
import { sampleOf, type Sample } from './sample.ts';
import { stepLines } from './steps.ts';
import { inferFlow, inferFromStructure, isComplete, type Task } from './align/infer.ts';
import { SEARCH_WIDTH } from './align/search.ts';
import {
  arrowsReached,
  compileLines,
  conformingShare,
  describeSample,
  isUnrelated,
  qualityOf,
  sampleCheckOf,
  verify,
  type Guess,
  type Inferred,
  type SampleCheck,
  type Verified,
} from './verify.ts';
import { usesVocabulary, vocabularyBinding } from './vocabulary.ts';
import { bindingForLines } from './lines/binding.ts';
import { studyOf } from './lines/study.ts';
import { comment, scalar } from './yaml-text.ts';
import { contractForAuditLog } from '../../sources/index.ts';

/** Options for `firstBinding`. */
export interface BindingTextOptions {
  /** The document has several diagrams, so the binding must name its own. */
  readonly isOneOfSeveral: boolean;
  /** How many events to read from the start of the trace. Default: 50,000. */
  readonly sampleEvents?: number | undefined;
  /** How many partial mappings the search keeps after each arrow. Default: 200. */
  readonly searchWidth?: number | undefined;
  /** Called whenever a candidate binding has been checked against the sample. */
  readonly onCheck?: (() => void) | undefined;
}

/** An inferred binding and what remains to review. Arrows are listed by their line in the diagram's file. */
export interface BindingText {
  /** The YAML file. */
  readonly text: string;
  readonly arrows: number;
  /** How many arrows have an event in the sample with this binding. */
  readonly matched: number;
  /** Arrows that could not be mapped. */
  readonly open: readonly number[];
  /** Mapped arrows without events, because their status, their call or their branch did not occur. */
  readonly unseen: readonly number[];
  /** Runs overlap in the sample, and no trace ID or attribute separates them. */
  readonly areRunsMixed?: boolean;
  /** Arrows that were mapped by order alone. A sample with a bug would make these entries wrong. */
  readonly orderOnly?: readonly number[];
  /** Arrows whose labels the binding declares wrong, because the sample has another request. */
  readonly differing?: readonly number[];
  /** Arrows that the binding excludes from checking. */
  readonly unobservable?: readonly number[];
  /** Few labels share a word with their events, so the sample may show another flow of the same shape. */
  readonly isShapeOnly?: boolean;
  /** The sample does not seem to show this flow, so all entries are comments. */
  readonly isRefused?: boolean;
  /** The sample conforms without a binding, but not as well with the inferred entries, so they are left out. */
  readonly isUnbound?: boolean;
  /** The search for repairs stopped at its limit, which grows with `searchWidth`. */
  readonly isCut?: boolean;
  /** The number of rules and statuses that only the sample supports. Their lines are marked `REVIEW`. */
  readonly rules?: number;
  /** Arrows that the sample has in both orders. The text suggests an `unordered` entry in a comment. */
  readonly races?: readonly number[];
  /** Only failed requests violate the diagram. The text suggests an `entryStatus` line in a comment. */
  readonly isHappyPath?: boolean;
  /** The sample has recorded calls, whose arrows may be unobservable without a line in the binding. */
  readonly isOfCalls?: true;
  /** The result of checking the sample with this binding. Absent for a numbered list. */
  readonly sample?: SampleCheck;
}

/**
 * Infers a binding for a diagram from a sample trace, and checks the sample with it. The text is always a valid binding;
 * arrows that could not be mapped appear as comments.
 */
export function firstBinding(
  diagram: Diagram,
  trace: Trace,
  options: BindingTextOptions = { isOneOfSeveral: false },
): BindingText {
  return bindingFor(diagram, sampleOf(trace, options.sampleEvents), options);
}

/** Like `firstBinding`, for a sample that several diagrams share. */
export function bindingFor(diagram: Diagram, sample: Sample, options: BindingTextOptions): BindingText {
  const { trace } = sample;
  if (trace.lines === undefined) return bindingForEvents(diagram, sample, options);
  return bindingForLines(studyOf(diagram, trace, trace.lines.log), options.isOneOfSeveral);
}

function bindingForEvents(diagram: Diagram, sample: Sample, options: BindingTextOptions): BindingText {
  if (diagram.dialect === 'steps') {
    const open = diagram.steps.map(({ at }) => at.line);
    return {
      text: fileOf(diagram, options, [], stepLines(diagram, sample.masked)),
      arrows: open.length,
      matched: 0,
      open,
      unseen: [],
    };
  }
  if (usesVocabulary(diagram, sample.trace)) {
    const read = vocabularyBinding(diagram, sample.trace);
    return { text: fileOf(diagram, options, notesOn(summarize(read)), read.lines), ...summarize(read) };
  }
  const ofCalls = callsBindingFor(diagram, sample, options);
  if (ofCalls !== undefined) return ofCalls.guessed;
  const { inferred, ...flags } = bestBinding(diagram, sample, options);
  const summary = summarize(inferred);
  const isHappyPath = describesHappyPath(diagram, inferred, sample);
  const scope = isHappyPath
    ? [comment('Only failed requests violate the diagram. To exclude them, uncomment:'), comment(SUCCESS_ONLY)]
    : [];
  const { lines, races } = withRacesProposed(diagram, inferred, sample.trace);
  const areRunsMixed = areMixed(inferred, sample.trace);
  return {
    text: fileOf(diagram, options, notesOn(summary), [
      ...(areRunsMixed ? MIXED : []),
      ...scope,
      ...lines,
      ...examplesOffer(inferred),
    ]),
    ...summary,
    areRunsMixed,
    races,
    isHappyPath,
    ...flags,
  };
}

/** Only the author knows whether `Cohort1` and `Cohort2` are two nodes, or stand for any number. */
const examplesOffer = ({ contract }: Verified): string[] =>
  exampleCandidates(contract)
    .slice(0, 1)
    .flatMap((labels) => [
      comment(`If ${labels.join(', ')} stand for any number of nodes, uncomment:`),
      comment(examplesEntry(labels)),
    ]);

const MIXED = [
  comment('instance: runs overlap, and the trace does not say which run an event belongs to.'),
  comment('Record a trace ID, or an ID attribute on at least the first event of each run and name it here.'),
];

/** Whether some run begins before the previous one ends, and neither a key nor trace IDs separate them. */
function areMixed({ contract, matched, sample }: Verified, trace: Trace): boolean {
  if (contract.key.length > 0 || trace.events.some(({ event }) => event.traceId !== undefined)) return false;
  // A fan-out repeats its arrows within one run, so their counts do not show where runs begin.
  if ((contract.fanOuts ?? []).length > 0 && sample.outcome === 'conforms') return false;
  const arrows = arrowsOfEvents(contract, trace);
  const [begun = [], over = []] = [Math.min(...matched), Math.max(...matched)].map((arrow) =>
    arrows.flatMap((own, event) => (own.includes(arrow) ? event : [])),
  );
  return begun.some((event, run) => run > 0 && event < (over[run - 1] ?? 0));
}

type Flags = Pick<BindingText, 'isRefused' | 'isUnbound' | 'isCut'>;

/** The inferred binding with its strict rules, unless the empty binding is better. */
function bestBinding(diagram: Diagram, sample: Sample, options: BindingTextOptions): Flags & { inferred: Inferred } {
  const { searchWidth = SEARCH_WIDTH, onCheck } = options;
  const isDefault = options.searchWidth === undefined && onCheck === undefined;
  const { unbound, accepted, best, isRefused } = isDefault
    ? guessFor(diagram, sample)
    : search({ diagram, sample, searchWidth, onCheck });
  const isCut = best.isCut === true;
  if (isRefused) {
    const advice = 'No flow in the sample resembles this diagram. If this closest one is right, uncomment it:';
    return { inferred: commentedOut(unbound, best, advice), isRefused: true };
  }
  const inferred = withStrictRules(diagram, best, sample, onCheck);
  const keepsBaseline = accepted && baselineTest(diagram, accepted, sample.trace);
  if (keepsBaseline === undefined || keepsBaseline(inferred)) return { inferred, isRefused: false, isCut };
  const empty = { ...unbound, lines: [], open: [], orderOnly: [] };
  const advice = `These entries check other arrows, but with them ${describeSample(inferred.sample)}. To use them, uncomment:`;
  const checksMore = [...best.matched].some((arrow) => !unbound.matched.has(arrow));
  const fallback = checksMore ? commentedOut(unbound, best, advice) : withStrictRules(diagram, empty, sample, onCheck);
  return { inferred: keepsBaseline(fallback) ? fallback : empty, isRefused: false, isUnbound: checksMore };
}

/**
 * The binding for a diagram that is checked against recorded calls, and a function that gives it without its guesses.
 * Undefined for any other diagram.
 */
export function callsBindingFor(
  diagram: Diagram,
  { withCalls }: Sample,
  options: BindingTextOptions,
): { readonly guessed: BindingText; readonly known: () => BindingText } | undefined {
  const bound = withCalls?.calls && bindCalls(diagram, { ...withCalls, calls: withCalls.calls });
  const textOf = ({ lines, verdict, rules }: BindingLines): BindingText => {
    const sample = sampleCheckOf(verdict);
    const unsettled = unsettledArrows(verdict);
    const linesOf = (wanted: string): number[] =>
      verdict.arrows.flatMap((arrow) => (arrow.status === wanted && !unsettled.includes(arrow) ? [arrow.line] : []));
    return {
      text: fileOf(diagram, options, notesOn({ sample, orderOnly: [], isShapeOnly: false, rules }), lines),
      arrows: verdict.arrows.length,
      matched: verdict.arrows.filter(({ events }) => events > 0).length,
      ...{ open: unsettled.map(({ line }) => line), unseen: linesOf('unseen'), unobservable: linesOf('unobservable') },
      ...{ sample, rules, isOfCalls: true },
    };
  };
  // What the sample did with this binding would be out of date after the first answer.
  const withoutHeader = (known: BindingLines): BindingText => ({
    ...textOf(known),
    text: [comment(`The binding of ${diagram.name}.`), ...known.lines, ''].join('\n'),
  });
  return bound && { guessed: textOf(bound.guessed), known: () => withoutHeader(bound.known()) };
}

/**
 * The binding that `init` writes: entries for the arrows whose labels name their operations, the rules that those
 * support, and `needs review` for the other calls. Null if the diagram needs none, or its entry request never occurs.
 */
export function knownBindingFor(diagram: Diagram, sample: Sample, options: BindingTextOptions): BindingText | null {
  if (diagram.dialect === 'steps') return null;
  if (contractForAuditLog(diagram, sample.trace) !== undefined) return bindingFor(diagram, sample, options);
  if (sample.trace.lines === undefined) return bindingOfKnownArrows(diagram, sample, options);
  const binding = bindingFor(diagram, sample, options);
  return binding.matched === 0 ? null : binding;
}

function bindingOfKnownArrows(diagram: Diagram, sample: Sample, options: BindingTextOptions): BindingText | null {
  const unbound: Inferred = { ...withoutBinding(diagram, sample.trace), lines: [], open: [], orderOnly: [] };
  const isAsDrawn = unbound.sample.outcome === 'conforms' && unbound.matched.size === unbound.contract.drawn.length;
  const known = isAsDrawn ? unbound : knownPartOf(diagram, sample, unbound, guessFor(diagram, sample));
  if (known === null) return null;
  const inferred = withStrictRules(diagram, known, sample);
  // Without a binding, a drawn placeholder is the instance key, but with a binding it is not. Propose no rules if that
  // would change the instances.
  const keysOf = ({ instances }: Verified): string => JSON.stringify(instances.map(({ key }) => key));
  if (known.lines.length === 0 && (inferred.lines.length === 0 || keysOf(unbound) !== keysOf(inferred))) return null;
  const summary = summarize(inferred);
  // What the sample did with this binding would be out of date after the first answer.
  const isUnsettled = inferred.contract.notes.some(({ reason }) => reason === NEEDS_REVIEW);
  const notes = summary.open.length > 0 || isUnsettled ? [] : notesOn(summary);
  const pending = isUnsettled && sample.hasSpans ? [RULES_PENDING] : [];
  return { text: fileOf(diagram, options, notes, [...pending, ...inferred.lines]), ...summary };
}

const guesses = new WeakMap<Sample, WeakMap<Diagram, Guess>>();

/** The best mapping that the search finds. It is costly, so it is computed once for each diagram and sample. */
export function guessFor(diagram: Diagram, sample: Sample): Guess {
  const ofSample = guesses.get(sample) ?? new WeakMap<Diagram, Guess>();
  const guess = ofSample.get(diagram) ?? search({ diagram, sample, searchWidth: SEARCH_WIDTH });
  guesses.set(sample, ofSample.set(diagram, guess));
  return guess;
}

function search(task: Task): Guess {
  const { diagram, sample } = task;
  const unbound = withoutBinding(diagram, sample.trace);
  const accepted = unbound.sample.outcome === 'conforms' ? unbound : undefined;
  const best = inferBest({ ...task, accepted });
  return { unbound, accepted, best, isRefused: showsOtherFlow(diagram, best, sample) };
}

const fileOf = (
  diagram: Diagram,
  options: BindingTextOptions,
  notes: readonly string[],
  lines: readonly string[],
): string =>
  [
    comment(`A first binding for ${diagram.name}, inferred from a sample trace. Review it before you commit it.`),
    ...notes.map((note) => comment(note)),
    ...(options.isOneOfSeveral ? [`diagram: ${scalar(diagram.name)}`] : []),
    ...lines,
    '',
  ].join('\n');

const NEAR_TIE = 0.9;
const SUCCESS_ONLY = 'entryStatus: OK';

/**
 * Whether the sample conforms once its failed requests are excluded. Excluding them could hide a bug, so the binding
 * only suggests it in a comment.
 */
function describesHappyPath(diagram: Diagram, { sample, lines }: Inferred, { trace }: Sample): boolean {
  if (sample.outcome !== 'violates' || sample.conforming === 0) return false;
  const scoped = compileLines(diagram, [SUCCESS_ONLY, ...lines]);
  return scoped !== null && verify(scoped, trace).sample.outcome === 'conforms';
}

/**
 * Whether to prefer the binding that spans several requests (`flow`) to the binding for one request. It wins if it
 * scores higher, or nearly as high when no single request conforms.
 */
function isBetterFlow(flow: Inferred, byStructure: Inferred, hasExchanges: boolean): boolean {
  const lead = qualityOf(flow) - qualityOf(byStructure);
  return lead > 0 || (lead === 0 && hasExchanges) || (lead >= -1 && byStructure.sample.conforming === 0);
}

/** Infers a binding with the method that fits best. */
export const inferBest = (task: Task): Inferred => (task.sample.hasSpans ? infer(task) : withRoles(task, infer(task)));

/**
 * Gives each participant its own names. The call structure is preferred if the sample has one. Without trace
 * IDs, the most similar events win if they score higher.
 */
function infer(task: Task): Inferred {
  const { diagram, sample } = task;
  const hasExchanges = sample.trace.events.some(({ event }) => event.span?.isExchange === true);
  // HTTP exchanges are more often a flow, and spans more often a single request. The other search may not be needed.
  const ofExchanges = hasExchanges ? inferFlow(task) : null;
  if (ofExchanges !== null && isComplete(ofExchanges, task)) return ofExchanges;
  const byStructure = inferFromStructure(task);
  const isDone = byStructure !== null && isComplete(byStructure, task);
  const flow = hasExchanges || isDone ? ofExchanges : inferFlow(task);
  if (flow !== null && (byStructure === null || isBetterFlow(flow, byStructure, hasExchanges))) return flow;
  const hasTraceIds = sample.trace.events.every(({ event }) => event.traceId !== undefined);
  if (byStructure !== null && (sample.hasSpans || hasTraceIds || (sample.hasStructure && isDone))) return byStructure;
  const proposed = inferFromProposals(diagram, sample, byStructure?.search?.mapping.names);
  if (byStructure === null) return proposed;
  if (!sample.hasStructure)
    return conformingShare(byStructure) === 1 && qualityOf(byStructure) > qualityOf(proposed) ? byStructure : proposed;
  // If no run conforms by structure, the diagram may span several call trees, so the proposals also win a near tie.
  const isBetter =
    byStructure.sample.conforming === 0
      ? qualityOf(proposed) >= NEAR_TIE * qualityOf(byStructure)
      : qualityOf(proposed) > qualityOf(byStructure);
  return isBetter ? proposed : byStructure;
}

/** Whether the inferred binding maps arrows without enough evidence that the sample shows this flow. */
export const showsOtherFlow = (diagram: Diagram, inferred: Inferred, { trace }: Sample): boolean =>
  isUnrelated(inferred) || (inferred.matched.size > 0 && !hasEvidence(diagram, inferred.contract, trace));

/** Turns the whole binding into comments, because it may cause false passes and false violations. */
function commentedOut(verified: Verified, { lines }: Inferred, advice: string): Inferred {
  return {
    ...verified,
    lines: [comment(advice), ...lines.map((line) => `# ${line}`)],
    open: verified.contract.drawn.filter(({ index }) => !verified.matched.has(index)).map(({ line }) => line),
    orderOnly: [],
  };
}

type Summary = Required<
  Omit<BindingText, 'text' | 'races' | 'isHappyPath' | 'areRunsMixed' | keyof Flags | 'isOfCalls'>
>;

function summarize(inferred: Inferred): Summary {
  const { lines, contract, open, orderOnly, sample, isShapeOnly = false } = inferred;
  const matched = arrowsReached(inferred);
  const excluded = new Set(contract.notes.flatMap(({ kind, drawn }) => (kind === 'unobservable' ? [drawn] : [])));
  const unsettled = new Set(
    contract.notes.flatMap(({ reason, drawn }) => (reason.endsWith(NEEDS_REVIEW) ? drawn : [])),
  );
  const rest = contract.drawn.filter(
    ({ index, line }) => !matched.has(index) && !unsettled.has(index) && !open.includes(line),
  );
  return {
    arrows: contract.drawn.length,
    matched: matched.size,
    open,
    unseen: rest.filter(({ index }) => !excluded.has(index)).map(({ line }) => line),
    unobservable: rest.filter(({ index }) => excluded.has(index)).map(({ line }) => line),
    rules: lines.filter((line) => line.replace(GUESSED, '').includes(` ${REVIEW}: `)).length,
    differing: contract.notes.flatMap(({ kind, drawn }) =>
      kind === 'erratum' ? (contract.drawn[drawn]?.line ?? []) : [],
    ),
    orderOnly,
    isShapeOnly,
    sample,
  };
}

const notesOn = ({
  sample,
  orderOnly,
  isShapeOnly,
  rules,
}: Pick<Summary, 'sample' | 'orderOnly' | 'isShapeOnly' | 'rules'>): readonly string[] => [
  `With this binding, ${describeSample(sample)}.`,
  ...(orderOnly.length === 0 ? [] : ['Entries marked ORDER ONLY assume that the sample is correct: check them first.']),
  ...(rules === 0 ? [] : [`Lines marked ${REVIEW} hold in the sample. Remove any that a correct run may break.`]),
  ...(isShapeOnly ? ['Few labels resemble their events. Make sure that the sample shows this flow.'] : []),
];
