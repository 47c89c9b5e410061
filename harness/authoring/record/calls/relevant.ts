/** Reduces a recording to the tests that differ in what one diagram can see, so that it is quick to check. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { callsIn, wantedCalls, type CallNode } from '../../../extras/calls/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { CallsFacts, Trace } from '../../../core/trace/index.ts';
import type { Entry } from './entries.ts';
import { distinct, isIncomplete, type Call } from './recorded.ts';

/** A diagram that is to be checked. */
export interface Draft {
  readonly entry: Entry;
  readonly contract: Contract;
  /** It has a statement or a request, for which `check` may guess at any call. */
  readonly hasOperation: boolean;
}

/** The start or the end of a call that a diagram can see. */
interface Step {
  readonly seq: number;
  readonly text: string;
  /** The same, except that the requests of all other routes are alike. */
  readonly kind: string;
}

/** An outermost call with the calls inside it, and its steps in their order. */
interface Course {
  readonly calls: readonly Call[];
  readonly steps: readonly Step[];
}

/** A recording with fewer calls is checked whole in every round. */
const SAMPLED_CALLS_MIN = 3_000;

/** The runs that diagrams are checked against. */
export class Runs {
  /** Whether `sample` may leave runs out. */
  readonly isLarge: boolean;
  /** The events of all traces so far, which measure the work of checking them. */
  eventCount = 0;
  readonly #trees: readonly (readonly Call[])[];
  readonly #facts: CallsFacts;

  constructor(roots: readonly Call[], facts: CallsFacts) {
    this.#trees = distinct(roots).map(callsIn);
    this.#facts = { ...facts, gaps: [], isBroad: true };
    this.isLarge = this.#trees.reduce((sum, { length }) => sum + length, 0) >= SAMPLED_CALLS_MIN;
  }

  /** One outermost call for each way in which the drawn calls, the mocks and the errors follow each other. */
  readonly all = (draft: Draft): Trace => this.#traceOf(this.#coursesOf(draft));

  /** The outermost calls in which one step follows another for the first time. They show most faults of a draft. */
  readonly sample = (draft: Draft): Trace => {
    const courses = this.#coursesOf(draft);
    return this.#traceOf(this.isLarge ? withNewPairs(courses) : courses);
  };

  #coursesOf({ entry, contract, hasOperation }: Draft): Course[] {
    const names = new Set<string | undefined>(wantedCalls([contract], this.#facts.units).drawn);
    const own = new Set(entry.calls);
    const isDrawn = ({ node: { call } }: Call): boolean =>
      call.role === 'request' ? entry.kind === 'route' : names.has(call.name);
    const courses = this.#trees
      .filter((calls) => calls.some(isDrawn))
      .map((calls) => {
        const seen = calls.filter((one) => isDrawn(one) || isNotable(one));
        const steps = seen.flatMap((one) => stepsOf(one.node, own.has(one)));
        const needed = this.isLarge && !hasOperation ? leadingTo(seen, calls) : calls;
        return { calls: needed, steps: steps.sort((one, other) => one.seq - other.seq) };
      });
    return groupsOf(courses, ({ steps }) => steps.map(({ text }) => text).join('\n')).map(([first]) => first);
  }

  #traceOf(courses: readonly Course[]): Trace {
    const events = courses
      .flatMap(({ calls }) => calls.flatMap(({ node: { start, end } }) => (end === undefined ? start : [start, end])))
      .sort((one, other) => one.event.seq - other.event.seq);
    this.eventCount += events.length;
    return { events, calls: this.#facts, begun: true, ended: true };
  }
}

const isNotable = ({ node, hasFailed }: Call): boolean =>
  hasFailed ||
  node.call.isMock === true ||
  node.start.event.span?.protocol === 'database' ||
  node.call.role === 'outgoing';

/** These calls, those that the recorder could not follow, and the calls around them. `all` has each call before its children. */
function leadingTo(wanted: readonly Call[], all: readonly Call[]): Call[] {
  const kept = new Set(wanted);
  for (const call of all.toReversed())
    if (isIncomplete(call) || call.children.some((one) => kept.has(one))) kept.add(call);
  return [...kept];
}

/** The start of a call with its site, and its end with its outcome. */
function stepsOf({ call, start: { event }, end }: CallNode, isEntry: boolean): Step[] {
  const name = call.role === 'function' || isEntry ? event.label : call.role;
  const step = (seq: number, detail = ''): Step => ({
    seq,
    text: `${event.label} ${detail}`,
    kind: `${name} ${detail}`,
  });
  return [
    step(event.seq, [call.file, call.callerFile, call.callerLine, call.isUnawaited].join()),
    step(end?.event.seq ?? Number.MAX_SAFE_INTEGER, end?.event.label),
  ];
}

function withNewPairs(courses: readonly Course[]): Course[] {
  const seen = new Set<string>();
  const shortestFirst = courses.toSorted((one, other) => one.calls.length - other.calls.length);
  return shortestFirst.filter(({ steps }) => {
    const { size } = seen;
    for (const [at, { kind }] of steps.entries()) seen.add(`${steps[at - 1]?.kind}\n${kind}`);
    return seen.size > size;
  });
}
