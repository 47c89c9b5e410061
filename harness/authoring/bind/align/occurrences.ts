import type { CallNode, CallTree } from './call-tree.ts';

/** The events that an arrow would stand for, summarized by where they first occur. */
export interface Occurrences {
  readonly events: readonly number[];
  /** The entry point that they belong to. */
  readonly entry: CallNode;
  readonly firstInRequest: ReadonlyMap<number, number>;
  readonly firstInFlow: ReadonlyMap<string, number>;
}

/** How two sets of events relate in the sample. Each number is a share from 0 to 1. */
export interface Comparison {
  /** Among the runs that have both sets, the share in which the second comes first. */
  readonly reversed: number;
  /** Among the runs that have the first set, the share without the second. */
  readonly firstAlone: number;
  readonly secondAlone: number;
  /** False if no trace ID or key links the requests of the two sets, so only their order is known. */
  readonly areCorrelated: boolean;
}

/** Cached statistics on the order and co-occurrence of events. A flow is the requests that share a key or trace ID. */
export class Statistics {
  readonly #tree: CallTree;
  readonly #flows: ReadonlyMap<number, string>;
  readonly #repetitions = new Map<CallNode, readonly Occurrences[]>();
  readonly #comparisons = new Map<Occurrences, Map<Occurrences, Comparison>>();

  constructor(tree: CallTree, keyAttribute: string | undefined) {
    this.#tree = tree;
    this.#flows = tree.flow === undefined ? flowsOf(tree, keyAttribute) : new Map();
  }

  /** The first occurrence of a node in each request, then the second, and so on. Entry points are counted per flow. */
  repetitionsOf(node: CallNode): readonly Occurrences[] {
    if (node.reading !== undefined) return this.repetitionsOf(node.reading.request);
    const isEntry = node.parent === null && this.#tree.flow === undefined;
    return this.#repetitions.getOrInsertComputed(node, () => {
      const counts = new Map<string | number | undefined, number>();
      const lists: number[][] = [];
      for (const event of node.events) {
        const run = isEntry ? this.#flows.get(event) : this.#runOf(event);
        const count = counts.get(run) ?? 0;
        counts.set(run, count + 1);
        // A message through a broker is ordered by its publish.
        (lists[count] ??= []).push(node.delivery === undefined ? event : (this.#tree.parents[event] ?? event));
      }
      let entry = node;
      while (entry.parent !== null) entry = entry.parent;
      // Two requests to one entry point may be separate runs even if they share an ID, so each counts as a first
      // occurrence.
      if (isEntry) lists[0] = node.events;
      return lists.map((events) => this.summarize(events, entry));
    });
  }

  #runOf(event: number): number {
    return this.#tree.flow?.[event]?.run ?? this.#tree.roots[event] ?? event;
  }

  summarize(events: readonly number[], entry: CallNode): Occurrences {
    const [firstInRequest, firstInFlow] = [new Map<number, number>(), new Map<string, number>()];
    for (const event of events) {
      const root = this.#runOf(event);
      const flow = this.#flows.get(root);
      if (!firstInRequest.has(root)) firstInRequest.set(root, event);
      if (flow !== undefined && !firstInFlow.has(flow)) firstInFlow.set(flow, event);
    }
    return { events, entry, firstInRequest, firstInFlow };
  }

  compare(first: Occurrences, second: Occurrences): Comparison {
    const known = this.#comparisons.getOrInsertComputed(first, () => new Map<Occurrences, Comparison>());
    return known.getOrInsertComputed(second, () => {
      const inRequest = compareRuns(first.firstInRequest, second.firstInRequest);
      if (this.#tree.flow !== undefined) return inRequest;
      const inFlow = compareRuns(first.firstInFlow, second.firstInFlow);
      const areRequests = [first, second].every(({ events: [event = -1] }) => this.#tree.roots[event] === event);
      const isOneRequest = inRequest.firstAlone < 1 && !areRequests;
      if (first.entry === second.entry) return isOneRequest || inFlow.firstAlone === 1 ? inRequest : inFlow;
      if (first.firstInFlow.size > 0 && second.firstInFlow.size > 0) return inFlow;
      const byRank = compareRuns(new Map(first.events.entries()), new Map(second.events.entries()));
      return { ...byRank, areCorrelated: false };
    });
  }
}

function compareRuns<Run>(first: ReadonlyMap<Run, number>, second: ReadonlyMap<Run, number>): Comparison {
  let [both, reversed] = [0, 0];
  for (const [run, position] of first) {
    const other = second.get(run);
    if (other === undefined) continue;
    both += 1;
    if (other < position) reversed += 1;
  }
  return {
    reversed: reversed / Math.max(1, both),
    firstAlone: 1 - both / Math.max(1, first.size),
    secondAlone: 1 - both / Math.max(1, second.size),
    areCorrelated: true,
  };
}

/**
 * Maps the first event of each request to the ID of its flow: the trace ID if that joins any requests, else the key
 * attribute, else the first ID in its path.
 */
function flowsOf({ events, roots, shapes }: CallTree, keyAttribute: string | undefined): ReadonlyMap<number, string> {
  const readers = [
    (event: number) => events[event]?.traceId,
    (event: number) => (keyAttribute === undefined ? undefined : events[event]?.attributes?.[keyAttribute]),
    (event: number) => shapes[event]?.tokens.find(({ variable }) => variable !== undefined)?.text,
  ];
  for (const read of readers) {
    const flows = new Map<number, string>();
    for (const [event, root] of roots.entries()) {
      const value = read(event);
      if (value !== undefined && !flows.has(root)) flows.set(root, String(value));
    }
    if (new Set(flows.values()).size < flows.size) return flows;
  }
  return new Map();
}
