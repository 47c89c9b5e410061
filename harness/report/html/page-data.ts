import { counted } from '../../core/base/text/index.ts';
import { shortened } from '../disclosure/long-text.ts';
import type { OutlinedRun } from '../failures/repeated-runs.ts';
import {
  arrowName,
  instanceName,
  instanceTotal,
  latencyText,
  milliseconds,
  statusMeaning,
} from '../wording/summary.ts';
import { withUniqueNames } from '../wording/unique-names.ts';
import { inAllScenarios, type ArrowTotal } from './arrow-totals.ts';
import { detailOf, detailWithoutRun } from './instance-detail.ts';
import type { Fact, PageData, PageInstance, PageSpec } from './model.ts';
import { clip, NAME_LENGTH_MAX, Packer } from './packer.ts';
import { outlinePacker } from './run-outline.ts';
import { packScenarios } from './scenario-data.ts';
import type { SpecView } from './spec-view.ts';

/**
 * The embedded data grows in four stages, each until it has the given size: the list of instances, then events with
 * their attributes, then events alone, then outlines of the other instances. The page says what was left out.
 */
const LIST_BYTES_MAX = 2_000_000;
const ATTRIBUTES_BYTES_MAX = 3_000_000;
const DATA_BYTES_MAX = 7_000_000;
const OUTLINES_BYTES_MAX = 9_000_000;

interface Entry {
  readonly view: SpecView;
  readonly verdict: OutlinedRun;
  readonly instance: PageInstance;
  /** Entries with a lower rank get space first. */
  readonly rank: number;
}

/** Builds the data for the page's script, within the size limits. */
export function pageDataOf(views: readonly SpecView[], traceUrl: string | undefined): PageData {
  const entries = views.map(entriesOf);
  const packer = new Packer();
  const listed = new Set<Entry>();
  for (const entry of entries.flat().sort((a, b) => a.rank - b.rank)) {
    if (packer.bytes > LIST_BYTES_MAX) break;
    packer.count(entry.instance);
    listed.add(entry);
  }
  for (const { view, verdict, instance } of [...listed].filter((entry) => entry.verdict.outline === undefined)) {
    if (packer.bytes > DATA_BYTES_MAX) break;
    instance.detail = packer.pack(detailOf(view, verdict, { isBrief: packer.bytes > ATTRIBUTES_BYTES_MAX }));
  }
  const packOutline = outlinePacker(packer);
  for (const { view, verdict, instance } of listed) {
    if (packer.bytes > OUTLINES_BYTES_MAX) break;
    instance.detail ??= packOutline(view, verdict);
  }
  const specs = packScenarios(views, packer).map(({ view, scenarios }, index) => {
    const instances = (entries[index] ?? []).filter((entry) => listed.has(entry)).map(({ instance }) => instance);
    const unmatched = packer.bytes > OUTLINES_BYTES_MAX ? undefined : detailWithoutRun(view);
    return pageSpecOf(view, { instances, scenarios, unmatched: unmatched && packer.pack(unmatched) });
  });
  return { specs: withUniqueNames(specs), tables: packer.tables, traceUrl: traceUrl ?? null };
}

const CONFORMING_EXAMPLES = 20;

/** Ranks take turns between causes, so a rare cause keeps its events. Most conforming instances come last. */
function entriesOf(view: SpecView): readonly Entry[] {
  const failing = view.causes.flatMap(({ instances }, cause) =>
    instances.map((verdict, rank) => ({ verdict, cause, rank })),
  );
  const conforming = view.spec.instances
    .filter(({ outcome }) => outcome === 'conforms')
    .map((verdict, rank) => ({ verdict, cause: -1, rank: rank < CONFORMING_EXAMPLES ? rank : 1e9 + rank }));
  const named = [...failing, ...conforming].map((one) => ({
    ...one,
    name: shortened(instanceName(one.verdict), NAME_LENGTH_MAX),
  }));
  return withUniqueNames(named).map(({ verdict, cause, rank, name }) => ({
    view,
    verdict,
    rank,
    instance: { name, outcome: verdict.outcome, cause },
  }));
}

const pageSpecOf = (view: SpecView, runs: Pick<PageSpec, 'instances' | 'scenarios' | 'unmatched'>): PageSpec => ({
  id: view.id,
  address: view.address,
  noun: view.noun,
  name: shortened(view.name, NAME_LENGTH_MAX),
  title: clip(view.diagram?.title ?? ''),
  file: view.spec.spec.file,
  outcome: view.spec.outcome,
  participants: (view.diagram?.participants ?? []).map(({ id, label, kind }) => ({ id, label: clip(label), kind })),
  arrows: view.arrows.map((arrow) => ({
    name: clip(arrowName(arrow)),
    file: arrow.file,
    line: arrow.line,
    difference: clip([arrow.reason ?? [], arrow.sent ?? []].flat().join(' ')),
    facts: arrowFacts(view, arrow),
  })),
  causes: view.causes.map(({ title }) => clip(title)),
  // The other runs of a grid are in its squares.
  unlisted: view.grid === undefined ? instanceTotal(view.spec) - runs.instances.length : 0,
  ...runs,
});

function arrowFacts({ noun, grid }: SpecView, arrow: ArrowTotal): readonly Fact[] {
  const meaning = statusMeaning(arrow);
  const failures = arrow.status === 'violates' ? ` in ${counted(arrow.failures, noun)}` : '';
  const { reason = meaning, slowestMs } = arrow;
  const latencies = slowestMs === undefined ? latencyText(arrow) : [`max ${milliseconds(slowestMs)}`];
  const scope = inAllScenarios(grid);
  return [
    ['Location', `${arrow.file}:${arrow.line}`],
    [`Result${scope}`, meaning + failures + (reason === meaning ? '' : `: ${clip(reason)}`)],
    [`Matched${scope}`, `${counted(arrow.events, 'event')} in ${counted(arrow.instances, noun)}`],
    ...latencies.map((text): Fact => [`Latency${scope}`, text]),
  ];
}
