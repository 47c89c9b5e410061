/** Draws a log that has neither trace IDs nor parents. Its runs are a guess, so only diagrams that it passes are kept. */
import { checkWithoutHints } from '../../checking/driver/index.ts';
import { ALIGNMENT_BOUNDS } from '../../core/checker/index.ts';
import { printMermaid } from '../../core/diagram/index.ts';
import { inferKinds, type Trace } from '../../core/trace/index.ts';
import { sampleCheckOf, sampleOf, type CallTree, type Sample } from '../bind/index.ts';
import { discover } from './discover.ts';
import { checkSample } from './draw.ts';
import { entryPointsOf, fileNamesOf, requestsOf, type EntryPoint } from './entry-points.ts';
import { fanOutVersions } from './groups.ts';
import { withInferredParents } from './inferred-parents.ts';
import { withRoleNames } from './log-roles.ts';
import { withCertainReplies } from './log-replies.ts';
import { divisionsOf } from './log-runs.ts';
import { drawnArrows, labelled, toDiagram, type Drawing } from './to-diagram.ts';
import { CALLS_MAX, DIAGRAMS_MAX, type RecordedDiagram, type Recording, type RecordOptions } from './types.ts';

/** The runs that start with one message, in one division of the log. */
interface Entry extends EntryPoint {
  readonly tree: CallTree;
  readonly groups: readonly string[];
}

type Drawn = Entry & Pick<RecordedDiagram, 'text' | 'sample'>;

/** Low limits, because checking a diagram from a wrong division can take minutes. */
const QUICK = { alignment: { ...ALIGNMENT_BOUNDS, instancesMax: 0 }, orderStatesMax: 2_000 };
/** A drawing with more arrows for each distinct text mixes several runs. */
const REPEATS_MAX = 3;

/** Draws each message in the first division of the log in which its diagram passes. */
export function recordLog(sample: Sample, options: RecordOptions): Recording {
  const { entry: wanted = '', maxDiagrams = DIAGRAMS_MAX } = options;
  const entries = divisionsOf(sample)
    .flatMap(entriesOf)
    .filter(({ receiver, label }) => `${receiver} ${label}`.toLowerCase().includes(wanted.toLowerCase()));
  const drawn: Drawn[] = [];
  const covered = new Set<number>();
  const isOpen = ({ requests }: Entry): boolean => !requests.every(({ entry }) => covered.has(entry));
  for (const entry of entries) {
    const passing = isOpen(entry) && drawn.length < maxDiagrams ? drawPassing(entry, sample.trace, options) : undefined;
    if (passing === undefined) continue;
    drawn.push(passing);
    for (const event of entry.requests.flatMap(({ events }) => events)) covered.add(event);
  }
  const why = drawn.length < maxDiagrams ? NO_DRAWING : 'raise --max-diagrams or use --entry';
  const labels = new Set(entries.filter(isOpen).map(({ label }) => label.replace(/\(.*/su, '')));
  return {
    diagrams: Array.from(fileNamesOf(drawn), ([one, name]) => ({
      name,
      text: one.text,
      sample: one.sample,
      requests: one.requests.length,
    })),
    notes: Array.from(labels, (label) => `cannot draw "${label}": ${why}`),
  };
}

const NO_DRAWING = 'it is in no sequence that the log passes; record a "traceId" on each message, or draw it by hand';

function entriesOf(division: Trace): Entry[] {
  // Requests that cross each other look like a call and its reply, until their runs are known.
  const events = inferKinds(division.events);
  const named = withRoleNames({ ...division, events });
  const tree = sampleOf(withInferredParents(withCertainReplies(named)), Infinity).tree();
  return entryPointsOf(tree, requestsOf(tree)).map((entry) => ({ ...entry, tree, groups: named.names }));
}

function drawPassing(entry: Entry, trace: Trace, options: RecordOptions): Drawn | undefined {
  const texts = drawingsOf(entry, options).map((drawing) => printMermaid(toDiagram(drawing, entry.label)));
  for (const text of new Set(texts)) {
    const sample = checkSample(text, (contract) => sampleCheckOf(checkWithoutHints(contract, trace, QUICK)));
    if (sample.outcome === 'conforms') return { ...entry, text, sample };
  }
  return undefined;
}

/** The strictest first. */
function drawingsOf(
  { tree, requests, groups }: Entry,
  { internal = false, maxCalls = CALLS_MAX }: RecordOptions,
): Drawing[] {
  // The runs are a guess, so their counts are not drawn.
  const blocks = discover(tree, requests, { hasInternal: internal, namesIds: false, isFlow: false, isPlain: true });
  const drawing = labelled(blocks, 'request');
  // One arrow checks nothing.
  if (drawnArrows(drawing).length < 2) return [];
  const texts = drawnArrows(drawing).flatMap(({ kind, text }) => (kind === 'reply' ? [] : text));
  return texts.length > Math.min(maxCalls, REPEATS_MAX * new Set(texts).size) ? [] : fanOutVersions(drawing, groups);
}
