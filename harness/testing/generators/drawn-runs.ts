import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { interleaved, type Run } from './interleaved.ts';
import { PrintedCase, type TraceCase } from './printed-case.ts';

/** An action of a participant. The receiver is `offset` participants after the sender. */
type Step =
  | { readonly kind: 'call'; readonly offset: number; readonly steps: readonly Step[] }
  | { readonly kind: 'async'; readonly offset: number; readonly isCall?: boolean }
  | { readonly kind: 'opt' | 'loop'; readonly steps: readonly Step[] }
  | { readonly kind: 'alt'; readonly steps: readonly Step[]; readonly others: readonly Step[] };

/** A step with its participants and labels filled in. */
type ResolvedStep =
  | {
      readonly kind: 'call';
      readonly request: Message;
      readonly inner: readonly ResolvedStep[];
      readonly reply: Message;
    }
  | { readonly kind: 'async'; readonly oneWay: Message; readonly isCall: boolean }
  | { readonly kind: 'opt' | 'loop' | 'alt'; readonly branches: readonly (readonly ResolvedStep[])[] };

interface Message {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly number: number;
  readonly isRequired: boolean;
}

/**
 * The last participant receives the calls that have no reply. Any reply from it could be paired with the wrong call.
 */
const PARTICIPANTS = 'ABCDE';
const REPLYING_COUNT = PARTICIPANTS.length - 1;

const offset = fc.integer({ min: 1, max: REPLYING_COUNT - 1 });

/** Generates the steps of a participant, with calls and fragments nested at most `levels` deep. */
function stepsOf(levels: number, hasFragments: boolean): fc.Arbitrary<readonly Step[]> {
  // A call without a drawn reply also counts as one-way.
  const oneWay = fc.record({ kind: fc.constant('async' as const), offset, isCall: fc.boolean() });
  if (levels === 0) return fc.array(oneWay, { maxLength: 1 });
  const steps = stepsOf(levels - 1, hasFragments);
  const called = fc.record({ kind: fc.constant('call' as const), offset, steps });
  const optOrLoop = fc.record({ kind: fc.constantFrom('opt' as const, 'loop' as const), steps });
  const alternative = fc.record({ kind: fc.constant('alt' as const), steps, others: steps });
  const one: fc.Arbitrary<Step> = hasFragments
    ? fc.oneof(called, oneWay, optOrLoop, alternative)
    : fc.oneof(called, oneWay);
  return fc.array(one, { maxLength: 3 });
}

/** Numbers and labels the messages of a diagram. Labels repeat after `labelCount` messages. */
class DiagramBuilder {
  readonly messages: Message[] = [];
  readonly #labelCount: number;

  constructor(labelCount: number) {
    this.#labelCount = labelCount;
  }

  draw(steps: readonly Step[], sender = 0, isRequired = true): readonly ResolvedStep[] {
    return steps.map((step): ResolvedStep => {
      const draw = (inner: readonly Step[]): readonly ResolvedStep[] => this.draw(inner, sender, false);
      if (step.kind === 'alt') return { kind: 'alt', branches: [draw(step.steps), draw(step.others)] };
      if (!('offset' in step)) return { kind: step.kind, branches: [draw(step.steps)] };
      const isAnswered = step.kind !== 'async' || step.isCall !== true;
      const receiver = isAnswered ? (sender + step.offset) % REPLYING_COUNT : REPLYING_COUNT;
      const sent = this.#message({ sender, receiver, isRequired });
      if (step.kind === 'async') return { kind: 'async', oneWay: sent, isCall: step.isCall === true };
      const inner = this.draw(step.steps, receiver, isRequired);
      return {
        kind: 'call',
        request: sent,
        inner,
        reply: this.#message({ sender: receiver, receiver: sender, isRequired }, 'ok'),
      };
    });
  }

  #message(
    ends: { readonly sender: number; readonly receiver: number; readonly isRequired: boolean },
    text?: string,
  ): Message {
    const number = this.messages.length;
    const [from = '', to = ''] = [PARTICIPANTS[ends.sender], PARTICIPANTS[ends.receiver]];
    const message = { from, to, number, isRequired: ends.isRequired, text: text ?? `m${number % this.#labelCount}` };
    this.messages.push(message);
    return message;
  }
}

const linesOf = (steps: readonly ResolvedStep[]): readonly string[] =>
  steps.flatMap((step) => {
    if (step.kind === 'async')
      return [`${step.oneWay.from}${step.isCall ? '->>' : '-)'}${step.oneWay.to}: ${step.oneWay.text}`];
    if (step.kind === 'call') {
      const { request, inner, reply } = step;
      return [
        `${request.from}->>${request.to}: ${request.text}`,
        ...linesOf(inner),
        `${reply.from}-->>${reply.to}: ${reply.text}`,
      ];
    }
    const [first = [], ...others] = step.branches;
    return [`${step.kind} so`, ...linesOf(first), ...others.flatMap((branch) => ['else', ...linesOf(branch)]), 'end'];
  });

function contractOf(drawing: readonly string[]): Contract {
  const [diagram] = readDocument(['sequenceDiagram', ...drawing, ''].join('\n'), 'runs.mmd').value;
  if (diagram === undefined) throw new Error('the test diagram could not be parsed');
  return compileContract(diagram, readBinding('parameters: {pod: pod}\n', 'runs.bindings.yaml').value).value;
}

