import type { BindingContent } from '../../core/contract/index.ts';
import { receivedFrom } from '../../core/diagram/index.ts';
import type {
  Diagram,
  DrawnEnd,
  Fragment,
  FragmentKind,
  Head,
  Item,
  Line,
  Message,
  Operand,
} from '../../core/diagram/index.ts';
import type { Random } from './random.ts';

/** A small diagram and its binding. */
export interface DrawnCase {
  readonly diagram: Diagram;
  readonly content: BindingContent;
}

/** The attribute names for the instance key, the `each` value and guards. */
export const KEY = 'k';
export const EACH = 'e';
export const GUARD = 'g';

/** A label with this suffix mentions the key. */
const KEY_SUFFIX = `-${KEY}`;

type MessageBinding = NonNullable<BindingContent['messages']>[string];

const NAMES = ['A', 'B', 'C', 'D', 'E'];
const MESSAGES_MAX = 6;
const AT = { line: 1, column: 1 };

/** Reply labels. `fine` names no status. */
const REPLIES = ['fine', 'fine', 'ok', '200'];

/**
 * Generates a diagram, which may be contradictory and fail to compile. Overtaking has its own random source, so that it
 * does not affect the other choices.
 */
export function randomDrawing(random: Random, overtaking: Random): DrawnCase {
  return new DiagramGenerator(random, overtaking).draw();
}

interface OpenCall {
  readonly from: string;
  readonly to: string;
}

class DiagramGenerator {
  readonly #random: Random;
  readonly #overtaking: Random;
  readonly #messages: Message[] = [];
  readonly #fragments: Fragment[] = [];
  readonly #loops: Record<string, string | { times: string; each: string }> = {};
  readonly #guards: Record<string, string> = {};
  readonly #optional: string[] = [];
  readonly #concurrent: string[] = [];
  readonly #hasConcurrent: boolean;
  readonly #names: readonly string[];
  #open: readonly OpenCall[] = [];
  #lastReceiver = 'A';
  /** False directly inside a concurrent loop, which a break cannot end. */
  #mayBreak = true;
  #isInCritical = false;

