/** The shop of `docs/examples/text-log` as a text log in which one line in ten is an arrow, and as many plain events. */
import { writeFileSync } from 'node:fs';

export const TEXT_LOG_DIAGRAM = 'docs/examples/text-log/checkout.mmd';

const STEPS = [
  { from: 'Web', to: 'Shop', message: 'order received' },
  { from: 'Shop', to: 'Stock', message: 'reserve' },
  { from: 'Shop', to: 'Bank', message: 'capture' },
  { from: 'Shop', to: 'Depot', message: 'ship' },
];
const NOISE = [
  'cache lookup for a user',
  'pool stats active=3 idle=7',
  'GET /health 200 1ms',
  'query finished rows=12',
];
const LINES_PER_ARROW = 10;

const timeAt = (line: number): string => new Date(Date.UTC(2026, 2, 4) + 7 * line).toISOString();

function write(file: string, lines: number, lineAt: (line: number) => string): void {
  writeFileSync(file, Array.from({ length: lines }, (_, line) => `${lineAt(line)}\n`).join(''));
}

/** Returns the number of orders. */
export function writeTextLog(file: string, lines: number): number {
  const orders = Math.floor(lines / LINES_PER_ARROW / STEPS.length);
  write(file, orders * LINES_PER_ARROW * STEPS.length, (line) => {
    const arrow = line / LINES_PER_ARROW;
    const said = Number.isInteger(arrow)
      ? `${STEPS[arrow % STEPS.length]?.message} orderId=${Math.floor(arrow / STEPS.length)}`
      : `${NOISE[line % NOISE.length]} req=${line}`;
    return `${timeAt(line)} INFO [worker-${line % 8}] app.shop: ${said}`;
  });
  return orders;
}

/** Returns the number of orders. */
export function writeAsEvents(file: string, events: number): number {
  const orders = Math.floor(events / STEPS.length);
  write(file, orders * STEPS.length, (line) =>
    JSON.stringify({ time: timeAt(line), ...STEPS[line % STEPS.length], orderId: Math.floor(line / STEPS.length) }),
  );
  return orders;
}
