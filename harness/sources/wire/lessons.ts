/** What the undisturbed runs have shown: which kinds of message are which arrows. */
import type { WireMessage, WireScenario } from '../../core/trace/index.ts';
import type { WireArrow } from './arrows.ts';

/** Why a kind of message was taken for an arrow. */
export type Basis = 'words' | 'route' | 'order';

/** One kind of message, and the first that had it. */
export interface Pairing {
  readonly arrow: WireArrow;
  readonly kind: string;
  readonly basis: Basis;
}

/** Only one client at a time, with no delay, shows what is usual. */
export const teaches = ({ clients, isDisturbed }: WireScenario): boolean => clients.length === 1 && !isDisturbed;

export class Lessons {
  readonly pairings: Pairing[] = [];
  /** The arrows that some message has shown without its run's ID. */
  readonly withoutId = new Set<WireArrow>();
  readonly #statuses = new Map<WireArrow, Set<number | undefined>>();

  learn(pairing: Pairing): void {
    if (this.arrowOf(pairing.kind, [pairing.arrow]) === undefined) this.pairings.push(pairing);
  }

  /** The one of these arrows that has had this kind. */
  arrowOf(kind: string, arrows: readonly WireArrow[]): WireArrow | undefined {
    return this.pairings.find((one) => one.kind === kind && arrows.includes(one.arrow))?.arrow;
  }

  knows(arrow: WireArrow): boolean {
    return this.pairings.some((one) => one.arrow === arrow);
  }

  learnStatus(arrow: WireArrow, { status }: WireMessage): void {
    this.#statuses.getOrInsert(arrow, new Set()).add(status);
  }

  /** False for the 202 of an arrow that has always had a 200. */
  hasUsualStatus(arrow: WireArrow, { status }: WireMessage): boolean {
    return this.#statuses.get(arrow)?.has(status) ?? true;
  }
}
