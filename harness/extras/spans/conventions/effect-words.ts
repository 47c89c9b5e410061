/** The words by which the rules of call-effects.ts know an object or a method. */

const anyOf = (words: string): string => `(?:${words.trim().replace(/\s+/gu, '|').replaceAll('_', ' ')})`;
const exactly = (words: string): RegExp => new RegExp(`^${anyOf(words)}$`, 'u');
const beginningWith = (words: string): RegExp => new RegExp(`^${anyOf(words)}(?: |$)`, 'u');
const endingIn = (words: string): RegExp => new RegExp(`(?:^| )${anyOf(words)}s?(?: impl| service)?$`, 'u');

/** `orderRepo`, `_order_repo` and `OrderRepo` are all `order repo`. The patterns below match this form. */
export const spaced = (name: string): string =>
  (name.match(/[A-Z]+(?![a-z])\d*|[A-Z]?[a-z][a-z\d]*/gu) ?? []).join(' ').toLowerCase();

export const DIAGNOSTICS = endingIn(`^log$ logger logging console stdout stderr debug winston pino loguru structlog
  slf4j log4j metric meter_registry histogram gauge statsd prom_client prometheus_client tracer span telemetry sentry
  sentry_sdk clock timer ^time datetime`);
export const DIAGNOSTIC_METHOD = exactly(`trace debug info warn warning error exception critical fatal verbose print
  sleep (?:set|clear)_(?:timeout|interval|immediate)`);

export const REPLY = exactly('res resp reply (?:http_servlet_|server_)?response org_springframework_(?:ui|web).*');

/** Methods that build a query, register a listener, or open and close a connection. */
export const PREPARATION = exactly(`(?:and_|or_)?where(?:_.*)? filter(?:_by)? exclude eq neq in is [gl]te? limit offset
  skip take (?:\\w+_)?join(?:_and_select)? (?:add_)?(?:order_by|group_by|select|columns?) set_parameters? with_.*
  (?:create|set)_.*(?:query|builder|runner|client|transport|connection|pool|engine|stream|results?) get_instance
  then catch finally session lean sort on once off .*_listeners? connect disconnect close end dispose begin transaction refresh populate expunge raise_for_status`);

/** They only open something, but no later call shows what goes through it, or that its writes belong together. */
export const STREAM_OR_TRANSACTION = exactly('create_write_stream (?:with_)?transaction atomic begin');

export const FILE_LIBRARY = exactly('(?:node_)?fs(?:_promises|_extra)? os io pathlib shutil tempfile aiofiles');
export const FILE_CHANGE = beginningWith(`write\\w* append output create_write unlink rm\\w* remove\\w* mk\\w+ makedirs
  rename replace move copy\\w* cp touch truncate chmod chown symlink`);
export const PROCESS_LIBRARY = exactly('(?:node_)?child_process execa subprocess');
export const PROCESS_START = beginningWith('exec\\w* spawn fork run call check popen kill terminate');

export const STORE = endingIn('repo repositor(?:y|ie) store storage dao');
export const CLIENT = endingIn(`model collection ^objects query query_set session conn connection tr?x transaction
  entity_manager cache queue bus signal emitter publisher producer channel broker socket ^io$ mail mailer smtp transporter
  client gateway bucket (?:jdbc|kafka|rabbit|jms|rest)_template axios httpx ^requests stripe boto3 celery`);
/** These reach something outside on any object. */
export const SENDING = beginningWith(`emit publish enqueue commit save persist send_e?mail apply_async
  create_write_stream transaction$`);

/** These throw or wait, so their result is often unused. */
export const INSPECTION = beginningWith('authenticate authori[sz]e verify assert require load wait');

/** Verbs that `effectOfName` leaves open, because they say less of a remote procedure than of a client. */
export const CHANGE = beginningWith(`commit rollback persist mark record dispatch broadcast produce invalidate evict
  archive restore reset soft_delete soft_remove apply_async`);
