/** Logs of one system are read in one way, because a log alone may show only one end, or one text. */
import { groupBy } from '../../../base/collections/index.ts';
import { textFor, type Row } from '../layout.ts';
import { readingOf, textNamed, type Reading } from '../reading.ts';

/** The field that names the node which logged an event. */
export const DOMAIN = 'domain';

/** How one log is read. */
export interface LogReading extends Reading {
  /** Its field `domain` names a node, and not a web site or a business area. */
  readonly hasNodeDomains: boolean;
}

/** The reading of each log, from the first rows of all. A logger's constant, such as its `name`, may differ by log. */
export function sharedReadings(heads: readonly (readonly Row[])[], hasMore: boolean): readonly LogReading[] {
  const rows = heads.flat();
  const shared = { ...readingOf(rows, hasMore), repeatedFields: [] };
  const own = heads.filter(({ length }) => length > 1).map((head) => readingOf(head, hasMore).constants);
  const names = [...(own[0] ?? shared.constants).keys()].filter((name) => own.every((one) => one.has(name)));
  const hasNodeDomains = namesNodes(rows, shared);
  return heads.map(([first]) => {
    const constants = first === undefined ? [] : names.map((name) => [name, textNamed(name, first)] as const);
    return {
      ...shared,
      hasNodeDomains,
      constants: new Map(constants.filter(([name, value]) => isOfLogger(name, value, shared))),
    };
  });
}

/** A node that sends only one kind of message has a constant `message` too. So only its `name` may be its own. */
const isOfLogger = (name: string, value: string, { constants }: Reading): boolean =>
  constants.get(name) === value || name.toLowerCase() === 'name';

/**
 * Whether sends and receipts have a `domain` that names their node. With a `seq`, the field always has that meaning.
 * Otherwise each participant must keep to one domain.
 */
export function namesNodes(rows: readonly Row[], { hasBothEnds, hasPositions }: Reading): boolean {
  const ends = rows.filter(({ layout }) => layout.end !== undefined);
  const domainsOf = (some: readonly Row[]): ReadonlySet<string> => new Set(some.map((row) => textNamed(DOMAIN, row)));
  const byNode = [...groupBy(ends, (row) => textFor(row.layout.end === 'send' ? 'sender' : 'receiver', row)).values()];
  if (!hasBothEnds || rows.some(({ layout }) => layout.names.includes('receivedSeq'))) return false;
  const domains = domainsOf(ends);
  // The first rows of a long file may all be those of one node.
  if (domains.size === 1) return byNode.length === 1 && !domains.has('');
  return hasPositions || (!domains.has('') && byNode.every((own) => domainsOf(own).size === 1));
}
