/** Logs of one system are read in one way, because a log alone may show only one end, or one text. */
import { textFor, type Row } from '../layout.ts';
import { PREFIX_FIELDS } from '../log-lines.ts';
import { constantsOf, textNamed, type Reading } from '../reading.ts';

/** The node that logged an event: its `domain`, the node whose own view it is, or the container in its line's prefix. */
export const domainOf = (row: Row): string =>
  textNamed('domain', row) ||
  (row.layout.isOwnView ? (textFor('node', row) ?? '') : textNamed(PREFIX_FIELDS.container, row));

/** How one log is read. */
export interface LogReading extends Reading {
  /** Its field `domain` names a node, and not a web site or a business area. */
  readonly hasNodeDomains: boolean;
  /** Receipts order the logs, and times only break ties. */
  readonly isMerged: boolean;
}

/** The reading of each log, from the first rows of all. A logger's constant, such as its `name`, may differ by log. */
export function logReadings(heads: readonly (readonly Row[])[], reading: Reading): readonly LogReading[] {
  const hasNodeDomains = namesNodes(heads.flat(), reading);
  if (heads.length === 1) return [{ ...reading, hasNodeDomains, isMerged: hasNodeDomains }];
  const shared = { ...reading, repeatedFields: [], isMerged: reading.hasBothEnds };
  const own = heads.filter(({ length }) => length > 1).map((head) => constantsOf(head, reading.mapped));
  const names = [...(own[0] ?? shared.constants).keys()].filter((name) => own.every((one) => one.has(name)));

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
function namesNodes(rows: readonly Row[], { hasBothEnds, hasPositions }: Reading): boolean {
  const ends = rows.filter(({ layout }) => layout.end !== undefined);
  const domainsOf = (some: readonly Row[]): ReadonlySet<string> => new Set(some.map(domainOf));
  const byNode = [
    ...Map.groupBy(ends, (row) => textFor(row.layout.end === 'send' ? 'sender' : 'receiver', row)).values(),
  ];
  if (!hasBothEnds || rows.some(({ layout }) => layout.names.includes('receivedSeq'))) return false;
  const domains = domainsOf(ends);
  // The first rows of a long file may all be those of one node.
  if (domains.size === 1) return byNode.length === 1 && ends.every((row) => textNamed('domain', row));
  return (
    (hasPositions && ends.some((row) => textNamed('domain', row))) ||
    (!domains.has('') && byNode.every((own) => domainsOf(own).size === 1))
  );
}
