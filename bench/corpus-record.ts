// `node bench/corpus-record.ts FOLDER [OUT]`: records diagrams from every span file below FOLDER, and measures what
// they catch and what they wrongly reject. OUT receives the diagrams.
import { createReadStream, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { check } from '../harness/checking/driver/index.ts';
import { compileContract } from '../harness/sources/index.ts';
import type { Contract } from '../harness/core/contract/index.ts';
import { readDocument } from '../harness/notations/index.ts';
import { recordDiagrams, type RecordedDiagram } from '../harness/authoring/record/index.ts';
import { readSpans, traceOfSpans, type Span } from '../harness/sources/span-files/index.ts';
import { drop, repeat } from '../harness/authoring/strength/index.ts';

const FOLDS = 5;
const MUTATED_REQUESTS_MAX = 5;

type Request = readonly Span[];
type Counts = Record<'diagrams' | 'accepting' | 'deleted' | 'doubled' | 'calls' | 'unseen' | 'rejected', number>;

const [folder, out] = process.argv.slice(2);
if (folder === undefined) throw new Error('Usage: node bench/corpus-record.ts FOLDER [OUT]');
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.gz'));
if (files.length === 0) throw new Error(`${folder} has no .gz files of spans.`);

const rows: Record<string, Counts> = {};
const total: Counts = { diagrams: 0, accepting: 0, calls: 0, deleted: 0, doubled: 0, unseen: 0, rejected: 0 };
for (const file of files.sort()) {
  const name = join(folder, file);
  const spans = (await readSpans({ name, read: () => createReadStream(name) })).value;
  const requests = requestsOf(spans);
  const { diagrams, notes } = recordDiagrams(traceOfSpans(spans));
  const accepting = diagrams.filter(({ sample }) => sample.outcome === 'conforms').length;
  const row = { diagrams: diagrams.length, accepting, ...mutate(diagrams, requests), ...holdOut(requests) };
  rows[file] = row;
  for (const key of Object.keys(total) as (keyof Counts)[]) total[key] += row[key];
  for (const note of notes) console.log(`${file}: ${note}`);
  if (out === undefined) continue;
  mkdirSync(out, { recursive: true });
  for (const one of diagrams) writeFileSync(join(out, `${file.replace(/\W+/gu, '-')}-${one.name}.mmd`), one.text);
}
console.table({ ...rows, total });

/** A request may continue in a linked trace. Without that trace it would be incomplete, and so not a correct request. */
function requestsOf(spans: readonly Span[]): readonly Request[] {
  const origins = new Map(spans.flatMap(({ traceId, links }) => links.map((link) => [traceId, link.traceId] as const)));
  const requests = new Map<string, Span[]>();
  for (const span of spans) {
    const id = origins.get(span.traceId) ?? span.traceId;
    requests.set(id, [...(requests.get(id) ?? []), span]);
  }
  return [...requests.values()];
}

function contractsOf(diagrams: readonly RecordedDiagram[]): readonly Contract[] {
  return diagrams.flatMap(({ text }) =>
    readDocument(text, 'recorded.mmd').value.map((one) => compileContract(one, []).value),
  );
}

/** Deletes and doubles each nested call, drawn or not. A mutant is checked beside its original, so no service vanishes. */
function mutate(
  diagrams: readonly RecordedDiagram[],
  requests: readonly Request[],
): Pick<Counts, 'calls' | 'deleted' | 'doubled'> {
  const counts = { calls: 0, deleted: 0, doubled: 0 };
  const contracts = contractsOf(diagrams);
  const stride = Math.ceil(requests.length / MUTATED_REQUESTS_MAX);
  for (const spans of requests.filter((_, at) => at % stride === 0)) {
    const trace = traceOfSpans(spans);
    const passed = contracts.filter((contract) => check(contract, trace).outcome === 'conforms');
    if (passed.length === 0) continue;
    const moved = <T extends { traceId: string }>(one: T): T => ({ ...one, traceId: `ffff${one.traceId.slice(4)}` });
    const original = spans.map((span) => ({ ...moved(span), links: span.links.map(moved) }));
    const both = traceOfSpans([...original, ...spans]);
    const isCaught = (events: typeof both.events): boolean =>
      passed.some((contract) => check(contract, { ...both, events }).outcome === 'violates');
    for (const call of both.events) {
      const { kind, parent, traceId, span } = call.event;
      if (kind === 'reply' || kind === 'self' || parent === undefined || span?.isHousekeeping === true) continue;
      if (!spans.some((own) => own.traceId === traceId)) continue;
      counts.calls += 1;
      counts.deleted += Number(isCaught(drop(both.events, call)));
      counts.doubled += Number(isCaught(repeat(both.events, call)));
    }
  }
  return counts;
}

/** Cross-validation. A request counts if a diagram applies to it, and is rejected unless it conforms. */
function holdOut(requests: readonly Request[]): Pick<Counts, 'unseen' | 'rejected'> {
  const counts = { unseen: 0, rejected: 0 };
  for (let fold = 0; fold < FOLDS && requests.length >= FOLDS; fold += 1) {
    const { diagrams } = recordDiagrams(traceOfSpans(requests.filter((_, at) => at % FOLDS !== fold).flat()));
    const unseen = traceOfSpans(requests.filter((_, at) => at % FOLDS === fold).flat());
    for (const contract of contractsOf(diagrams)) {
      const { instances, unlisted = 0 } = check(contract, unseen);
      counts.unseen += instances.length + unlisted;
      counts.rejected += instances.filter(({ outcome }) => outcome !== 'conforms').length;
    }
  }
  return counts;
}
