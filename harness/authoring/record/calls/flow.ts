/** The calls of one entry point, and their diagram for any choice of messages. */
import { getOrCompute, groupsOf } from '../../../base/collections/index.ts';
import { hasFailed } from '../../../checking/checker/index.ts';
import { EXTERNAL_CALLER } from '../../../traces/trace/index.ts';
import { CALLER } from '../to-diagram.ts';
import { activationOf, isPrivateHelper, type Activation, type Sending } from './activations.ts';
import type { Entries, Entry } from './entries.ts';
import { fragment, Layout, REPEATED, SOMETIMES, withoutLastOption, type Arrow, type Drawing } from './layout.ts';
import { labelOf } from './naming.ts';
import { passesOf } from './paths.ts';
import type { Call } from './recorded.ts';
import { sampleOf } from './sample.ts';

/** A way to draw a message that its layout alone does not give. */
export type Change = 'with reply' | 'async' | 'optional' | 'repeating';

/** The messages to draw. The key of the entry is empty, and its `optional` draws every early return. */
export type Choice = ReadonlyMap<string, ReadonlySet<Change>>;

/** The participants that are handling a call, the entry's first, and what each handles. */
export interface Nesting {
  readonly activations: readonly Activation[];
  readonly participants: readonly string[];
}

/** What has been worked out for one set of participants. */
interface View {
  readonly activations: Map<string, Map<Call, Activation>>;
  readonly courses: Map<Activation | Sending, number>;
  readonly courseIds: Map<string, number>;
}

const newView = (): View => ({ activations: new Map(), courses: new Map(), courseIds: new Map() });
/** The entry points of a recording share the functions that they call. */
const wholeViews = new WeakMap<Entries, View>();

/** An entry point, as seen by some participants. */
export class Flow {
  readonly entry: Entry;
  readonly top: Nesting;
  readonly #entries: Entries;
  readonly #isDrawn: (call: Call) => boolean;
  readonly #view: View;

