// A unit test and its code. With BUG, the card is charged before the stock is reserved.
class Orders {
  async place(stock, bank) {
    if (process.env.BUG) await bank.charge();
    await stock.reserve();
    if (!process.env.BUG) await bank.charge();
  }
}

require('node:test')('places an order', () => new Orders().place({ async reserve() {} }, { async charge() {} }));
