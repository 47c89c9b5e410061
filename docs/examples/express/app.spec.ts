import 'asdrawn/jest';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import request from 'supertest';
import { createApp } from './app.ts';

test('a booking and a refund follow their diagrams', async () => {
  const app = createApp();
  await request(app).post('/bookings').expect(201);
  await request(app).post('/refunds').expect(200);
  const trace = await request(app).get('/trace');
  expect(trace.body).toConformTo('specs/booking.mmd');
  expect(trace.body).toConformTo('specs/refund.txt');
}, 30_000);

test('bookings follow their diagram under any timing', async () => {
  const delays = fc.record({ Store: fc.nat(20), Bank: fc.nat(20) });
  const property = fc.asyncProperty(delays, fc.integer({ min: 1, max: 3 }), async (delay, guests) => {
    const app = createApp(delay);
    await Promise.all(Array.from({ length: guests }, () => request(app).post('/bookings')));
    const trace = await request(app).get('/trace');
    expect(trace.body).toConformTo('specs/booking.mmd');
  });
  await fc.assert(property, { numRuns: 30 });
}, 60_000);
