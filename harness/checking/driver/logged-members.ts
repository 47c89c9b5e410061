/** The members that only the files of a trace know: by a log of their own, or by a line that is no arrow. */
import { withMembers } from '../../core/checker/matching/members.ts';
import { idleMemberNotes, namedIn, type Sign } from '../../core/checker/summary/idle-members.ts';
import type { Contract } from '../../core/contract/index.ts';
import { rotatedFileOf, type Log, type Trace } from '../../core/trace/index.ts';
import { withNotes, type SpecVerdict } from '../../core/verdict/index.ts';

/** Adds a note for each group that lacks such a member. */
export function reviewMembers(verdict: SpecVerdict, contract: Contract, trace: Trace): SpecVerdict {
  const log = trace.lines?.log;
  if (verdict.groups === undefined || log === undefined) return verdict;
  const signs = [
    ownLogs(log),
    namedIn('a line of the log', () => [...log.mentions, ...log.sample.map(({ text }) => text)]),
  ];
  return withNotes(verdict, idleMemberNotes(withMembers(contract, trace.events), trace.events, signs));
}

/** `logs/cache-3.log.1`, and the container `prod/cache-3` in a collector's file. */
const ownLogs = ({ sources, store }: Log): Sign => ({
  how: 'its own log',
  namesFor: () => [
    ...sources.flatMap((source) =>
      rotatedFileOf(source)
        .log.replace(/\.\w+$/u, '')
        .split(/[\\/]/u)
        .slice(-2),
    ),
    ...store.streams.flatMap(({ writer }) => writer?.split('/') ?? []),
  ],
});
