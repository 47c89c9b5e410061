/** Draws one entry point: the strictest diagram that its sample conforms to. */
import { counted } from '../../core/base/text/index.ts';
import { compileContract } from '../../sources/index.ts';
import { printMermaid, type Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { verify, type CallTree, type SampleCheck } from '../bind/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { AGREEING_RUNS_MIN, arrowsIn, eitherOf, outlineOf, type Sequence } from './blocks.ts';
import { discover, type Layout, type Request } from './discover.ts';
import type { EntryPoint } from './entry-points.ts';
import { oddRequestsOf } from './odd-requests.ts';
import { fanOutVersions } from './groups.ts';
import { labelled, toDiagram, type Drawing } from './to-diagram.ts';
import type { Contract } from '../../core/contract/index.ts';

export interface Drawn {
  readonly text: string;
  readonly sample: SampleCheck;
  /** What a reviewer should know about this diagram. */
  readonly notes: readonly string[];
}

export interface DrawOptions {
  readonly tree: CallTree;
  readonly trace: Trace;
  /** The participants of `tree` that stand for several nodes of `trace`. */
  readonly groups: readonly string[];
  readonly hasInternal: boolean;
  /** Requests of other entry points that the first arrow matches too. */
  readonly alsoMatched: readonly Request[];
  /** The requests are the runs of a flow. */
  readonly isFlow: boolean;
}

interface Candidate {
  readonly blocks: Sequence;
  readonly notes: readonly string[];
  /** It leaves out calls, so it is used only if the entire sample conforms. */
  readonly isCut?: boolean;
}

/** Checking a larger diagram can take half a minute, so only the first candidate may have more arrows. */
const RETRIED_ARROWS_MAX = 100;

/** Checks the trace against each candidate, and returns the first that it conforms to, or else the best. */
export function draw(entry: EntryPoint, options: DrawOptions): Drawn {
  const { trace, groups, isFlow } = options;
  const unit = isFlow ? 'run' : 'request';
  let best: Drawn | undefined;
  const tried = new Set<string>();
  for (const { blocks, notes, isCut = false } of candidatesOf(entry, options)) {
    const outline = outlineOf(blocks);
    if (tried.has(outline) || (best !== undefined && arrowsIn(blocks).length > RETRIED_ARROWS_MAX)) continue;
    tried.add(outline);
    for (const diagram of fanOutVersions(labelled(blocks, unit), groups).flatMap((one) =>
      titled(one, entry, options),
    )) {
      const text = printMermaid(diagram);
      const sample = checkSample(text, (contract) => verify(contract, trace).sample);
      if (sample.outcome === 'conforms') return { text, sample, notes: [...notes, ...countNotes(text, entry, unit)] };
      if (!isCut && sample.conforming > (best?.sample.conforming ?? -1)) best = { text, sample, notes };
    }
  }
  if (best === undefined) throw new Error('The first candidate is always tried.');
  return best;
}

/**
 * `check` recognizes a recorded diagram by a title that equals its first arrow's label. It then does not compare
 * placeholders. So where that matters, another title comes first.
 */
function titled(drawing: Drawing, { label, receiver }: EntryPoint, { isFlow }: DrawOptions): Diagram[] {
  const plain = toDiagram(drawing, label);
  const strict = toDiagram(drawing, `${label} (${receiver})`);
  const hasSharedNames = compileContract(strict, []).value.placeholders !== undefined;
  return !isFlow && hasSharedNames ? [strict, withOwnPlaceholders(plain)] : [plain];
}

/** Values that differ in the sample get different names: `GET /a/{id}` and `GET /b/{id2}`. */
function withOwnPlaceholders(diagram: Diagram): Diagram {
  const labelsByName = new Map<string, string[]>();
  const renamed = (label: string): string =>
    label.replace(/\{(\w+)\}/gu, (whole, name: string) => {
      const labels = labelsByName.getOrInsertComputed(name, (): string[] => []);
      if (!labels.includes(label)) labels.push(label);
      return labels[0] === label ? whole : `{${name}${labels.indexOf(label) + 1}}`;
    });
  return { ...diagram, messages: diagram.messages.map((message) => ({ ...message, text: renamed(message.text) })) };
}

function countNotes(text: string, { requests: { length } }: EntryPoint, unit: string): readonly string[] {
  if (length >= AGREEING_RUNS_MIN || !/^ *loop \d+ times/mu.test(text)) return [];
  return [`its loop counts come from only ${counted(length, unit)}; write "at least once" where a count may vary`];
}

const LOOSE = { detachesConsumers: true, ignoresOrder: true };

/** From the strictest and most readable to the loosest, each with what it gives up. */
const LAYOUTS: readonly (readonly [Layout, string?])[] = [
  [{ separatesSharedWork: true }],
  [{}],
  [{ detachesConsumers: true }],
  [{ omitsOrphans: true }, 'calls with a missing parent span are left out'],
  [{ isPlain: true }, 'loops have no bounds and choices are independent'],
  [{ isPlain: true, detachesConsumers: true }, 'loops have no bounds and choices are independent'],
  [LOOSE, 'calls are drawn without an order'],
  [{ omitsParallelEffects: true }, 'overlapping calls are drawn without their replies'],
  [{ ...LOOSE, isPlain: true, omitsParallelEffects: true }, 'calls have no order, and repeated ones no replies'],
];

/**
 * A flow tries only this many of the `LAYOUTS`. The looser layouts give up its order, and then a diagram for each
 * request says more.
 */
const FLOW_LAYOUTS = 5;
const DEPTHS = [4, 3, 2, 1, 0];
const BECAUSE = 'because the sample does not conform otherwise';

function* candidatesOf({ requests }: EntryPoint, options: DrawOptions): Generator<Candidate> {
  const { tree, hasInternal, alsoMatched, isFlow } = options;
  const namesIds = requests.every(({ roots, entry }) =>
    isFlow
      ? tree.events[entry]?.span?.isExchange === true
      : roots.length === 1 && tree.events[entry]?.traceId !== undefined,
  );
  const mined = (own: readonly Request[], layout: Layout): Sequence =>
    discover(tree, own, { hasInternal, namesIds, isFlow, ...layout });
  const complete = requests.filter(({ orphans }) => orphans.length === 0);
  const partial = requests.filter(({ orphans }) => orphans.length > 0);
  const gaps = partial.length === 0 ? [] : [`parent spans are missing in ${counted(partial.length, 'request')}`];
  const odd = oddRequestsOf(tree, complete);
  const usual = complete.filter((request) => !odd.includes(request));
  const all = [...requests, ...alsoMatched];
  for (const [layout, loss] of isFlow ? LAYOUTS.slice(0, FLOW_LAYOUTS) : LAYOUTS) {
    const notes = loss === undefined ? gaps : [...gaps, `${loss}, ${BECAUSE}`];
    if (odd.length > 0 || (usual.length > 0 && partial.length > 0)) {
      const blocks = mined(usual, layout);
      // If the other requests change nothing in the diagram, its counts include them.
      const whole = mined(requests, layout);
      const leftOut = `its counts leave out ${counted(requests.length - usual.length, 'unusual request')}`;
      if (outlineOf(whole) === outlineOf(blocks)) yield { blocks: whole, notes };
      else
        yield {
          blocks,
          notes: blocks.some(({ kind }) => kind === 'alt' || kind === 'opt') ? [...notes, leftOut] : notes,
        };
      const apart = odd.map((request) => `${nameOf(tree, request)} is unlike the other ${usual.length}`);
      const advice = [...apart, 'the last branch is for such requests; delete it if they are not correct'];
      const unusual = [...odd, ...partial];
      yield { blocks: eitherOf(blocks, mined(unusual, layout)), notes: [...notes, ...advice] };
    }
    yield { blocks: mined(requests, layout), notes };
    if (alsoMatched.length > 0) yield { blocks: mined(all, layout), notes };
  }
  for (const depth of isFlow ? [] : DEPTHS) {
    const notes = [...gaps, `only ${counted(depth, 'level')} of nested calls drawn, ${BECAUSE}`];
    for (const layout of [{}, LOOSE])
      yield { blocks: mined(all, { ...layout, depth, omitsOrphans: true }), notes, isCut: true };
  }
}

function nameOf({ events }: CallTree, { roots: [root = -1] }: Request): string {
  const id = events[root]?.traceId;
  return id === undefined ? `the request at position ${events[root]?.seq ?? 0}` : `the request with trace ID ${id}`;
}

/** Reads a drawn diagram back, and checks the sample against it. */
export function checkSample(text: string, check: (contract: Contract) => SampleCheck): SampleCheck {
  const read = readDocument(text, 'recorded.mmd');
  const [compiled] = read.value.map((diagram) => compileContract(diagram, []));
  const error = [...read.diagnostics, ...(compiled?.diagnostics ?? [])].find(({ severity }) => severity === 'error');
  if (compiled !== undefined && error === undefined) return check(compiled.value);
  return {
    outcome: 'inconclusive',
    instances: 0,
    conforming: 0,
    problem: `line ${error?.line ?? 1}: ${error?.message ?? 'no diagram'}`,
  };
}
