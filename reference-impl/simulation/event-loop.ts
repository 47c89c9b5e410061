import { nextTick } from 'node:process';
import { setImmediate as yieldToNode } from 'node:timers/promises';
import type { Channel, Period, StartOptions } from '../../harness/control-plane/scenario-runner/index.ts';
import type { Clock, Timer } from '../client/index.ts';
import { currentCause, withCause } from '../tracing/index.ts';
import type { EventId, FaultSchedule } from './fault-schedule.ts';

/** Messages that stay in order, as on one TCP connection. Messages of different lanes may overtake each other. */
export interface Lane {
  /** Undefined for the user's traffic, which has no latency. */
  readonly channel: Channel | undefined;
  readonly messages: Task[];
}

/** What the faults need to know about a message, and the time for which one holds it. */
export interface Shipment {
  readonly eventId?: EventId;
  readonly delayMs?: number | undefined;
}

const NO_EVENT: EventId = () => undefined;

interface Task {
  readonly due: number;
  readonly run: () => void;
}

interface TimerTask extends Task {
  readonly isBackground: boolean;
}

const START_TIME = Date.UTC(2030, 0, 1);
/** Virtual time per delivery. It lets a `wait` step end between any two deliveries, and bounds a livelock. */
const DELIVERY_MS = 1;
/** Every nth delivery takes the oldest message, because no system can settle if one message is overtaken forever. */
const FAIRNESS_PERIOD = 50;

/** Node's event loop gets a turn after this many steps, so that signals and real timeouts are handled. */
const YIELD_PERIOD = 1000;

/** Creates an empty lane. */
export const createLane = (channel: Channel | undefined): Lane => ({ channel, messages: [] });

/** The virtual clock and all messages in flight. It runs one timer or delivery at a time, in an order that the scenario fixes. */
export class EventLoop implements Clock {
  readonly #latencyMs: NonNullable<StartOptions['latencyMs']>;
  readonly #choices: readonly number[];
  readonly #faults: FaultSchedule;
  /** Lanes with messages, longest waiting first. */
  readonly #lanes = new Set<Lane>();
  /** Sorted by due time. */
  readonly #timers: TimerTask[] = [];
  /** The channels that a `slow` fault has hit, with its delay and its end. */
  readonly #slowChannels = new Map<Channel, { readonly ms: number; readonly until: number }>();
  /** The tests of whether a process is down or paused. */
  readonly #obstacles: (() => boolean)[] = [];
  /** When a message was in flight, or an obstacle was there. */
  readonly stalls: Period[] = [];
  #now = START_TIME;
  #deliveries = 0;
  #isStopped = false;

  constructor({ latencyMs = {}, choices = [] }: Pick<StartOptions, 'latencyMs' | 'choices'>, faults: FaultSchedule) {
    this.#latencyMs = latencyMs;
    this.#choices = choices;
    this.#faults = faults;
  }

  now(): number {
    return this.#now;
  }

  after(ms: number, run: () => void, priority?: 'background'): Timer {
    const cause = currentCause();
    const timer = {
      due: this.#now + ms,
      isBackground: priority === 'background',
      run() {
        withCause(cause, run);
      },
    };
    this.#timers.splice(this.#timers.findLastIndex(({ due }) => due <= timer.due) + 1, 0, timer);
    const timers = this.#timers;
    return {
      cancel() {
        if (timers.includes(timer)) timers.splice(timers.indexOf(timer), 1);
      },
    };
  }

