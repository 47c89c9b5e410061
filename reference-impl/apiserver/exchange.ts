import { STATUS_CODES } from 'node:http';
import type { Request, Response } from 'express';
import { attributesOf, describeRequest, parseObjectPath, resourceNamed } from '../api/index.ts';
import type { Json, JsonObject, ObjectAttributes } from '../api/index.ts';
import { API_SERVER, participantOf, REPLY_ID_HEADER, REQUEST_ID_HEADER } from '../tracing/index.ts';
import type { Message, Recorder } from '../tracing/index.ts';
import type { Delays } from './delays.ts';
import type { KeyOf } from './keys.ts';
import type { OpenRequest } from './write-gate.ts';

/** The server's side of one request and its reply. It records both in the trace. */
export class Exchange {
  readonly participant: string;
  /** The ID of the call's event. Empty until the entire request has arrived. */
  callId = '';
  readonly gate: OpenRequest;
  readonly #request: Request;
  readonly #response: Response;
  readonly #recorder: Recorder;
  readonly #replyDelays: Delays;
  #isTraced = false;
  #isReplied = false;

  constructor(
    request: Request,
    response: Response,
    gate: OpenRequest,
    tools: { recorder: Recorder; replyDelays: Delays },
  ) {
    this.participant = participantOf(request.headers['user-agent']);
    this.gate = gate;
    this.#request = request;
    this.#response = response;
    this.#recorder = tools.recorder;
    this.#replyDelays = tools.replyDelays;
  }

  /** Whether the client reports receipts. */
  get isTraced(): boolean {
    return this.#isTraced;
  }

  /** Whether the reply has started. */
  get isReplied(): boolean {
    return this.#isReplied;
  }

  /** Records the request's arrival. `object` is its target, if the server knows it. */
  arrived(body: Json | undefined, object: JsonObject | undefined): void {
    if (this.callId !== '') return;
    const { label, attributes } = this.#describe(body, object);
    const given = this.#request.get(REQUEST_ID_HEADER);
    if (given !== undefined && this.#recorder.receive(given, attributes)) {
      this.#isTraced = true;
      this.callId = given;
      return;
    }
    this.callId = this.#recorder.receiveOnly({
      from: this.participant,
      to: API_SERVER,
      kind: 'call',
      label,
      attributes,
    });
  }

  /** Sends the reply after the next configured delay. Its trace attributes come from `object`, by default the body. */
  reply(code: number, body: unknown, object: unknown = body): Promise<void> {
    return this.#send(code, JSON.stringify(body), 'application/json', attributesOf(object));
  }

  /** Sends a plain-text reply. */
  replyText(code: number, text: string): Promise<void> {
    return this.#send(code, text, 'text/plain', {});
  }

  async #send(code: number, payload: string, type: string, attributes: ObjectAttributes): Promise<void> {
    if (this.#isReplied) return;
    this.#isReplied = true;
    const delayMs = this.#replyDelays.next() + this.#recorder.delays.msOf(API_SERVER, this.participant);
    if (delayMs > 0) await this.#wait(delayMs);
    // The client has disconnected, so no reply is sent or recorded.
    if (this.#response.destroyed) return;
    this.#recordReply(code, attributes);
    this.#withHead(code, type).end(payload);
  }

  /** Sends the headers of a streamed reply. */
  beginStream(type = 'application/json'): void {
    this.#isReplied = true;
    this.#recordReply(200, {});
    this.#withHead(200, type).flushHeaders();
  }

  #withHead(code: number, type: string): Response {
    return this.#response
      .status(code)
      .setHeader('Content-Type', `${type}; charset=utf-8`)
      .setHeader('Cache-Control', 'no-cache, private');
  }

  /** Waits for a delay, or until the client disconnects. */
  #wait(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#replyDelays.clock.after(delayMs, resolve);
      this.#response.on('close', () => {
        timer.cancel();
        resolve();
      });
    });
  }

  #recordReply(code: number, attributes: ObjectAttributes): void {
    const asked = this.#recorder.find(this.callId)?.attributes ?? {};
    const message: Message = {
      from: API_SERVER,
      to: this.participant,
      kind: 'reply',
      label: `${code} ${STATUS_CODES[code] ?? ''}`.trim(),
      replyTo: this.callId,
      parent: this.callId,
      status: code,
      attributes: { 'http.response.status_code': code, ...asked, ...attributes },
    };
    if (!this.#isTraced) {
      this.#recorder.sendOnly(message);
      return;
    }
    this.#response.setHeader(REPLY_ID_HEADER, this.#recorder.send(message));
  }

  #describe(body: Json | undefined, object: JsonObject | undefined): ReturnType<typeof describeRequest> {
    const { method, originalUrl } = this.#request;
    return describeRequest({ method, url: originalUrl, userAgent: this.#request.get('user-agent'), body, object });
  }
}

/** The store key of the object that a path names. */
export function keyOfPath(path: string, keyOf: KeyOf): string | undefined {
  const parsed = parseObjectPath(path);
  const resource = parsed === undefined ? undefined : resourceNamed(parsed.resource);
  if (parsed?.name === undefined || resource === undefined) return undefined;
  return keyOf(resource, parsed.namespace, parsed.name);
}
