/** The parts of the API server that use the real machine. A simulation uses none of them. */
import { randomInt } from 'node:crypto';
import type { Server } from 'node:http';
import type { Sources } from './registry.ts';

const CLOSING_SWEEP_MS = 5;
const CLOSING_MAX_MS = 1000;
const RANDOM_STEPS = 2 ** 32;

/** The real random number generator and clock. */
export const HOST_SOURCES: Sources = { random: () => randomInt(RANDOM_STEPS) / RANDOM_STEPS, now: () => Date.now() };

/** Closes a server, giving open responses a moment to finish. */
export async function closeServer(server: Server): Promise<void> {
  const closed = new Promise<void>((resolve) => {
    server.close(() => {
      resolve();
    });
  });
  // Keep closing connections as their responses finish, or keep-alive would hold them open.
  const sweep = setInterval(() => {
    server.closeIdleConnections();
  }, CLOSING_SWEEP_MS);
  // Do not let a client that stops reading delay the shutdown forever.
  const force = setTimeout(() => {
    server.closeAllConnections();
  }, CLOSING_MAX_MS);
  await closed;
  clearInterval(sweep);
  clearTimeout(force);
}