/** The links that events have: `parent` and `replyTo`, only `replyTo`, or neither. */
export type Links = 'parents' | 'replies' | 'none';

interface RunOptions {
  readonly name: string;
  readonly links: Links;
  /** The numbers of the messages that have the key. */
  readonly keyed: ReadonlySet<number | undefined>;
  /** The choice at each fragment. The list is reused cyclically. */
  readonly picks: readonly number[];
}

/** Generates the events of one run. */
class Runner {
  readonly events: TraceEvent[] = [];
  /** The indexes of the events that every run must have. */
  readonly required: number[] = [];
  readonly #options: RunOptions;
  #chosen = 0;

  constructor(options: RunOptions) {
    this.#options = options;
  }

  run(steps: readonly ResolvedStep[], parent?: string): void {
    for (const step of steps) {
      if (step.kind === 'async')
        this.#send(step.oneWay, { kind: step.isCall ? 'call' : 'async', ...this.#parentOf(parent) });
      else if (step.kind === 'call') this.#call(step, parent);
      else this.#choose(step, parent);
    }
  }

  #call({ request, inner, reply }: ResolvedStep & { readonly kind: 'call' }, parent: string | undefined): void {
    const id = `${this.#options.name}.${this.events.length}`;
    this.#send(request, { kind: 'call', id, ...this.#parentOf(parent) });
    this.run(inner, id);
    this.#send(reply, { kind: 'reply', status: 200, ...(this.#options.links === 'none' ? {} : { replyTo: id }) });
  }

  #choose(
    { kind, branches }: ResolvedStep & { readonly kind: 'opt' | 'loop' | 'alt' },
    parent: string | undefined,
  ): void {
    const pick = this.#options.picks[this.#chosen++ % this.#options.picks.length] ?? 0;
    if (kind === 'alt') this.run(branches[pick % 2] ?? [], parent);
    else for (let time = 0; time < pick % (kind === 'opt' ? 2 : 3); time++) this.run(branches[0] ?? [], parent);
  }

  #parentOf = (parent: string | undefined): Pick<TraceEvent, 'parent'> =>
    parent === undefined || this.#options.links !== 'parents' ? {} : { parent };

  #send({ from, to, text, number, isRequired }: Message, more: Pick<TraceEvent, 'kind'> & Partial<TraceEvent>): void {
    const attributes = this.#options.keyed.has(number) ? { pod: this.#options.name } : {};
    if (isRequired) this.required.push(this.events.length);
    this.events.push({ seq: 0, from, to, label: text, attributes, ...more });
  }
}

export interface DrawnRuns {
  readonly links: Links;
  readonly hasFragments?: boolean;
  /** Drops one required event. Labels of calls and one-way messages are then unique. */
  readonly isLost?: boolean;
  /** The maximum number of instances. Default: 4. */
  readonly runsMax?: number;
}

/** Key values for the instances. */
const NAMES = 'p q r s t u v w x y z a b c d e'.split(' ');

/**
 * Generates a random diagram and interleaved conforming runs of it. Some messages never have the key, but every run has
 * at least one that does.
 */
export function arbitraryDrawnRuns({
  links,
  hasFragments = true,
  isLost = false,
  runsMax = 4,
}: DrawnRuns): fc.Arbitrary<TraceCase> {
  const inputs = fc.record({
    steps: stepsOf(2, hasFragments),
    labelCount: isLost ? fc.constant(100) : fc.constantFrom(100, 100, 3),
    keyed: fc.array(fc.boolean(), { minLength: 12, maxLength: 12 }),
    required: fc.nat(20),
    names: fc.uniqueArray(fc.constantFrom(...NAMES.slice(0, runsMax)), { minLength: 1 }),
    picks: fc.array(fc.nat(5), { minLength: 20, maxLength: 20 }),
    schedule: fc.array(fc.nat(3 * runsMax - 1), { minLength: 30, maxLength: 30 }),
    lost: fc.nat(),
  });
  return inputs.map(({ steps, labelCount, keyed, required, names, picks, schedule, lost }) => {
    const builder = new DiagramBuilder(labelCount);
    const oneWay = { kind: 'async', offset: 1 } as const;
    const all = builder.draw(isLost ? [oneWay, ...steps, oneWay] : [oneWay, ...steps]);
    const requiredNumbers = builder.messages.flatMap(({ number, isRequired }) => (isRequired ? [number] : []));
    const randomlyKeyed = builder.messages.flatMap(({ number }) =>
      keyed[number % keyed.length] === true ? [number] : [],
    );
    // Two messages have the key, so that the instance is still identified if one is dropped.
    const alwaysKeyed = isLost
      ? [requiredNumbers[0], requiredNumbers.at(-1)]
      : [requiredNumbers[required % requiredNumbers.length]];
    const numbers = new Set([...randomlyKeyed, ...alwaysKeyed]);
    const runs = names.map((name, index): Run => {
      const runner = new Runner({ name, links, keyed: numbers, picks: [...picks.slice(index * 5), ...picks] });
      runner.run(all);
      const missing = isLost && index === 0 ? runner.required[lost % runner.required.length] : undefined;
      return runner.events.filter((_, position) => position !== missing);
    });
    const events = interleaved(runs, schedule);
    const drawing = linesOf(all);
    return new PrintedCase({ contract: contractOf(drawing), events, names, drawing });
  });
}
