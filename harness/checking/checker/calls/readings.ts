/** Chooses the function that an entry arrow means if its label does not name one, as a command line does not. */
import { getOrCompute } from '../../../base/collections/index.ts';
import type { CallNode } from './call-tree.ts';
import type { CheckedRun } from './check-run.ts';
import type { CallDiagram, Entry } from './diagram.ts';
import { textOfMessage, wordsOfName } from './names.ts';
import { lockedNames } from './paths/taken-paths.ts';

/** One of the functions that an entry may mean, and how well its runs fit the diagram. */
export interface Reading {
  readonly id: number;
  readonly entry: Entry;
  /** `Class.method()`, or a request with `*` for its IDs. */
  readonly name: string;
  /** Its first call, without the calls inside, and the test that made it. */
  readonly first: { readonly node: CallNode; readonly test: string | undefined };
  /** The messages inside the entry that its runs took. */
  readonly messages: Set<number>;
  violating: number;
  runs: number;
}

/** A participant with more files is a folder. */
const FILES_MAX = 3;

/** Collects the readings of a diagram's entries. */
export class Readings {
  readonly #diagram: CallDiagram;
  readonly #byEntry = new Map<Entry, Map<string, Reading>>();
  #count = 0;

  constructor(diagram: CallDiagram) {
    this.#diagram = diagram;
  }

  /** Counts a run towards the reading of its entry call. */
  add({ run: { entry }, kind, instance, taken }: CheckedRun, node: CallNode, test: string | undefined): Reading {
    const { role, owners = [], name: own } = node.call;
    const request = node.start.event.label.replace(/(?<=\/)[^/]*\d[^/]*/gu, '*');
    const name = role === 'request' ? request : `${[...owners.slice(0, 1), own].join('.')}()`;
    const readings = getOrCompute(this.#byEntry, entry, () => new Map<string, Reading>());
    const reading = getOrCompute(readings, name, (): Reading => {
      const first = { node: { ...node, children: [] }, test };
      return { id: this.#count++, entry, name, first, messages: new Set(), violating: 0, runs: 0 };
    });
    for (const [{ sender }, message] of taken) if (sender !== undefined) reading.messages.add(message);
    // A test that leaves early says nothing about how well the function fits.
    if (kind === 'stops' && this.#diagram.isExample) return reading;
    reading.runs++;
    reading.violating += Number(instance?.outcome === 'violates');
    return reading;
  }

  /**
   * For each entry, the function that makes the most drawn calls. Words in common with the label break a tie, and then
   * fewer violations.
   */
  best(): Reading[] {
    const byFit = (one: Reading, other: Reading): number =>
      other.messages.size - one.messages.size ||
      this.#sharedWords(other) - this.#sharedWords(one) ||
      one.violating / one.runs - other.violating / other.runs;
    return [...this.#byEntry.values()].flatMap((readings) =>
      [...readings.values()]
        .filter((one) => this.#hasEvidence(one))
        .sort(byFit)
        .slice(0, 1),
    );
  }

  /**
   * Among the many functions of a folder, some will fit prose by chance. One must then make a named call, or share a
   * word with the label and follow the diagram: at least once, or always if the participant is a guess too.
   */
  #hasEvidence(reading: Reading): boolean {
    const { participants, arrows } = this.#diagram;
    const { messages, entry, violating, runs } = reading;
    if (messages.size === 0) return false;
    // A function that only makes one of the calls may be the handler of a request from outside.
    if (this.#diagram.calleeOf(reading.first.node).owner !== entry.lifeline || entry.opensAt === undefined)
      if (entry.ownCalls !== undefined) return this.#makesSeveral(entry.ownCalls, messages);
    const isSmall = participants.isCertain(entry.lifeline) && participants.unitsOf(entry.lifeline).length <= FILES_MAX;
    if (isSmall || [...messages].some((message) => arrows.get(message)?.kind !== 'prose')) return true;
    return (
      this.#sharedWords(reading) > 0 && violating < (participants.isCertain(entry.lifeline) ? runs : Math.min(runs, 1))
    );
  }

  /** Whether the function makes several of these calls, or the lock shows that one run did. */
  #makesSeveral(calls: readonly number[], made: ReadonlySet<number>): boolean {
    const { contract } = this.#diagram;
    const names = lockedNames(
      contract,
      calls.map((one) => this.#diagram.arrowOf(one)),
    );
    const locked = (contract.lock?.entry?.paths ?? []).map((path) => path.calls.filter((name) => names.includes(name)));
    return [calls.filter((one) => made.has(one)), ...locked].some(({ length }) => length > 1);
  }

  #sharedWords({ entry: { arrow }, name }: Reading): number {
    const words = arrow === undefined ? [] : wordsOfName(textOfMessage(this.#diagram.contract, arrow.message));
    return wordsOfName(name).filter((word) => words.includes(word)).length;
  }
}