  constructor(random: Random, overtaking: Random) {
    this.#random = random;
    this.#overtaking = overtaking;
    this.#hasConcurrent = random.oneIn(8);
    this.#names = NAMES.slice(
      0,
      random.weighted([
        [1, 2],
        [1, 3],
        [5, 4],
        [3, 5],
      ]),
    );
  }

  draw(): DrawnCase {
    const random = this.#random;
    const budget = 1 + random.below(MESSAGES_MAX);
    const items = this.#items(3, budget, 2);
    if (this.#messages.length === 0) items.push(this.#message());
    const diagram: Diagram = {
      name: 'generated',
      file: 'generated.mmd',
      dialect: 'mermaid',
      participants: this.#names.map((id) => ({ id, label: id, kind: 'participant', at: AT })),
      messages: this.#messages,
      fragments: this.#fragments,
      items,
      notes: [],
      activations: [],
      steps: [],
    };
    return { diagram: random.oneIn(5) ? this.#withLifetimes(diagram) : diagram, content: this.#binding() };
  }

  /** May add a creation, a destruction or both to one participant. */
  #withLifetimes(diagram: Diagram): Diagram {
    const { messages, participants } = diagram;
    const chosen = this.#random.of(participants);
    if (chosen === undefined) return diagram;
    const touching = this.#messagesIn(diagram.items).filter(
      (index) => messages[index]?.from === chosen.id || messages[index]?.to === chosen.id,
    );
    const [first = -1, last = -1] = [touching[0], touching.at(-1)];
    // An overtaken message cannot create its receiver, which may act before the message arrives.
    const mayBeCreated =
      messages[first]?.to === chosen.id && messages[first].from !== chosen.id && messages[first].received === undefined;
    const isCreated = mayBeCreated && !this.#random.oneIn(3);
    // No message to or from the participant may be in flight when it is destroyed.
    const isPlain = touching.every((index) => messages[index]?.received === undefined);
    const mayBeDestroyed = last > first && isPlain && this.#random.oneIn(2);
    const isDestroyed = mayBeDestroyed && !(isCreated && this.#occursMoreOften(last, first));
    const lifetime = { ...(isCreated ? { createdBy: first } : {}), ...(isDestroyed ? { destroyedBy: last } : {}) };
    return { ...diagram, participants: participants.map((one) => (one === chosen ? { ...one, ...lifetime } : one)) };
  }

  /** Whether `message` must occur at least twice per `other`. A participant created once cannot be destroyed twice. */
  #occursMoreOften(message: number, other: number): boolean {
    return this.#fragments.some(({ kind, operands }) => {
      const bound = this.#loops[operands[0]?.guard ?? ''];
      const times = typeof bound === 'object' ? bound.times : bound;
      if (kind !== 'loop' || times?.startsWith('2') !== true) return false;
      const inside = operands.flatMap(({ items }) => this.#messagesIn(items));
      return inside.includes(message) && !inside.includes(other);
    });
  }

  /** Lists messages in diagram order. A concurrent loop's keyed message is generated first but may be drawn last. */
  #messagesIn(items: readonly Item[]): readonly number[] {
    return items.flatMap((item) =>
      'message' in item
        ? [item.message]
        : (this.#fragments[item.fragment]?.operands.flatMap((operand) => this.#messagesIn(operand.items)) ?? []),
    );
  }

  /** Generates a sequence of items with about `budget` messages. */
  #items(depth: number, budget: number, loops: number): Item[] {
    const items: Item[] = [];
    const full = this.#messages.length + budget;
    while (this.#messages.length < Math.min(full, MESSAGES_MAX)) {
      const remaining = Math.min(full, MESSAGES_MAX) - this.#messages.length;
      if (this.#mayBeConcurrent(remaining, loops)) items.push(...this.#concurrentLoops(depth, remaining, loops));
      else if (remaining >= 4 && this.#random.oneIn(6)) items.push(...this.#relayed());
      else if (depth > 0 && this.#random.below(5) < 3) items.push(this.#fragment(depth, remaining, loops));
      else items.push(this.#message());
      if (this.#random.oneIn(12)) break;
    }
    if (this.#overtaking.oneIn(2)) this.#overtake(items);
    return items;
  }

  /** Delays some receipts in a run of consecutive messages, so that other messages overtake them. */
  #overtake(items: readonly Item[]): void {
    const run = consecutiveMessages(items, this.#overtaking);
    const ends = run.flatMap((message): DrawnEnd[] => [
      { message, end: 'sending' },
      { message, end: 'receipt' },
    ]);
    for (const message of run) {
      const times = this.#mayBeOvertaken(message) && this.#overtaking.oneIn(2) ? 1 + this.#overtaking.below(4) : 0;
      for (let remaining = times; remaining > 0; remaining--) {
        const at = ends.findIndex((end) => end.message === message && end.end === 'receipt');
        const [next, following] = [ends[at + 1], ends[at + 2]];
        if (next === undefined) break;
        // Move past both ends of a message that cannot be overtaken.
        const skipsBothEnds = next.message === following?.message && !this.#mayBeOvertaken(next.message);
        ends.splice(at + (skipsBothEnds ? 2 : 1), 0, ...ends.splice(at, 1));
      }
    }
    for (const [message, received] of receivedFrom(ends)) {
      const drawn = this.#messages[message];
      if (drawn !== undefined) this.#messages[message] = { ...drawn, received };
    }
  }

  #mayBeOvertaken(message: number): boolean {
    const { from = null, to = null } = this.#messages[message] ?? {};
    return from !== null && to !== null && from !== to;
  }

  #mayBeConcurrent(remaining: number, loops: number): boolean {
    const isFree = this.#hasConcurrent && this.#concurrent.length === 0 && !this.#isInCritical;
    return isFree && loops > 0 && remaining >= 2 && this.#random.oneIn(2);
  }

  /** Generates concurrent loops, each with a keyed message. */
  #concurrentLoops(depth: number, budget: number, loops: number): Item[] {
    const count = budget > 2 && this.#random.oneIn(3) ? 3 : 2;
    const outer = this.#mayBreak;
    this.#mayBreak = false;
    const items = Array.from({ length: count }, (): Item => {
      const index = this.#fragments.length;
      const at = { line: index + 1, column: 1 };
      const guard = `f${index}a`;
      this.#concurrent.push(guard);
      this.#fragments.push({ kind: 'loop', at, operands: [] });
      const keyed = this.#message(true);
      const inner = this.#random.oneIn(2) ? this.#items(depth - 1, Math.ceil(budget / count) - 1, loops - 1) : [];
      const isFirst = this.#random.oneIn(2);
      this.#fragments[index] = {
        kind: 'loop',
        at,
        operands: [{ guard, at, items: isFirst ? [keyed, ...inner] : [...inner, keyed] }],
      };
      return { fragment: index };
    });
    this.#mayBreak = outer;
    return items;
  }

  /**
   * Generates a forwarded call whose outer reply precedes the inner one. Causal ordering has a special rule for this.
   */
  #relayed(): Item[] {
    const [from = 'A', by = 'B', to = from] = shuffled(this.#names, this.#random);
    const reply = (): string => this.#random.of(REPLIES) ?? '';
    const items = [
      this.#addMessage(from, by, `m${this.#messages.length}`, 'solid', 'arrow'),
      this.#addMessage(by, to, `m${this.#messages.length}`, 'solid', 'arrow'),
      this.#addMessage(by, from, reply(), 'dashed', 'arrow'),
      this.#addMessage(to, by, reply(), 'dashed', 'arrow'),
    ];
    this.#open = this.#open.slice(0, -2);
    return items;
  }

  #fragment(depth: number, budget: number, loops: number): Item {
    const index = this.#fragments.length;
    const kind = this.#random.weighted<FragmentKind>([
      [3, 'alt'],
      [2, 'opt'],
      [loops > 0 ? 6 : 0, 'loop'],
      [4, 'par'],
      [4, 'critical'],
      [this.#mayBreak ? 4 : 0, 'break'],
      [1, 'rect'],
    ]);
    const at = { line: index + 1, column: 1 };
    // Reserve the index now, because fragments are numbered in opening order.
    this.#fragments.push({ kind, at, operands: [] });
    const count = this.#operandCount(kind);
    const before = this.#open;
    const after: OpenCall[] = [];
    const operands: Operand[] = [];
    for (let operand = 0; operand < count; operand++) {
      this.#open = before;
      const share = Math.max(1, Math.ceil(budget / count) - this.#random.below(2));
      const items = this.#inside(kind, () => this.#items(depth - 1, share, kind === 'loop' ? loops - 1 : loops));
      if (items.length === 0 && operands.length > 0) break;
      if (items.length === 0) items.push(this.#message());
      operands.push({ guard: `f${index}${'abc'[operand] ?? ''}`, at, items });
      after.push(...this.#open.filter((open) => !after.includes(open)));
    }
    this.#open = kind === 'break' ? before : after;
    this.#fragments[index] = { kind, at, operands };
    this.#bindFragment(kind, operands);
    return { fragment: index };
  }

  #inside(kind: FragmentKind, draw: () => Item[]): Item[] {
    const [mayBreak, isInCritical] = [this.#mayBreak, this.#isInCritical];
    if (kind === 'loop' || kind === 'par') this.#mayBreak = true;
    if (kind === 'critical') this.#isInCritical = true;
    const items = draw();
    [this.#mayBreak, this.#isInCritical] = [mayBreak, isInCritical];
    return items;
  }

  #operandCount(kind: FragmentKind): number {
    if (kind === 'par') return 2 + (this.#random.oneIn(4) ? 1 : 0);
    if (kind === 'alt') return 1 + this.#random.below(3);
    return kind === 'critical' ? 1 + this.#random.below(3) : 1;
  }

  #bindFragment(kind: FragmentKind, operands: readonly Operand[]): void {
    const first = operands[0]?.guard ?? '';
    if (kind === 'loop') {
      const times = this.#random.weighted([
        [4, null],
        [1, '1+'],
        [1, '2..'],
        [1, '0..1'],
        [1, '1..2'],
        [1, '2'],
        [1, '0..2'],
      ]);
      if (times !== null) this.#loops[first] = times;
      if (this.#random.oneIn(4)) this.#loops[first] = { times: times ?? '0+', each: EACH };
    }
    if (kind === 'alt' && operands.length > 1 && this.#random.oneIn(4)) this.#optional.push(first);
    if (kind === 'rect') return;
    for (const { guard } of operands)
      if (this.#random.oneIn(kind === 'par' ? 10 : 4)) this.#guards[guard] = `${GUARD} == "${this.#random.below(2)}"`;
  }

  #message(hasKey = false): Item {
    const random = this.#random;
    const names = this.#names;
    const answered =
      !hasKey && this.#open.length > 0 && random.below(5) < 2 ? random.of(this.#open.slice(-2)) : undefined;
    if (answered !== undefined) {
      this.#open = this.#open.filter((open) => open !== answered);
      return this.#addMessage(answered.to, answered.from, random.of(REPLIES) ?? '', 'dashed', 'arrow');
    }
    const copied =
      !hasKey && random.oneIn(7) ? random.of(this.#messages.filter(({ line }) => line === 'solid')) : undefined;
    const uniqueText = `m${this.#messages.length}${hasKey ? KEY_SUFFIX : ''}`;
    if (copied !== undefined && random.oneIn(2))
      return this.#addMessage(copied.from, copied.to, copied.text, 'solid', copied.head);
    const from = random.oneIn(2) ? this.#lastReceiver : (random.of(names) ?? 'A');
    const isSelf = random.oneIn(6);
    const others = names.filter((name) => name !== from);
    const to = isSelf ? from : (random.of(others) ?? from);
    const text = copied?.text ?? uniqueText;
    const line = random.oneIn(20) ? 'dashed' : 'solid';
    const head = random.weighted<Head>([
      [8, 'arrow'],
      [1, 'open'],
      [1, 'cross'],
    ]);
    // A found or a lost end has no lifeline.
    const outside = random.oneIn(14) ? random.below(2) : null;
    return this.#addMessage(outside === 0 ? null : from, outside === 1 ? null : to, text, line, head);
  }

  #addMessage(from: string | null, to: string | null, text: string, line: Line, head: Head): Item {
    const message =
      this.#messages.push({
        from,
        to,
        text,
        line,
        head,
        at: { line: this.#messages.length + 1, column: 1 },
      }) - 1;
    if (to !== null) this.#lastReceiver = to;
    if (line === 'solid' && head === 'arrow' && from !== null && to !== null)
      this.#open = [...this.#open, { from, to }];
    return { message };
  }

  #binding(): BindingContent {
    const random = this.#random;
    const texts = [...new Set(this.#messages.map(({ text }) => text))];
    const usesEach = Object.values(this.#loops).some((loop) => typeof loop === 'object');
    // Without `instance`, the `each` parameter would become the key.
    const isKeyed = usesEach || this.#concurrent.length > 0 || random.oneIn(2);
    const pairs = random.oneIn(3) ? [this.#pair(texts), ...(random.oneIn(3) ? [this.#pair(texts)] : [])] : [];
    const unordered = pairs.filter((pair) => pair.length === 2);
    // An `ordered` pair with a repeated label could contradict the diagram.
    const once = texts.filter((text) => this.#messages.filter((message) => message.text === text).length === 1);
    const orderedPair = random.oneIn(8) ? this.#pair(once) : [];
    return {
      order: random.of(['strict', 'lifeline', 'causal'] as const) ?? 'lifeline',
      // Omit empty entries, so that the printed binding can be parsed again.
      messages: Object.fromEntries(
        texts
          .map((text) => [text, this.#bindMessage(text)] as const)
          .filter(([, entry]) => Object.keys(entry).length > 0),
      ),
      parameters: {
        ...(usesEach ? { [EACH]: EACH } : {}),
        ...(isKeyed ? { [KEY]: this.#concurrent.length > 0 ? { example: KEY_SUFFIX, from: KEY } : KEY } : {}),
      },
      ...(isKeyed ? { instance: KEY } : {}),
      ...(Object.keys(this.#loops).length === 0 ? {} : { loops: this.#loops }),
      ...(Object.keys(this.#guards).length === 0 ? {} : { guards: this.#guards }),
      ...(this.#concurrent.length === 0 ? {} : { concurrent: this.#concurrent }),
      ...(this.#optional.length === 0 ? {} : { optional: this.#optional }),
      ...(unordered.length === 0 ? {} : { unordered }),
      ...(orderedPair.length === 0 ? {} : { ordered: [orderedPair] }),
    };
  }

  #bindMessage(text: string): MessageBinding {
    const isReply = !text.startsWith('m');
    // Keyed messages stay observable, because each concurrent loop must mention the instance.
    const hasKey = text.endsWith(KEY_SUFFIX);
    if (!isReply && !hasKey && this.#random.oneIn(12)) return { unobservable: 'nothing shows it' };
    // Keep nesting enabled for concurrent loops, whose semantics depend on it.
    const inside = this.#concurrent.length > 0 ? {} : { inside: false };
    return { ...inside, ...(!isReply && this.#random.oneIn(40) ? { lost: true } : {}) };
  }

  /** Picks two labels, in diagram order. */
  #pair(texts: readonly string[]): string[] {
    const at = this.#random.below(texts.length - 1);
    return texts.length < 2 ? [] : [texts[at] ?? '', texts[at + 1 + this.#random.below(texts.length - at - 1)] ?? ''];
  }
}

/** The consecutive messages that start at a random item. */
function consecutiveMessages(items: readonly Item[], random: Random): readonly number[] {
  const first = random.below(items.length);
  const following = items.slice(first).findIndex((item) => !('message' in item));
  const run = items.slice(first, following < 0 ? items.length : first + following);
  return run.flatMap((item) => ('message' in item ? [item.message] : []));
}

function shuffled<T>(items: readonly T[], random: Random): readonly T[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.below(rest.length), 1));
}
