/** Chooses the function at which runs begin if no label names it, as a command line or a sender without an arrow does not. */
import { lockedName } from '../../lock-entries/index.ts';
import type { CallNode } from '../call-tree.ts';
import type { CheckedRun } from '../monitor/checked-run.ts';
import { textOfMessage, wordsOfName } from '../resolve/names.ts';
import type { Resolution } from '../resolve/resolution.ts';
import type { Entry } from './entries.ts';

/** One of the functions that an entry may mean, and how well its runs fit the diagram. */
export interface StartFunction {
  readonly entry: Entry;
  /** `Class.method()`, or a request with `*` for its IDs. */
  readonly name: string;
  /** Its first call, without the calls inside, and the test that made it. */
  readonly node: CallNode;
  readonly test: string | undefined;
  /** The messages inside the entry that its runs took. */
  readonly messages: Set<number>;
  violating: number;
  runs: number;
}

/** A participant with more files is a folder. */
const FILES_MAX = 3;

/** The name under which the calls of one function or route are compared with others. */
export function startNameOf({ call: { role, owners = [], name }, start }: CallNode): string {
  if (role === 'request') return start.event.label.replace(/(?<=\/)[^/]*\d[^/]*/gu, '*');
  return `${[...owners.slice(0, 1), name].join('.')}()`;
}

/** Collects the functions that the entries of a diagram may mean. */
export class StartFunctions {
  readonly #resolution: Resolution;
  readonly #byEntry = new Map<Entry, Map<string, StartFunction>>();

  constructor(resolution: Resolution) {
    this.#resolution = resolution;
  }

  /** Adds a run that happened `count` times. */
  add({ run: { entry, first, root }, kind, instance, taken }: CheckedRun, count: number): void {
    const name = startNameOf(first.node);
    const functions = this.#byEntry.getOrInsertComputed(entry, () => new Map<string, StartFunction>());
    const own = functions.getOrInsertComputed(name, (): StartFunction => {
      const node = { ...first.node, children: [] };
      return { entry, name, node, test: root.call.test, messages: new Set(), violating: 0, runs: 0 };
    });
    for (const [call, message] of taken) if (call !== first) own.messages.add(message);
    // A test that leaves early says nothing about how well the function fits.
    if (kind === 'stops' && this.#resolution.policy.allowsOtherPaths) return;
    own.runs += count;
    own.violating += count * Number(instance?.outcome === 'violates');
  }

  /**
   * For each entry, the function that makes the most drawn calls. Words in common with the label break a tie, and then
   * fewer violations.
   */
  best(): StartFunction[] {
    const byFit = (one: StartFunction, other: StartFunction): number =>
      other.messages.size - one.messages.size ||
      this.#sharedWords(other) - this.#sharedWords(one) ||
      one.violating / one.runs - other.violating / other.runs;
    return [...this.#byEntry.values()].flatMap((functions) =>
      [...functions.values()]
        .filter((one) => one.messages.size > 0 && this.#isCredible(one))
        .sort(byFit)
        .slice(0, 1),
    );
  }

  /**
   * Among the many functions of a folder, some will fit prose by chance. One must then make a named call, or share a
   * word with the label and follow the diagram: at least once, or always if the participant is a guess too.
   */
  #isCredible(start: StartFunction): boolean {
    const { participants, arrows, calleeOf } = this.#resolution;
    const { messages, entry, violating, runs } = start;
    const isOwnCode = entry.opensAt !== undefined && calleeOf(start.node).owner === entry.lifeline;
    // A function that only makes one of the calls may be the handler of a request from outside.
    if (!isOwnCode && entry.ownCalls !== undefined) return this.#makesSeveral(entry.ownCalls, messages);
    const isCertain = participants.isCertain(entry.lifeline);
    const isSmall = isCertain && participants.unitsOf(entry.lifeline).length <= FILES_MAX;
    if (isSmall || [...messages].some((message) => arrows.get(message)?.kind !== 'prose')) return true;
    return this.#sharedWords(start) > 0 && violating < (isCertain ? runs : Math.min(runs, 1));
  }

  /** Whether the function makes several of these calls, or the lock shows that one run did. */
  #makesSeveral(calls: readonly number[], made: ReadonlySet<number>): boolean {
    const { arrows, policy } = this.#resolution;
    const names = calls.flatMap((one) => arrows.get(one) ?? []).map(({ drawn }) => lockedName(drawn));
    const locked = (policy.locked?.paths ?? []).map((path) => path.calls.filter((name) => names.includes(name)));
    return [calls.filter((one) => made.has(one)), ...locked].some(({ length }) => length > 1);
  }

  #sharedWords({ entry: { arrow }, name }: StartFunction): number {
    const words = arrow === undefined ? [] : wordsOfName(textOfMessage(this.#resolution.contract, arrow.message));
    return wordsOfName(name).filter((word) => words.includes(word)).length;
  }
}
