/**
 * Adapts a sample's events to a diagram whose participants are not mapped yet. This is the "fitting" that `check` does
 * with `fitEvents`: skipping undrawn proxies, and turning internal spans into calls to drawn components such as tools.
 */
import { fitEvents } from '../../../extras/spans/adaptation/index.ts';
import type { Drawing } from '../../../core/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { sequenceEvents, type SpanEvent } from '../../../extras/spans/events/index.ts';
import type { SourcedEvent, TraceEvent } from '../../../core/trace/index.ts';
import { hasName, isToolbox, nameSimilarity } from './name-similarity.ts';

/** Which in-process components have lifelines of their own. `similar`: the tools whose names resemble a lifeline. */
type Components = 'none' | 'similar' | 'tool' | 'all';

/**
 * Returns several versions of the events, the likeliest first: with proxies skipped or kept, and with each choice of
 * `Components`. Names alone do not say whether a proxy or a tool is drawn, so the caller tries each version.
 */
export function fittingsOf(contract: Contract, all: readonly SourcedEvent[]): (readonly TraceEvent[])[] {
  const words = new Set(contract.drawn.flatMap(({ text }) => text.toUpperCase().split(/[^\w/]+/u)));
  const events = withoutHousekeeping(
    all,
    ({ label, span }) =>
      [label, ...(span?.labels ?? [])].some((one) => words.has(one.toUpperCase())) || span?.stream === 'message',
  );
  const hasComponents = events.some(({ event }) => event.span?.component !== undefined);
  const found = new Map<string, readonly TraceEvent[]>();
  for (const hidesProxies of [true, false])
    for (const components of hasComponents ? (['tool', 'all', 'similar', 'none'] as const) : (['none'] as const)) {
      const fitted = fitEvents(guessedDrawing(contract, hidesProxies, components), events);
      const key = [...new Set(fitted.map(({ event: { from, to, kind } }) => `${from}>${to} ${kind}`))].join();
      const isChanged = fitted.some(({ original }) => original !== undefined);
      if (!found.has(key))
        found.set(
          key,
          (isChanged ? sequenced(fitted) : fitted).map(({ event }) => event),
        );
    }
  const isGeneral = contract.drawn.some(({ text }) => ANY_OPERATION.test(text));
  return [...found.values()]
    .map((fitted) => (isGeneral ? fitted.map(withoutOperationName) : fitted))
    .flatMap((fitted) => (fitted.some(isAnyTool) ? [fitted.map(withoutToolName), fitted] : [fitted]));
}

/** A label such as `Sends a GraphQL operation` matches every operation, not only the one in the sample. */
const ANY_OPERATION = /\b(?:graphql|the|an?|each) (?:operation|query|request)\W*$/iu;

function withoutOperationName(event: TraceEvent): TraceEvent {
  const { span, kind, attributes = {} } = event;
  const [method, path] = [attributes['http.request.method'], attributes['url.path']];
  if (span?.convention !== 'graphql' || kind !== 'call' || method === undefined || path === undefined) return event;
  return { ...event, label: `${String(method)} ${String(path)}`, span: { ...span, convention: undefined } };
}

const ANY_TOOL = 'tool';
const TOOL_CALL = 'execute_tool';

/** A tool call whose arrow need not say which tool it is. */
const isAnyTool = ({ kind, label, to }: TraceEvent): boolean =>
  label.startsWith(`${TOOL_CALL} `) && (kind === 'self' || (kind === 'call' && isToolbox(to)));

/**
 * Removes the tool's name from a tool call. The model chooses the tools, so an arrow such as `Run the tool` stands for
 * any of them. The version with names scores higher only if a label names a tool.
 */
function withoutToolName(event: TraceEvent): TraceEvent {
  if (!isAnyTool(event) || event.span === undefined) return event;
  const name = event.label.slice(TOOL_CALL.length + 1);
  return {
    ...event,
    label: TOOL_CALL,
    span: { ...event.span, labels: event.span.labels.filter((one) => !one.includes(name)) },
  };
}

/**
 * Leaves out housekeeping calls and their replies, unless `isWanted`. Libraries send these on their own, as with `PING`
 * or `BEGIN`.
 */
export function withoutHousekeeping(
  events: readonly SourcedEvent[],
  isWanted: (call: TraceEvent) => boolean,
): readonly SourcedEvent[] {
  const wanted = new Set<string | undefined>();
  return events.filter(({ event }) => {
    if (event.span?.isHousekeeping !== true) return true;
    if (event.kind !== 'reply' && isWanted(event)) wanted.add(event.id);
    return wanted.has(event.replyTo ?? event.id);
  });
}

/**
 * Guesses the answers that `fitEvents` needs about the diagram's participants. Brokers are never skipped here, because
 * the search considers each delivery both with and without its broker.
 */
function guessedDrawing({ lifelines }: Contract, hidesProxies: boolean, components: Components): Drawing {
  const isDrawn = (name: string): boolean => lifelines.some((lifeline) => nameSimilarity(lifeline, name) >= 0.5);
  const drawnServices = new Map<string, boolean>();
  return {
    // Only services are looked up here. A service comes with one name, and an in-process component with several.
    nameOf([name = '', ...aliases]) {
      if (aliases.length > 0) return undefined;
      return drawnServices.getOrInsertComputed(name, () => !hidesProxies || isDrawn(name)) ? name : undefined;
    },
    isSameParticipant: () => false,
    receiverOf({ span }) {
      const names = span?.component?.names ?? [];
      const [own = ''] = names;
      if (components === 'none' || (components !== 'all' && !names.includes(ANY_TOOL))) return undefined;
      const named = names.find((name) => lifelines.some((lifeline) => hasName(lifeline, name)));
      if (named !== undefined && !isToolbox(named)) return named;
      if (!names.includes(ANY_TOOL) || isDrawn(own)) return names[0];
      if (components === 'similar') return undefined;
      // A lifeline such as `Toolbox` stands for every tool that has no lifeline of its own.
      return named ?? (lifelines.some(({ label }) => isToolbox(label)) ? ANY_TOOL : own);
    },
    hasArrow: (event, from, to) =>
      event.point === 'receive' && event.kind === 'async'
        ? from === null || from === event.from
        : event.kind !== 'self' || from !== to,
  };
}

/** Copies of the events with new sequence numbers, computed trace by trace. */
function sequenced(events: readonly SourcedEvent[]): readonly SourcedEvent[] {
  const traces = new Map<string | undefined, SpanEvent[]>();
  for (const { event, source, line } of events) {
    if (event.span === undefined) continue;
    traces.getOrInsertComputed(event.traceId, () => []).push({ event: { ...event, span: event.span }, source, line });
  }
  let count = 0;
  return [...traces.values()].flatMap((trace) =>
    sequenceEvents(trace, 2 * ((count += trace.length) - trace.length) + 1),
  );
}
