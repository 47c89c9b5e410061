/** Plants faults in a log by editing its lines, so that the phrases and the run ID of a binding are put to the test too. */
import { groupsOf } from '../../core/base/collections/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { traceOfLog, type Log, type Trace } from '../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { areConcurrent, pathTestOf, type Fault, type FaultKind, type PlantedFault, type Planting } from './faults.ts';

/** So many records are checked for one contract, over all faults. */
const RECORDS_MAX = 60_000;

/** A line of a run. `at` is its place in the sample. */
interface RunLine {
  readonly arrow: number;
  readonly at: number;
}

/** A fault, and the places of the sample's records with it. */
interface LineEdit {
  readonly kind: FaultKind;
  readonly arrow: number;
  readonly edit: (all: readonly number[]) => readonly number[];
}

/** Drops, doubles and swaps one line of each arrow, unless the diagram (`drawn`) allows that. `log` is that of `trace`. */
export function plantLineFaults(drawn: Contract, trace: Trace, log: Log, { instances }: SpecVerdict): Planting {
  const conforming = instances.filter(({ outcome }) => outcome === 'conforms');
  const runs = groupsOf(conforming, ({ taken }) => Object.keys(taken).join()).map(([run]) => linesOf(run, log));
  const all = groupsOf(
    runs.flatMap((run) => editsOf(run, drawn, log)),
    ({ kind, arrow }) => `${kind} ${arrow}`,
  );
  const faults = all.slice(0, RECORDS_MAX / log.sample.length).map(([{ kind, arrow, edit }]): PlantedFault => {
    const faulty = (): Trace => {
      const numbers = Int32Array.from(edit(log.sample.map(({ number }) => number)));
      return { ...trace, ...traceOfLog({ ...log, candidates: new Map(), numbers }, []).value };
    };
    return { kind, arrow, correct: trace, faulty };
  });
  return { faults, omitted: all.length - faults.length };
}

/** An arrow that the binding leaves out has no line to edit, and any number of it passes. */
export const unloggedFaults = ({ drawn, messages }: Contract): readonly Fault[] =>
  drawn
    .filter(({ index }) => messages.every((message) => message.drawn !== index))
    .flatMap(({ index: arrow }) => [
      { kind: 'dropped', arrow },
      { kind: 'doubled', arrow },
    ]);

/** The first line of each arrow. */
function linesOf({ timeline = [] }: InstanceVerdict, { sample }: Log): readonly RunLine[] {
  const lines = timeline.flatMap(({ arrow, event }) => {
    const at = sample.findLastIndex(({ source, line }) => source === event.source && line <= event.line);
    return arrow === null || at < 0 ? [] : { arrow, at };
  });
  return groupsOf(lines, ({ arrow }) => arrow).map(([first]) => first);
}

function editsOf(run: readonly RunLine[], drawn: Contract, { sample, store }: Log): readonly LineEdit[] {
  const allows = pathTestOf(drawn, run);
  const arrows = run.map(({ arrow }) => arrow).sort((one, other) => one - other);
  // Only times order two writers, so their lines have no places to exchange.
  const writerAt = (at: number): number => store.streamNumberAt(Number(sample[at]?.number));
  return run.flatMap(({ arrow, at }, place) => {
    const next = run.slice(place + 1).find((one) => one.at > at && writerAt(one.at) === writerAt(at));
    const edits: (LineEdit | false)[] = [
      !allows(arrows.filter((one) => one !== arrow)) && { kind: 'dropped', arrow, edit: (all) => all.toSpliced(at, 1) },
      !allows(arrows.flatMap((one) => (one === arrow ? [one, one] : one))) && {
        kind: 'doubled',
        arrow,
        edit: (all) => all.toSpliced(at, 0, Number(all[at])),
      },
      next !== undefined &&
        isOrdered(drawn, arrow, next.arrow) && {
          kind: 'swapped',
          arrow,
          edit: (all) => all.with(at, Number(all[next.at])).with(next.at, Number(all[at])),
        },
    ];
    return edits.filter((edit) => edit !== false);
  });
}

/** A diagram orders only what a participant does after its part in the earlier arrow. */
function isOrdered(contract: Contract, earlier: number, later: number): boolean {
  const [one, other] = [contract.drawn[earlier], contract.drawn[later]];
  return [one?.from, one?.to].includes(other?.from) && !areConcurrent(contract, earlier, later);
}
