const PRICE = 25;

/** Remembers which seats are taken. */
export class SeatStore {
  /** @type {Map<string, 'held' | 'sold'>} */
  #states = new Map();

  /**
   * @param {string} seat
   * @returns {Promise<number>} The price.
   */
  async hold(seat) {
    if (this.#states.has(seat)) throw new Error(`seat ${seat} is taken`);
    this.#states.set(seat, 'held');
    return PRICE;
  }

  /**
   * @param {string} seat
   * @returns {Promise<void>}
   */
  async markSold(seat) {
    this.#states.set(seat, 'sold');
  }
}
