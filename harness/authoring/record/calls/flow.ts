/** The calls of one entry point, and their diagram for any choice of messages. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import { CALLER, drawnArrows } from '../to-diagram.ts';
import { activationOf, type Activation, type Sending } from './activations.ts';
import { closed, withLastReply } from './endings.ts';
import type { Entries, Entry } from './entries.ts';
import { errorOf } from './exits.ts';
import { fragment, joined, mapBlocks, type Arrow, type Drawing } from './fragments.ts';
import { Layout, withoutLastOption } from './layout.ts';
import { fullLabelOf, labelOf } from './naming.ts';
import { withFewNotes } from './notes.ts';
import { passesOf } from './paths.ts';
import type { Call } from './recorded.ts';
import { ROLE } from './roles.ts';
import { sampleOf } from './sample.ts';

/** A way to draw a message that its layout alone does not give. */
export type Change = 'with reply' | 'with empty reply' | 'async' | 'optional' | 'name only';

/** The messages to draw. The key of the entry is empty, and its `optional` draws every early return. */
export type Choice = ReadonlyMap<string, ReadonlySet<Change>>;

/** The participants that are handling a call, the entry's first, and what each handles. */
export interface Nesting {
  readonly activations: readonly Activation[];
  readonly participants: readonly string[];
  /** One of the callers may catch an error, and go on. */
  readonly isCaught?: boolean;
}

/** What has been worked out for one recording. */
interface View {
  readonly activations: Map<string, Map<Call, Activation>>;
  readonly courses: Map<Activation | Sending, number>;
  readonly courseIds: Map<string, number>;
}

const newView = (): View => ({ activations: new Map(), courses: new Map(), courseIds: new Map() });
/** The entry points of a recording share the functions that they call. */
const wholeViews = new WeakMap<Entries, View>();

/** The name under which a message's reply is rejected. */
export const replyKeyOf = (message: string): string => `reply ${message}`;

/** The label of a reply that only marks where its call ends, so that `update` can put the author's reply there. */
export const EMPTY_REPLY = ' ';

/** Equal for the calls that one expression makes to one function. */
export const placeOf = ({ site, callee }: Call): string => `${callee.key} at ${site.key}`;

/** An entry point with its activations. */
export class Flow {
  readonly entry: Entry;
  readonly top: Nesting;
  readonly #entries: Entries;
  readonly #rejected: ReadonlySet<string>;
  readonly #runs: ReadonlySet<Call | undefined>;
  readonly #view: View;

