/** Draws diagrams of recorded calls. README.md describes the steps. */
import { partsOfName } from '../../../core/base/words/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import { callsIn, callTreesOf, type CallNode } from '../../../extras/calls/checker/index.ts';
import type { CallsFacts, Outlines, Trace } from '../../../core/trace/index.ts';
import { sampleCheckOf } from '../../bind/index.ts';
import { fileNamesOf } from '../entry-points.ts';
import type { RecordedDiagram, Recording, RecordOptions } from '../record.ts';
import type { Candidate } from './candidates.ts';
import { Entries, keysOf, type Entry } from './entries.ts';
import { isKeyOf } from './flow.ts';
import { Namer, type Callee } from './naming.ts';
import { bestFirst, gainOf, rank, staysInside, type Ranked } from './ranking.ts';
import { describeCalls, type Call } from './recorded.ts';
import { Runs } from './relevant.ts';
import { ROLE } from './roles.ts';
import { routesOf, type Exchange } from './routes.ts';
import type { Limits } from './selection.ts';
import { SiteFinder } from './sites.ts';
import { largeStepsOf, leftOutOf } from './steps.ts';
import { confirmed, drawVerified, type TraceFor, type Verified } from './verified.ts';

/** Options for `recordCalls`. `entry` is a function's name, or else a part of a test's name or of a request. */
export interface RecordCallsOptions extends RecordOptions {
  /** The source of the recorded files. Without it, the runs alone decide. */
  readonly outlines?: Outlines | undefined;
  /** The words in the paths and strings of the project's source. A route without them is a test's. */
  readonly routeWords?: ReadonlySet<string> | undefined;
  /** By file: the path at which the application mounts its router. A test may call that router directly. */
  readonly mountPaths?: ReadonlyMap<string, string> | undefined;
  /** The most participants of one diagram, besides its caller. Default: 7. */
  readonly maxParticipants?: number | undefined;
  /** For each diagram of `maxDiagrams`: the events that may be checked before no further entry point is begun. */
  readonly checkedEventsMax?: number | undefined;
  /** Called before each entry point is drawn. */
  readonly onEntry?: ((name: string) => void) | undefined;
}

/** A diagram of function calls. */
export interface CallsDiagram extends RecordedDiagram {
  /** The value of `--entry` that draws it. */
  readonly entry: string;
  /** Its name in words: `POST /orders`, `Place order`. */
  readonly heading: string;
  /** The number of drawn calls, and of tests that call the entry. */
  readonly calls: number;
  readonly tests: number;
  /** For a large step: the entry of the overview that has it. */
  readonly stepOf?: string | undefined;
  /** The calls that matter and were folded into their callers, the most important first. */
  readonly folded: readonly string[];
  /** The writes that are left out, because they could not be checked as drawn. */
  readonly missingWrites: readonly string[];
  /** The diagram without what a later recording contradicts or cannot check. Undefined if too little is left. */
  readonly confirmedBy: (later: Trace) => CallsDiagram | undefined;
}

/** The result of `recordCalls`. */
export interface CallsRecording extends Recording {
  readonly diagrams: readonly CallsDiagram[];
  /** The entry points that were not drawn, the best first. */
  readonly others: readonly { readonly entry: string; readonly tests: number; readonly isWritingRoute: boolean }[];
}

const DEFAULTS = { maxDiagrams: 5, maxCalls: 25, maxParticipants: 7, checkedEventsMax: 60_000 };
/** A flow that adds less of its worth is a near-copy of the earlier ones. */
const NEW_SHARE_MIN = 0.25;
const TOO_LARGE = 'the recording is large, so no further entry point is drawn; use --entry, or raise --max-diagrams';
const NO_FACTS: CallsFacts = { units: [], functions: [], absent: [], gaps: [] };

/** A recording, prepared to be drawn. */
export interface Recorded {
  readonly roots: readonly Call[];
  readonly entries: Entries;
  readonly runs: Runs;
  readonly eventsMax: number;
}

interface Drawn extends Verified {
  readonly stepOf?: string | undefined;
}

