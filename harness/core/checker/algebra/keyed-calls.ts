import { childrenOf, type Contract, type ContractMessage, type Node } from '../../contract/index.ts';

/** An inclusive range of items in a sequence. `call` is the keyed call that they all depend on, if any. */
export interface Segment {
  readonly call: number | null;
  readonly first: number;
  readonly last: number;
}

/** Finds the messages without the key that depend on a keyed call, because they are nested in it or reply to it. */
export class KeyedCalls {
  readonly #contract: Contract;
  readonly #calls = new Map<Node, ReadonlySet<number | null>>();

  constructor(contract: Contract) {
    this.#contract = contract;
  }

  /** The keyed call that all of the node's messages without the key depend on, or null. */
  callOf(node: Node): number | null {
    const [call = null, ...others] = this.#callsIn(node);
    return others.length > 0 ? null : call;
  }

  /** Splits a sequence wherever the keyed call changes. An item with only keyed messages joins the previous segment. */
  segmentsOf(items: readonly Node[]): readonly Segment[] {
    const segments: Segment[] = [];
    for (const [at, item] of items.entries()) {
      const previous = segments.at(-1);
      const call = this.callOf(item);
      if (previous !== undefined && (previous.call === call || this.#callsIn(item).size === 0))
        segments[segments.length - 1] = { ...previous, last: at };
      else segments.push({ call, first: at, last: at });
    }
    return segments;
  }

  /**
   * The keyed calls that the node's messages without the key depend on. Null represents messages that depend on none.
   */
  #callsIn(node: Node): ReadonlySet<number | null> {
    return this.#calls.getOrInsertComputed(node, () => this.#findCalls(node));
  }

  #findCalls(node: Node): ReadonlySet<number | null> {
    if (node.kind !== 'message') return new Set(childrenOf(node).flatMap((child) => [...this.#callsIn(child)]));
    const isKeyed = this.#contract.messages[node.message]?.keyed === true;
    return new Set(isKeyed ? [] : [this.#outermostCall(node.message)]);
  }

  /**
   * The outermost keyed call that the message depends on. If that call does not happen, none of the calls nested in it
   * do.
   */
  #outermostCall(message: number): number | null {
    const { messages } = this.#contract;
    const visited = new Set<number>();
    let outermost: number | null = null;
    for (let at = causeOf(messages[message]); at !== null && !visited.has(at); at = causeOf(messages[at])) {
      visited.add(at);
      if (messages[at]?.keyed === true) outermost = at;
    }
    return outermost;
  }
}

/** The call that a message replies to or is nested in, or the message that the binding names with `inside`. */
export function causeOf(message: ContractMessage | undefined): number | null {
  if (message === undefined) return null;
  const { replyOf, match } = message;
  if (replyOf !== undefined) return replyOf;
  if (match.inside.kind === 'caller') return match.inside.call;
  return match.inside.kind === 'message' ? match.inside.message : null;
}
