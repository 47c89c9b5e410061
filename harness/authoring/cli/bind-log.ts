/** `asdrawn bind` for a log's lines. It continues from the binding that exists. */
import { fail } from './generate/sample-input.ts';
import { writeOutput } from '../../cli/gate/write-output.ts';
import { stopOnProblem } from '../../cli/lifecycle/stop.ts';
import { usualFileOf } from '../../cli/files/binding-file.ts';
import { withLimitedHeapGrowth } from '../../cli/streaming/heap-growth.ts';
import { readBinding } from '../../core/contract/index.ts';
import { printable } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Log, Trace } from '../../core/trace/index.ts';
import { exists, problem, readText, type Problem } from '../../cli/files/files.ts';
import type { Io } from '../../cli/io.ts';
import { firstTextOf, isOpen, mergeBindings, studyOf, summaryOf, type LogProposal } from '../bind/index.ts';
import { outlookOf, proposalIn, withProposals } from '../review/index.ts';
import { listLines, paragraph } from './generate/binding-summary.ts';
import { outlookLines } from './review/log-text.ts';

/** What one command binds. `outputs` has the binding of each file with `wanted` diagrams. */
export interface Job {
  readonly wanted: readonly Diagram[];
  readonly all: readonly Diagram[];
  readonly outputs: ReadonlyMap<string, string>;
  readonly isForced: boolean;
  /** They name the diagram and the log in another command. */
  readonly args: string;
}

/** Writes each binding, and says what to do next. `log` is that of `trace`. Returns the exit code. */
export async function bindToLog(
  { io, print }: { readonly io: Io; readonly print: Io['out'] },
  { wanted, all, outputs, isForced, args }: Job,
  trace: Trace,
  log: Log,
): Promise<number> {
  const proposals: LogProposal[] = [];
  for (const [file, out] of outputs) {
    const task = {
      diagrams: wanted.filter((diagram) => diagram.file === file),
      isOneOfSeveral: all.filter((diagram) => diagram.file === file).length > 1,
      source: (await exists(out)) ? out : await usualFileOf(file),
      isForced,
    };
    const bound = await withLimitedHeapGrowth((onRecords) => {
      onRecords(log.recordCount);
      return bindLog(task, trace, log);
    });
    if ('problem' in bound) return fail(io, bound);
    const summary = bound.proposals.map((one) => logSummary(one, `${io.command} review ${args}`)).join('');
    if (out === '-') {
      print(bound.text);
      io.err(summary);
      return 0;
    }
    io.out(summary);
    stopOnProblem(io, await writeOutput({ err: io.out }, out, { kind: 'draft', content: bound.text }));
    io.out(`written: ${printable(out)}\n`);
    proposals.push(...bound.proposals);
  }
  io.out(nextAfterLog(io, proposals, args));
  return 0;
}

/** The diagrams of one file. */
interface LogTask {
  readonly diagrams: readonly Diagram[];
  /** The file has other diagrams, too. */
  readonly isOneOfSeveral: boolean;
  /** The binding to continue from. It need not exist. */
  readonly source: string;
  /** These diagrams start anew. */
  readonly isForced: boolean;
}

/** The new text of a binding file, and what is proposed for each diagram. */
interface BoundLog {
  readonly text: string;
  readonly proposals: readonly LogProposal[];
}

async function bindLog(task: LogTask, trace: Trace, log: Log): Promise<BoundLog | Problem> {
  const { diagrams, isOneOfSeveral, source, isForced } = task;
  const isKept = (await exists(source)) && (isOneOfSeveral || !isForced);
  const existing = isKept ? await readText(source) : '';
  if (typeof existing !== 'string') return existing;
  const [error] = readBinding(existing, source).diagnostics.filter(({ severity }) => severity === 'error');
  if (error !== undefined) return { problem: error };
  const studies = diagrams.map((diagram) => studyOf(diagram, trace, log));
  const text = studies.reduce<string | null>((before, study) => {
    if (before === null) return null;
    if (!isForced) return withProposals({ text: before, study, isOneOfSeveral });
    return mergeBindings(before, study.diagram, firstTextOf(proposalIn('', study), isOneOfSeveral));
  }, existing);
  if (text === null)
    return problem('CLI503', source, 'this file is not valid YAML', 'fix it, or start anew with --force');
  return { text, proposals: studies.map((study) => proposalIn(text, study)) };
}

/** What was taken, and what the sample does with the proposals. `review` is the command that reviews it. */
function logSummary(proposal: LogProposal, review: string): string {
  const { name } = proposal.study.diagram;
  const outlook = outlookLines(outlookOf(proposal), review, !proposal.plans.some(isOpen));
  const { arrows, matched, open, unseen, unobservable } = summaryOf(proposal);
  const counts = [
    `${matched} of ${arrows} arrows have their lines`,
    ...listLines('to review', open),
    ...listLines('never seen', unseen),
    ...listLines('not logged, so not checked', unobservable),
  ];
  return paragraph(`${name}: ${counts.join('; ')}`, outlook);
}

/** The last line of `bind`. `args` name the diagram and the log. */
function nextAfterLog(io: Io, proposals: readonly LogProposal[], args: string): string {
  const isOpenLeft = proposals.some(({ plans }) => plans.some(isOpen));
  const why = isOpenLeft ? 'to see one run with the proposed lines, and to answer: ' : '';
  return `next: ${printable(`${why}${io.command} ${isOpenLeft ? 'review' : 'check'} ${args}`)}\n`;
}
