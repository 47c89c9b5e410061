/** Stands for a payment provider. The tests replace it. */
export class PaymentGateway {
  /**
   * @param {string} card
   * @param {number} amount
   * @returns {Promise<string>} The receipt.
   */
  async charge(card, amount) {
    return `${amount} from the card that ends in ${card.slice(-4)}`;
  }
}
