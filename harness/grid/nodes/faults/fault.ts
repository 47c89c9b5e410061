/** One planned fault, and its part of a scenario's ID, such as `crash:bank@debit=300` or `pause:cache-3@drop:2=2500`. */
import { FAULT_KINDS, type FaultKind } from '../../../core/trace/index.ts';
import { invalidId } from '../../ids.ts';
import { nameOf, NODES_MAX, type Role } from '../system.ts';
import { BETWEEN_CLIENTS, type Point } from './points.ts';

/** One time that a run has an arrow with a node at one of its ends. */
export interface Occurrence {
  readonly role: Role;
  readonly point: Point;
  /** Without it, any node of the role will do. */
  readonly member?: string | undefined;
  /** From 1. */
  readonly nth: number;
  /** The first client's run lacked it, so it may not come again. */
  readonly isRare?: boolean;
}

/** The faults of a failover, which is played with `roles` or `read`. `text` follows the place in its name. */
export const FAILOVERS = [
  { id: 'long', kind: 'crash', text: 'until a failover' },
  { id: 'all', kind: 'crash', text: 'with all other members' },
  { id: 'peers', kind: 'partition', text: 'from its peers only' },
] as const;

export type Failover = (typeof FAILOVERS)[number];

export interface Fault extends Occurrence {
  readonly kind: FaultKind;
  readonly failover?: Failover | undefined;
  /** On the wire: whether it strikes before the message is delivered, or after. */
  readonly side?: 'before' | 'after' | undefined;
  /** How long it lasts. */
  readonly ms: number;
}

export const OUTAGE_MS = 2500;
const OUTAGE_MAX_MS = 600_000;
const RESTART_MS = 300;
/** Many programs log a request before they connect. */
const DISCONNECT_MS = 50;

/** The others must first notice that a node is gone, and then agree on its successor. */
const FAILOVER_OUTAGES = 2;

const crashMsAt = (point: Point, outageMs: number): number => (point === BETWEEN_CLIENTS ? outageMs : RESTART_MS);

/** How long a kind of fault lasts. A node that is back at once would cause no failover. */
export const durationOf = ({ kind, point, failover }: Omit<Fault, 'ms'>, outageMs: number): number =>
  ({
    crash: failover?.id === 'long' ? FAILOVER_OUTAGES * outageMs : crashMsAt(point, outageMs),
    disconnect: DISCONNECT_MS,
    pause: outageMs,
    partition: outageMs,
  })[kind];

/** `Bank at "debit(paymentId)"`, or `cache-3 after "drop" no. 2`. */
export function placeText({ role, member, point, nth, side, failover }: Fault): string {
  const place = [member ?? role.participant, side ?? 'at', `"${point.label}"`];
  return [...place, nth > 1 ? `no. ${nth}` : [], failover?.text ?? []].flat().join(' ');
}

export const faultText = (fault: Fault): string => `${fault.kind} of ${placeText(fault)}`;

export function faultId({ kind, role, member, point, nth, side, failover, ms }: Fault): string {
  const place = [point.id, nth > 1 ? nth : [], side ?? [], failover?.id ?? []].flat().join(':');
  return `${kind}:${member ?? role.id}@${place}=${ms}`;
}

/** Whether a part of an ID lists faults. */
export const listsFaults = (text: string): boolean => text.includes('@');

const ID = /^(\w+):(.+)@([^:]+)(?::([1-9]\d{0,3}))?(?::(before|after))?(?::(long|all|peers))?=(\d+)$/;
const SIDES = ['before', 'after'] as const;

const hasMember = (role: Role, name: string | undefined): boolean =>
  Array.from({ length: NODES_MAX }, (_, at) => nameOf(role, at + 1)).some((one) => one === name);

/** Throws `FuzzError` if the system or its diagrams have no such fault. */
export function faultWithId(id: string, roles: readonly Role[], points: readonly Point[]): Fault {
  const [, name, node, pointId, nth = '1', side, form, ms] = ID.exec(id) ?? [];
  const kind = FAULT_KINDS.find((one) => one === name);
  const point = [...points, BETWEEN_CLIENTS].find((one) => one.id === pointId);
  const role = roles.find((one) => one.id === node) ?? roles.find((one) => hasMember(one, node));
  if (kind === undefined || Number(ms) > OUTAGE_MAX_MS)
    throw invalidId(`"${id}" is no fault; write it like crash:bank@debit=300, with ${FAULT_KINDS.join(', ')}`);
  if (role === undefined || point === undefined)
    throw invalidId(`there is no "${node}" at "${pointId}"; the arrows are ${points.map((one) => one.id).join(', ')}`);
  const member = node === role.id ? undefined : node;
  return {
    ...{ kind, role, member, point, nth: Number(nth), ms: Number(ms) },
    side: SIDES.find((one) => one === side),
    failover: FAILOVERS.find((one) => one.id === form),
  };
}
