/** Collects the spans of each JVM, and writes them as call records. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { Span } from '../../../../sources/span-files/index.ts';
import type { GapRecord, RecordingPlan, TestRecord } from '../protocol.ts';
import { RESULTS_SUFFIX, type ResultRecord, type RunRecord } from '../result-protocol.ts';
import { recordsOf, textOf, writeRecords, type SpanCall } from '../span-records.ts';
import type { JavaClasses } from './classes.ts';
import { createSpanReader, fileOf, testOf } from './spans.ts';

const NO_JVM =
  'no JVM that runs Java tests was recorded: Gradle skips tests that are up to date (add --rerun), Maven must fork its tests (forkCount above 0), and JAVA_TOOL_OPTIONS must reach them';

/** A span that is not a root must have its parent in the same JVM. */
type JavaCall = SpanCall & { readonly isRoot: boolean };

/** The part of a Java recorder that receives spans. */
export interface JavaRecording {
  /**
   * Takes a batch from the receiver. Returns false unless it comes from an agent that we attached: the spans of a
   * project's own agent stay in its trace.
   */
  readonly claim: (spans: readonly Span[]) => boolean;
  /** Writes a record file for each JVM. Call it after the last batch. */
  readonly finish: () => Promise<void>;
}

/** `folder` has a status file for each JVM, which the launcher creates and the extension appends to. */
export function createRecording(plan: RecordingPlan, classes: JavaClasses, folder: string): JavaRecording {
  const read = createSpanReader(classes, plan.callsMax);
  const received = new Map<string, Map<string, JavaCall>>();
  return {
    claim: (spans) => {
      let isOurs = spans.length > 0;
      for (const span of spans) {
        const status = textOf(span.resource, 'asdrawn.java.jvm');
        isOurs &&= status !== undefined && span.resource.attributes['asdrawn.java.shared'] !== true;
        if (status === undefined) continue;
        // An exporter may send a batch again.
        const calls = received.get(basename(status)) ?? new Map<string, JavaCall>();
        const isRoot = span.attributes['asdrawn.java.test'] !== undefined;
        received.set(basename(status), calls.set(span.spanId, { ...read(span), isRoot }));
      }
      return isOurs;
    },
    finish: async () => {
      const jvms = (await readdir(folder)).filter((file) => file.endsWith('.jvm'));
      for (const jvm of jvms) {
        const calls = received.get(jvm) ?? new Map<string, never>();
        const pid = Number.parseInt(jvm, 10);
        const status = await readFile(join(folder, jvm), 'utf8');
        const gaps = gapsOf(status, { pid, count: calls.size, classes });
        const gap = 'an enclosing call did not end before its JVM did';
        const spans = [...calls.values()].map((call) =>
          call.isRoot || calls.has(call.parentSpanId ?? '') ? call : { ...call, gap },
        );
        await writeRecords(
          join(plan.folder, `java-${jvm}.ndjson`),
          [{ kind: 'process', language: 'java', pid }],
          recordsOf(spans),
          testsOf(status, classes),
          gaps,
        );
        const results = [...resultsOf(status, classes), ...lossesOf(status, gaps, spans)];
        const lines = results.map((record) => `${JSON.stringify(record)}\n`);
        await writeFile(join(plan.folder, `java-${jvm}${RESULTS_SUFFIX}`), lines.join(''));
      }
      await writeGaps(
        plan,
        plan.files.flatMap((file) => fileGaps(file, jvms.length > 0)),
      );
    },
  };
}

/** Writes the gaps that belong to no JVM. */
export async function writeGaps({ folder }: RecordingPlan, gaps: readonly GapRecord[]): Promise<void> {
  if (gaps.length > 0) await writeRecords(join(folder, 'java.ndjson'), gaps);
}

/** Without a JVM, only the Java participants are in doubt: the command may have run the tests of another language. */
function fileGaps(file: string, hasJvm: boolean): GapRecord[] {
  if (/\.(?:kt|scala|groovy)$/.test(file))
    return [{ kind: 'gap', file, reason: `${file} cannot be recorded: of the JVM languages, only Java is` }];
  return file.endsWith('.java') && !hasJvm ? [{ kind: 'gap', file, reason: NO_JVM }] : [];
}

/** Every test that ran, since one that made no call has no span. `recordsOf` uses the positive IDs. */
const testsOf = (status: string, classes: JavaClasses): TestRecord[] =>
  [...status.matchAll(/^test\t([^\t\r\n]+)/gmu)]
    .flatMap(([, text]) => testOf(text, classes) ?? [])
    .map((test, at) => ({ kind: 'test', id: -1 - at, ...test }));

const resultsOf = (status: string, classes: JavaClasses): ResultRecord[] =>
  [...status.matchAll(/^test\t(.+)\t(\w+)$/gmu)].flatMap(([, text, result]) => {
    const test = testOf(text, classes);
    return test === undefined ? [] : { kind: result === 'passed' || result === 'skipped' ? result : 'failed', ...test };
  });

/**
 * A JVM that could not start its agent, or that ran tests and lost spans, has cut the recording short. Another one, such
 * as a server, may be killed.
 */
function lossesOf(status: string, gaps: readonly GapRecord[], spans: readonly SpanCall[]): RunRecord[] {
  if (!status.startsWith('error') && spans.every(({ test }) => test === undefined)) return [];
  return gaps.filter(({ file }) => file === undefined).map(({ reason }) => ({ kind: 'loss', reason }));
}

function gapsOf(
  status: string,
  { pid, count, classes }: { pid: number; count: number; classes: JavaClasses },
): GapRecord[] {
  const lines = status.split(/\r?\n/).map((line) => line.split('\t'));
  const valueOf = (key: string): string | undefined => lines.find(([first]) => first === key)?.[1];
  const gaps = lines
    .filter(([key]) => key === 'class')
    .map(([, error = '', type = '']): GapRecord => {
      const file = fileOf(type, classes);
      return { kind: 'gap', reason: `${type} cannot be recorded: ${error}`, ...(file !== undefined && { file }) };
    });
  const [error, sent] = [valueOf('error'), valueOf('spans')];
  const withGap = (reason: string): GapRecord[] => [...gaps, { kind: 'gap', reason: `Java process ${pid} ${reason}` }];
  if (error !== undefined) return withGap(`cannot be recorded: ${error}`);
  if (sent === undefined) return withGap('was killed, is still running, or did not start its agent');
  return Number(sent) > count ? withGap(`lost ${Number(sent) - count} of its ${sent} spans`) : gaps;
}
