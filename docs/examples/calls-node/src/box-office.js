/** Takes orders and words the answers. */
export class BoxOffice {
  /** @param {import('./ticket-service.js').TicketService} tickets */
  constructor(tickets) {
    this.tickets = tickets;
  }

  /**
   * @param {{ seat: string, card: string }} order
   * @returns {Promise<string>}
   */
  async buy({ seat, card }) {
    const ticket = await this.tickets.purchase(seat, card);
    return `Seat ${ticket.seat} is yours.`;
  }
}
