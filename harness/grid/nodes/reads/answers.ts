/** Asks the members of one cluster for runs, and counts the IDs in what they print. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Answer, runRead } from './command.ts';

/** The `read` command as it asks one member. */
export interface Target {
  /** The node that has its port, or else a participant. */
  readonly member: string;
  /** The place of that node among its participant's, from 1. */
  readonly index: number;
}

/** How often a text has an ID. */
export const countOf = (run: string, text: string): number => text.split(run).length - 1;

export class Answers {
  /** One for each different command. */
  readonly targets: readonly Target[];
  readonly #cluster: Cluster;
  readonly #run: typeof runRead;
  /** By run: how often all answers together have its ID, and how many of them were about it. */
  readonly #totals = new Map<string, { count: number; asked: number }>();

  constructor(cluster: Cluster, run: typeof runRead) {
    this.targets = targetsOf(cluster);
    [this.#cluster, this.#run] = [cluster, run];
  }

  async ask({ index }: Target, run: string): Promise<Answer> {
    const answer = await this.#run(this.#cluster, this.#cluster.readCommand(index, run));
    if (!('text' in answer)) return answer;
    this.totalOf(run).asked++;
    for (const { id } of this.#cluster.clients) this.totalOf(id).count += countOf(id, answer.text);
    return answer;
  }

  /** A read that consumes may also take the runs that it was not asked for. */
  totalOf(run: string): { count: number; asked: number } {
    return this.#totals.getOrInsert(run, { count: 0, asked: 0 });
  }
}

/** A command with all members, or with none, is the same for each index. */
function targetsOf(cluster: Cluster): readonly Target[] {
  const { nodes } = cluster;
  const indexes = [...new Set([1, ...nodes.map(({ index }) => index)])];
  const asked = indexes.map((index) => {
    const numbers = cluster.readCommand(index, 'r0').split(/\D+/);
    return nodes.filter(({ ports }) => ports.values().some((port) => numbers.includes(String(port))));
  });
  const targets = asked.map((own, at) => {
    const [first = nodes[0], second] = own;
    const member = own.find((node) => !asked.every((others) => others.includes(node))) ?? (second ? undefined : first);
    return { index: Number(indexes[at]), member: String(member?.name ?? first?.settings.participant) };
  });
  return groupsOf(targets, ({ member }) => member).map(([first]) => first);
}
