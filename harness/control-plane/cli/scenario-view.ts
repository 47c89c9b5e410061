/** Describes scenarios and failed invariants for the reports of `conformance` and `fuzz`. */
import type { ScenarioView } from '../../report/index.ts';
import type { JudgedRun } from '../../checking/gate/index.ts';
import { isSecretName, MASK } from '../../core/base/secrets/index.ts';
import {
  INVARIANT_TABLE,
  readScenario,
  type FaultHit,
  type InvariantResults,
  type StartOptions,
  type Step,
} from '../scenario-runner/index.ts';
import { describeFault } from './fault-text.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { withFailedInvariants, type FailedInvariant, type QuotedEvent } from '../../core/verdict/index.ts';

/** What an invariant requires. Undefined for the assertions of a custom system. */
export const requirementOf = (name: string): string | undefined =>
  Object.entries(INVARIANT_TABLE).find(([known]) => known === name)?.[1].requirement;

/** The invariants that held, and those of them whose conditions of interest arose neither in this run nor in `others`. */
export const heldInvariants = (
  { held, reached }: InvariantResults,
  others: InvariantResults['reached'] = [],
): Pick<ScenarioView, 'held' | 'untested'> => ({
  held,
  untested: held.filter((name) => ![...reached, ...others].some(({ invariant }) => invariant === name)),
});

/** Adds the broken invariants to the verdict, and the checks that were skipped. */
export function withInvariants(
  run: JudgedRun,
  { broken, notChecked }: Pick<InvariantResults, 'broken' | 'notChecked'>,
  trace: Trace,
): JudgedRun {
  const failedInvariants = broken.map((one) => failedInvariant({ ...one, name: one.invariant }, trace));
  return {
    ...withFailedInvariants(run, failedInvariants),
    ...(notChecked.length > 0 && { notChecked }),
  };
}

/** A failed invariant as verdicts list it. Its excerpt also has the messages that the faults have hit. */
export function failedInvariant(
  { name, message, events }: Pick<FailedInvariant, 'name' | 'message'> & { readonly events?: readonly TraceEvent[] },
  trace: Trace,
  hits: readonly FaultHit[] = [],
): FailedInvariant {
  const requirement = requirementOf(name);
  return {
    name,
    message,
    ...(requirement !== undefined && { requirement }),
    ...(events && { events: quote(withHits(events, hits), trace) }),
  };
}

/** The last event of an excerpt is the one that breaks the invariant, so a later hit is left out. */
function withHits(events: readonly TraceEvent[], hits: readonly FaultHit[]): readonly TraceEvent[] {
  const lastSeq = events.at(-1)?.seq ?? 0;
  const earlier = hits.map(({ event }) => event).filter(({ seq }) => seq < lastSeq);
  if (earlier.length === 0) return events;
  return [...new Map([...earlier, ...events].map((event) => [event.seq, event])).values()].sort(
    (a, b) => a.seq - b.seq,
  );
}

/** The message that the fault of a step has hit, with its location in the trace. */
export interface QuotedHit {
  readonly step: number;
  readonly event: QuotedEvent;
}

/** Adds its location in the trace to each hit. */
export const quotedHits = (hits: readonly FaultHit[], trace: Trace): readonly QuotedHit[] =>
  hits.flatMap(({ step, event }) => quote([event], trace).map((quoted) => ({ step, event: quoted })));

/** Events are found by position, because the trace may have been saved and read again. */
function quote(events: readonly TraceEvent[], trace: Trace): readonly QuotedEvent[] {
  const positionOf = ({ domain = '', seq }: TraceEvent): string => `${seq} ${domain}`;
  const located = new Map(trace.events.map((sourced) => [positionOf(sourced.event), sourced]));
  return events.map((event) => {
    const { seq, from, to, kind, label, status, attributes } = event;
    const { source = 'trace', line = 1 } = located.get(positionOf(event)) ?? {};
    return {
      seq,
      source,
      line,
      from,
      to,
      kind,
      label,
      ...(status !== undefined && { status }),
      ...(attributes && { attributes }),
    };
  });
}

/** A scenario on one line, with its secrets masked. */
export const maskedJson = (scenario: unknown): string =>
  JSON.stringify(scenario, (key, value: unknown) => (isSecretName(key) ? MASK : value));

