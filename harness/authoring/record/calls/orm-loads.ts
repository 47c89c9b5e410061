/** Finds the statements that an ORM sends of its own accord. They follow the data and its cache, and not the code. */
import { hasBody, type CallNode } from '../../../extras/calls/checker/index.ts';
import type { SiteFinder } from './sites.ts';

/** JDBC is a part of the JDK, whose calls are not recorded, so only the source shows that a class sends statements. */
const JDBC_METHOD = /^execute/u;

/** The children of a Java call that load associations: eagerly after a library's first query, or lazily in plain code. */
export function ormLoadsIn(node: CallNode, sites: SiteFinder): CallNode[] {
  const reads = node.children.filter(isUnwrittenRead);
  if (reads.length === 0) return [];
  if (!hasBody(node)) return node.call.library === undefined ? [] : reads.slice(1);
  return node.call.file?.endsWith('.java') === true && sites.lacksCall(node.call, JDBC_METHOD) ? reads : [];
}

const isUnwrittenRead = ({ call, start: { event } }: CallNode): boolean =>
  event.span?.protocol === 'database' && event.label.startsWith('SELECT ') && call.callerLine === undefined;
