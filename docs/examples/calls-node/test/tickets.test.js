import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { BoxOffice } from '../src/box-office.js';
import { SeatStore } from '../src/seat-store.js';
import { TicketService } from '../src/ticket-service.js';

test('the box office confirms the seat', async () => {
  const tickets = { purchase: mock.fn(async (seat) => ({ seat })) };
  assert.equal(await new BoxOffice(tickets).buy({ seat: 'A1', card: '4242' }), 'Seat A1 is yours.');
});

test('the service sells a free seat', async () => {
  const payments = { charge: mock.fn(async () => 'receipt') };
  assert.deepEqual(await new TicketService(new SeatStore(), payments).purchase('A1', '4242'), {
    seat: 'A1',
    price: 25,
  });
  assert.deepEqual(payments.charge.mock.calls[0].arguments, ['4242', 25]);
});
