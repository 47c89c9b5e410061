import { childrenOf, type Contract, type ContractMessage, type Node } from '../../contract/index.ts';

/** Items of a sequence, from `first` to `last`. `call`: the keyed call that all of them serve; null: no such one. */
export interface Stretch {
  readonly call: number | null;
  readonly first: number;
  readonly last: number;
}

/** What is drawn without a key, but serves or answers a call that carries it: without that call it does not come. */
export class KeyedServices {
  readonly #contract: Contract;
  readonly #calls = new Map<Node, ReadonlySet<number | null>>();

  constructor(contract: Contract) {
    this.#contract = contract;
  }

  /** The keyed call that all unkeyed messages in a node serve; null: there is no such one. */
  callOf(node: Node): number | null {
    const [call = null, ...others] = this.#callsOf(node);
    return others.length > 0 ? null : call;
  }

  /** A sequence, cut where the keyed call changes. What has only keyed messages belongs to what stands before it. */
  stretchesOf(items: readonly Node[]): readonly Stretch[] {
    const stretches: Stretch[] = [];
    for (const [at, item] of items.entries()) {
      const before = stretches.at(-1);
      const call = this.callOf(item);
      if (before !== undefined && (before.call === call || this.#callsOf(item).size === 0))
        stretches[stretches.length - 1] = { ...before, last: at };
      else stretches.push({ call, first: at, last: at });
    }
    return stretches;
  }

  /** Of each unkeyed message in a node the keyed call that it serves, or null. */
  #callsOf(node: Node): ReadonlySet<number | null> {
    let calls = this.#calls.get(node);
    if (calls === undefined) this.#calls.set(node, (calls = this.#findCalls(node)));
    return calls;
  }

  #findCalls(node: Node): ReadonlySet<number | null> {
    if (node.kind !== 'message') return new Set(childrenOf(node).flatMap((child) => [...this.#callsOf(child)]));
    const isKeyed = this.#contract.messages[node.message]?.keyed === true;
    return new Set(isKeyed ? [] : [this.#outermostCall(node.message)]);
  }

  /** Calls are served inside of each other: with the outermost one all of them are missing. */
  #outermostCall(message: number): number | null {
    const { messages } = this.#contract;
    const passed = new Set<number>();
    let found: number | null = null;
    for (let at = causeOf(messages[message]); at !== null && !passed.has(at); at = causeOf(messages[at])) {
      passed.add(at);
      if (messages[at]?.keyed === true) found = at;
    }
    return found;
  }
}

/** The message without which this one does not come: the call that it answers or serves, or what the binding names. */
function causeOf(message: ContractMessage | undefined): number | null {
  if (message === undefined) return null;
  const { replyOf, match } = message;
  if (replyOf !== undefined) return replyOf;
  if (match.inside.kind === 'caller') return match.inside.call;
  return match.inside.kind === 'message' ? match.inside.message : null;
}