/** Draws the best entry points of a recording. Each diagram passes that recording. */
export function recordCalls(trace: Trace, options: RecordCallsOptions): CallsRecording {
  const { entry: wanted, maxDiagrams = DEFAULTS.maxDiagrams } = options;
  const recorded = readRecorded(trace, options);
  const { entries, runs, eventsMax } = recorded;
  const ranked = rank(wanted === undefined ? entries.own : entries.select(wanted), entries);
  const chosen: Ranked[] = [];
  const reached = new Set<string | undefined>();
  const drawn: Drawn[] = [];
  const notes: string[] = [];
  const shown = new Set<string>();
  for (const one of outermostFirst(ranked, entries, shown)) {
    if (chosen.length === maxDiagrams) break;
    if (isDrawn(one.entry, drawn) || addsLittle(one, shown, reached)) continue;
    if (runs.eventCount > eventsMax) {
      notes.push(TOO_LARGE);
      break;
    }
    options.onEntry?.(one.entry.name);
    const diagrams = confirmedFlow(drawFlow(one.entry, recorded, options, drawn), recorded);
    drawn.push(...diagrams);
    if (diagrams.length === 0) {
      notes.push(`${one.entry.name} is not drawn, because no diagram of it was found that passes the recording`);
      continue;
    }
    chosen.push(one);
    entries.reachedFrom(one.entry).forEach((key) => reached.add(key));
    one.contents.forEach((_, key) => shown.add(key));
  }
  const names = fileNamesOf(drawn.map(({ flow }) => flow.entry));
  const others = bestFirst(ranked, shown).filter(({ entry }) => !isDrawn(entry, drawn));
  return {
    diagrams: drawn.map((one) => diagramOf(one, names.get(one.flow.entry) ?? '', entries)),
    others: others.map(({ entry, isWritingRoute }) => ({ entry: entry.name, tests: entry.testCount, isWritingRoute })),
    notes: [...notes, ...drawn.flatMap(rejectionNote)],
  };
}

/** Names the calls of a recording, and finds them in the source. */
export function readRecorded(
  { events, calls: facts = NO_FACTS }: Trace,
  options: RecordCallsOptions,
  rename = (_: CallNode, callee: Callee): Callee => callee,
): Recorded {
  const { outlines = new Map(), maxDiagrams = 0, checkedEventsMax = DEFAULTS.checkedEventsMax } = options;
  const eventsMax = checkedEventsMax * Math.max(maxDiagrams, DEFAULTS.maxDiagrams);
  const trees = callTreesOf(events);
  const nodes = trees.flatMap(callsIn);
  const namer = new Namer(nodes, facts, routesOf(nodes.flatMap(requestsSentBy)));
  const calls = nodes.map(({ call }) => call);
  const sites = new SiteFinder(outlines, calls);
  const roots = describeCalls(trees, { calleeOf: (node) => rename(node, namer.calleeOf(node)) }, sites);
  return {
    roots,
    entries: new Entries(roots, sites, options),
    runs: new Runs(roots, facts),
    eventsMax,
  };
}

const requestsSentBy = ({ call, children }: CallNode): Exchange[] =>
  children
    .filter((node) => node.call.role === 'outgoing')
    .map((node) => ({ node, code: [call.file ?? call.callerFile, call.line ?? call.callerLine].join() }));

const isDrawn = ({ name }: Entry, drawn: readonly Drawn[]): boolean =>
  drawn.some(({ flow }) => flow.entry.name === name);

/** A route goes before the functions that it calls, although they have more tests. `shown` grows meanwhile. */
function* outermostFirst(ranked: readonly Ranked[], entries: Entries, shown: ReadonlySet<string>): Generator<Ranked> {
  const routes = ranked.filter(({ entry }) => entry.kind === 'route');
  const served = new Set<string | undefined>(routes.flatMap(({ entry }) => [...entries.reachedFrom(entry)]));
  const isServed = ({ entry }: Ranked): boolean => isAmong(entry, served);
  for (let left of [ranked.filter((one) => !isServed(one)), ranked.filter(isServed)])
    while (left.length > 0) {
      left = bestFirst(left, shown);
      yield* left.splice(0, 1);
    }
}

const isAmong = ({ kind, calls }: Entry, keys: ReadonlySet<string | undefined>): boolean =>
  kind === 'function' &&
  calls
    .slice(0, 1)
    .flatMap(keysOf)
    .some((key) => keys.has(key));

const functionOf = ({ kind, calls }: Entry): string | undefined =>
  kind === 'function' ? calls[0]?.callee.key : undefined;

/** A private function, a property or a constructor. */
const isInternal = ({ label, receiver, calls: [call] }: Entry): boolean =>
  /^_/u.test(label) || call?.definition?.isProperty === true || (/^\p{Lu}/u.test(label) && label === `${receiver}()`);

/** A function that a better entry point calls is a part of that flow. `reached` has the keys of those functions. */
function addsLittle(ranked: Ranked, shown: ReadonlySet<string>, reached: ReadonlySet<string | undefined>): boolean {
  const { entry } = ranked;
  if (ranked.isWritingRoute) return false;
  const isSmall =
    gainOf(ranked, shown) < Math.max(entry.kind === 'route' ? 1 : 2, NEW_SHARE_MIN * gainOf(ranked, new Set())) ||
    isInternal(entry);
  return (isSmall && shown.size > 0) || isAmong(entry, reached);
}

