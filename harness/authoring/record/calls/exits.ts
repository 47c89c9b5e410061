/** Finds the branch in which a run ended. A `return` or `throw` is not recorded, so the calls around it must tell. */
import { callsIn, hasBody } from '../../../extras/calls/checker/index.ts';
import type { Block, ExitOutline, FileOutline, SiteOutline } from '../../../core/trace/index.ts';
import type { Call } from './recorded.ts';
import { ROLE } from './roles.ts';
import { blocksInside, POSITIONS_MAX, type Site, type SiteFinder } from './sites.ts';

/** The place in the function `owner` after which a run made no further call that matters. */
export interface Exit {
  readonly owner: Call;
  readonly site: Site;
}

export const endOf = ({ node }: Call): number => node.end?.event.seq ?? Infinity;
const isWritten = ({ isImplicit, kind }: Block): boolean => isImplicit !== true && kind !== 'function';
export const isCatch = (block: Block): boolean => block.kind === 'catch' && isWritten(block);
/** A `break` would end only such a fragment. */
const isRepeating = ({ kind }: Block): boolean => kind === 'loop' || kind === 'parallel';

/**
 * The possible exits of a run, the innermost first: where its error was thrown, and where its `handler` returned.
 * For a function, the run is its own handler.
 */
export function exitsOf(run: Call, handler: Call, sites: SiteFinder): Exit[] {
  const owners = [handler];
  for (const { children } of run.hasFailed ? owners : []) {
    const failed = children.findLast(({ hasFailed, node }) => hasFailed && hasBody(node));
    if (failed !== undefined && !failed.site.blocks.some(isRepeating)) owners.push(failed);
  }
  const starts = callsIn(handler).flatMap(({ role, node }) => (role >= ROLE.command ? node.start.event.seq : []));
  return owners
    .filter((owner) => starts.every((start) => start < endOf(owner)))
    .reverse()
    .flatMap((owner) => {
      const site = exitSiteOf(owner, run.hasFailed, sites);
      return site?.blocks.some(isWritten) === true && !site.blocks.some(isRepeating) ? { owner, site } : [];
    });
}

/** A function's source, and the last call that it made. */
interface Course {
  readonly owner: Call;
  readonly source: FileOutline;
  readonly scope: number;
  readonly last: Call | undefined;
  /** The number of sites up to that call, and the blocks around it. */
  readonly passed: number;
  readonly blocks: readonly Block[];
}

function exitSiteOf(owner: Call, isFailure: boolean, sites: SiteFinder): Site | undefined {
  const source = sites.sourceOf(owner.node.call);
  if (source === undefined) return undefined;
  const scope = source.functions.findIndex((one) => one === owner.definition);
  const isOwn = ({ node, site: { outline } }: Call): boolean =>
    node.call.callerLine !== undefined && outline !== undefined && scopeOf(outline) === scope;
  const last = owner.children.findLast(isOwn);
  const passed = source.sites.findIndex((one) => one === last?.site.outline) + 1;
  const course = { owner, source, scope, last, passed, blocks: last?.site.outline?.blocks ?? [] };
  const possible = possibleExits(course, sites);
  const exit = owner.hasFailed
    ? (thrownAt(course, possible) ?? emptyResultAt(course))
    : returnedAt(course, possible, isFailure);
  return exit && siteOf(course, exit);
}

type Place = Omit<ExitOutline, 'kind'>;

function siteOf({ owner, source, scope }: Course, exit: Place): Site {
  const blocks = blocksInside(exit, scope);
  const position = (source.sites[exit.sitesBefore - 1]?.endLine ?? 0) + exit.sitesBefore / POSITIONS_MAX;
  const key = ['exit', owner.node.call.file, ...blocks.map(({ id, operand }) => `${id}.${operand}`)].join(' ');
  return { key, position, blocks, outline: undefined, isInSource: true };
}

const scopeOf = ({ blocks }: Pick<SiteOutline, 'blocks'>): number | undefined =>
  blocks.findLast(({ kind }) => kind === 'function')?.id;

/** The exits below the last call, unless another call would have been recorded on the way. */
function possibleExits({ owner, source, scope, last, passed, blocks }: Course, sites: SiteFinder): ExitOutline[] {
  const isExcluded = (block: Block): boolean =>
    !blocks.includes(block) &&
    (blocks.some(({ id }) => id === block.id) || (isCatch(block) && last?.hasFailed !== true));
  const isOnTheWay = (site: SiteOutline, exit: ExitOutline): boolean => {
    const conditions = site.blocks.filter((block) => isWritten(block) && !blocks.includes(block));
    // A branch that no test takes has no recorded line.
    const line = conditions.length > 0 ? undefined : site.nameLine;
    const isReached = scopeOf(site) === scope && conditions.every((block) => exit.blocks.includes(block));
    return isReached && sites.isRecorded(owner.node.call.file, site.name, line);
  };
  const below = source.exits.filter(
    (exit) => scopeOf(exit) === scope && exit.sitesBefore >= passed && !exit.blocks.some(isExcluded),
  );
  const certain = below.findIndex((exit) => exit.blocks.filter(isWritten).every((block) => blocks.includes(block)));
  return below
    .slice(0, certain + 1)
    .filter((exit) => !source.sites.slice(passed, exit.sitesBefore).some((site) => isOnTheWay(site, exit)));
}

/** Of several guards that throw the same error, the first stands for all. A library may throw for its caller, as `abort()` does. */
function thrownAt(
  { owner, source, last, passed, blocks }: Course,
  possible: readonly ExitOutline[],
): Place | undefined {
  if (last?.hasFailed === true) return last.node.call.name === 'abort' ? { sitesBefore: passed, blocks } : undefined;
  const throws = possible.filter(({ kind }) => kind === 'throw');
  const named = throws.find(({ sitesBefore }) => source.sites[sitesBefore - 1]?.name === errorOf(owner));
  return named ?? throws.find((exit) => exit.blocks.filter(isWritten).every((block) => blocks.includes(block)));
}

/** Java's `find().orElseThrow()` is a guard without a branch. */
function emptyResultAt({ source, last, passed, blocks }: Course): Place | undefined {
  const { name, line } = last?.site.outline ?? {};
  const at = source.sites.findIndex((site) => site.name === 'orElseThrow' && site.line === line);
  if (at < 0 || last?.hasFailed === true) return undefined;
  const guard: Block = {
    kind: 'branch',
    id: -1 - passed,
    operand: 0,
    label: `${name}() finds nothing`,
    arms: 2,
    ends: 'throw',
  };
  return { sitesBefore: at + 1, blocks: [...blocks, guard] };
}

/** A handler may send its error in a branch and then run to its end. */
function returnedAt(
  { passed, blocks }: Course,
  possible: readonly ExitOutline[],
  isFailure: boolean,
): Place | undefined {
  const returns = possible.filter(({ kind }) => kind === 'return');
  const early = returns.filter((exit) => exit.blocks.findLast(isWritten)?.ends !== undefined);
  const isInCatch = blocks.some(isCatch);
  if (early.length === 0) return isFailure || isInCatch ? { sitesBefore: passed, blocks } : undefined;
  return (isFailure ? early : returns).length === 1 ? early[0] : undefined;
}

/** The type of the error that a call threw. */
export const errorOf = ({ node }: Call): string => String(node.start.event.attributes?.['error.type'] ?? 'Error');