/** One line for each step of a control plane scenario. Any other scenario is one line of JSON. */
export function scenarioLines(value: unknown, hits: readonly QuotedHit[] = []): string[] {
  const scenario = readScenario(JSON.stringify(value));
  if (typeof scenario === 'string') return [maskedJson(value)];
  return [
    `start ${describeFields(scenario.start)}`,
    ...stepViews(scenario.steps, hits).map(({ text, effect }) =>
      effect === undefined ? text : `${text}  # ${effect}`,
    ),
  ];
}

/** A shorter delay reorders messages, and is unlikely to outlast a timer. */
const TIMER_MIN_MS = 1_000;

/** The long delays and outages of a scenario that cannot be shrunk further. Each hints at the timer that it outlasts. */
export function delayLines(value: unknown): string[] {
  const scenario = readScenario(JSON.stringify(value));
  const faults = typeof scenario === 'string' ? [] : scenario.steps.filter((step) => step.do === 'fault');
  const delays = faults.flatMap((fault) => {
    const { ms = 0, channel = fault.fault } = { ms: undefined, channel: undefined, ...fault };
    return ms < TIMER_MIN_MS || fault.fault === 'container-exit' ? [] : `${(ms / 1000).toFixed(1)} s (${channel})`;
  });
  return delays.length === 0 ? [] : [`shortest delays that still fail: ${delays.join(', ')}`];
}

/** The steps and start options of a control plane scenario, or the fields of any other scenario. */
export function scenarioView(
  value: unknown,
  note: string,
  warnings: readonly string[] = [],
  hits: readonly QuotedHit[] = [],
): ScenarioView {
  const scenario = readScenario(JSON.stringify(value));
  if (typeof scenario !== 'string')
    return { note, warnings, settings: startSettings(scenario.start), steps: stepViews(scenario.steps, hits) };
  const isRecord = typeof value === 'object' && value !== null && !Array.isArray(value);
  const fields = Object.entries(isRecord ? value : { scenario: value });
  return {
    note,
    warnings,
    settings: fields.map(([name, field]) => [name, isSecretName(name) ? MASK : maskedJson(field)]),
    steps: [],
  };
}

const stepViews = (steps: readonly Step[], hits: readonly QuotedHit[]): ScenarioView['steps'] =>
  steps.map((step, index) => ({
    text: describeFields(step),
    ...(step.do === 'fault' && { effect: describeFault(step, hits.find((hit) => hit.step === index)?.event) }),
  }));

/** These name the step and what it acts on. Other values mean nothing without their keys. */
const BARE_KEYS = ['do', 'kind', 'name', 'verb', 'resource', 'object', 'fault', 'component', 'channel', 'dispatch'];

/** `scale replicaset shop replicas=1`. */
export const describeFields = (fields: object): string =>
  Object.entries(withPlainSubject(fields))
    .map(([key, field]) =>
      typeof field === 'string' && BARE_KEYS.includes(key) ? field : `${key}=${JSON.stringify(field)}`,
    )
    .filter((word) => !/=(\[\]|\{\})$/.test(word))
    .join(' ');

/** Puts the flags of a request into words: `pod of front in a second namespace`. */
function withPlainSubject(fields: object): object {
  const { member, elsewhere, ...rest }: { member?: unknown; elsewhere?: unknown; object?: unknown } = fields;
  if (typeof rest.object !== 'string') return rest;
  const words = [member === true && 'of', rest.object, elsewhere === true && 'in a second namespace'];
  return { ...rest, object: words.filter(Boolean).join(' ') };
}

function startSettings(start: StartOptions): ScenarioView['settings'] {
  const { nodes, dispatch, replyDelaysMs, watchDelaysMs, latencyMs = {}, choices = [], mutants } = start;
  const lists = {
    Nodes: [nodes],
    Notifications: dispatch === 'free' ? ['may overtake replies'] : [],
    'Reply delays (ms)': replyDelaysMs,
    'Watch delays (ms)': watchDelaysMs,
    Latencies: Object.entries(latencyMs).map(([channel, ms]) => `${channel} ${ms} ms`),
    'Delivery choices': choices,
    'Planted bugs': mutants,
  };
  return Object.entries(lists).flatMap(([name, list]) => (list.length === 0 ? [] : [[name, list.join(', ')] as const]));
}
