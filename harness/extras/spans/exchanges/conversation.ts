/** Finds the operations in one exchange: its request, the elements of a batch, and the messages of a stream. */
import type { AttributeWriter } from './attribute-writer.ts';
import { fieldsOf, type Content, type Fields } from './bodies.ts';
import type { StreamMessage } from './exchange.ts';
import { isGraphql, readGraphqlErrors, type GraphqlRequests } from './graphql.ts';
import { describeRpc, isRpcRequest, isRpcResponse, readRpcError, rpcIdOf } from './json-rpc.ts';
import { errorInList } from './list-rpc.ts';
import { OpenCalls, type LooseResponse } from './open-calls.ts';
import { HOUSEKEEPING, markOmitted, MESSAGE_CALL, MESSAGE_SENDER, type Operation, type Side } from './operation.ts';
import type { Payload } from './payloads.ts';

/** What the exchanges of one recording share. */
export interface Recording {
  readonly writer: AttributeWriter;
  readonly graphql: GraphqlRequests;
  /** The calls whose response may be in another exchange. */
  readonly sessionCalls: OpenCalls;
  /** The sessions that have an event stream whose events were all recorded. */
  readonly recordedSessions: Set<string>;
  /** Callbacks that run after all exchanges have been read. */
  readonly deferred: (() => void)[];
}

/** What is known about an exchange before its bodies are interpreted. */
export interface Transport {
  /** The HTTP request, without its bodies. */
  readonly http: Operation;
  readonly request: Content;
  readonly response: Content;
  readonly messages: readonly { readonly message: StreamMessage; readonly payload: Payload }[];
  readonly stream: 'events' | 'socket' | undefined;
  /** Identifies the exchanges that may answer each other's calls. */
  readonly session: string;
  readonly isMcp: boolean;
  /** The parameters of a `GET` request that may be a GraphQL operation. */
  readonly parameters: Fields | undefined;
}

/** A longer batch stays one request. */
const BATCH_MAX = 1_000;

const sideOf = (sender: StreamMessage['from']): Side => (sender === 'client' ? 'request' : 'response');
const otherOf = (sender: StreamMessage['from']): StreamMessage['from'] => (sender === 'client' ? 'server' : 'client');
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [value]);

/** The operations of one exchange. */
export class Conversation {
  readonly requests: Operation[] = [];
  /**
   * Some operations may still change, because they depend on other exchanges. They are final after `OpenCalls.settle`.
   */
  isPending = false;
  readonly #messages = new Set<Operation>();
  readonly #recording: Recording;
  readonly #transport: Omit<Transport, 'request' | 'response' | 'messages'>;
  readonly #ownCalls = new OpenCalls();

  constructor(recording: Recording, { request, response, messages, ...transport }: Transport) {
    this.#recording = recording;
    this.#transport = transport;
    const items = listOf(request.value ?? transport.parameters);
    const isAll = (test: (item: unknown) => boolean): boolean =>
      items.length > 0 && items.length <= BATCH_MAX && items.every(test);
    const calls = isAll((item) => isRpcRequest(item) || (isRpcResponse(item) && 'jsonrpc' in item)) ? items : [];
    const ownIds = new Set(calls.flatMap((item) => (isRpcRequest(item) ? (rpcIdOf(item) ?? []) : [])));
    const streamed = new Map<string, LooseResponse[]>();
    for (const { message, payload } of messages) this.#addMessages(message, payload, ownIds, streamed);
    if (calls.length > 0) this.#addRpc(calls.map(fieldsOf), request, response, streamed);
    else if (isAll(isGraphql)) this.#addGraphql(items.map(fieldsOf), request, response);
    else this.#addPlain(request, response);
    this.#ownCalls.settle();
  }

  get messages(): readonly Operation[] {
    return [...this.#messages];
  }

  #addPlain(request: Content, response: Content): void {
    const { http } = this.#transport;
    this.#recording.writer.body(http, 'request', request);
    this.#recording.writer.body(http, 'response', response);
    // If the body was cut or removed, the label is uncertain: the name of a JSON-RPC or GraphQL operation may be in the
    // missing part.
    if (/json|graphql/iu.test(String(http.attributes['http.request.header.content-type'])))
      markOmitted(http, 'label', request.loss);
    this.requests.push(http);
  }

