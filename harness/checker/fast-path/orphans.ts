const IS_DRAWN = 1;
const IS_LOST = 2;

/**
 * What was seen of the parents of events that do not show their instance, by message. Where that of one event is drawn, and that of another one is not in the
 * trace, the latter was lost: whose its event is then, the whole checker tells (see `adoptOrphans`).
 */
export class ParentsSeen {
  readonly #seen: number[] = [];
  hasLostOne = false;

  noteDrawn(messages: readonly number[]): void {
    this.#note(messages, IS_DRAWN);
  }

  noteLost(messages: readonly number[]): void {
    this.#note(messages, IS_LOST);
  }

  #note(messages: readonly number[], seen: number): void {
    for (const message of messages) {
      const known = this.#seen[message] ?? 0;
      if ((known & seen) !== 0) continue;
      this.#seen[message] = known | seen;
      if (known !== 0) this.hasLostOne = true;
    }
  }
}