  /** Without `participants`, all code but private helpers is drawn. What is not the project's code is never transparent. */
  constructor(entry: Entry, entries: Entries, participants?: ReadonlySet<string | undefined>) {
    this.entry = entry;
    this.#entries = entries;
    this.#isDrawn = (call) =>
      call.callee.kind !== 'code' || (participants?.has(call.callee.participant) ?? !isPrivateHelper(call));
    this.#view = participants === undefined ? getOrCompute(wholeViews, entries, newView) : newView();
    this.top = { activations: this.#activationsOf(entry.calls, entry.receiver), participants: [entry.receiver] };
  }

  /** What is drawn inside some calls of one function. Its own tests count too, and so does any caller if these are mocks. */
  inside(sendings: readonly Sending[], { participants }: Nesting): Nesting {
    const [first] = sendings;
    if (first === undefined || first.from === first.to) return { activations: [], participants };
    const { key } = first.call.callee;
    const own = sendings.flatMap(({ inner }) => inner ?? []);
    const others = own.length > 0 ? this.#entries.testCallsOf(key) : this.#entries.callsOf(key);
    return {
      activations: groupsOf([...own, ...this.#activationsOf(others, first.to)], this.#courseOf).map(([one]) => one),
      participants: [...participants, first.to],
    };
  }

  /** The whole diagram. */
  drawing(choice: Choice): Drawing {
    const { kind, receiver: to, label: text, calls } = this.entry;
    const from = kind === 'route' ? EXTERNAL_CALLER : CALLER;
    const statuses = calls.flatMap(({ node }) => (hasFailed(node) ? [] : (node.end?.event.status ?? [])));
    const reply = choice.get('')?.has('with reply') === true ? [...new Set(statuses)].sort().join(' or ') : '';
    const arrow: Arrow = { kind: 'call', from, to, text, message: '', isToCode: true };
    return [arrow, ...this.#sequence(this.top, choice), ...replyTo(arrow, reply)];
  }

  #activationsOf(calls: readonly Call[], participant: string): Activation[] {
    const activations = getOrCompute(this.#view.activations, participant, () => new Map<Call, Activation>());
    const all = sampleOf(calls).map((call) =>
      getOrCompute(activations, call, () => activationOf(call, participant, this.#isDrawn)),
    );
    return groupsOf(all, this.#courseOf).map(([first]) => first);
  }

  /** Equal for the activations that make the same calls of some weight, at any depth. */
  readonly #courseOf = (activation: Activation): number =>
    getOrCompute(this.#view.courses, activation, () => {
      const calls = activation.sent
        .filter(({ call }) => call.weight > 0)
        .map((sending) => [this.#placeOf(sending), sending.inner && this.#courseOf(sending.inner)]);
      return this.#numberOf([activation.isPartial, ...calls].join('\n'));
    });

  /** The same, for the chosen messages alone. */
  #chosenCourseOf({ isPartial, sent }: Activation, choice: Choice): string {
    const calls = sent
      .filter(({ message }) => choice.has(message))
      .map((sending) => `${this.#placeOf(sending)}(${sending.inner && this.#chosenCourseOf(sending.inner, choice)})`);
    return `${isPartial}${calls.join()}`;
  }

  /** Equal for the calls of one message through the same call sites. */
  #placeOf(sending: Sending): number {
    return getOrCompute(this.#view.courses, sending, () =>
      this.#numberOf([sending.message, ...sending.path.map(({ site }) => site.key)].join()),
    );
  }

  #numberOf(text: string): number {
    const { courseIds } = this.#view;
    return getOrCompute(courseIds, text, () => courseIds.size);
  }

  #sequence(nesting: Nesting, choice: Choice): Drawing {
    const isChosen = (sending: Sending): boolean => choice.has(sending.message) && isDrawable(sending, nesting);
    const layout = new Layout((sendings) => this.#arrow(sendings, nesting, choice));
    const different = groupsOf(nesting.activations, (one) => this.#chosenCourseOf(one, choice)).map(([one]) => one);
    const drawing = layout.sequence(passesOf(different, isChosen));
    return choice.get('')?.has('optional') === true ? drawing : withoutLastOption(drawing);
  }

  #arrow(sendings: readonly Sending[], nesting: Nesting, choice: Choice): Drawing {
    const [first] = sendings;
    if (first === undefined) return [];
    const { from, to, message, call } = first;
    const has = (change: Change): boolean => choice.get(message)?.has(change) === true;
    const isAsync = has('async') || sendings.every(isDetached);
    const arrow: Arrow = {
      isToCode: call.callee.kind === 'code',
      kind: isAsync ? 'async' : 'call',
      from,
      to,
      text: (sendings.some(hasWrapper) ? `${to}.` : '') + labelOf(call.callee, call.node),
      message,
    };
    const reply = replyTo(arrow, has('with reply') ? call.site.outline?.resultName : undefined);
    const blocks = [arrow, ...this.#sequence(this.inside(sendings, nesting), choice), ...reply];
    if (has('repeating')) return [fragment('loop', REPEATED, blocks)];
    return has('optional') ? [fragment('opt', SOMETIMES, blocks)] : blocks;
  }
}

/** A call back to a participant that is waiting is a part of that participant's work, and no arrow. */
export const isDrawable = ({ from, to }: Sending, { participants }: Nesting): boolean =>
  from === to || !participants.includes(to);

/** `check` would take the sender's function of the same name for the call, and then miss that the call is dropped. */
function hasWrapper({ from, to, call, path }: Sending): boolean {
  const isWrapper = ({ callee }: Call): boolean => callee.participant === from && callee.name === call.callee.name;
  return call.callee.kind !== 'code' && /^[\w$]+$/u.test(to) && path.some(isWrapper);
}

/** A callback may be queued and still wait for its own calls. */
const isDetached = ({ call: { node, site } }: Sending): boolean =>
  site.outline?.use !== 'awaited' && (node.call.isUnawaited === true || node.call.queuedMs !== undefined);

const replyTo = ({ kind, from, to, ...rest }: Arrow, text = ''): Arrow[] =>
  text === '' || kind === 'async' || from === to ? [] : [{ ...rest, kind: 'reply', from: to, to: from, text }];
