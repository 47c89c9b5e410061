import type { Contract } from '../../contract/index.ts';
import type { Trace } from '../../trace/index.ts';
import { asNotes, type InstanceVerdict, type Note } from '../../verdict/index.ts';
import { ASSIGNMENT_DEPENDENT_KINDS } from '../violations/downgrade.ts';
import { nameArrow } from '../violations/messages.ts';
import { type MatchedLog, lifelinesOfLog } from './events.ts';
import { hasCountableRuns } from './instance.ts';
import { unobservablePreconditions } from './preconditions.ts';
import { declinedRules } from './supports.ts';

/** Warns about unusable or absent logs, and about the parts of the contract that were not checked. */
export function logWarnings(
  contract: Contract,
  logs: ReadonlyMap<string, Trace>,
  matchedLogs: readonly MatchedLog[],
): Note[] {
  const unknown = [...logs.keys()].filter((name) => lifelinesOfLog(contract, name) === null);
  const logged = new Set([...logs.keys()].flatMap((name) => lifelinesOfLog(contract, name) ?? []));
  const hidden = contract.lifelines.filter((_, index) => !logged.has(index)).map(({ id }) => id);
  const skipped = declinedRules(contract);
  const unobservable = unobservablePreconditions(contract, matchedLogs).map((message) =>
    nameArrow(contract.drawn, contract.messages[message]?.drawn ?? null),
  );
  const aboutLogs = [
    ...unknown.map((name) => `the log "${name}" belongs to no participant of this diagram`),
    ...emptyLogWarning([...logs].flatMap(([name, { events }]) => (events.length === 0 ? [name] : []))),
    ...(hidden.length === 0 ? [] : [`unobserved, because they have no log: ${hidden.join(', ')}`]),
  ];
  return [
    ...asNotes('advice', aboutLogs),
    ...asNotes(
      'unrecorded',
      unobservable.length === 0 ? [] : [`no log could record these preconditions: ${unobservable.join(', ')}`],
    ),
    ...asNotes(
      'unread-rule',
      skipped.length === 0 ? [] : [`not checked without a common clock: ${skipped.join(', ')}`],
      { subjects: skipped },
    ),
  ];
}

/** An empty log is valid, but the user may have named the wrong file. */
function emptyLogWarning(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [names.length === 1 ? `the log of ${names.join()} is empty` : `the logs of ${names.join(', ')} are empty`];
}

/** Warns if the logs hold several runs, or if a violation might be an undetected second run. */
export function runWarnings(contract: Contract, instances: readonly InstanceVerdict[]): string[] {
  const repeatedCount = instances.filter(({ finding }) => finding?.kind === 'possible-runs').length;
  const mayBeSecondRun =
    contract.runs !== 'once' &&
    instances.some(({ violations }) => violations.some(({ kind }) => ASSIGNMENT_DEPENDENT_KINDS.includes(kind)));
  return [
    ...(repeatedCount === 0
      ? []
      : [
          `the logs contain several consecutive runs of the diagram${repeatedCount === 1 ? '' : `, in ${repeatedCount} instances`}`,
        ]),
    ...(mayBeSecondRun && contract.key.length > 0 && !hasCountableRuns(contract)
      ? [
          'an instance was checked as one run, because a second run of this diagram would look like another loop iteration',
        ]
      : []),
  ];
}
