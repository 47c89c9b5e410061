/** Copies a project's own traces as call records, so that a span's class or module can be its participant. */
import { readdir } from 'node:fs/promises';
import { isAbsolute, join, posix, relative, sep } from 'node:path';
import type { Span } from '../../../sources/span-files/index.ts';
import type { SourceUnit } from '../../../core/trace/index.ts';
import type { RecordingPlan } from './protocol.ts';
import { readRecords } from './record-file.ts';
import { callOf, functionOf, recordsOf, textOf, writeRecords, type SpanCall, type SpanCode } from './span-records.ts';

/** Takes the batches that no recorder claimed. */
export interface SpanCopier {
  readonly add: (spans: readonly Span[]) => void;
  /** Writes a record file for each process. Call it after the recorders have written theirs. */
  readonly finish: () => Promise<void>;
}

type FindFile = (owner: string | undefined, name: string) => string | undefined;
type TracedCall = SpanCall & Pick<Span, 'traceId'>;

interface SpanProcess {
  readonly language: string;
  readonly pid: number;
  readonly calls: Map<string, TracedCall>;
}

/** Copies the traces that have a span with a function's name, unless a recorder saw the calls of their process. */
export function createSpanCopier(plan: RecordingPlan, source: readonly SourceUnit[]): SpanCopier {
  const findFile = fileFinder(source);
  const processes = new Map<string, SpanProcess>();
  const tracesWithCode = new Set<string>();
  return {
    add: (spans) => {
      for (const span of spans) {
        const { resource, traceId } = span;
        const found = processes.get(resource.process) ?? {
          language: textOf(resource, 'telemetry.sdk.language') ?? 'unknown',
          pid: Number(textOf(resource, 'process.pid')) || 0,
          calls: new Map<string, TracedCall>(),
        };
        processes.set(resource.process, found);
        const call = callOf(span);
        // On a request or a statement, these attributes name the code around it.
        const code = call.code === undefined && call.http === undefined ? codeOf(span, plan.root, findFile) : undefined;
        if (code !== undefined) tracesWithCode.add(traceId);
        found.calls.set(span.spanId, { ...call, code: code ?? call.code, traceId });
      }
    },
    finish: async () => {
      if (tracesWithCode.size === 0) return;
      const recorded = await recordedPids(plan.folder);
      for (const [at, { language, pid, calls }] of [...processes.values()].entries()) {
        const spans = [...calls.values()].filter(({ traceId }) => tracesWithCode.has(traceId));
        if (spans.length === 0 || recorded.has(pid)) continue;
        await writeRecords(
          join(plan.folder, `spans-${at}.ndjson`),
          [{ kind: 'process', language, pid }],
          recordsOf(spans),
        );
      }
    },
  };
}

function codeOf(span: Span, root: string, findFile: FindFile): SpanCode | undefined {
  const found = functionOf(span);
  if (found === undefined) return undefined;
  const path = textOf(span, 'code.file.path', 'code.filepath');
  const line = Number(textOf(span, 'code.line.number', 'code.lineno'));
  const owner = /[\p{L}\p{N}_-]+(?=\)?$)/u.exec(found.namespace)?.[0];
  const given = path !== undefined && isAbsolute(path) ? relative(root, path).replaceAll(sep, '/') : path;
  const file = given === undefined || given.startsWith('../') ? findFile(owner, found.name) : given;
  return {
    name: found.name,
    ...(owner !== undefined && { owners: [owner] }),
    ...(file !== undefined && { file, ...(line > 0 && { line }) }),
  };
}

/** Most spans name no file, or one on a build server. The file is the one that declares the function in that owner. */
function fileFinder(source: readonly SourceUnit[]): FindFile {
  const files = new Map<string, string | undefined>();
  const isOwner = ({ file, owners }: SourceUnit, owner: string): boolean =>
    [...owners, posix.parse(file).name, posix.basename(posix.dirname(file))].includes(owner);
  return (owner = '', name) => {
    const key = `${owner} ${name}`;
    if (!files.has(key))
      files.set(key, source.find((unit) => unit.functions.includes(name) && isOwner(unit, owner))?.file);
    return files.get(key);
  };
}

/** The processes in which a recorder saw a function call. */
async function recordedPids(folder: string): Promise<ReadonlySet<number>> {
  const pids = new Set<number>();
  for (const file of (await readdir(folder)).filter((name) => name.endsWith('.ndjson'))) {
    let pid = 0;
    for await (const records of readRecords(join(folder, file))) {
      pid = records.find((record) => record.kind === 'process')?.pid ?? pid;
      if (!records.some(({ kind }) => kind === 'code')) continue;
      pids.add(pid);
      break;
    }
  }
  return pids;
}
