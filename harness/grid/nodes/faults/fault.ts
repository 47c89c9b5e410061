/** One planned fault, and its part of a scenario's ID, such as `crash:bank@debit=300`. */
import { FAULT_KINDS, type FaultKind } from '../../../core/trace/index.ts';
import { invalidId } from '../../ids.ts';
import type { Role } from '../system.ts';
import { BETWEEN_CLIENTS, type Point } from './points.ts';

export interface Fault {
  readonly kind: FaultKind;
  readonly role: Role;
  readonly point: Point;
  /** How long it lasts. */
  readonly ms: number;
}

export const OUTAGE_MS = 2500;
const OUTAGE_MAX_MS = 600_000;
const RESTART_MS = 300;
/** Many programs log a request before they connect. */
const DISCONNECT_MS = 50;

/** How long a kind of fault lasts. A node that is back at once would cause no failover. */
export const durationOf = (kind: FaultKind, point: Point, outageMs: number): number =>
  ({
    crash: point === BETWEEN_CLIENTS ? outageMs : RESTART_MS,
    disconnect: DISCONNECT_MS,
    pause: outageMs,
    partition: outageMs,
  })[kind];

/** `crash of Bank at "debit(paymentId)"`. */
export const faultText = ({ kind, role, point }: Fault): string => `${kind} of ${role.participant} at "${point.label}"`;

export const faultId = ({ kind, role, point, ms }: Fault): string => `${kind}:${role.id}@${point.id}=${ms}`;

/** Whether a part of an ID lists faults. */
export const listsFaults = (text: string): boolean => text.includes('@');

/** Throws `FuzzError` if the system or its diagrams have no such fault. */
export function faultWithId(id: string, roles: readonly Role[], points: readonly Point[]): Fault {
  const [, name, roleId, pointId, ms] = /^(\w+):(.+)@(.+)=(\d+)$/.exec(id) ?? [];
  const kind = FAULT_KINDS.find((one) => one === name);
  const point = [...points, BETWEEN_CLIENTS].find((one) => one.id === pointId);
  const role = roles.find((one) => one.id === roleId);
  if (kind === undefined || Number(ms) > OUTAGE_MAX_MS)
    throw invalidId(`"${id}" is no fault; write it like crash:bank@debit=300, with ${FAULT_KINDS.join(', ')}`);
  if (role === undefined || point === undefined)
    throw invalidId(
      `there is no "${roleId}" at "${pointId}"; the arrows are ${points.map((one) => one.id).join(', ')}`,
    );
  return { kind, role, point, ms: Number(ms) };
}
