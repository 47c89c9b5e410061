import { isUnsuccessful } from '../../core/checker/index.ts';
import { conventionOf, GRPC_STATUS_NAMES } from '../../core/operations/index.ts';
import { printShape, type CallTree } from '../bind/index.ts';
import { EXTERNAL_CALLER } from '../../extras/spans/events/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { runsIn, simplify, type ArrowBlock, type Run, type Sequence } from './blocks.ts';
import { joinChoices } from './dependent-choices.ts';
import { mine, unroll, type Execution, type Log, type ProcessTree } from './inductive-miner.ts';
import { sharedWorkOf } from './shared-work.ts';

/** One request: the events of a trace ID, or of one call tree. All numbers index `CallTree.events`. */
export interface Request {
  readonly roots: readonly number[];
  readonly events: readonly number[];
  /** The root through which it entered the system. */
  readonly entry: number;
  /** Further messages whose parent span is missing. */
  readonly orphans: readonly number[];
}

/** Ways to loosen a diagram. */
export interface Layout {
  /** Draw the calls from `sharedWorkOf` once, in parallel with the rest. */
  readonly separatesSharedWork?: boolean;
  /** Draw all asynchronous work in parallel with the entire request, instead of below the message that starts it. */
  readonly detachesConsumers?: boolean;
  /** Draw calls that overlap each other without their replies and nested calls. */
  readonly omitsParallelEffects?: boolean;
  readonly omitsOrphans?: boolean;
  /** Draw the calls of a handler as if they all overlapped. */
  readonly ignoresOrder?: boolean;
  /** Leave choices independent and loops unbounded. */
  readonly isPlain?: boolean;
  /** The levels of nested calls to draw. Default: all. */
  readonly depth?: number;
}

/** The sender of a message whose parent span is missing. */
export const UNKNOWN_CALLER = '(unknown caller)';

export interface DiscoverOptions extends Layout {
  /** Draw all self-messages, not only the tool calls. */
  readonly hasInternal: boolean;
  /** Write `{id}` instead of `*`. Without trace IDs, the checker would take such a placeholder for the instance key. */
  readonly namesIds: boolean;
  /** Each request is a run of a flow, whose roots come from several traces. */
  readonly isFlow: boolean;
}

/** A request that each run repeats up to this often is drawn each time, because its replies may differ. */
const UNROLLED_REQUESTS_MAX = 4;

interface Step extends Execution {
  readonly index: number;
  readonly event: TraceEvent;
}

/** Mines the calls that each participant makes while it handles a message, level by level. */
export function discover(tree: CallTree, requests: readonly Request[], options: DiscoverOptions): Sequence {
  const blocks = new Discovery(tree, requests, options).run();
  if (options.isPlain === true) return simplify(blocks, undefined);
  return simplify(joinChoices(blocks, runsIn(blocks)), requests.length);
}

class Discovery {
  readonly #tree: CallTree;
  readonly #requests: readonly Request[];
  readonly #options: DiscoverOptions;
  readonly #children = new Map<number | undefined, number[]>();
  /**
   * Maps each event to its `Run`. This starts as its request, and becomes a loop iteration once a loop around the event
   * is found.
   */
  readonly #runOf = new Map<number, Run>();
  readonly #callOf = new Map<number, number>();
  readonly #orphans: ReadonlySet<number>;
  readonly #shared: ReadonlySet<number>;

