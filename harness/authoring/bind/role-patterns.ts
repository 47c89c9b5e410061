/** Numbered nodes may play several roles, as when any of `node-1` to `node-5` is the leader and the others follow. */
import { groupBy } from '../../core/base/collections/index.ts';
import { foldName, type Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { poolPattern } from './pools.ts';
import { compileLines, verify, type Inferred } from './verify.ts';
import { scalar } from './yaml-text.ts';

/**
 * The binding that gives two or more participants one pattern, such as `node-*`. A list of names would be one
 * participant without members. Null if the events with the drawn texts show no such participants.
 */
export function inferFromRoles(diagram: Diagram, trace: Trace): Inferred | null {
  const unbound = compileLines(diagram, []);
  const roles = unbound === null ? [] : sharedRoles(unbound, trace);
  const lines = ['participants:', ...roles.map(({ id, pattern }) => `  ${scalar(id)}: ${scalar(pattern)}`)];
  const contract = roles.length === 0 ? null : compileLines(diagram, lines);
  if (contract === null) return null;
  const verified = verify(contract, trace);
  const requests = contract.drawn.filter(({ style }) => style === 'solid');
  const open = requests.filter(({ index }) => !verified.matched.has(index)).map(({ line }) => line);
  return { ...verified, lines, open, orderOnly: [] };
}

function sharedRoles({ lifelines, messages, drawn }: Contract, trace: Trace): { id: string; pattern: string }[] {
  const events = trace.events.map(({ event }) => event);
  const byType = groupBy(events, ({ label }) => typeOf(label));
  const traced = new Set(events.flatMap(({ from, to }) => [from, to]).map(foldName));
  const eventsOf = (arrow: number): readonly TraceEvent[] => byType.get(typeOf(drawn[arrow]?.text ?? '')) ?? [];
  const playersOf = (lifeline: number): readonly string[] =>
    (['from', 'to'] as const).flatMap((end) =>
      messages.filter((one) => one[end] === lifeline).flatMap((one) => eventsOf(one.drawn).map((event) => event[end])),
    );
  const roles = lifelines.flatMap(({ id, traced: names }, lifeline) => {
    const pattern = poolPattern([...new Set(playersOf(lifeline))]);
    return pattern === undefined || names.some(({ name }) => traced.has(foldName(name))) ? [] : [{ id, pattern }];
  });
  return roles.filter((role) => roles.some((other) => other !== role && other.pattern === role.pattern));
}

/** A text without its arguments. */
const typeOf = (text: string): string => foldName(text.replace(/\(.*/su, ''));
