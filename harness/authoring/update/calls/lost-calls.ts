/** Sorts the drawn calls that no test makes into those that the source has lost, and those that it still has. */
import { foldIdentifier, type CallArrow, type CallNode } from '../../../extras/calls/checker/index.ts';
import { effectOfName } from '../../../core/operations/index.ts';
import type { RecordedCall } from '../../../extras/spans/conventions/index.ts';
import type { Block, FileOutline, FunctionOutline, SiteOutline } from '../../../core/trace/index.ts';
import type { Evidence } from './evidence.ts';

/** A call site, with only the blocks that no test enters. */
type Site = Pick<SiteOutline, 'name' | 'blocks'>;

/** Some drawn calls that no recorded call site accounts for. */
export class UnmadeCalls {
  readonly #evidence: Evidence;
  readonly #arrows: readonly CallArrow[];
  readonly #sites = new Map<string, Site[]>();

  constructor(evidence: Evidence, arrows: readonly number[]) {
    this.#evidence = evidence;
    this.#arrows = [...evidence.resolution.arrows.values()].filter(({ drawn }) => arrows.includes(drawn.index));
  }

  /** Whether the call is known to be gone: it is required or was once made, and its sender's source lacks it. */
  isLost(index: number): boolean {
    const arrow = this.#arrowAt(index);
    if (arrow === undefined || this.untestedBlocks(index) !== undefined) return false;
    const isExpected = arrow.isLocked || (this.#evidence.blamed.has(index) && !this.#isCalledElsewhere(arrow));
    return isExpected && this.#isSearchable(arrow);
  }

  /** If the sender's source has a call site for the arrow: the blocks around it that no test enters. */
  untestedBlocks(index: number): readonly Block[] | undefined {
    const arrow = this.#arrowAt(index);
    if (arrow === undefined) return undefined;
    // Each site accounts for one arrow.
    const keyOf = ({ parent, names }: CallArrow): string => [parent, names].join();
    const alike = this.#arrows.filter((one) => keyOf(one) === keyOf(arrow));
    const names = arrow.names.length > 0 ? arrow.names : CLIENT_METHODS;
    const sites = this.#untestedSites(arrow).filter(({ name }) => names.includes(foldIdentifier(name)));
    return sites.length < alike.length ? undefined : sites[alike.indexOf(arrow)]?.blocks;
  }

  #arrowAt(index: number): CallArrow | undefined {
    return this.#arrows.find(({ drawn }) => drawn.index === index);
  }

  /** An arrow that no test ever made may be drawn for undrawn code, such as an adapter that the tests mock. */
  #isCalledElsewhere({ names, drawn }: CallArrow): boolean {
    const { mentions = [] } = this.#evidence.state.options.facts;
    const isCalled = mentions.some(({ name, files }) => files.length > 0 && names.includes(foldIdentifier(name)));
    return isCalled && !this.#evidence.isMade(drawn.index);
  }

  /** Whether a call site of the arrow would have been found. Without the source, an untested call looks like a lost one. */
  #isSearchable(arrow: CallArrow): boolean {
    if (arrow.kind === 'stale') return true;
    const isRecorded = this.#evidence.state.verdict.arrows[arrow.drawn.index]?.status !== 'unobservable';
    if (!isRecorded || this.#outlinesOfSender(arrow).length === 0) return false;
    // A write in an untested branch may send a statement or request that writes, as `orders.save()` does.
    const effect = effectOfName(arrow.drawn.text.toLowerCase());
    const maySend = ({ name, blocks }: Site): boolean => blocks.length > 0 && effectOfName(name) === effect;
    return arrow.names.length > 0 || !this.#untestedSites(arrow).some(maySend);
  }

  /** All outlines, if the sender's files are not known. */
  #outlinesOfSender({ message }: CallArrow): [string, FileOutline][] {
    const { resolution, state } = this.#evidence;
    const own = resolution.participants.unitsOf(message.from).map(({ file }) => file);
    return [...state.options.outlines].filter(([file]) => own.length === 0 || own.includes(file));
  }

  #untestedSites(arrow: CallArrow): Site[] {
    const { calls, resolution } = this.#evidence;
    const handled = resolution.arrows.get(arrow.parent)?.names;
    return this.#sites.getOrInsertComputed([arrow.message.from, handled].join(), () => {
      return this.#outlinesOfSender(arrow).flatMap(([file, outline]) => untestedIn(file, outline, calls, handled));
    });
  }
}

