import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { Signup } from '../src/signup.js';
import { UserStore } from '../src/user-store.js';

const createSignup = () =>
  new Signup({
    users: new UserStore(),
    plans: { defaultPlan: mock.fn(async () => 'free') },
    billing: { startTrial: mock.fn(async () => {}) },
    mailer: { sendWelcome: mock.fn(async () => {}) },
    metrics: { countSignup: mock.fn(async () => {}) },
    log: { flush: mock.fn(async () => {}) },
  });

test('registers a visitor', async ({ mock: { timers } }) => {
  timers.enable();
  assert.deepEqual(await createSignup().register(' Ann@example.com'), { email: 'ann@example.com', plan: 'free' });
});
