/** Finds a recorded call in the outline of its caller's source. */
import type { RecordedCall } from '../../../extras/spans/conventions/index.ts';
import type { Block, FileOutline, FunctionOutline, Outlines, SiteOutline } from '../../../core/trace/index.ts';

/** Where a call is made. Without the source, only its key and its position are known. */
export interface Site {
  /** Equal for the calls that one expression makes. */
  readonly key: string;
  /** Orders the sites of one function. */
  readonly position: number;
  /** The blocks between the recorded caller and the call, the outermost first. */
  readonly blocks: readonly Block[];
  readonly outline: SiteOutline | undefined;
  /** The source of the caller was read. */
  readonly isInSource: boolean;
  /** Its result only goes into an error or a logged sentence. */
  readonly isInMessage?: boolean;
  /** It is in a callback of a call whose result is used, as in `await retry(() => load())`. */
  readonly isInUsedCallback?: boolean;
}

/** The place of a call that a library or another participant makes on the caller's behalf. */
export const NO_SITE: Site = { key: '', position: Infinity, blocks: [], outline: undefined, isInSource: false };

/** Looks calls up in the outlines of a project. */
export class SiteFinder {
  readonly #outlines: Outlines;
  readonly #found = new Map<string, readonly Site[]>();
  readonly #functions = new Map<string, FunctionOutline | undefined>();
  readonly #catching = new Map<FunctionOutline | undefined, boolean>();
  readonly #byName = new Map<FileOutline, Map<string, { outline: SiteOutline; position: number }[]>>();

  /** The files and names of the calls that were recorded with their line. */
  readonly #placed: ReadonlySet<string>;

  constructor(outlines: Outlines, calls: readonly RecordedCall[]) {
    this.#outlines = outlines;
    this.#placed = new Set(
      [...new Set(calls)].flatMap(({ callerFile, name, callerLine }) => [
        `${callerFile} ${name}`,
        `${callerFile} ${name} ${callerLine}`,
      ]),
    );
  }

  /** The site of each call that one call made. */
  sitesIn(caller: RecordedCall, calls: readonly RecordedCall[]): Site[] {
    const counts = new Map<readonly Site[], number>();
    const sites = calls.map((call) => {
      const possible = this.#sitesOf(call, caller);
      const count = counts.get(possible) ?? 0;
      counts.set(possible, count + 1);
      return possible[count % possible.length] ?? NO_SITE;
    });
    return withNeighborsBlocks(sites);
  }

  /** The expressions that may have made the call. A line has several if it calls one function twice. */
  #sitesOf(call: RecordedCall, caller: RecordedCall): readonly Site[] {
    const key = [call.callerFile, call.callerLine, call.name, call.written, caller.file, caller.line].join('\n');
    return this.#found.getOrInsertComputed(key, () => this.#find(call, caller));
  }

  /** The function that the call entered. */
  functionOf({ file = '', line = 0, name }: RecordedCall): FunctionOutline | undefined {
    return this.#functions.getOrInsertComputed(`${file}:${line} ${name}`, () => {
      const around = this.#outlines.get(file)?.functions.filter((one) => one.line <= line && line <= one.endLine) ?? [];
      return (
        around.findLast((one) => one.name === name) ?? around.findLast((one) => one.line === line) ?? around.at(-1)
      );
    });
  }

  /** Whether the file that the call entered was read, and calls no function of such a name. */
  lacksCall({ file = '' }: RecordedCall, name: RegExp): boolean {
    return this.#outlines.get(file)?.sites.some((one) => name.test(one.name)) === false;
  }

  /** Whether the function that the call entered has a `catch`. */
  catchesIn(call: RecordedCall): boolean {
    const own = this.functionOf(call);
    return this.#catching.getOrInsertComputed(own, () => {
      const { functions = [], sites = [], exits = [] } = this.sourceOf(call) ?? {};
      const isOwn = ({ kind, id }: Block): boolean => kind === 'function' && functions[id] === own;
      return [...sites, ...exits].some(
        ({ blocks }) => blocks.some(isOwn) && blocks.some(({ kind }) => kind === 'catch'),
      );
    });
  }

  sourceOf({ file = '' }: RecordedCall): FileOutline | undefined {
    return this.#outlines.get(file);
  }

  /** Whether some test has a call of this name from this file, or from this line of it. */
  isRecorded(file: string | undefined, name: string, line?: number): boolean {
    return this.#placed.has([file, name, line ?? []].flat().join(' '));
  }

  #find(call: RecordedCall, caller: RecordedCall): Site[] {
    const { callerFile: file = caller.file ?? '', callerLine } = call;
    const source = this.#outlines.get(file);
    // The recorder would have given the line, so the function was passed on and called by other code.
    if (callerLine === undefined && this.#placed.has(`${file} ${call.name}`)) return [NO_SITE];
    const scope = file === caller.file ? this.functionOf(caller) : undefined;
    const [first, last] = callerLine === undefined ? [scope?.line, scope?.endLine] : [callerLine, callerLine];
    const named = this.#named(source, call).filter(
      ({ outline }) => outline.line <= (last ?? 0) && (first ?? 0) <= outline.endLine,
    );
    const exact = named.filter(({ outline }) => outline.nameLine === callerLine);
    const found = exact.length > 0 ? exact : named.slice(0, callerLine === undefined ? undefined : 1);
    const sites = found.map(({ outline, position }) => ({
      key: `${file} ${position}`,
      position: outline.endLine + position / POSITIONS_MAX,
      blocks: blocksInside(
        outline,
        source?.functions.findIndex((one) => one === scope),
      ),
      outline,
      isInSource: true,
      isInMessage: isInMessage(outline, source?.sites.slice(position + 1, position + ARGUMENTS_MAX) ?? []),
      isInUsedCallback: isInUsedCallback(outline, source?.sites.slice(position + 1) ?? []),
    }));
    return sites.length > 0 ? sites : [{ ...siteAtLine(call), isInSource: Boolean(source?.sites.length) }];
  }

  #named(source: FileOutline | undefined, { name = '', written = '' }: RecordedCall): Indexed[] {
    if (source === undefined) return [];
    const byName = this.#byName.getOrInsertComputed(source, () =>
      Map.groupBy(
        source.sites.map((outline, position) => ({ outline, position })),
        ({ outline }) => outline.name,
      ),
    );
    return byName.get(/([\w$]+)\(/u.exec(written)?.[1] ?? name) ?? byName.get(name) ?? [];
  }
}