  /** Puts a message in flight. `deliver` runs when it arrives, after the lane's latency and `delayMs`. */
  send(lane: Lane, deliver: () => void, { eventId = NO_EVENT, delayMs = 0 }: Shipment = {}): void {
    lane.messages.push({ due: this.#now + this.#latencyOf(lane, eventId) + delayMs, run: deliver });
    this.#lanes.add(lane);
  }

  /** Puts a message in flight, and resolves when it arrives. */
  travel(lane: Lane, shipment?: Shipment): Promise<void> {
    return new Promise((resolve) => {
      this.send(lane, resolve, shipment);
    });
  }

  /**
   * Waits for the latency of a channel, and returns false if `limitMs` ended the wait. With no latency, it uses no
   * delivery step.
   */
  wait(channel: Channel, limitMs: number): Promise<boolean> {
    const ms = this.#latencyOf(createLane(channel), currentCause);
    if (ms === 0) return Promise.resolve(true);
    return new Promise((resolve) =>
      this.after(Math.min(ms, limitMs), () => {
        resolve(ms <= limitMs);
      }),
    );
  }

  /** Counts the time in which the test holds among the `stalls`. */
  stallWhile(isInTheWay: () => boolean): void {
    this.#obstacles.push(isInTheWay);
  }

  isIdle(): boolean {
    return this.#lanes.size === 0 && this.#timers.every(({ isBackground }) => isBackground);
  }

  /** Returns false if `isDone` is still false after `timeoutMs` of virtual time. */
  async runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    const deadline = this.#now + timeoutMs;
    for (let steps = 1; ; steps++) {
      // Components do no real I/O, so their reaction to a step is complete when the microtask queue is empty. A tick that
      // is scheduled from a microtask runs at that point.
      await (steps % YIELD_PERIOD === 1 ? yieldToNode() : new Promise(nextTick));
      if (isDone()) return true;
      if (this.#now >= deadline || this.#isStopped) return false;
      this.#step(deadline);
    }
  }

  /** Ends `runUntil`. Nothing runs afterwards. */
  stop(): void {
    this.#isStopped = true;
  }

  #step(deadline: number): void {
    const timerDue = this.#timers[0]?.due ?? Infinity;
    if (timerDue <= this.#now) {
      this.#timers.shift()?.run();
      return;
    }
    const lane = this.#chooseLane();
    if (lane === undefined) {
      this.#advanceTo(Math.min(deadline, timerDue, ...[...this.#lanes].map(dueOf)));
      return;
    }
    this.#advanceTo(this.#now + DELIVERY_MS);
    const message = lane.messages.shift();
    this.#lanes.delete(lane);
    if (lane.messages.length > 0) this.#lanes.add(lane);
    this.#deliveries++;
    message?.run();
  }

  #advanceTo(time: number): void {
    if (this.#lanes.size > 0 || this.#obstacles.some((isInTheWay) => isInTheWay())) {
      const continued = this.stalls.at(-1)?.to === this.#now ? this.stalls.pop() : undefined;
      this.stalls.push({ from: continued?.from ?? this.#now, to: time });
    }
    this.#now = time;
  }

  /** Picks the next lane by the scenario's choices. A choice beyond the number of due lanes picks the newest. */
  #chooseLane(): Lane | undefined {
    let toSkip = this.#choices[this.#deliveries % Math.max(1, this.#choices.length)] ?? 0;
    if (this.#deliveries % FAIRNESS_PERIOD === 0) toSkip = 0;
    let chosen: Lane | undefined;
    for (const lane of this.#lanes) {
      if (dueOf(lane) > this.#now) continue;
      chosen = lane;
      if (toSkip-- === 0) break;
    }
    return chosen;
  }

  #latencyOf({ channel }: Lane, eventId: EventId): number {
    if (channel === undefined) return 0;
    const fault = this.#faults.fire('delay', eventId, channel);
    return (this.#latencyMs[channel] ?? 0) + (fault?.ms ?? 0) + this.#slownessOf(channel, eventId);
  }

  #slownessOf(channel: Channel, eventId: EventId): number {
    const fault = this.#faults.fire('slow', eventId, channel);
    if (fault !== undefined) this.#slowChannels.set(channel, { ms: fault.ms, until: this.#now + fault.forMs });
    const slow = this.#slowChannels.get(channel);
    return slow !== undefined && this.#now <= slow.until ? slow.ms : 0;
  }
}

const dueOf = ({ messages }: Lane): number => messages[0]?.due ?? Infinity;