  /** Each element of a batch is a request of its own. They share the exchange's time, one after another. */
  #addRequest(index: number, count: number, content: Content): Operation {
    const { http } = this.#transport;
    const at = (part: number): number => http.startMs + ((http.endMs - http.startMs) * part) / count;
    const operation =
      count === 1 ? http : { ...http, attributes: { ...http.attributes }, startMs: at(index), endMs: at(index + 1) };
    this.#recording.writer.body(operation, 'request', content);
    if (count > 1) markOmitted(operation, 'label', content.loss);
    this.requests.push(operation);
    return operation;
  }

  #addGraphql(items: readonly Fields[], request: Content, response: Content): void {
    const { writer, graphql, deferred } = this.#recording;
    for (const [index, item] of items.entries()) {
      const operation = this.#addRequest(index, items.length, { ...request, value: item });
      const result = Array.isArray(response.value) ? listOf(response.value)[index] : response.value;
      writer.body(operation, 'response', { ...response, value: result });
      readGraphqlErrors(operation, result);
      if (!operation.isFailed) markOmitted(operation, 'outcome', response.loss);
      // A persisted query that the server did not know fails, and the client then resends it with its document.
      // Describe it later, once that document has been read.
      if (graphql.describe(operation, item) || !operation.isFailed) continue;
      this.isPending = true;
      deferred.push(() => graphql.describe(operation, item));
    }
  }

  #addRpc(items: readonly Fields[], request: Content, response: Content, streamed: Map<string, LooseResponse[]>): void {
    const { writer, sessionCalls } = this.#recording;
    const { session, isMcp } = this.#transport;
    const results = listOf(response.value).filter((value) => isRpcResponse(value) || 'error' in fieldsOf(value));
    const byId = new Map(results.map((result) => [rpcIdOf(fieldsOf(result)), result]));
    for (const [index, item] of items.entries()) {
      const content = { value: item, loss: request.loss };
      const operation = this.#addRequest(index, items.length, content);
      const id = rpcIdOf(item);
      if (!isRpcRequest(item)) {
        operation.attributes[HOUSEKEEPING] = true;
        sessionCalls.addResponse(`${session} server ${id ?? ''}`, {
          content,
          timeMs: operation.startMs,
          carrier: operation,
        });
        continue;
      }
      describeRpc(operation, item, isMcp, writer.credentials);
      // Fall back to a response without an ID, because a server answers a request that it could not read with the ID
      // null.
      const result = byId.get(id) ?? byId.get(undefined) ?? (items.length === 1 ? response.value : undefined);
      const inStream = streamed.get(id ?? '');
      if (inStream !== undefined) this.#answerFromStream(operation, inStream, items.length === 1);
      else if (result === undefined && id !== undefined) this.#awaitResponse(operation, id, response.loss);
      else this.#answer(operation, 'response', { value: result, loss: response.loss });
    }
  }

  /**
   * Takes a call's result from the responses in its event stream. MCP sends exactly one. Other protocols send several,
   * and each is then also kept as a stream message.
   */
  #answerFromStream(operation: Operation, responses: readonly LooseResponse[], isAlone: boolean): void {
    const [first, second] = responses;
    const decisive = responses.find(({ content }) => fieldsOf(content.value)['error'] !== undefined) ?? first;
    if (first === undefined || decisive === undefined) return;
    this.#answer(operation, 'response', decisive.content);
    if (isAlone) operation.endMs = Math.max(operation.startMs, first.timeMs);
    if ('mcp.method.name' in operation.attributes) this.#messages.delete(first.carrier);
    else if (second === undefined) first.carrier.attributes[HOUSEKEEPING] = true;
  }

  /** The response may come in the session's event stream. Its absence is a failure only if that stream was recorded. */
  #awaitResponse(operation: Operation, id: string, loss: Content['loss']): void {
    const { sessionCalls, recordedSessions } = this.#recording;
    const { session, stream } = this.#transport;
    const status = Number(operation.attributes['http.response.status_code']);
    if (!(status >= 200 && status < 300)) return;
    this.isPending = true;
    const answer = (response: LooseResponse | undefined): void => {
      if (response !== undefined) {
        this.#answer(operation, 'response', response.content);
        operation.endMs = Math.max(operation.startMs, response.timeMs);
        response.carrier.attributes[HOUSEKEEPING] = true;
      } else if (loss !== undefined || (stream === undefined && !recordedSessions.has(session))) {
        markOmitted(operation, 'outcome', loss ?? 'removed');
        markOmitted(operation, 'response-body', loss ?? 'removed');
      } else {
        operation.isFailed = true;
        operation.attributes['error.type'] = 'no_response';
      }
    };
    sessionCalls.addCall(`${session} client ${id}`, { operation, answer });
  }

  #answer(operation: Operation, side: Side, content: Content): void {
    this.#recording.writer.body(operation, side, content);
    const response = fieldsOf(content.value);
    readRpcError(operation, response);
    // If the body was cut, the outcome may be unknown even though `result` is present: MCP's `isError` may follow a
    // long result.
    if (!operation.isFailed && (!('result' in response) || 'mcp.method.name' in operation.attributes))
      markOmitted(operation, 'outcome', content.loss);
  }

  /** One frame may hold a batch of JSON-RPC messages. */
  #addMessages(
    message: StreamMessage,
    payload: Payload,
    ownIds: Set<string>,
    streamed: Map<string, LooseResponse[]>,
  ): void {
    const { value, loss } = payload.content;
    const isBatch = Array.isArray(value) && value.length > 0 && value.every((item) => 'jsonrpc' in fieldsOf(item));
    for (const item of isBatch ? listOf(value) : [value]) {
      const content = { value: item, loss };
      const carrier = this.#addMessage(message, { ...payload, content });
      const { ack } = payload;
      const id = ack?.id ?? (isRpcRequest(item) || isRpcResponse(item) ? rpcIdOf(item) : undefined);
      if (id === undefined) continue;
      const response = { content, timeMs: message.timeMs, carrier, isAlsoMessage: ack?.isAlsoMessage };
      if (!(ack?.isResponse ?? isRpcResponse(item))) this.#addStreamCall(carrier, message.from, id);
      else if (!ownIds.has(id)) this.#calls().addResponse(this.#keyOf(otherOf(message.from), id), response);
      else if (streamed.get(id)?.push(response) === undefined) streamed.set(id, [response]);
    }
  }

  #addMessage(
    { from, timeMs, latestMs = timeMs, event, id }: StreamMessage,
    { types, content, text, isUpkeep }: Payload,
  ): Operation {
    const { writer, graphql } = this.#recording;
    const { http, isMcp } = this.#transport;
    const startMs = Math.max(timeMs, http.startMs);
    const attributes: Operation['attributes'] = { [MESSAGE_SENDER]: from };
    const operation = {
      name: types[0] ?? 'message',
      attributes,
      startMs,
      endMs: Math.max(startMs, latestMs),
      isFailed: false,
    };
    for (const name of INHERITED) if (http.attributes[name] !== undefined) attributes[name] = http.attributes[name];
    if (types.length > 1) attributes['stream.types'] = types.join('|');
    if (event !== undefined && event !== '') attributes['stream.event'] = writer.credentials.inText(event);
    if (id !== undefined && id !== '') attributes['stream.event_id'] = writer.credentials.inText(id);
    if (isUpkeep) attributes[HOUSEKEEPING] = true;
    writer.body(operation, sideOf(from), content);
    // A text that is also the body has had its credentials replaced there.
    if (text !== undefined)
      attributes['stream.text'] = attributes[`http.${sideOf(from)}.body`] ?? writer.credentials.inText(text);
    const subscription = fieldsOf(content.value)['payload'];
    if (isRpcRequest(content.value)) describeRpc(operation, content.value, isMcp, writer.credentials);
    else if (isGraphql(subscription)) graphql.describe(operation, subscription);
    else if (types.length === 0) markOmitted(operation, 'messages', content.loss);
    this.#messages.add(operation);
    return operation;
  }

  #addStreamCall(operation: Operation, sender: StreamMessage['from'], id: string): void {
    operation.attributes[MESSAGE_CALL] = 'unanswered';
    const answer = (response: LooseResponse | undefined): void => {
      if (response === undefined) return;
      operation.attributes[MESSAGE_CALL] = 'answered';
      operation.endMs = Math.max(operation.startMs, response.timeMs);
      this.#answer(operation, sideOf(otherOf(sender)), response.content);
      if (response.isAlsoMessage === true) operation.attributes['stream.has_response_message'] = true;
      const error = response.isAlsoMessage && errorInList(response.content.value);
      if (error !== undefined) readRpcError(operation, { error });
      if (response.isAlsoMessage === true || !this.#messages.delete(response.carrier))
        response.carrier.attributes[HOUSEKEEPING] = true;
    };
    this.#calls().addCall(this.#keyOf(sender, id), { operation, answer });
  }

  /**
   * Where this stream's calls wait for their responses. A WebSocket carries both directions, so it has its own table.
   * An event stream carries only one, so it uses the table that all exchanges share.
   */
  #calls(): OpenCalls {
    if (this.#transport.stream === 'socket') return this.#ownCalls;
    this.isPending = true;
    return this.#recording.sessionCalls;
  }

  #keyOf(caller: StreamMessage['from'], id: string): string {
    return `${this.#transport.session} ${caller} ${id}`;
  }
}

/** The attributes that a message takes from the request that opened its stream. */
const INHERITED = ['server.address', 'server.port', 'user_agent.original'];
