/** The attributes that give an event its label, ends, outcome or place in the code, whatever the diagram says. */

const under = (prefix: string, names: string): string[] => names.split(' ').map((name) => `${prefix}.${name}`);

/** A star stands for any text. Only the namespaces that no application uses for its own data have one. */
export const CONVENTION_FIELDS: readonly string[] = [
  ...['asdrawn.*', 'asdrawn_*', 'k8s.*', 'inferred.*', 'recorded.*', 'otel.*', 'etcd.key', 'etcd.revision'],
  ...['level', 'severity', 'logger', 'log.container', 'log.time', 'span.kind', 'test.case.name', 'client.name'],
  ...under('error', 'code kind type'),
  ...under('exception', 'frame type'),
  ...under('code', 'file.path filepath function function.name line.number lineno namespace'),
  ...under('container', 'id image.name name'),
  ...under('process', 'exit.code pid'),
  ...under('service', 'instance.id name namespace peer.name'),
  ...under('server', 'address port'),
  ...under('peer', 'hostname ipv4 port service'),
  ...under('net', 'peer.ip peer.name peer.port sock.peer.addr sock.peer.port'),
  ...under('network', 'peer.address peer.port'),
  ...under('url', 'scheme template'),
  ...under('http', 'host method request.method request.method_original response.status_code route status_code'),
  ...under('rpc', 'method method_original service status_code system system.name'),
  ...under('rpc', 'grpc.status_code response.status_code connect_rpc.error_code jsonrpc.error_code'),
  ...under('grpc', 'method status status_code'),
  ...under('db', 'cassandra.table collection.name instance mongodb.collection name namespace operation operation.name'),
  ...under('db', 'query.summary query.text sql.table statement stored_procedure.name system system.name type'),
  ...['sql.query', 'aws.dynamodb.table_names', 'message_bus.destination', 'jms.queue', 'jms.topic', 'kafka.topic'],
  ...under('messaging', 'batch.message_count operation operation.name operation.type source.name system'),
  ...under('messaging', 'destination destination.name destination.subscription.name destination.template'),
  ...under('messaging.rabbitmq', 'destination.routing_key routing_key'),
  ...under('rabbit', 'exchange queue routing_key'),
  ...under('stream', 'call event has_response_message sender types'),
  ...under('graphql', 'document.id operation.name operation.type'),
  ...under('faas', 'document.collection document.operation execution invocation_id invoked_name trigger'),
  ...under('gen_ai', 'agent.name data_source.id operation.name prompt.name provider.name request.model system'),
  ...under('gen_ai', 'tool.name workflow.name'),
  ...under('llm', 'model_name provider request.type system'),
  ...['agent.name', 'tool.name', 'ai.model.id', 'embedding.model_name', 'mcp.method.name'],
  ...['openinference.span.kind', 'traceloop.entity.name', 'traceloop.span.kind'],
];

/** A star above matches these too, but they have an object's own data. */
export const OBJECT_DATA = /^k8s\.object\.(?:labels|label_values|snapshot)$/;

/** The attribute with the line of a log that an event was read from. */
export const LINE_FIELD = 'log_line';

/** The attributes with the source text of a function call. */
export const CODE_FIELD = /^asdrawn\.call\.(?:written|registration)$/;

/** Conventions read these too, but their values are free text: a line, an error message or a path. */
export const TEXT_FIELDS: ReadonlySet<string> = new Set([
  ...[LINE_FIELD, 'recorded.text', 'error', 'success', 'ok', 'result', 'outcome', 'status', 'status.text'],
  ...['error.message', 'error.msg', 'exception.message', 'otel.status_description'],
  ...['url.path', 'url.query', 'url.full', 'http.path', 'http.url', 'http.target', 'mcp.resource.uri'],
]);

/** Inside a line, these fields are free text too. */
export const TEXT_PARTS =
  /^[@_]?(?:m|mt|msg|message|short_message|text|textPayload|log|event|label|err|reason|cause)$/i;

/** Inside a line, these fields are its time, its level, its writer or its trace. */
export const LINE_PARTS = /^[@_]?(?:t|ts|time|timestamp|l|lvl|service|stream|trace_?id)$/i;

/** These parts of a path only say where a format keeps the application's fields. */
export const ENVELOPE =
  /^(?:(?:app|args|attributes|body|context|data|detail|extra|fields|http|message|msg|params|payload|properties|req|request|res|response|result|value)\.)+/;
