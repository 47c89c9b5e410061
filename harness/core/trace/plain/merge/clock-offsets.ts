/** Estimates how far the clocks of the logs are apart. */
import type { Log } from './logs.ts';
import { cell } from './number-list.ts';
import { NO_ROW, type Rows } from './rows.ts';

/** By two logs: the least difference between the time of a receipt in the second, and that of its send in the first. */
type Delays = readonly Map<number, number>[];

/**
 * By log: how far its clock is ahead. As in NTP, the fastest messages in the two directions are taken to be equally fast.
 * With one direction, the fastest message is taken to be instant.
 */
export function clockOffsets(rows: Rows, logs: readonly Log[], partners: Int32Array, logNumbers: Int32Array): number[] {
  const [sent, received] = [logs.map(() => new Map<number, number>()), logs.map(() => new Map<number, number>())];
  partners.forEach((receipt, send) => {
    if (receipt === NO_ROW || rows.endAt(send) !== 'send') return;
    const [from, to] = [cell(logNumbers, send), cell(logNumbers, receipt)];
    const delay = rows.timeAt(receipt) - rows.timeAt(send);
    if (!(delay < (cell(sent, from).get(to) ?? Infinity))) return;
    cell(sent, from).set(to, delay);
    cell(received, to).set(from, delay);
  });
  const offsets = logs.map(() => NaN);
  for (const log of logs.keys()) if (Number.isNaN(offsets[log])) spread(log, offsets, sent, received);
  return offsets;
}

/** Sets the offsets of all logs that messages connect to the first. */
function spread(first: number, offsets: number[], sent: Delays, received: Delays): void {
  const reached = [first];
  offsets[first] = 0;
  // The loop also visits the logs that it adds.
  for (const log of reached)
    for (const other of [...cell(sent, log).keys(), ...cell(received, log).keys()]) {
      if (!Number.isNaN(offsets[other])) continue;
      const [out, back] = [cell(sent, log).get(other), cell(received, log).get(other)];
      const estimates = [out, back === undefined ? undefined : -back].filter((one) => one !== undefined);
      offsets[other] = cell(offsets, log) + estimates.reduce((sum, one) => sum + one) / estimates.length;
      reached.push(other);
    }
}