  /** Every exit is drawn, unless its reply is `rejected`. */
  constructor(entry: Entry, entries: Entries, rejected: ReadonlySet<string> = new Set()) {
    this.entry = entry;
    this.#entries = entries;
    this.#rejected = rejected;
    this.#runs = new Set(entry.calls);
    this.#view = wholeViews.getOrInsertComputed(entries, newView);
    this.top = { activations: this.#activationsOf(entry.calls, entry.receiver), participants: [entry.receiver] };
  }

  /** What is drawn inside some calls of one function. The calls that others make of it count too. */
  inside(sendings: readonly Sending[], { activations, participants, isCaught = false }: Nesting): Nesting {
    const [first] = sendings;
    if (first === undefined || first.from === first.to) return { activations: [], participants };
    const { key } = first.call.callee;
    const own = sendings.flatMap(({ inner }) => inner ?? []);
    const others = this.#entries.examplesOf(key, own.length === 0);
    return {
      activations: groupsOf([...own, ...this.#activationsOf(others, first.to)], this.#courseOf).map(([one]) => one),
      participants: [...participants, first.to],
      isCaught:
        isCaught || [...activations.map(({ call }) => call), ...first.path.slice(0, -1)].some(({ catches }) => catches),
    };
  }

  /** The whole diagram. */
  drawing(choice: Choice): Drawing {
    const { receiver: to, label: text } = this.entry;
    const arrow: Arrow = { kind: 'call', from: this.#caller, to, text, message: '', isToCode: true };
    const finished = this.top.activations.filter(
      ({ call, sent }) => !call.hasFailed && call.node.end?.event.status !== undefined && !sent.some(this.#isExit),
    );
    const reply = choice.get('')?.has('with reply') === true ? outcomesOf(finished.map(({ call }) => call)) : '';
    return withFewNotes(
      withDistinctLabels([arrow, ...withLastReply(this.#sequence(this.top, choice), replyTo(arrow, reply))]),
    );
  }

  get #caller(): string {
    return this.entry.kind === 'route' ? EXTERNAL_CALLER : CALLER;
  }

  readonly #isExit = ({ ended, message }: Sending): boolean =>
    ended !== undefined && !this.#rejected.has(replyKeyOf(message));

  #activationsOf(calls: readonly Call[], participant: string): Activation[] {
    const activations = this.#view.activations.getOrInsertComputed(participant, () => new Map<Call, Activation>());
    const all = sampleOf(calls).map((call) =>
      activations.getOrInsertComputed(call, () => activationOf(call, participant, this.#entries.exitsOf(call))),
    );
    return groupsOf(all, this.#courseOf).map(([first]) => first);
  }

  /** Equal for the activations that make the same calls with a role, at any depth. */
  readonly #courseOf = (activation: Activation): number =>
    this.#view.courses.getOrInsertComputed(activation, () => {
      const calls = activation.sent
        .filter(({ call, ended }) => call.role > 0 || ended !== undefined)
        .map((sending) => [this.#placeOf(sending), sending.inner && this.#courseOf(sending.inner)]);
      return this.#numberOf([activation.isPartial, activation.call.node.end?.event.status, ...calls].join('\n'));
    });

  /** The same, for the chosen messages alone. */
  #chosenCourseOf({ isPartial, sent }: Activation, choice: Choice): string {
    const calls = sent
      .filter((sending) => choice.has(sending.message) || this.#isExit(sending))
      .map((sending) => `${this.#placeOf(sending)}(${sending.inner && this.#chosenCourseOf(sending.inner, choice)})`);
    return `${isPartial}${calls.join()}`;
  }

  /** Equal for the calls of one message through the same call sites. */
  #placeOf(sending: Sending): number {
    return this.#view.courses.getOrInsertComputed(sending, () =>
      this.#numberOf(
        [
          sending.message,
          sending.ended && outcomesOf([sending.ended]),
          ...sending.path.map(({ site }) => site.key),
        ].join(),
      ),
    );
  }

  #numberOf(text: string): number {
    const { courseIds } = this.#view;
    return courseIds.getOrInsertComputed(text, () => courseIds.size);
  }

  #sequence(nesting: Nesting, choice: Choice): Drawing {
    const { activations, isCaught = false } = nesting;
    // An error in a function's own tests ends the flow only if nothing catches it.
    const isEnd = (sending: Sending): boolean => this.#isExit(sending) && (this.#runs.has(sending.ended) || !isCaught);
    const isChosen = (sending: Sending): boolean =>
      (choice.has(sending.message) && isDrawable(sending, nesting) && !this.#rejected.has(siteOf(sending))) ||
      isEnd(sending);
    const layout = new Layout(
      (sendings) => this.#arrow(sendings, nesting, choice),
      isCaught || activations.some(goesOnAfterThrow),
    );
    const different = groupsOf(activations, (one) => this.#chosenCourseOf(one, choice)).map(([one]) => one);
    const drawing = closed(layout.sequence(passesOf(different, isChosen, this.entry.kind === 'route')));
    return choice.get('')?.has('optional') === true ? drawing : withoutLastOption(drawing);
  }

  #arrow(sendings: readonly Sending[], nesting: Nesting, choice: Choice): Drawing {
    const [first] = sendings;
    if (first === undefined) return [];
    if (first.ended !== undefined) return [this.#exit(first, sendings, nesting)];
    const { from, to, message, call } = first;
    const has = (change: Change): boolean => choice.get(message)?.has(change) === true;
    const isAsync = has('async') || sendings.every(isDetached);
    const arrow: Arrow = {
      isToCode: call.callee.kind === 'code',
      isWrite: call.role === ROLE.write,
      isOptional: has('optional'),
      kind: isAsync ? 'async' : 'call',
      from,
      to,
      ...labelsOf(first, sendings, has('name only')),
      site: siteOf(first),
      place: placeOf(call),
      message,
    };
    const inside = this.#sequence(this.inside(sendings, nesting), choice);
    const result = resultOf(first, inside, has('with reply')) ?? (has('with empty reply') ? EMPTY_REPLY : '');
    const blocks = [arrow, ...inside, ...replyTo(arrow, result)];
    return has('optional') ? [fragment('opt', guardsOf(first, nesting), blocks)] : blocks;
  }

  /** The reply is that of the flow if some test shows it, and otherwise the function's own error. */
  #exit({ message }: Sending, sendings: readonly Sending[], { participants }: Nesting): Arrow {
    const ended = sendings.flatMap((one) => one.ended ?? []);
    const whole = ended.filter((run) => this.#runs.has(run));
    const [to = '', from = ''] = whole.length > 0 ? [this.#caller, this.entry.receiver] : participants.slice(-2);
    return {
      kind: 'reply',
      from,
      to,
      text: outcomesOf(whole.length > 0 ? whole : ended),
      message,
      isToCode: true,
      isExit: true,
    };
  }
}

/** A call with a reply for its error needs one for its result too. */
function resultOf({ to, call }: Sending, inside: Drawing, isWanted: boolean): string | undefined {
  const name = call.site.outline?.resultName;
  if (drawnArrows<Arrow>(inside).some(({ isExit, from }) => isExit && from === to)) return name ?? 'returns';
  return isWanted ? name : undefined;
}

const siteOf = ({ message, call }: Sending): string => `${message} at ${call.site.key}`;

/** Whether a rejected key is this message, or one of its call sites. */
export const isKeyOf = (message: string, key: string): boolean => key === message || key.startsWith(`${message} at `);

/** The conditions of the early returns above a call. Without any, an error may have passed it by. */
function guardsOf({ path }: Sending, { activations }: Nesting): string {
  const guards = path
    .flatMap(({ site }) => site.blocks)
    .filter(({ isImplicit, followsThrow }) => isImplicit && !followsThrow);
  if (guards.length === 0 && activations.some(({ call }) => call.catches)) return 'on success';
  return joined(
    guards.map(({ label }) => label),
    'and',
  );
}

function labelsOf(
  { to, call }: Sending,
  sendings: readonly Sending[],
  isNameOnly: boolean,
): Pick<Arrow, 'text' | 'fullText'> {
  const { callee, node, site } = call;
  const label = labelOf(callee, node);
  if (isNameOnly) return { text: label.replace(/^(?:[\w$]+(?:\(\))?\.)+/u, '') };
  if (sendings.some(hasWrapper) && !label.startsWith(`${to}.`)) return { text: `${to}.${label}` };
  return { text: label, fullText: fullLabelOf(callee, node, site.outline?.resultName) };
}

/** The statuses of requests, or the errors of functions. */
const outcomesOf = (runs: readonly Call[]): string =>
  [...new Set(runs.map((run) => String(run.node.end?.event.status ?? `throws ${errorOf(run)}`)))].sort().join(' or ');

/** Whether a function has caught its own error. */
const goesOnAfterThrow = ({ call, sent }: Activation): boolean =>
  !call.hasFailed && sent.some(({ path }) => path.some(({ site }) => site.blocks.some(({ ends }) => ends === 'throw')));

/** Equal labels get their arguments, or the name of their result. */
function withDistinctLabels(drawing: Drawing): Drawing {
  const calls = drawnArrows<Arrow>(drawing).filter(({ kind }) => kind !== 'reply');
  const alike = groupsOf(calls, ({ message, text }) => message + text);
  const unclear = new Set(alike.filter((same) => same.some(({ fullText }) => fullText !== same[0].fullText)).flat());
  return mapBlocks(drawing, (block) =>
    'text' in block && unclear.has(block) ? { ...block, text: block.fullText ?? block.text } : block,
  );
}

/** A call back to a participant that is waiting is a part of that participant's work, and no arrow. */
export const isDrawable = ({ from, to, call }: Sending, { participants }: Nesting): boolean =>
  from === to || call.callee.kind !== 'code' || !participants.includes(to);

/** `check` would take the sender's function of the same name for the call, and then miss that the call is dropped. */
function hasWrapper({ from, to, call, path }: Sending): boolean {
  const isWrapper = ({ callee }: Call): boolean => callee.participant === from && callee.name === call.callee.name;
  return call.callee.kind !== 'code' && /^[\w$]+$/u.test(to) && path.some(isWrapper);
}

const isDetached = ({ call, isDetached: isKnown }: Sending): boolean => isKnown ?? call.isDetached;

const replyTo = ({ kind, from, to, ...rest }: Arrow, text = ''): Arrow[] =>
  text === '' || kind === 'async' || from === to ? [] : [{ ...rest, kind: 'reply', from: to, to: from, text }];
