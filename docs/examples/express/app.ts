import { setTimeout as sleep } from 'node:timers/promises';
import express, { type Express } from 'express';

/** A booking service. Its store and its bank take the given milliseconds to answer. */
export function createApp(delays = { Store: 1, Bank: 20 }): Express {
  const app = express();
  const events: object[] = [];
  app.get('/trace', (_request, response) => response.json(events));

  let requests = 0;
  /** Records the messages of one request. Its `traceId` keeps them apart from those of other requests. */
  function begin(request: express.Request, response: express.Response) {
    const traceId = ++requests;
    const record = (from: string, to: string, message: string) => events.push({ from, to, message, traceId });
    record('Guest', 'Hotel', `${request.method} ${request.path}`);
    return {
      call: async (to: keyof typeof delays, message: string, answer: string) => {
        record('Hotel', to, message);
        await sleep(delays[to]);
        record(to, 'Hotel', answer);
      },
      reply: (status: number) => {
        record('Hotel', 'Guest', String(status));
        response.sendStatus(status);
      },
    };
  }

  app.post('/bookings', async (request, response) => {
    const { call, reply } = begin(request, response);
    const saving = call('Store', 'save booking', 'saved');
    await call('Bank', 'charge card', 'approved');
    // The planted race: without this await, all is well as long as the store is faster than the bank.
    if (process.env['BUG'] !== 'race') await saving;
    reply(201);
  });

  app.post('/refunds', async (request, response) => {
    const { call, reply } = begin(request, response);
    await call('Bank', 'refund card', 'refunded');
    reply(200);
  });

  return app;
}
