/** Describes requests as nested calls, and produces the spans that instrumented services would record. */
import {
  createResource,
  traceOfSpans,
  type Span,
  type SpanAttributes,
  type SpanKind,
} from '../../sources/span-files/index.ts';
import type { Trace } from '../../core/trace/index.ts';

interface Context {
  readonly spans: Span[];
  readonly traceId: string;
  /** The service that runs the action, and its active span. Undefined outside the system. */
  readonly service?: string;
  readonly parentSpanId?: string;
  readonly nextId: () => string;
}

/** Something that a service does. It takes its start time and returns its end time. */
export type Action = (context: Context, startMs: number) => number;

const STEP_MS = 5;

const seq =
  (...actions: readonly Action[]): Action =>
  (context, startMs) =>
    actions.reduce((now, action) => action(context, now), startMs);

const par =
  (...actions: readonly Action[]): Action =>
  (context, startMs) =>
    Math.max(startMs, ...actions.map((action) => action(context, startMs)));

const span =
  (kind: SpanKind, name: string, attributes: SpanAttributes, body: Action = seq()): Action =>
  (context, startMs) => {
    const { spans, traceId, service, parentSpanId, nextId } = context;
    if (service === undefined) return body(context, startMs);
    const spanId = nextId();
    const endMs = body({ ...context, parentSpanId: spanId }, startMs + STEP_MS) + STEP_MS;
    const origin = {
      resource: createResource({ 'service.name': service }),
      scope: '',
      source: 'spans',
      line: spans.length + 1,
    };
    spans.push({
      traceId,
      spanId,
      parentSpanId,
      name,
      kind,
      startMs,
      endMs,
      attributes,
      status: 'unset',
      links: [],
      ...origin,
    });
    return endMs + STEP_MS;
  };

const at =
  (service: string, action: Action): Action =>
  (context, startMs) =>
    action({ ...context, service }, startMs);

/** `request` is `SERVICE METHOD PATH [STATUS [ROUTE]]`. */
function http(request: string, ...body: readonly Action[]): Action {
  const [service = '', method = '', path = '', status = '200', route] = request.split(' ');
  const attributes = { 'http.request.method': method, 'url.path': path, 'http.response.status_code': Number(status) };
  return span(
    'client',
    method,
    attributes,
    at(service, span('server', method, { ...attributes, ...(route && { 'http.route': route }) }, seq(...body))),
  );
}

/** Publishes to Kafka. The producer does not wait for the consumers. */
function publish(topic: string, consumers: Readonly<Record<string, Action>> = {}): Action {
  const attributes = { 'messaging.system': 'kafka', 'messaging.destination.name': topic };
  return span('producer', `send ${topic}`, attributes, (context, startMs) => {
    for (const [service, body] of Object.entries(consumers))
      at(service, span('consumer', `process ${topic}`, attributes, body))(context, startMs);
    return startMs;
  });
}

/** Runs each request in a trace of its own. */
function spansOf(requests: readonly Action[]): readonly Span[] {
  const spans: Span[] = [];
  let count = 0;
  const nextId = (): string => (count += 1).toString(16).padStart(16, '0');
  requests.reduce((now, request) => request({ spans, nextId, traceId: nextId().repeat(2) }, now), 1.7e12);
  return spans;
}

const traceOf = (requests: readonly Action[]): Trace => traceOfSpans(spansOf(requests));

/** The actions, and `traceOf` to run them. */
export const simulatedSpans = {
  seq,
  par,
  http,
  publish,
  spansOf,
  traceOf,
  sql: (query: string): Action => span('client', 'query', { 'db.system.name': 'postgresql', 'db.query.text': query }),
  prepare: (query: string): Action =>
    span('client', 'prepare', { 'db.system.name': 'postgresql', 'db.query.text': query }),
  redis: (query: string): Action => span('client', 'command', { 'db.system.name': 'redis', 'db.query.text': query }),
  chat: (model: string): Action =>
    span('client', `chat ${model}`, { 'gen_ai.operation.name': 'chat', 'gen_ai.request.model': model }),
  tool: (name: string, ...body: readonly Action[]): Action =>
    span('internal', name, { 'gen_ai.operation.name': 'execute_tool', 'gen_ai.tool.name': name }, seq(...body)),
  internal: (name: string): Action => span('internal', name, {}),
};
