/** A log that calls a node by another name would look like one that has forgotten it. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { foldName, lifelineNamed, namePatternTest, type Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';

/** The error if some member is in no event, or not in one that it wrote, while another name is neither a member nor a participant. */
export function foreignNamesError(
  { events, lines }: Trace,
  members: Readonly<Record<string, readonly string[]>>,
  contracts: readonly Contract[],
): FuzzError | undefined {
  const used = [...new Set(events.flatMap(({ event }) => [event.from, event.to]))];
  const own = Object.values(members).flat();
  const has = (names: readonly string[], name: string): boolean => names.map(foldName).includes(foldName(name));
  const others = contracts.flatMap(({ lifelines }) => {
    const groups = Object.keys(members).map((participant) => lifelineNamed(lifelines, participant));
    return lifelines
      .filter((_, at) => !groups.includes(at))
      .flatMap(({ id, label, traced }) => [id, label, ...traced.map(({ name }) => name)]);
  });
  const isOther = (name: string): boolean =>
    has(others, name.replace(/[-_ ]?\d+$/, '')) || others.some((one) => namePatternTest(one)(name));
  const foreign = used.filter((name) => !has(own, name) && !isOther(name));
  const isMissing = (name: string): boolean => {
    const written = events.filter(({ source }) => source === `${name}.log`);
    return !has(used, name) || written.some(({ event }) => !has([event.from, event.to], name));
  };
  const missing = own.filter(isMissing);
  // In a log without senders and receivers, the file says which node wrote a line.
  if (lines !== undefined || foreign.length === 0 || missing.length === 0) return undefined;
  return new FuzzError(
    `the logs name ${foreign.join(', ')} in place of ${missing.join(', ')}`,
    "pass {name} or {index} to each node, so that it logs that name; for other names, give the participant a pattern in the binding, as in participants: { Backup: 'node*' }, or a list with a name for each node",
  );
}
