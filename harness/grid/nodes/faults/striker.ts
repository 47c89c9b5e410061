/** Plays one fault, in the thread of the proxies. There it can strike before any later message is delivered. */
import type { FaultKind } from '../../../core/trace/index.ts';
import { signalGroup } from '../../../processes/signal-group.ts';
import type { Struck, Target, Trigger } from '../proxy-types.ts';
import { Watcher } from './watcher.ts';

/** What a fault can do to the links of a node. */
export interface Links {
  /** Resets its connections, and its new ones until the result is called. What is in flight is lost. */
  reset(node: string): () => void;
  /** Holds its messages back, until the result is called. */
  hold(node: string): () => void;
  /** Of these nodes, the one that had the latest message. */
  lastActive(nodes: readonly string[]): string | undefined;
}

interface Victim {
  readonly name: string;
  readonly links: Links;
  readonly signal: (name: NodeJS.Signals) => void;
}

/** Each strikes, and returns what heals it. The grid restarts a node that was killed. */
const STRIKES: Readonly<Record<FaultKind, (victim: Victim) => () => void>> = {
  crash({ name, links, signal }) {
    signal('SIGKILL');
    return links.reset(name);
  },
  disconnect: ({ name, links }) => links.reset(name),
  pause({ signal }) {
    signal('SIGSTOP');
    return () => {
      signal('SIGCONT');
    };
  },
  partition: ({ name, links }) => links.hold(name),
};

const POLL_MS = 1;

export class Striker {
  struck: Struck | undefined;
  readonly #links: Links;
  #watcher: Watcher | undefined;
  #timer: NodeJS.Timeout | undefined;
  #heal: (() => void) | undefined;

  constructor(links: Links) {
    this.#links = links;
  }

  arm(trigger: Trigger): void {
    this.#watcher = new Watcher(trigger);
    this.#timer = setInterval(() => {
      this.look();
    }, POLL_MS);
  }

  disarm(): void {
    clearInterval(this.#timer);
    this.#watcher = undefined;
  }

  /** Strikes if the arrow has been logged by now. */
  look(): void {
    if (this.#watcher === undefined) return;
    const { kind, targets } = this.#watcher.trigger;
    const names = targets.map(({ name }) => name);
    const struck = this.#watcher.look(() => this.#links.lastActive(names) ?? names[0]);
    if (struck === undefined) return;
    this.disarm();
    this.strike(kind, { name: struck.node, pid: targets.find(({ name }) => name === struck.node)?.pid });
    this.struck = struck;
  }

  strike(kind: FaultKind, { name: node, pid }: Target): void {
    const signal = (name: NodeJS.Signals): void => {
      if (pid !== undefined) signalGroup(pid, name);
    };
    this.#heal = STRIKES[kind]({ name: node, links: this.#links, signal });
  }

  heal(): void {
    this.disarm();
    this.#heal?.();
    [this.#heal, this.struck] = [undefined, undefined];
  }
}
