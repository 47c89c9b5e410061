/** Finds the reply to a request, and says whether it is a drawn one. */
import { describesError, failureWordIn, suggestsError } from '../../core/base/words/index.ts';
import { statusFits } from '../../core/checker/index.ts';
import { WIRE_CLIENT, type WireMessage } from '../../core/trace/index.ts';
import { isOnRoute, isReply, repliesTo, type WireArrow } from './arrows.ts';
import { isFailure, kindOf, stemsIn } from './kinds.ts';
import { teaches, type Basis } from './lessons.ts';
import type { Context, Found, WireRun } from './types.ts';
import { bestByWords, fitsExactly } from './words.ts';

/** Adds the reply to `call` to the run, as an arrow or as an error. `arrows` are the drawn replies that are still open. */
export function findReply(call: Found, arrows: readonly WireArrow[], run: WireRun, context: Context): void {
  const message = new ReplySearch(call, arrows, run, context).find();
  if (message === undefined) return;
  const arrow = new ReplyPairing({ ...call, message, call }, arrows, run, context).pair();
  if (arrow !== undefined) run.found.push({ arrow, message, call });
  else if (isFailure(message)) run.errors.push({ arrow: call.arrow, message, call });
}

class ReplySearch {
  readonly #request: WireMessage;
  readonly #arrows: readonly WireArrow[];
  readonly #run: WireRun;
  readonly #context: Context;
  /** The other arrows that go the way of the reply. */
  readonly #others: readonly WireArrow[];