interface Indexed {
  readonly outline: SiteOutline;
  readonly position: number;
}

export const POSITIONS_MAX = 1e6;
const ARGUMENTS_MAX = 10;

/** It is given a sentence, and nothing waits for it or uses its result. */
export const hasMessageOnly = (site: SiteOutline | undefined): boolean => site?.use === 'discarded' && site.hasMessage;

/** A call comes after its arguments, and has their lines and no further block. */
function isInMessage({ use, resultName, line, endLine, blocks }: SiteOutline, later: readonly SiteOutline[]): boolean {
  const around = later.filter(
    (one) => one.line <= line && endLine <= one.endLine && one.blocks.length <= blocks.length,
  );
  const isArgument = use === 'value' && resultName === undefined;
  return isArgument && around.some((one) => one.use === 'thrown' || hasMessageOnly(one));
}

function isInUsedCallback({ line, endLine, blocks }: SiteOutline, later: readonly SiteOutline[]): boolean {
  const depth = blocks.findLastIndex(({ kind }) => kind === 'function');
  const runner = later.find((one) => one.line <= line && endLine <= one.endLine && one.blocks.length <= depth);
  return (runner?.use ?? 'discarded') !== 'discarded';
}

/** A call that is not written in its caller, such as a callback, is in the branches that are around both its neighbors. */
function withNeighborsBlocks(sites: readonly Site[]): Site[] {
  const following: (Site | undefined)[] = [];
  for (let at = sites.length - 1; at >= 0; at--) following[at] = sites[at]?.outline ? sites[at] : following[at + 1];
  let before: readonly Block[] = [];
  return sites.map((site, at) => {
    if (site.outline !== undefined) before = site.blocks;
    const after = following[at]?.blocks ?? [];
    const shared = before.filter(
      ({ id, operand }, depth) => after[depth]?.id === id && after[depth].operand === operand,
    );
    return site.outline !== undefined || shared.length === 0 ? site : { ...site, blocks: shared };
  });
}

const siteAtLine = ({ callerFile, callerLine }: RecordedCall): Site =>
  callerLine === undefined ? NO_SITE : { ...NO_SITE, key: `${callerFile}:${callerLine}`, position: callerLine };

/** If the caller is not one of the functions around the site, only the innermost function's blocks are known to apply. */
export function blocksInside({ blocks }: Pick<SiteOutline, 'blocks'>, caller: number | undefined): Block[] {
  const own = blocks.findIndex(({ kind, id }) => kind === 'function' && id === caller);
  const start = own < 0 ? blocks.findLastIndex(({ kind }) => kind === 'function') : own;
  return blocks.slice(start + 1).filter(({ kind }) => kind !== 'function');
}