  constructor(tree: CallTree, requests: readonly Request[], options: DiscoverOptions) {
    this.#tree = tree;
    this.#requests = requests;
    this.#options = options;
    this.#orphans = new Set(requests.flatMap(({ orphans }) => orphans));
    this.#shared = options.separatesSharedWork === true ? sharedWorkOf(tree, requests) : new Set();
    const depths = new Map<number | undefined, number>();
    // A call without a label is not drawn, because its arrow would match any message. Its nested calls are attached to
    // the nearest drawn call instead.
    const drawnParents = new Map<number | undefined, number>();
    for (const { events, roots, orphans, entry } of requests) {
      const run = { request: entry };
      for (const root of [...roots, ...orphans]) this.#runOf.set(root, run);
      for (const index of events) {
        const { kind, span, label } = tree.events[index] ?? {};
        const parent = drawnParents.get(tree.parents[index]) ?? tree.parents[index];
        const isTool = span?.component?.names.includes('tool') === true;
        const depth = (depths.get(parent) ?? -1) + 1;
        depths.set(index, depth);
        if (kind === 'reply' || (kind === 'self' && !options.hasInternal && !isTool)) continue;
        if (depth > (options.depth ?? Infinity)) continue;
        if (label === '' && parent !== undefined) drawnParents.set(index, parent);
        if (this.#shared.has(index)) this.#runOf.set(index, run);
        if (drawnParents.has(index) || this.#shared.has(index)) continue;
        this.#children.getOrInsertComputed(parent, () => []).push(index);
      }
    }
  }

  run(): Sequence {
    const runs = this.#requests.map(({ entry }) => this.#runOf.get(entry));
    const steps = this.#stepsOf(this.#requests.map(({ roots }) => roots));
    const main = this.#expand(mine(this.#options.isFlow ? unroll(steps, UNROLLED_REQUESTS_MAX) : steps));
    const lost = this.#options.omitsOrphans === true ? [] : this.#requests.map((one) => one.orphans);
    const shared = this.#mine(this.#requests.map(({ events }) => events.filter((index) => this.#shared.has(index))));
    // Group the calls from unknown senders by receiver, because only the receiver's clock can order them.
    const beside = [shared, ...this.#byReceiver(lost)].filter(({ length }) => length > 0);
    // Keep the first arrow above the `par`, so that a message with a missing parent cannot start an instance.
    const known =
      beside.length === 0
        ? main
        : [...main.slice(0, 1), ...parallel([main.slice(1), ...beside].filter(({ length }) => length > 0))];
    if (this.#options.detachesConsumers !== true) return known;
    const started = this.#requests.map(({ events }) =>
      events.flatMap((index) => (this.#startsWork(index) ? (this.#children.get(index) ?? []) : [])),
    );
    // This work is drawn in parallel with the entire request, so it belongs to the request's run and not to a loop
    // iteration.
    for (const [at, events] of started.entries()) for (const index of events) this.#setRun(index, runs[at]);
    return parallel([known, ...this.#byReceiver(started)]);
  }

  #setRun(index: number, run: Run | undefined): void {
    if (run !== undefined) this.#runOf.set(index, run);
  }

  /** Moves the steps of each iteration into a run of their own. */
  #iterate(iterations: Log<Step>): readonly Run[] {
    return iterations.flatMap((steps) => {
      const outer = this.#runOf.get(steps[0]?.index ?? -1);
      if (outer === undefined) return [];
      const run = { request: outer.request, outer };
      for (const { index } of steps) this.#setRun(index, run);
      return [run];
    });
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
      this.#tree.events[index]?.[this.#isDelivery(index) || this.#orphans.has(index) ? 'to' : 'from'];
    return [...new Set(log.flat().map(consumerOf))].map((consumer) =>
      this.#mine(log.map((events) => events.filter((index) => consumerOf(index) === consumer))),
    );
  }

  #mine(log: Log<number>): Sequence {
    return this.#expand(mine(this.#stepsOf(log)));
  }

  #stepsOf(log: Log<number>): Log<Step> {
    return log.map((events) => events.flatMap((index) => this.#stepOf(index)).sort((a, b) => a.start - b.start));
  }

  #stepOf(index: number): readonly Step[] {
    const event = this.#tree.events[index];
    if (event === undefined) return [];
    const activity = [event.from, event.to, event.kind, this.#textOf(index, false)].join('\0');
    // Use times instead of positions in the trace, because a flow spans several traces and positions are comparable
    // only within one.
    if (this.#options.isFlow && (this.#tree.parents[index] === undefined || event.span?.isExchange === true)) {
      const { time: start = 0 } = event;
      const { time: end = start } = this.#tree.events[this.#tree.replies.get(index) ?? -1] ?? {};
      return [{ index, event, activity, start, end }];
    }
    const work = this.#isDelivery(index) ? (this.#children.get(index) ?? []) : [];
    const end = work.reduce((latest, child) => Math.max(latest, this.#endOf(child)), this.#endOf(index));
    if (this.#options.ignoresOrder !== true) return [{ index, event, activity, start: event.seq, end }];
    const start = event.kind === 'reply' ? 2 : 0;
    return [{ index, event, activity, start, end: start + 1 }];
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
    // Number repeated placeholder names (`{id}`, `{id2}`), because a name that appears twice in a label would need the
    // same value in both places.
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
      const loop = tree.kind === 'loop' ? { iterations: this.#iterate(tree.iterations) } : {};
      const operands = tree.children.map((child) => this.#expand(child));
      return tree.kind === 'seq' ? operands.flat() : [{ kind: tree.kind, operands, ...loop }];
    }
    const { executions } = tree;
    const [first] = executions;
    if (first === undefined) return [];
    const iterations = tree.kind === 'overlapping' ? this.#iterate(executions.map((step) => [step])) : undefined;
    const { kind, from, to } = first.event;
    const nameOf = (name: string, call: number): string =>
      name === EXTERNAL_CALLER && this.#orphans.has(call) ? UNKNOWN_CALLER : name;
    const calls = executions.map(({ index }) => this.#callOf.get(index) ?? index);
    const arrow: ArrowBlock = {
      kind,
      from: nameOf(from, calls[0] ?? -1),
      to: nameOf(to, calls[0] ?? -1),
      text: this.#textOf(first.index, this.#options.namesIds),
      runs: executions.flatMap(({ index }) => this.#runOf.get(index) ?? []),
      calls,
    };
    if (iterations === undefined) return this.#withEffects(arrow, executions);
    if (this.#options.omitsParallelEffects === true)
      return [
        { kind: 'loop', guard: 'concurrently (replies and nested calls omitted)', operands: [[arrow]], iterations },
      ];
    return [{ kind: 'loop', guard: 'in parallel', operands: [this.#withEffects(arrow, executions)], iterations }];
  }

  /** The arrow, followed by its nested calls and its reply, or by the work that it starts. */
  #withEffects(arrow: ArrowBlock, executions: readonly Step[]): Sequence {
    const log = executions.map(({ index }) => {
      // Draw no reply if a service calls itself, because a dashed arrow to the same lifeline is read as another
      // self-message.
      const reply = arrow.from === arrow.to ? undefined : this.#tree.replies.get(index);
      if (reply !== undefined) this.#callOf.set(reply, index);
      const effects = [this.#children.get(index) ?? [], reply ?? []].flat();
      for (const effect of effects) this.#setRun(effect, this.#runOf.get(index));
      return effects;
    });
    if (!this.#startsWork(executions[0]?.index ?? -1))
      return [arrow, ...(arrow.kind === 'async' ? parallel(this.#byReceiver(log)) : this.#mine(log))];
    return this.#options.detachesConsumers === true
      ? [arrow]
      : [arrow, { kind: 'background', operands: [parallel(this.#byReceiver(log))] }];
  }
}

const parallel = (operands: readonly Sequence[]): Sequence =>
  operands.length > 1 ? [{ kind: 'par', operands }] : operands.flat();

/** The label of a native reply may hold its payload, so only the status is drawn. */
function replyText(reply: TraceEvent): string {
  const { span, label, status } = reply;
  // GraphQL and JSON-RPC send their errors under HTTP 200. Draw `OK` instead, because a drawn `200` would accept those
  // errors too.
  const hidesErrors = ['graphql', 'mcp', 'rpc'].includes(conventionOf(span).name) && label === '200';
  if (label === '200' && span !== undefined && isUnsuccessful(reply)) return 'error';
  if (span !== undefined) return hidesErrors ? 'OK' : label;
  return status === undefined ? typeOfReply(reply) : (GRPC_STATUS_NAMES[status] ?? String(status));
}

/** In a plain log, a label of words alone is the type of the reply. */
const typeOfReply = ({ label, isKindInferred }: TraceEvent): string =>
  isKindInferred && /^[\p{L}_. -]+(?:\([\w.]+\))?$/u.test(label) ? label : 'reply';