/** One diagram, or an overview and those of its large steps that are not among the `earlier` diagrams. */
function drawFlow(entry: Entry, recorded: Recorded, options: RecordCallsOptions, earlier: readonly Drawn[]): Drawn[] {
  const { entries, runs } = recorded;
  const sample = limited(runs.sample, recorded);
  const limits: Limits = {
    arrowsMax: options.maxCalls ?? DEFAULTS.maxCalls,
    participantsMax: options.maxParticipants ?? DEFAULTS.maxParticipants,
  };
  const hasSelfCalls = options.internal === true || staysInside(entry, entries);
  const fresh = { ...limits, hasSelfCalls, folded: new Set<string>(), rejected: new Set<string>(), changes: new Map() };
  const draw = (one: Entry | undefined): Verified | undefined => one && drawVerified(one, entries, fresh, sample);
  const whole = draw(entry);
  if (whole === undefined || whole.choice.size < 2) return [];
  const earlierSteps = new Set(
    earlier.flatMap(({ stepOf, flow }) => (stepOf === undefined ? [] : functionOf(flow.entry))),
  );
  const shared = whole.candidates.filter(({ sending }) => earlierSteps.has(sending.call.callee.key));
  const steps = [...largeStepsOf(whole, whole.options.rejected), ...shared].flatMap(({ message, sending }) => {
    const own = entries.ofFunction(sending.call.callee.key);
    const step = earlier.find(({ flow }) => flow.entry.name === own?.name) ?? draw(own);
    return step === undefined || step.choice.size < 4 ? [] : { ...step, message, stepOf: entry.name };
  });
  if (steps.length === 0) return [whole];
  const folded = new Set(steps.map(({ message }) => message));
  const overview = drawVerified(entry, entries, { ...whole.options, folded }, sample);
  return overview === undefined ? [whole] : [overview, ...steps.filter(({ flow }) => !isDrawn(flow.entry, earlier))];
}

/** The first diagram that `record --entry` draws, with a limit on checking of its own. */
export function drawAlone(entry: Entry, shared: Recorded): Verified | undefined {
  const recorded = { ...shared, eventsMax: shared.eventsMax + shared.runs.eventCount };
  return confirmedFlow(drawFlow(entry, recorded, {}, []).slice(0, 1), recorded)[0];
}

/** The diagrams of a large recording were drafted with a sample of its runs. */
function confirmedFlow(drafts: readonly Drawn[], recorded: Recorded): readonly Drawn[] {
  const { entries, runs } = recorded;
  return runs.isLarge ? drafts.flatMap((draft) => confirm(draft, entries, limited(runs.all, recorded)) ?? []) : drafts;
}

/** An entry point that was begun may use as much again as the limit. */
const limited =
  (traceFor: TraceFor, { runs, eventsMax }: Recorded): TraceFor =>
  (draft) =>
    runs.eventCount > 2 * eventsMax ? undefined : traceFor(draft);

function confirm(drawn: Drawn, entries: Entries, traceFor: TraceFor): Drawn | undefined {
  const rest = confirmed(drawn, entries, traceFor);
  return rest === undefined || rest.choice.size < 2 ? undefined : { ...rest, stepOf: drawn.stepOf };
}

function diagramOf(drawn: Drawn, name: string, entries: Entries): CallsDiagram {
  const { flow, text, arrows, verdict, stepOf } = drawn;
  const { name: entry, calls, testCount: tests } = flow.entry;
  const leftOut = leftOutOf(drawn);
  return {
    ...{ name, text, entry, tests, stepOf },
    heading: headingOf(flow.entry),
    calls: arrows.filter(({ kind }) => kind !== 'reply').length,
    requests: calls.length,
    sample: sampleCheckOf(verdict),
    folded: namesOf(leftOut),
    missingWrites: missingWritesOf(drawn),
    confirmedBy: (later) => {
      const rest = confirm(drawn, entries, () => later);
      return rest && diagramOf(rest, name, entries);
    },
  };
}

const namesOf = (candidates: readonly Candidate[]): string[] => [
  ...new Set(candidates.map(({ sending: { to, call } }) => `${to}.${call.callee.name?.replace(`${to}.`, '')}`)),
];

/** One word, such as `create`, needs its receiver. */
function headingOf({ kind, label, title, receiver }: Entry): string {
  const words = partsOfName(label);
  const text = words.length > 1 ? words.join(' ') : `${words.join()} (${receiver})`;
  return kind === 'route' ? title : text.replace(/^./u, (first) => first.toUpperCase());
}

/** The messages that are left out, at one of their call sites or at all. */
const rejectedOf = ({ options: { rejected }, candidates }: Drawn): Candidate[] =>
  candidates.filter(({ message }) => [...rejected].some((key) => isKeyOf(message, key)));

const missingWritesOf = (drawn: Drawn): string[] =>
  namesOf(rejectedOf(drawn).filter(({ role }) => role === ROLE.write));

function rejectionNote(drawn: Drawn): string[] {
  const { flow } = drawn;
  const { size } = new Set(rejectedOf(drawn).map(({ message }) => message));
  const writes = missingWritesOf(drawn).map((name) => `; it lacks the write ${name}`);
  const note = `${flow.entry.name}: left out ${counted(size, 'call')} that could not be checked as drawn`;
  return size === 0 ? [] : [note + writes.join('')];
}
