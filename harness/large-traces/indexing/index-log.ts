/** Reads a large log without senders and receivers once, and indexes its events for one diagram at a time. */
import { hasErrors } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { createFindings } from '../../core/trace/findings.ts';
import { convertLog, factsOfLog, isLogOfLines, LogReader, type Log } from '../../core/trace/log-lines/index.ts';
import { LINE_CHARS_MAX } from '../../core/trace/read-trace.ts';
import { textsOf } from '../../sources/files/index.ts';
import { IndexWriter } from './index-writer.ts';
import { arranged, checkOrder, headsOf, type ByteSource, type IndexedTrace, type IndexOptions } from './read-index.ts';
import { TraceIndex } from './trace-index.ts';

/** Undefined unless the files are such a log. */
export async function readLargeLog(files: readonly ByteSource[], options: IndexOptions): Promise<Log | undefined> {
  const limits = { lineCharsMax: LINE_CHARS_MAX, ...options };
  if (!isLogOfLines(await headsOf(files), limits)) return undefined;
  const reader = new LogReader(
    files.map(({ name }) => name),
    { ...limits, keepsAll: false },
  );
  for (const { name, bytes } of files) {
    const file = reader.open(name);
    for await (const text of textsOf(bytes())) {
      file.push(text);
      options.onProgress(reader.recordCount);
    }
    file.end();
  }
  return reader.end();
}

/** The events, their order and the diagnostics are those of `traceOfLog`. */
export function indexLog(log: Log, contract: Contract, options: IndexOptions): IndexedTrace<void> {
  const name = log.sources.join(', ');
  const createList = (): IndexWriter => new IndexWriter(new TraceIndex(name, options.projection));
  const { list, arrangement, facts, diagnostics, again } = convertLog(log, [contract], createList);
  const { writer, ...merged } = arranged(list, hasErrors(diagnostics) ? undefined : arrangement);
  const findings = createFindings(name);
  checkOrder(writer.index, findings, options);
  const errors = findings.all().filter(({ severity }) => severity === 'error');
  const reread: IndexedTrace<void>['reread'] = (lines, take) => {
    again(lines, ({ event, ...place }, number) => {
      take({ ...place, event: arrangement?.finish(event, number) ?? event });
    });
  };
  const summary = { ...factsOfLog(facts), ...merged, diagnostics: [...diagnostics, ...errors] };
  return { index: writer.index, summary, hasOneEventPerLine: false, reread };
}