  constructor({ message, arrow }: Found, arrows: readonly WireArrow[], run: WireRun, context: Context) {
    [this.#request, this.#arrows, this.#run, this.#context] = [message, arrows, run, context];
    const { diagram } = context;
    const back = { ...message, from: message.to, to: message.from };
    const replies = repliesTo(arrow, diagram);
    this.#others = diagram.arrows.filter((one) => isOnRoute(back, one) && !isReply(one) && !replies.includes(one));
  }

  find(): WireMessage | undefined {
    const { id, form, from } = this.#request;
    if (form === 'http') return this.#context.links.backFrom(this.#request).find(({ answers }) => answers === id);
    if (this.#arrows.length === 0) return undefined;
    const later = this.#candidates();
    return from === WIRE_CLIENT && this.#others.length === 0 ? this.#lastOf(later) : this.#firstOf(later);
  }

  /** On the request's own connection, unless that only goes one way. */
  #candidates(): readonly WireMessage[] {
    const { links } = this.#context;
    const request = this.#request;
    const isOnConnection = ({ connection }: WireMessage): boolean => connection === request.connection;
    // What answers another connection's request is not this one's reply.
    const mayCross = (one: WireMessage): boolean => one.form !== 'http' && !links.isInDialog(one);
    const taken = new Set(this.#run.found.map(({ message }) => message));
    const rivals = [...this.#arrows, ...this.#others];
    return links
      .backAfter(request)
      .filter(links.isInDialog(request) ? isOnConnection : mayCross)
      .filter((one) => !taken.has(one) && !links.isOfOthers(one, this.#run.client))
      .filter((one) => !this.#others.some((other) => other === bestByWords(one, rivals)));
  }

  /** A server may acknowledge the bytes of a request long before it answers, so the client's reply is the last that it gets. */
  #lastOf(later: readonly WireMessage[]): WireMessage | undefined {
    const own = this.#beforeNextRequest(later).filter((one) => this.#run.messages.includes(one));
    const last = own.at(-1);
    // Frames may follow the one with an error.
    return last?.form === 'binary' ? { ...last, text: own.map(({ text }) => text).join(' ') } : last;
  }

  /** One with the run's ID or the drawn words is better than a heartbeat, which only a hold can tell from a reply. */
  #firstOf(later: readonly WireMessage[]): WireMessage | undefined {
    const { links, lessons } = this.#context;
    const isTelling = (one: WireMessage): boolean =>
      links.hasId(one, this.#run.client) ||
      (bestByWords(one, this.#arrows) ?? lessons.arrowOf(kindOf(one), this.#arrows)) !== undefined;
    const texts = later.filter((one) => one.form !== 'binary' && !links.isHeartbeat(one));
    return later[0]?.form === 'binary'
      ? later[0]
      : (this.#beforeNextRequest(texts).find(isTelling) ?? texts[0] ?? later[0]);
  }

  #beforeNextRequest(messages: readonly WireMessage[]): readonly WireMessage[] {
    const { connection, from, readMs } = this.#request;
    const next = this.#run.found
      .map(({ message }) => message)
      .find((one) => one.connection === connection && one.from === from && one.readMs > readMs);
    return messages.filter((one) => one.readMs < (next?.deliveredMs ?? Infinity));
  }
}

class ReplyPairing {
  readonly #reply: Found;
  readonly #message: WireMessage;
  readonly #kind: string;
  readonly #arrows: readonly WireArrow[];
  readonly #run: WireRun;
  readonly #context: Context;

  constructor(reply: Found, arrows: readonly WireArrow[], run: WireRun, context: Context) {
    const { message } = reply;
    [this.#reply, this.#message, this.#arrows, this.#run, this.#context] = [reply, message, arrows, run, context];
    const isRead = message.form !== 'binary' || message.to !== WIRE_CLIENT;
    this.#kind = isRead ? kindOf(message) : (failureWordIn(message.text) ?? '');
  }

  /** Undefined if it is none of the drawn replies. */
  pair(): WireArrow | undefined {
    if (teaches(this.#run.scenario)) return this.#learn();
    const arrow = this.#usual() ?? this.#named();
    if (this.#message.to === WIRE_CLIENT && this.#run.scenario.isDisturbed) return this.#ifConfirmed(arrow);
    return arrow ?? this.#unusual();
  }

  #learn(): WireArrow | undefined {
    const { lessons } = this.#context;
    const named = this.#usual() ?? this.#named();
    const arrow = named ?? this.#next();
    if (arrow === undefined) return undefined;
    const basis: Basis = named === undefined && this.#candidates().length > 1 ? 'order' : 'route';
    lessons.learn({ arrow, kind: this.#kind, basis });
    lessons.learnStatus(arrow, this.#message);
    return arrow;
  }

  #usual(): WireArrow | undefined {
    return this.#context.lessons.arrowOf(this.#kind, this.#arrows);
  }

  /** By a phrase, a drawn status, or the words of an arrow that has had no message yet. */
  #named(): WireArrow | undefined {
    const message = this.#message;
    const bound = this.#arrows.find((arrow) => arrow.target.phrases.length > 0 && fitsExactly(arrow, message));
    const worded = bestByWords(message, this.#arrows);
    const unknown = this.#candidates().filter((arrow) => !this.#context.lessons.knows(arrow));
    return bound ?? this.#arrows.find((arrow) => drawsCode(arrow, message)) ?? unknown.find((one) => one === worded);
  }

  /** A failure is an arrow that says so, or a later branch. A success is any arrow that does not state an error. */
  #candidates(): readonly WireArrow[] {
    const open = this.#arrows.filter(({ target }) => target.phrases.length === 0);
    if (isFailure(this.#message)) return open.filter((arrow, at) => at > 0 || drawsFailure(arrow, open, this.#message));
    const successes = open.filter(({ target }) => !describesError(target.meaning));
    return successes.length > 0 ? successes : open;
  }

  /** New kinds follow the drawn order. */
  #next(): WireArrow | undefined {
    const candidates = this.#candidates();
    return candidates.find((arrow) => !this.#context.lessons.knows(arrow)) ?? candidates[0];
  }

  /** Under a delay or a hold, a client may be told to try again, or give up. Neither confirms anything. */
  #ifConfirmed(arrow: WireArrow | undefined): WireArrow | undefined {
    const message = this.#message;
    const hasGivenUp = message.form !== 'http' && !isFailure(message) && this.#run.client.exit !== '0';
    return arrow && !hasGivenUp && this.#context.lessons.hasUsualStatus(arrow, message) ? arrow : undefined;
  }

  /** A reply in new words that is no failure may still be the drawn one. */
  #unusual(): WireArrow | undefined {
    const { links, lessons } = this.#context;
    const message = this.#message;
    const [arrow] = isFailure(message) ? [] : this.#candidates();
    if (arrow === undefined) return undefined;
    const isCertain = message.form === 'http' || links.hasId(message, this.#run.client);
    if (isCertain && lessons.knows(arrow)) this.#run.unusual.push({ ...this.#reply, arrow });
    return arrow;
  }
}

/** The success of `cancel` or `invalidate` sounds like an error. So it needs a success beside it, or the message's own word. */
function drawsFailure({ target, stems }: WireArrow, replies: readonly WireArrow[], message: WireMessage): boolean {
  const hasSuccess = replies.some((other) => !suggestsError(other.target.meaning));
  const said = stemsIn(failureWordIn(kindOf(message)) ?? '');
  return suggestsError(target.meaning) && (hasSuccess || !said.isDisjointFrom(stems));
}

/** Whether the label has this very status, as `404` and `5xx` may. A word such as `OK` is too general. */
function drawsCode({ message: { match } }: WireArrow, { status }: WireMessage): boolean {
  if (status === undefined || !['exact', 'class', 'anyOf'].includes(String(match.status?.kind))) return false;
  return statusFits(match, { seq: 0, from: '', to: '', kind: 'reply', label: '', status });
}
