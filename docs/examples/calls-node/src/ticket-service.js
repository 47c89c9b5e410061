const { BUG } = process.env;

/** Sells seats. Set BUG to `unawaited-charge` or `double-charge` to plant a bug. */
export class TicketService {
  /**
   * @param {import('./seat-store.js').SeatStore} seats
   * @param {import('./payment-gateway.js').PaymentGateway} payments
   */
  constructor(seats, payments) {
    this.seats = seats;
    this.payments = payments;
  }

  /**
   * @param {string} seat
   * @param {string} card
   * @returns {Promise<{ seat: string, price: number }>}
   */
  async purchase(seat, card) {
    const price = await this.seats.hold(seat);
    const charged = this.payments.charge(card, price);
    if (BUG !== 'unawaited-charge') await charged;
    if (BUG === 'double-charge') await this.payments.charge(card, price);
    await this.seats.markSold(seat);
    return { seat, price };
  }
}
