/** What the page has of a run whose events do not fit: the arrow and the place of each, so that a search finds it. */
import { outlineOf, type Outline, type OutlinedRun } from '../failures/repeated-runs.ts';
import { violationWords } from '../wording/summary.ts';
import { diagramMarks } from './instance-detail.ts';
import type { Detail, PackedDetail, PackedStep, Step } from './model.ts';
import type { Packer } from './packer.ts';
import type { SpecView } from './spec-view.ts';

/** Packs outlines. Runs with one stand-in and the same arrows differ only in their lines, so the rest is packed once. */
export function outlinePacker(packer: Packer): (view: SpecView, run: OutlinedRun) => PackedDetail {
  const byStandIn = new Map<unknown, Map<string, PackedDetail>>();
  return (view, run) => {
    const { outline = outlineOf(run), key, violations } = run;
    // A run has the very same `violations` as its stand-in.
    const packed = byStandIn.getOrInsertComputed(violations, () => new Map<string, PackedDetail>());
    const [, first, ...rest] = packed.getOrInsertComputed(
      `${view.id} ${run.outcome} ${run.expected.join()} ${shapeOf(outline)}`,
      () => packer.pack(detailOf(view, run, outline)),
    );
    const places = outline.map(([, , , line, column]) => (column === 0 ? line : ([line, column] as const)));
    const steps = first.map(([shape, label], at): PackedStep => [shape, label, places[at] ?? 0, null, null]);
    const detail: PackedDetail = [key['trace'] ?? '', steps, ...rest];
    packer.count({ detail });
    return detail;
  };
}

const shapeOf = (outline: Outline): string =>
  outline.map(([arrow, isViolating, file]) => `${arrow} ${isViolating} ${file}`).join('\n');

function detailOf(view: SpecView, run: OutlinedRun, outline: Outline): Detail {
  const [first] = run.violations;
  // The event quoted by a "missing" violation only revealed the gap.
  const blame =
    first === undefined || first.kind === 'missing' ? null : { tone: 'bad' as const, text: violationWords(first) };
  const steps = outline.map(([arrow, isViolating, file]): Step => ({
    ...drawnPartOf(view, run, arrow),
    mark: isViolating ? blame : null,
    source: file,
    ...{ line: 0, startMs: null, durationMs: null, attributes: [] },
  }));
  const note = `To keep the report small, this ${view.noun} has the diagram's labels and no values, and may be an excerpt. Check it on its own to see more.`;
  return { traceId: '', steps, marks: [...diagramMarks(view, run)], explanation: [['Note', note]], source: undefined };
}

function drawnPartOf(
  { spec, messages }: SpecView,
  { violations }: OutlinedRun,
  arrow: number,
): Pick<Step, 'from' | 'to' | 'kind' | 'arrow' | 'label'> {
  const drawn = spec.arrows[arrow];
  const { from, to } = { from: null, to: null, ...violations[0]?.event, ...drawn, ...messages[arrow] };
  if (drawn === undefined) return { from, to, kind: 'call', arrow: null, label: 'an event that is not drawn' };
  return { from, to, kind: drawn.style === 'dashed' ? 'reply' : 'call', arrow, label: drawn.text };
}