function untestedIn(
  file: string,
  outline: FileOutline,
  nodes: readonly CallNode[],
  handled: readonly string[] | undefined,
): Site[] {
  const entered = [...new Set(nodes.map(({ call }) => call))].filter((call) => call.file === file);
  const sites = sitesFrom(outline, handlersIn(outline, entered, handled));
  // A call without a site is from the file of the call around it. An outermost one is a test's own.
  const inner = nodes.flatMap(({ call: outer, children }) =>
    children.map(({ call }) => call).filter(({ callerFile = outer.file }) => callerFile === file),
  );
  const made = [...new Set([...inner, ...nodes.map(({ call }) => call).filter((call) => call.callerFile === file)])];
  const tested = sites.filter((site) => made.some((call) => isMadeAt(site, call)));
  const testedBlocks = new Set(tested.flatMap(({ blocks }) => blocks.map(keyOfBlock)));
  return sites
    .filter((site) => !tested.includes(site))
    .map((site) => ({
      name: site.name,
      blocks: [...blocksAroundHelper(outline, sites, site), ...site.blocks].filter(
        (block) => block.kind !== 'function' && !testedBlocks.has(keyOfBlock(block)),
      ),
    }));
}

const keyOfBlock = ({ kind, id, operand, label }: Block): string => [kind, id, operand, label].join();

/** The label of a statement or request names no function. These usually send one. */
const CLIENT_METHODS = ['query', 'execute', 'exec', 'run', 'commit', 'rollback', 'fetch', 'request', 'post'];

const contains = ({ line, endLine }: SiteOutline | FunctionOutline, at = line): boolean => line <= at && at <= endLine;

const isMadeAt = (site: SiteOutline, { name, written = '', callerLine }: RecordedCall): boolean =>
  contains(site, callerLine) && (name === site.name || written.includes(`${site.name}(`));

/** The functions with the drawn name of the call that the sender handles, or else all that ran. */
function handlersIn(
  { functions }: FileOutline,
  entered: readonly RecordedCall[],
  names: readonly string[] = [],
): FunctionOutline[] {
  const named = functions.filter(({ name }) => names.includes(foldIdentifier(name)));
  return named.length > 0
    ? named
    : entered.flatMap(({ line }) => functions.findLast((one) => contains(one, line)) ?? []);
}

/** The call sites of these functions, and of the functions of the same file that they call. */
function sitesFrom({ functions, sites }: FileOutline, starts: readonly FunctionOutline[]): SiteOutline[] {
  const reached = new Set(starts);
  const named = functions.filter(({ name }) => name !== '');
  for (const caller of reached) {
    const called = new Set(sites.filter(({ line }) => contains(caller, line)).map(({ name }) => name));
    for (const callee of named.filter(({ name }) => called.has(name))) reached.add(callee);
  }
  return sites.filter(({ line }) => [...reached].some((one) => contains(one, line)));
}

/** If a site is in a helper: the blocks around the call of that helper. */
function blocksAroundHelper(
  { functions }: FileOutline,
  sites: readonly SiteOutline[],
  { line }: SiteOutline,
): readonly Block[] {
  const helper = functions.findLast((one) => one.name !== '' && contains(one, line));
  return sites.find((one) => one.name === helper?.name && !contains(helper, one.line))?.blocks ?? [];
}
