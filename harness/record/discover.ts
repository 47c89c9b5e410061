import { GRPC_STATUS_NAMES } from '../conventions/index.ts';
import { printShape, type CallTree } from '../scaffold/index.ts';
import type { TraceEvent } from '../trace/index.ts';
import { simplify, type ArrowBlock, type Sequence } from './blocks.ts';
import { mine, type Execution, type Log, type ProcessTree } from './inductive-miner.ts';

/** One request: the events of a trace ID, or of one call tree. Both lists index `CallTree.events`. */
export interface Request {
  readonly roots: readonly number[];
  readonly events: readonly number[];
}

export interface DiscoverOptions {
  /** Draw self-messages. */
  readonly hasInternal: boolean;
  /** Write `{id}` instead of `*`. Without trace IDs, the checker would take such a placeholder for the instance key. */
  readonly namesIds: boolean;
  /** Draw all asynchronous work in parallel with the entire request, instead of below the message that starts it. */
  readonly detachesConsumers: boolean;
  /** Draw calls that overlap each other without their replies and nested calls. */
  readonly omitsParallelEffects: boolean;
}

interface Step extends Execution {
  readonly index: number;
  readonly event: TraceEvent;
}

/** Mines the calls that each participant makes while it handles a message, level by level. */
export function discover(tree: CallTree, requests: readonly Request[], options: DiscoverOptions): Sequence {
  return simplify(new Discovery(tree, requests, options).run());
}

class Discovery {
  readonly #tree: CallTree;
  readonly #requests: readonly Request[];
  readonly #options: DiscoverOptions;
  readonly #children = new Map<number | undefined, number[]>();
  readonly #requestOf = new Map<number, number>();

  constructor(tree: CallTree, requests: readonly Request[], options: DiscoverOptions) {
    this.#tree = tree;
    this.#requests = requests;
    this.#options = options;
    for (const [request, { events }] of requests.entries())
      for (const index of events) {
        this.#requestOf.set(index, request);
        const kind = tree.events[index]?.kind;
        if (kind === 'reply' || (kind === 'self' && !options.hasInternal)) continue;
        const siblings = this.#children.get(tree.parents[index]) ?? [];
        this.#children.set(tree.parents[index], siblings);
        siblings.push(index);
      }
  }

  run(): Sequence {
    const main = this.#mine(this.#requests.map(({ roots }) => roots));
    if (!this.#options.detachesConsumers) return main;
    const started = this.#requests.map(({ events }) =>
      events.flatMap((index) => (this.#startsWork(index) ? (this.#children.get(index) ?? []) : [])),
    );
    return parallel([main, ...this.#byReceiver(started)]);
  }

  /** An asynchronous message starts background work, unless it is a delivery, which is part of such work already. */
  #startsWork(index: number): boolean {
    return (
      this.#tree.events[index]?.kind === 'async' && !this.#isDelivery(index) && this.#tree.parents[index] !== undefined
    );
  }

  #isDelivery(index: number): boolean {
    const { kind, point, label } = this.#tree.events[index] ?? {};
    const cause = this.#tree.events[this.#tree.parents[index] ?? -1];
    return kind === 'async' && (point === 'receive' || (cause?.kind === 'async' && cause.label === label));
  }

  /** The consumers of a message run independently, whatever order the sample lists them in. */
  #byReceiver(log: Log<number>): readonly Sequence[] {
    const consumerOf = (index: number): string | undefined =>
      this.#tree.events[index]?.[this.#isDelivery(index) ? 'to' : 'from'];
    return [...new Set(log.flat().map(consumerOf))].map((consumer) =>
      this.#mine(log.map((events) => events.filter((index) => consumerOf(index) === consumer))),
    );
  }

  #mine(log: Log<number>): Sequence {
    return this.#expand(
      mine(log.map((events) => events.flatMap((index) => this.#stepOf(index)).sort((a, b) => a.start - b.start))),
    );
  }

  #stepOf(index: number): readonly Step[] {
    const event = this.#tree.events[index];
    if (event === undefined) return [];
    const activity = [event.from, event.to, event.kind, this.#textOf(index, false)].join('\0');
    const work = this.#isDelivery(index) ? (this.#children.get(index) ?? []) : [];
    const end = work.reduce((latest, child) => Math.max(latest, this.#endOf(child)), this.#endOf(index));
    return [{ index, event, activity, start: event.seq, end }];
  }

  #endOf(index: number): number {
    const { events, replies } = this.#tree;
    const [call, reply] = [events[index], events[replies.get(index) ?? -1]];
    const isOnCallersClock = (reply?.receivedDomain ?? reply?.domain) === call?.domain;
    return Math.max(call?.seq ?? 0, isOnCallersClock ? (reply?.receivedSeq ?? reply?.seq ?? 0) : 0);
  }

  #textOf(index: number, namesIds: boolean): string {
    const [event, shape] = [this.#tree.events[index], this.#tree.shapes[index]];
    if (event === undefined || shape === undefined) return '';
    if (event.kind === 'reply') return replyText(event);
    // A name that appears twice in a label would need the same value in both places.
    const used: string[] = [];
    const text = printShape(shape, (name) => {
      const count = used.filter((other) => other === name).length;
      used.push(name);
      return namesIds ? `{${name}${count === 0 ? '' : count + 1}}` : '*';
    });
    // In a diagram, `*` is a wildcard only after a path or key separator. An ellipsis stands for any word.
    return shape.method === null ? text.replace(/\S+/gu, (word) => (/(?<![:./-])\*/u.test(word) ? '...' : word)) : text;
  }

  #expand(tree: ProcessTree<Step>): Sequence {
    if ('children' in tree) {
      const operands = tree.children.map((child) => this.#expand(child));
      return tree.kind === 'seq' ? operands.flat() : [{ kind: tree.kind, operands }];
    }
    const [first] = tree.executions;
    if (first === undefined) return [];
    const { kind, from, to } = first.event;
    const requests = new Set(tree.executions.map(({ index }) => this.#requestOf.get(index) ?? -1));
    const arrow: ArrowBlock = { kind, from, to, requests, text: this.#textOf(first.index, this.#options.namesIds) };
    if (tree.kind !== 'overlapping') return this.#withEffects(arrow, tree.executions);
    if (this.#options.omitsParallelEffects)
      return [{ kind: 'loop', guard: 'concurrently (replies and nested calls omitted)', operands: [[arrow]] }];
    return [{ kind: 'loop', guard: 'in parallel', operands: [this.#withEffects(arrow, tree.executions)] }];
  }

  /** The arrow, followed by its nested calls and its reply, or by the work that it starts. */
  #withEffects(arrow: ArrowBlock, executions: readonly Step[]): Sequence {
    const log = executions.map(({ index }) =>
      [this.#children.get(index) ?? [], this.#tree.replies.get(index) ?? []].flat(),
    );
    if (!this.#startsWork(executions[0]?.index ?? -1))
      return [arrow, ...(arrow.kind === 'async' ? parallel(this.#byReceiver(log)) : this.#mine(log))];
    return this.#options.detachesConsumers
      ? [arrow]
      : [arrow, { kind: 'background', operands: [parallel(this.#byReceiver(log))] }];
  }
}

const parallel = (operands: readonly Sequence[]): Sequence =>
  operands.length > 1 ? [{ kind: 'par', operands }] : operands.flat();

/** The label of a native reply may hold its payload, so only the status is drawn. */
function replyText({ span, label, status }: TraceEvent): string {
  if (span !== undefined) return label;
  return status === undefined ? 'reply' : (GRPC_STATUS_NAMES[status] ?? String(status));
}
